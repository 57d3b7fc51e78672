package shard

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// message is what the world knows a message by that is called so.
func (w *world) message(name string, fingerprint uint64) *Message {
	key := w.secret.KeyHash([]byte("message " + name))
	return &Message{Project: 1, Slot: key.Slot(), Key: key, Fingerprint: fingerprint}
}

// redeemFor redeems a code for a message, under the key of that.
func (w *world) redeemFor(m *Message, code, key string) Reply {
	w.t.Helper()
	l := w.look(code)
	h := Header{Kind: journal.KindRedeem, Slot: l.View.Slot, Epoch: 1, NotAfter: w.now + 10_000, CatalogIndex: 100, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil,
		FingerprintVersion: 1, Fingerprint: 7, Actor: 1, Key: w.secret.KeyHash([]byte(key)), Message: m}
	return w.apply(AppendRedeem(AppendHeader(nil, &h), &Redeem{Ordinal: l.View.Ordinal, Project: 1, Campaign: 1}))
}

// Without it a queue that is read again after a restart, or a day later, redeems everything a second time: who reads
// it finds no trace of its messages.
func TestMessageIsRecordedWithRedemption(t *testing.T) {
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, CreatedIndex: 5, Limit: 3})
	w.create("TEA", 1, tables.Spec{})
	m := w.message("one", 5)
	knows := func(w *world, when string, want uint64) {
		t.Helper()
		var rec journal.Record
		w.s.Message(m.Slot, m.Key, &rec)
		if rec.Seq != want {
			t.Errorf("%s the message is record %d, want %d", when, rec.Seq, want)
		}
	}
	red := w.redeemFor(m, "TEA", "k")
	if red.Outcome != coupon.OK || red.Replayed {
		t.Fatalf("%+v", red)
	}
	knows(w, "at once", red.Seq+1)
	var rec journal.Record
	if w.s.Message(m.Slot, m.Key, &rec); rec.Ref != red.ID || rec.Fingerprint != 5 || rec.Project != 1 {
		t.Errorf("%+v, the redemption is %v", rec, red.ID)
	}
	if again := w.redeemFor(m, "TEA", "k"); !again.Replayed || again.ID != red.ID {
		t.Errorf("a command that comes twice: %+v", again)
	}
	knows(w, "after another try", red.Seq+1)
	knows(w.restored(), "after a restart", red.Seq+1)
	w.now += 3 * coupon.KeyMemoryMillis
	w.create("OTHER", 1, tables.Spec{}) // which lets old keys go
	w.create("THIRD", 1, tables.Spec{})
	knows(w, "days later", red.Seq+1)
	knows(w.restored(), "days later after a restart", red.Seq+1)
	encoded := w.s.AppendEncoded(nil, red.Seq+1)
	if got := journal.TracesOf(encoded).Receipt; got != MessageTrace(m.Slot, m.Key) {
		t.Errorf("the history has it under %x, and is asked for %x", got, MessageTrace(m.Slot, m.Key))
	}
	w.apply(AppendArchive(w.header(journal.KindArchive, 0, ""), &Archive{Seq: red.Seq + 1}))
	knows(w, "in the history", 0)
}

// Without it a message whose code was refused is taken for done, and its redemption is lost.
func TestMessageCanBeRecordedWithoutChange(t *testing.T) {
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, CreatedIndex: 5, Limit: 1})
	w.create("ONCE", 1, tables.Spec{})
	w.redeem("ONCE", "first", Redeem{Campaign: 1})
	m := w.message("late", 5)
	if r := w.redeemFor(m, "ONCE", "k"); r.Outcome != coupon.QuantityExceeded {
		t.Fatalf("%+v", r)
	}
	var rec journal.Record
	if w.s.Message(m.Slot, m.Key, &rec) {
		t.Error("a refused redemption is remembered by itself")
	}
	m.Answer = journal.AppendDetail(nil, journal.TagReason, []byte("quantity_exceeded"))
	answered := func(m *Message, want coupon.Outcome, replayed bool) {
		t.Helper()
		h := Header{Epoch: 1, NotAfter: w.now + 10_000, CatalogIndex: 100}
		if r := w.apply(AppendAnswered(nil, &h, m)); r.Outcome != want || r.Replayed != replayed {
			t.Errorf("%+v, want %v", r, want)
		}
	}
	answered(m, coupon.OK, false)
	answered(m, coupon.OK, true)
	if !w.s.Message(m.Slot, m.Key, &rec) || string(journal.DetailOf(rec.Details, journal.TagReason)) != "quantity_exceeded" || rec.Ref != (coupon.ID{}) {
		t.Errorf("%+v", rec)
	}
	answered(w.message("late", 6), coupon.KeyConflict, false)
}

// Without it a command in a message stops every node, and the next start too.
func TestInnerCommandIsVerified(t *testing.T) {
	w := newWorld(t)
	m := w.message("one", 5)
	f := func(kind journal.Kind, body []byte, ok bool) {
		t.Helper()
		h := Header{Kind: kind, Epoch: 1, Message: m}
		if err := Verify(append(AppendHeader(nil, &h), body...)); (err == nil) != ok {
			t.Errorf("%v: %v", kind, err)
		}
	}
	f(journal.KindHappening, AppendHappening(nil, &Happening{Project: 1}), true)
	f(journal.KindHappening, []byte("?"), false)
	f(journal.KindMessage, nil, false)
	f(journal.KindArchive, AppendArchive(nil, &Archive{Seq: 1}), false)
	f(journal.Kind(999), nil, false)
	if err := Verify(AppendAnswered(nil, &Header{Epoch: 1}, m)); err != nil {
		t.Error(err)
	}
}
