package events

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/sinks"
	"github.com/scrip-engine/scrip/wire"
)

const reusableCode = `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":100}}`

func received(id, place, body string) sinks.Received {
	return sinks.Received{ID: id, Place: place, Body: []byte(body)}
}

// newLegacyInbox is newInbox with a source as v1.2.0 stored it, which accepts commands without IDs.
func newLegacyInbox(t *testing.T, q *inbox, shards int) (*world, func() *wire.Source) {
	t.Helper()
	w, state := newInbox(t, q, shards)
	_, err := w.Core.EditDocument(t.Context(), &w.Call, sourceKind, state().ID, nil, func(d *catalog.Document) (string, json.RawMessage, error) {
		return "", json.RawMessage(strings.Replace(string(d.Body), `,"require_ids":true`, "", 1)), nil
	})
	w.OK(err)
	return w, state
}

// restartWith restarts the engine on a stream of redemptions without IDs. place formats a position.
func (w *world) restartWith(q *inbox, place string, codes ...string) {
	w.reopen(nil)
	q.set(func() {
		q.messages, q.done = nil, 0
		for i, code := range codes {
			q.messages = append(q.messages, received("", fmt.Sprintf(place, i), redeems(code)))
		}
	})
	w.takes()
}

func TestSourcePausesWhenStreamIdentityChanges(t *testing.T) {
	t.Parallel()
	a, b := strings.Repeat("a", 32), strings.Repeat("b", 32)
	for _, tc := range []struct {
		name, before, after, resumeAs string
		uses                          int64
	}{
		{"NATS", "SHOP/created/%d", "SHOP/edited/%d", "same_stream", 3},
		{"RabbitMQ", a + "/%d/" + a, b + "/%d/" + a, "same_stream", 3},
		{"Kafka", a + "/0/%d", b + "/0/%d", "new_stream", 5},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			q := new(inbox)
			w, state := newLegacyInbox(t, q, 1)
			w.Create("TEA", reusableCode)
			w.restartWith(q, tc.before, "TEA", "TEA")
			await.Until(t, "the first stream", q.isDone)

			w.restartWith(q, tc.after, "TEA", "TEA", "TEA")
			await.Until(t, "the pause", func() bool { return q.isDone() || state().Error != "" })
			if n := w.used("TEA"); n != 2 || q.isDone() {
				t.Fatalf("%d uses, want 2 and a paused source", n)
			}
			_, err := w.events.UpdateSource(t.Context(), w.Call, state().ID, bootstraptest.Decode[wire.SourcePut](t, `{"resume_as":"`+tc.resumeAs+`"}`))
			w.OK(err)
			await.Until(t, "the second stream", q.isDone)
			w.restartWith(q, tc.after, "TEA", "TEA", "TEA")
			await.Until(t, "the second stream again", q.isDone)
			if n := w.used("TEA"); n != tc.uses {
				t.Errorf("%d uses, want %d", n, tc.uses)
			}
		})
	}
}

func TestSourceReadsNewStreamWithOtherCommands(t *testing.T) {
	t.Parallel()
	q := new(inbox)
	w, _ := newLegacyInbox(t, q, 1)
	for _, code := range []string{"TEA", "POT"} {
		w.Create(code, reusableCode)
		w.restartWith(q, "SHOP/"+code+"/%d", code)
		await.Until(t, "the stream", q.isDone)
		if n := w.used(code); n != 1 {
			t.Errorf("%s has %d uses, want 1", code, n)
		}
	}
}

func TestNewSourceRequiresCommandIDs(t *testing.T) {
	t.Parallel()
	q := new(inbox)
	w, state := newInbox(t, q, 1)
	w.Create("TEA", reusableCode)
	for _, place := range []string{"SHOP/created/%d", "SHOP/edited/%d"} {
		w.restartWith(q, place, "TEA")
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
	sinks.Source
	gaps []string
}

func (q trimmedInbox) OpenSource(ctx context.Context, s *sinks.Settings, from sinks.From) (sinks.Source, error) {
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
	w, state := newLegacyInbox(t, q, 1)
	w.Create("TEA", reusableCode)
	w.queues = trimmedInbox{q}
	for range 2 {
		w.restartWith(q, "SHOP/created/%d", "TEA")
		await.Until(t, "the stream", q.isDone)
	}
	letters, err := w.events.DeadLetters(t.Context(), w.Call, state().ID)
	w.OK(err)
	if len(letters.Data) != 1 || letters.Data[0].Type != "gap" || !strings.Contains(letters.Data[0].Reason, "6 to 25") || w.used("TEA") != 1 {
		t.Errorf("%d uses, dead letters %+v", w.used("TEA"), letters.Data)
	}
}
