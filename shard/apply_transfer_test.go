package shard

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Without it points move twice for one command, or to the card of a stranger or of another program.
func TestPointsMoveBetweenCardsOfOneMember(t *testing.T) {
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, CreatedIndex: 5, Limit: tables.Unlimited})
	w.campaign(tables.Campaign{Ordinal: 2, Project: 1, CreatedIndex: 5, Limit: tables.Unlimited})
	ann, bob := w.newCustomer("ann"), w.newCustomer("bob")
	card := func(code string, program uint32, holder coupon.ID, currency uint16) {
		t.Helper()
		if r := w.create(code, program, tables.Spec{Mask: tables.SpecGift | tables.SpecHolder, Gift: 100, Currency: currency, Holder: holder}); r.Outcome != coupon.OK {
			t.Fatalf("%s: %+v", code, r)
		}
	}
	points := money.Points.Numeric()
	card("CARD", 1, ann, points)
	card("HERS", 1, ann, points)
	card("HIS", 1, bob, points)
	card("ELSEWHERE", 2, ann, points)
	card("MONEY", 1, ann, 978)
	f := func(from string, free int64, want coupon.Outcome, has, left int64) {
		t.Helper()
		to, other := w.look("CARD").View, w.look(from).View
		r := w.apply(AppendTransfer(w.header(journal.KindTransfer, to.Slot, ""), &Transfer{1, to.Ordinal, other.Slot, other.Ordinal, free, false, nil}))
		if a, b := w.look("CARD").View.Balance, w.look(from).View.Balance; r.Outcome != want || a != has || b != left {
			t.Errorf("%v, the cards have %d and %d", r.Outcome, a, b)
		}
	}
	f("HIS", 150, coupon.NotTheHolder, 100, 100)
	f("ELSEWHERE", 150, coupon.NotTheHolder, 100, 100)
	f("CARD", 150, coupon.NotTheHolder, 100, 100)
	f("MONEY", 150, coupon.OK, 100, 100)
	f("HERS", 50, coupon.OK, 100, 100)
	f("HERS", 150, coupon.OK, 150, 50)
	f("HERS", 150, coupon.OK, 150, 50)
	w = w.restored()
	f("HERS", 500, coupon.OK, 200, 0)
}

// Without it the money of a lost card moves twice, into another currency, or while who has found the card can still spend it.
func TestBalanceMovesToReplacementCard(t *testing.T) {
	w := newWorld(t)
	card := func(code string, more tables.SpecMask, amount int64, currency uint16) {
		t.Helper()
		if r := w.create(code, 0, tables.Spec{Mask: tables.SpecGift | more, Gift: amount, Currency: currency}); r.Outcome != coupon.OK {
			t.Fatalf("%s: %+v", code, r)
		}
	}
	card("NEW", 0, 0, 978)
	card("LOST", tables.SpecDisabled, 100, 978)
	card("OPEN", 0, 100, 978)
	card("DOLLARS", tables.SpecDisabled, 100, 840)
	f := func(from string, want coupon.Outcome, has, left int64) {
		t.Helper()
		to, other := w.look("NEW").View, w.look(from).View
		r := w.apply(AppendTransfer(w.header(journal.KindTransfer, to.Slot, ""), &Transfer{1, to.Ordinal, other.Slot, other.Ordinal, 0, true, nil}))
		if a, b := w.look("NEW").View.Balance, w.look(from).View.Balance; r.Outcome != want || a != has || b != left {
			t.Errorf("%v, the cards have %d and %d", r.Outcome, a, b)
		}
	}
	f("OPEN", coupon.LookAgain, 0, 100)
	f("DOLLARS", coupon.CurrencyMismatch, 0, 100)
	f("NEW", coupon.NotFound, 0, 0)
	f("LOST", coupon.OK, 100, 0)
	w = w.restored()
	f("LOST", coupon.OK, 100, 0)
}

func (w *world) newCustomer(name string) coupon.ID {
	w.t.Helper()
	source := w.hash(name)
	r := w.apply(AppendCustomer(w.header(journal.KindCustomer, source.Slot(), ""), &Customer{Project: 1, Source: source, Minted: true}))
	if r.Outcome != coupon.OK {
		w.t.Fatalf("%s: %+v", name, r)
	}
	return r.ID
}
