package shard

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

var rightPIN = coupon.PIN{Hash: 4711, Salt: 9}

func (w *world) tryPIN(code string, hash uint64, want coupon.Outcome) {
	w.t.Helper()
	v := w.look(code).View
	if r := w.apply(AppendTryPIN(w.header(journal.KindTryPIN, v.Slot, ""), &TryPIN{v.Ordinal, 1, coupon.PIN{Hash: hash, Salt: rightPIN.Salt}})); r.Outcome != want {
		w.t.Fatalf("%d is answered %v, want %v", hash, r.Outcome, want)
	}
}

func (w *world) updatePIN(code string, q Update) {
	w.t.Helper()
	v := w.look(code).View
	q.Ordinal, q.Project = v.Ordinal, 1
	if r := w.apply(AppendUpdate(w.header(journal.KindUpdate, v.Slot, ""), &q)); r.Outcome != coupon.OK {
		w.t.Fatal(r.Outcome)
	}
}

// Without it a guesser has more than three tries for a wait, a restart forgets them, or a card is locked for good (S16).
func TestLockoutAfterThreeWrongPINs(t *testing.T) {
	w := newWorld(t)
	w.create("CARD", 0, tables.Spec{Mask: tables.SpecGift, Gift: 100, Currency: 978, PIN: rightPIN})
	wrong := uint64(1)
	fails := func(n int) {
		t.Helper()
		for range n {
			wrong += 2
			w.tryPIN("CARD", wrong, coupon.WrongPIN)
		}
	}
	fails(2)
	for range 5 {
		w.tryPIN("CARD", wrong, coupon.WrongPIN) // the same one counts once
	}
	w.tryPIN("CARD", rightPIN.Hash, coupon.OK)
	for _, minutes := range []int64{10, 20, 40, 80, 160, 320, 640, 1280, 1440, 1440, 1440} {
		fails(2)
		w = w.restored()
		fails(1)
		w = w.restored()
		w.now += minutes*60_000 - 3 // each command takes a millisecond
		w.tryPIN("CARD", rightPIN.Hash, coupon.PINWait)
		w.tryPIN("CARD", 1, coupon.PINWait)
	}
	fails(3)
	w.updatePIN("CARD", Update{EndsPINWait: true})
	fails(3)
	if wait := w.look("CARD").View.PINWait - w.now; wait != pinWaitMillis {
		t.Errorf("after staff has ended a wait, the next is %d ms", wait)
	}
}

// The PIN lies between other parts of a block. Without this test one of them that grows overwrites it, or drops it.
func TestAPINStaysWhileItsCardChanges(t *testing.T) {
	w := newWorld(t)
	w.create("CARD", 0, tables.Spec{Mask: tables.SpecGift | tables.SpecLimit, Limit: tables.Unlimited, Gift: 100, Currency: money.Points.Numeric()})
	w.tryPIN("CARD", rightPIN.Hash, coupon.LookAgain)
	v := w.look("CARD").View
	w.updatePIN("CARD", Update{Set: tables.Spec{PIN: rightPIN}})
	if now := w.look("CARD").View; !(&Part{}).outdated(&now) {
		t.Error("what was evaluated without the PIN passes")
	}
	w.tryPIN("CARD", 1, coupon.WrongPIN)
	w.tryPIN("CARD", 3, coupon.WrongPIN)
	w.apply(AppendBalance(w.header(journal.KindBalance, v.Slot, ""), &Balance{Ordinal: v.Ordinal, Project: 1, Amount: 5, Until: w.now + 9_000_000}))
	w.apply(AppendChangePending(w.header(journal.KindPending, v.Slot, ""), &ChangePending{v.Ordinal, 1, coupon.ID{}, 5, w.now + 8_000_000, 0, false, nil}))
	w.updatePIN("CARD", Update{Set: tables.Spec{Mask: tables.SpecMetadata, Metadata: []byte(`{"a":1}`)}})
	w = w.restored()
	w.tryPIN("CARD", 5, coupon.WrongPIN)
	w.tryPIN("CARD", rightPIN.Hash, coupon.PINWait)
	whole := func(pin coupon.PIN) {
		t.Helper()
		if v := w.look("CARD").View; v.PIN != pin || v.Balance != 105 || tables.CardLots(&v).Len() != 1 || len(tables.CardPendings(&v).List()) != 1 || string(v.Metadata) != `{"a":1}` || !v.At(1) {
			t.Errorf("%+v", v)
		}
	}
	whole(rightPIN)
	w.updatePIN("CARD", Update{DropsPIN: true})
	w = w.restored()
	whole(coupon.PIN{})
}
