package events

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

const reusableCode = `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":100}}`

func received(id, place, body string) queues.Received {
	return queues.Received{ID: id, Place: place, Body: []byte(body)}
}

// restartWith restarts the engine on a stream of commands without IDs. place formats a position.
func (w *world) restartWith(q *inbox, place string, commands ...string) {
	w.reopen(nil)
	q.set(func() {
		q.messages, q.done = nil, 0
		for i, command := range commands {
			q.messages = append(q.messages, received("", fmt.Sprintf(place, i), command))
		}
	})
	w.takes()
}

// putsCustomer returns the only kind of command that needs no ID.
func putsCustomer(id string) string {
	return `{"type":"customer.put","body":{"source_id":"` + id + `"}}`
}

func TestSourcePausesWhenStreamIdentityChanges(t *testing.T) {
	t.Parallel()
	a, b := strings.Repeat("a", 32), strings.Repeat("b", 32)
	for _, tc := range []struct {
		name, before, after, resumeAs string
		runs                          int64
	}{
		{"NATS", "SHOP/created/%d", "SHOP/edited/%d", "same_stream", 3},
		{"RabbitMQ", a + "/%d/" + a, b + "/%d/" + a, "same_stream", 3},
		{"Kafka", a + "/0/%d", b + "/0/%d", "new_stream", 5},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			q := new(inbox)
			w, state := newInbox(t, q, 1)
			put := putsCustomer("ann")
			w.restartWith(q, tc.before, put, put)
			await.Until(t, "the first stream", q.isDone)

			w.restartWith(q, tc.after, put, put, put)
			await.Until(t, "the pause", func() bool { return q.isDone() || state().Error != "" })
			if n := w.customerPuts.Load(); n != 2 || q.isDone() {
				t.Fatalf("%d commands ran, want 2 and a paused source", n)
			}
			_, err := w.events.UpdateSource(t.Context(), w.Call, state().ID, bootstraptest.Decode[wire.SourcePut](t, `{"resume_as":"`+tc.resumeAs+`"}`))
			w.OK(err)
			await.Until(t, "the second stream", q.isDone)
			w.restartWith(q, tc.after, put, put, put)
			await.Until(t, "the second stream again", q.isDone)
			if n := w.customerPuts.Load(); n != tc.runs {
				t.Errorf("%d commands ran, want %d", n, tc.runs)
			}
		})
	}
}

func TestSourceReadsNewStreamWithOtherCommands(t *testing.T) {
	t.Parallel()
	q := new(inbox)
	w, _ := newInbox(t, q, 1)
	for i, customer := range []string{"ann", "bob"} {
		w.restartWith(q, "SHOP/"+customer+"/%d", putsCustomer(customer))
		await.Until(t, "the stream", q.isDone)
		if n := w.customerPuts.Load(); n != int64(i+1) {
			t.Errorf("%d commands ran after that for %s, want %d", n, customer, i+1)
		}
	}
}

func TestSourceRequiresCommandIDs(t *testing.T) {
	t.Parallel()
	q := new(inbox)
	w, state := newInbox(t, q, 1)
	w.Create("TEA", reusableCode)
	for _, place := range []string{"SHOP/created/%d", "SHOP/edited/%d"} {
		w.restartWith(q, place, redeems("TEA"))
		await.Until(t, "the stream", q.isDone)
	}
	letters, err := w.events.DeadLetters(t.Context(), w.Call, state().ID)
	w.OK(err)
	if n := w.used("TEA"); n != 0 || len(letters.Data) != 2 {
		t.Fatalf("%d uses, dead letters %+v", n, letters.Data)
	}
	// Both dead letters may be the same message, so only one retry is applied.
	w.OK(w.events.RetryDeadLetter(t.Context(), w.Call, state().ID, letters.Data[1].ID))
	w.Wants(w.events.RetryDeadLetter(t.Context(), w.Call, state().ID, letters.Data[0].ID), wire.KeyInvalidPayload)
	if n := w.used("TEA"); n != 1 {
		t.Errorf("%d uses, want 1", n)
	}
}

// Each connection counts toward the delivery limit of a RabbitMQ quorum queue.
func TestBlockedSourceDoesNotConsume(t *testing.T) {
	t.Parallel()
	q := new(inbox)
	w, state := newInbox(t, q, 1)
	w.reopen(nil)
	q.set(func() { q.readers = nil })
	q.put("a", redeems("TEA"))
	// After the restart ActsAs accepts no key, as if the source's key were revoked.
	w.events.CarryOut(func(context.Context, core.Caller, string, *wire.Command) error { return nil })
	await.Until(t, "the error", func() bool { return state().Error != "" })
	w.Close()
	if len(q.readers) != 0 {
		t.Errorf("the source connected %d times", len(q.readers))
	}
}

// trimmedInbox is a stream whose connections all report the same gap.
type trimmedInbox struct{ *inbox }

type trimmedReader struct {
	queues.Source
	gaps []string
}

func (q trimmedInbox) OpenSource(ctx context.Context, s *queues.Settings, from queues.From) (queues.Source, error) {
	source, err := q.inbox.OpenSource(ctx, s, from)
	return &trimmedReader{source, []string{"sequences 6 to 25"}}, err
}

func (r *trimmedReader) TakeGaps() (gaps []string) {
	gaps, r.gaps = r.gaps, nil
	return gaps
}

func TestSourceReportsGapOnce(t *testing.T) {
	t.Parallel()
	q := new(inbox)
	w, state := newInbox(t, q, 1)
	w.queues = trimmedInbox{q}
	for range 2 {
		w.restartWith(q, "SHOP/created/%d", putsCustomer("ann"))
		await.Until(t, "the stream", q.isDone)
	}
	letters, err := w.events.DeadLetters(t.Context(), w.Call, state().ID)
	w.OK(err)
	if len(letters.Data) != 1 || letters.Data[0].Type != "gap" || !strings.Contains(letters.Data[0].Reason, "6 to 25") || w.customerPuts.Load() != 1 {
		t.Errorf("%d commands ran, dead letters %+v", w.customerPuts.Load(), letters.Data)
	}
}
