package events

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a test event is booked as a real one, goes to who does not want it, or leaves something behind that counts.
func TestTestEvents(t *testing.T) {
	shop, queue := &receiver{}, new(trialQueue)
	w := &world{World: bootstraptest.New(t, 1), queues: queue}
	w.begin(shop)
	hook := func(types ...string) string {
		t.Helper()
		made, err := w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "https://shop.example", Events: types})
		w.OK(err)
		return made.ID
	}
	orders, codes := hook(wire.EventOrderPaid), hook(wire.EventVoucherCreated)
	sink, err := w.events.CreateSink(t.Context(), w.Call, &wire.SinkPut{Address: "nats://queue"})
	w.OK(err)
	send := func(kind, to string, want ...string) *wire.TestEventSent {
		t.Helper()
		sent, err := w.events.SendTestEvent(t.Context(), w.Call, &wire.TestEventSend{Type: kind, Receiver: to})
		w.OK(err)
		var got []string
		for _, r := range sent.Receivers {
			got = append(got, r.ID)
		}
		if slices.Sort(got); !slices.Equal(got, want) || !sent.Event.Test || sent.Event.Type != kind {
			t.Errorf("%s went to %q, want %q: %+v", kind, got, want, sent.Event)
		}
		return sent
	}
	before, err := w.Reports.EventsNow(t.Context(), w.Call)
	w.OK(err)
	both := []string{sink.ID, codes}
	slices.Sort(both)
	send(wire.EventVoucherCreated, "") // the receivers of a shop that runs may not know test events
	sent := send(wire.EventVoucherCreated, wire.TestEventToAll, both...)
	shop.mu.Lock()
	if got := shop.got[len(shop.got)-1]; !got.Test || got.ID != sent.Event.ID {
		t.Errorf("the webhook has %+v", got)
	}
	shop.mu.Unlock()
	if len(queue.got) != 1 || queue.got[0].ID != sent.Event.ID || queue.got[0].Type != wire.EventVoucherCreated {
		t.Errorf("the queue has %+v", queue.got)
	}
	send(wire.EventVoucherCreated, orders, orders) // who is chosen gets it in any case
	send(wire.EventVoucherCreated, sink.ID, sink.ID)
	if after, err := w.Reports.EventsNow(t.Context(), w.Call); err != nil || after != before {
		t.Errorf("the journals went on: %v", err)
	}

	// What a receiver says is the answer, and one sends it again.
	shop.set(true)
	if sent = send(wire.EventOrderPaid, orders, orders); sent.Receivers[0].Status != 500 || sent.Receivers[0].Error == "" {
		t.Errorf("%+v does not say what the receiver said", sent.Receivers)
	}
	shop.set(false)
	again, err := w.events.SendWebhookAgain(t.Context(), w.Call, orders, sent.Event.ID)
	if w.OK(err); again.Status != 200 || again.ID != sent.Event.ID {
		t.Errorf("%+v", again)
	}

	for _, wrong := range []wire.TestEventSend{{Type: "voucher.exploded"}, {Type: "*"}, {}} {
		_, err := w.events.SendTestEvent(t.Context(), w.Call, &wrong)
		w.Wants(err, wire.KeyInvalidPayload)
	}
	_, err = w.events.SendTestEvent(t.Context(), w.Call, &wire.TestEventSend{Type: wire.EventOrderPaid, Receiver: "webh_nothing"})
	w.Wants(err, wire.KeyNotFound)
}

// Without it who listens on a laptop hears nothing of test events, or hears them twice.
func TestListenersHearTestEvents(t *testing.T) {
	w := newWorld(t, 1, &receiver{})
	heard := errors.New("heard")
	done := make(chan error, 1)
	go func() {
		done <- w.events.FollowTestEvents(t.Context(), w.Call, func(event wire.Event) error {
			if event.Test && event.Type == wire.EventOrderPaid {
				return heard
			}
			return nil
		})
	}()
	send := func() int64 {
		t.Helper()
		sent, err := w.events.SendTestEvent(t.Context(), w.Call, &wire.TestEventSend{Type: wire.EventOrderPaid})
		w.OK(err)
		return sent.Listeners
	}
	await.Until(t, "the listener", func() bool { return send() == 1 })
	if err := <-done; !errors.Is(err, heard) {
		t.Errorf("the listener ended with %v", err)
	}
	await.Until(t, "the end of the listener", func() bool { return send() == 0 })
}

// trialQueue takes everything.
type trialQueue struct {
	plainBroker

	got []*queues.Message
}

func (*trialQueue) CheckSink(*queues.Settings) error { return nil }

func (q *trialQueue) OpenSink(context.Context, *queues.Settings) (queues.Sink, error) { return q, nil }

func (*trialQueue) OpenTables(context.Context, *queues.Settings, string) (queues.Tables, error) {
	return nil, errors.New("no tables")
}

func (q *trialQueue) Publish(_ context.Context, m *queues.Message) error {
	q.got = append(q.got, m)
	return nil
}

func (*trialQueue) Close() {}
