package shard

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Without it an import takes the room of all redemptions, or what fills the memory cannot be switched off any more. Until
// all nodes know the rule, each decides by the one before.
func TestBudgetPriorities(t *testing.T) {
	const budget = int64(64) << 20
	w := newWorld(t)
	w.apply(AppendSettings(w.header(journal.KindSettings, 0, ""), &Settings{Budget: budget}))
	w.create("a", 0, tables.Spec{})
	job := uint64(0)
	f := func(version uint32, part, of int64, many, one, off coupon.Outcome) {
		t.Helper()
		w.s.Follow(version)
		w.fillTo(budget / of * part)
		job++
		if r := w.chunk(job, 1, job, "MANY"); r.Outcome != many {
			t.Errorf("version %d at %d/%d, many codes: %v, want %v", version, part, of, r.Outcome, many)
		}
		if r := w.create("one", 0, tables.Spec{}); r.Outcome != one && r.Outcome != coupon.DuplicateFound {
			t.Errorf("version %d at %d/%d, one code: %v, want %v", version, part, of, r.Outcome, one)
		}
		look := w.look("a").View
		r := w.apply(AppendEnable(w.header(journal.KindEnable, look.Slot, ""), &Enable{Ordinal: look.Ordinal, Project: 1, On: job%2 == 0}))
		if r.Outcome != off {
			t.Errorf("version %d at %d/%d, a switch: %v, want %v", version, part, of, r.Outcome, off)
		}
	}
	const yes, no = coupon.OK, coupon.CapacityExceeded
	f(2, 15, 16, yes, yes, yes)
	f(2, 127, 128, no, no, yes)
	f(2, 1, 1, no, no, no)
	f(3, 13, 16, yes, yes, yes)
	f(3, 15, 16, no, yes, yes)
	f(3, 127, 128, no, no, yes)
	f(3, 33, 32, no, no, yes)
	f(3, 17, 16, no, no, no)
}

// Without it a list that is deleted while the memory is nearly full takes the room of the customers who redeem: they are
// turned away at the checkout for the rest of the day.
func TestDeletionsPreserveRedemptionCapacity(t *testing.T) {
	const budget, codes = int64(4) << 20, 4_000
	redeemed := func(deletes bool, full int64) (uses, deleted int) {
		w := newWorld(t)
		w.s.Follow(tables.RoomVersion)
		w.create("many", 0, tables.Spec{Mask: tables.SpecLimit, Limit: tables.Unlimited})
		var places []journal.CodePlace
		for i := range codes {
			code := fmt.Sprint("code-", i)
			w.create(code, 0, tables.Spec{})
			v := w.look(code).View
			places = append(places, journal.CodePlace{Slot: v.Slot, Ordinal: v.Ordinal})
		}
		w.apply(AppendSettings(w.header(journal.KindSettings, 0, ""), &Settings{Budget: budget}))
		w.fillTo(full)
		w.apply(AppendSettings(w.header(journal.KindSettings, 0, ""), &Settings{Budget: budget}))
		for ; deletes && !w.s.IsFullForDeletions(); deleted++ {
			at := places[deleted]
			if r := w.apply(AppendDelete(w.header(journal.KindDelete, at.Slot, ""), &Delete{Ordinal: at.Ordinal, Project: 1, Untouched: true})); r.Outcome != coupon.OK {
				t.Fatalf("deletion %d: %+v", deleted, r)
			}
		}
		for w.redeem("many", fmt.Sprint("k", uses), Redeem{}).Outcome == coupon.OK {
			uses++
		}
		if !w.s.IsFull() {
			t.Error("redemptions are refused, and the status says nothing of it")
		}
		if logicalOf(w.s) > budget+budget/tables.OperatorsShare/2 {
			t.Errorf("%d bytes of %d are held: what is left is for people who switch something off", logicalOf(w.s), budget)
		}
		return uses, deleted
	}
	for _, full := range []int64{tables.BulkBudget(budget), budget - budget/tables.ReserveShare - 2*tables.OverheadMax} {
		alone, _ := redeemed(false, full)
		beside, deleted := redeemed(true, full)
		if beside < alone || alone == 0 || deleted == 0 {
			t.Errorf("at %d of %d bytes: %d redemptions beside %d deletions, %d without any", full, budget, beside, deleted, alone)
		}
	}
}

// fillTo brings the use of the budget to the given bytes, with the quote of one reservation.
func (w *world) fillTo(bytes int64) {
	setQuote := func(size int64) {
		session := tables.Session{Name: coupon.Hash{Lo: 1}, Until: tables.AlwaysUntil, Quote: make([]byte, size)}
		reservations := &w.s.tables.Reservations

		w.s.tables.BeginEntry()
		reservations.Replace(reservations.Get(session.Name), tables.NewReservation(session, nil))
		w.s.tables.EndEntry()
	}

	setQuote(1)
	setQuote(1 + bytes - logicalOf(w.s))
}
