package shard

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

var fiveUnits = Take{Meter: coupon.Hash{Hi: 9, Lo: 9}, Measure: journal.MeasureUnits, Scope: ScopeCampaign, Limit: 5, Until: tables.AlwaysUntil}

// orderWithExcess returns an empty selection with 10.00 off each of some units.
func orderWithExcess(account uint64, units int64) *Order {
	excess := Excess{Account: coupon.Hash{Hi: account, Lo: account}, Amount: units * 1000, Usages: []ExcessUsage{{Take: fiveUnits, Wanted: units}}}

	order := emptyOrder()
	order.Details = AppendExcess(order.Details, []Excess{excess})

	return order
}

func (w *world) wantExcess(rec *journal.Record, costChange, counted, used int64) {
	w.t.Helper()

	excess := ExcessOf(rec.Details)[0]
	if excess.CostChange != costChange || excess.Usages[0].Counted != counted {
		w.t.Errorf("cost change = %d and counted = %d, want %d and %d", excess.CostChange, excess.Usages[0].Counted, costChange, counted)
	}

	if got := w.s.tables.Meters.Used(fiveUnits.Meter); got != used {
		w.t.Errorf("used = %d, want %d", got, used)
	}
}

func TestExcessHoldsOnlyWhatItWasCharged(t *testing.T) {
	t.Parallel()
	w := newWorld(t)

	w.wantExcess(w.commits(AppendOrder(w.header(journal.KindOrder, selectionSlot, "first"), orderWithExcess(1, 2))), 2000, 2, 2)

	sale := w.commits(AppendOrder(w.header(journal.KindOrder, selectionSlot, "second"), orderWithExcess(2, 4)))
	w.wantExcess(sale, 4000, 3, 5)

	w = w.restored()

	var before uint64

	for _, step := range []struct {
		kind                             journal.Kind
		units, costChange, counted, used int64
	}{
		{journal.KindReturn, 3, -1000, 3, 5},
		{journal.KindReturn, 1, -2000, 1, 3},
		{journal.KindReturn, 4, 0, 1, 3}, // a return raises nothing
		{journal.KindOrderRollback, 0, -1000, 0, 2},
	} {
		lowered := ExcessOf(sale.Details)[0].Lowered(step.units*1000, step.units)
		q := Reversal{
			Parent: sale.ID, Project: 1, Goods: step.kind == journal.KindReturn, Before: before,
			Details: AppendExcess(nil, []Excess{lowered}), Empty: []Rollback{rollbackOf(sale)},
		}

		rec := w.commits(AppendReversal(w.guardedHeader(step.kind, selectionSlot, 0, w.s.LastSeq()), &q))
		w.wantExcess(rec, step.costChange, step.counted, step.used)

		before = rec.Seq
	}
}

func TestMalformedExcessIsRejected(t *testing.T) {
	t.Parallel()

	enrolling := fiveUnits
	enrolling.Measure = journal.MeasureCustomers

	account := coupon.Hash{Lo: 1}

	for name, details := range map[string][]byte{
		"truncated":       journal.AppendDetail(nil, journal.TagExcess, []byte{1, 2, 3}),
		"no account":      AppendExcess(nil, []Excess{{Amount: 1}}),
		"negative amount": AppendExcess(nil, []Excess{{Account: account, Amount: -1}}),
		"negative usage":  AppendExcess(nil, []Excess{{Account: account, Usages: []ExcessUsage{{Take: fiveUnits, Wanted: -1}}}}),
		"customers":       AppendExcess(nil, []Excess{{Account: account, Usages: []ExcessUsage{{Take: enrolling, Wanted: 1}}}}),
	} {
		order := emptyOrder()
		order.Details = append(order.Details, details...)

		if decodeOrder(AppendOrder(nil, order), new(Order), new(Customer)) == nil {
			t.Errorf("%s: the order was accepted", name)
		}
	}
}
