package events

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/wire"
)

// unorderedBroker cannot keep a batch in order: it stores the messages that follow a rejected one.
type unorderedBroker struct {
	rejectedID string // in a batch
	err        error  // of that batch

	mu      sync.Mutex
	stored  map[string][]string // IDs by key
	batched int
}

func (b *unorderedBroker) PublishBatch(_ context.Context, batch []*queues.Message, confirmed []bool, mayReorder bool) (err error) {
	if !mayReorder {
		return nil
	}

	for i, m := range batch {
		if m.ID == b.rejectedID {
			err = b.err
			continue
		}

		b.stored[m.Key] = append(b.stored[m.Key], m.ID)
		b.batched++
		confirmed[i] = true
	}

	return err
}

func (b *unorderedBroker) Publish(_ context.Context, m *queues.Message) error {
	b.mu.Lock()
	defer b.mu.Unlock()

	b.stored[m.Key] = append(b.stored[m.Key], m.ID)

	return nil
}

func (*unorderedBroker) Close() {}

func TestRoundsKeepTheOrderOfEachKey(t *testing.T) {
	t.Parallel()

	w := bootstraptest.New(t, 1)
	e := New(w.Base, new(fakeAccess), noLoyalty{}, nil, new(queue))

	// Order n has n events, so the rounds have 12, 11, 10, 9 and 8 messages.
	var batch []*queues.Message
	want := map[string][]string{}

	for order := 1; order <= 12; order++ {
		for event := range order {
			m := &queues.Message{ID: fmt.Sprint(order, "/", event), Key: fmt.Sprint(order)}
			batch = append(batch, m)
			want[m.Key] = append(want[m.Key], m.ID)
		}
	}

	for _, tc := range []struct {
		name       string
		rejectedID string
		err        error
		batched    int
	}{
		{"confirmed", "", nil, 12 + 11 + 10 + 9 + 8},
		{"rejection", "12/1", nil, 12 + 10 + 9 + 8},
		{"lost connection", "12/1", errors.New("closed"), 12 + 10},
	} {
		broker := &unorderedBroker{rejectedID: tc.rejectedID, err: tc.err, stored: map[string][]string{}}
		l := manualSink(w, e, &wire.SinkPut{Address: "amqp://queue.internal"})
		l.to = broker

		left, err := l.publish(t.Context(), batch)
		if !errors.Is(err, tc.err) || broker.batched != tc.batched {
			t.Errorf("%s: batched = %d, %v; want %d, %v", tc.name, broker.batched, err, tc.batched, tc.err)
		}

		l.state.Failing = 1
		_, err = l.publish(t.Context(), left)
		w.OK(err)

		if !reflect.DeepEqual(broker.stored, want) || l.state.Sent != int64(len(batch)) {
			t.Errorf("%s: stored %v and counted %d, want %v", tc.name, broker.stored, l.state.Sent, want)
		}
	}
}
