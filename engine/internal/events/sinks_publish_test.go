package events

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/wire"
)

// partialBroker confirms the first five messages of a batch if it may reorder.
type partialBroker struct {
	err    error
	singly []string
}

func (p *partialBroker) PublishBatch(_ context.Context, _ []*queues.Message, confirmed []bool, mayReorder bool) error {
	for i := range 5 {
		confirmed[i] = mayReorder
	}
	return p.err
}

func (p *partialBroker) Publish(_ context.Context, m *queues.Message) error {
	p.singly = append(p.singly, m.ID)
	return nil
}

func (*partialBroker) Close() {}

// manualSink creates a sink and returns a sender for the caller to drive.
func manualSink(w *bootstraptest.World, e *Events, put *wire.SinkPut) *sinkWorker {
	made, err := e.CreateSink(w.Context(), w.Call, put)
	w.OK(err)
	d, _ := w.Core.Catalog.View().DocumentByRef(w.Call.Caller.Project, catalog.DocumentSink, made.ID)
	body, _ := e.sinks.bodies.Of(d)
	return &sinkWorker{e: e, d: d, body: body, state: new(sinkState)}
}

func TestUnconfirmedEventsFollowThePipeline(t *testing.T) {
	t.Parallel()
	w := bootstraptest.New(t, 1)
	e := New(w.Base, new(fakeAccess), noLoyalty{}, nil, new(queue))
	var batch []*queues.Message
	var ids []string
	for i := range pipelineMin {
		ids = append(ids, fmt.Sprint(i))
		batch = append(batch, &queues.Message{ID: ids[i]})
	}
	for _, tc := range []struct {
		name     string
		pipeline bool
		failing  int64
		err      error
		singly   []string
		sent     int64
	}{
		{"default", false, 0, nil, ids, pipelineMin},
		{"rejection", true, 0, nil, ids[5:], pipelineMin},
		{"retry", true, 1, nil, ids, pipelineMin},
		{"lost connection", true, 0, errors.New("closed"), nil, 5},
	} {
		broker := &partialBroker{err: tc.err}
		l := manualSink(w, e, &wire.SinkPut{Address: "amqp://queue.internal", Pipeline: wire.Some(tc.pipeline)})
		l.to, l.state.Failing = broker, tc.failing
		left, err := l.publish(t.Context(), batch)
		if !errors.Is(err, tc.err) || !slices.Equal(left, batch[tc.sent:]) || !slices.Equal(broker.singly, tc.singly) || l.state.Sent != tc.sent {
			t.Errorf("%s: %d left, %d sent, %q singly, %v", tc.name, len(left), l.state.Sent, broker.singly, err)
		}
	}
}

// sellHotCode creates a code and redeems it n times. n must be a multiple of 64.
func sellHotCode(w *bootstraptest.World, n int) {
	w.Create("SALE", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":1000000}}`)
	var shoppers sync.WaitGroup
	for range 64 {
		shoppers.Go(func() {
			for range n / 64 {
				w.Redeem("SALE", `,"order":{"amount":1000}`)
			}
		})
	}
	shoppers.Wait()
}

func TestPrefetchDoesNotMoveThePosition(t *testing.T) {
	t.Parallel()
	w := bootstraptest.New(t, 1)
	e := New(w.Base, new(fakeAccess), noLoyalty{}, nil, &queue{away: true})
	sellHotCode(w, sinkBatch)
	l := manualSink(w, e, &wire.SinkPut{Address: "amqp://queue.internal", Events: []string{wire.EventVoucherCreated, "redemption.succeeded"}})
	if !l.open(t.Context()) || l.step(t.Context()) || l.ahead == nil || l.state.Read != "" {
		t.Fatalf("after a failure: %+v", l.state)
	}
	broker := new(partialBroker)
	l.to = broker
	l.step(t.Context())
	unsent, err := e.Events(t.Context(), w.Call, l.state.Read, 10)
	w.OK(err)
	l.step(t.Context())
	if len(unsent.Data) != 1 || len(broker.singly) != sinkBatch+1 || broker.singly[sinkBatch] != unsent.Data[0].ID {
		t.Errorf("%d events after the first batch, %d sent in total", len(unsent.Data), len(broker.singly))
	}
}
