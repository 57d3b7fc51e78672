package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/wire"
)

// Version is the goods and amount that an order had at some time.
type Version struct {
	Items   []wire.OrderItem
	Amounts []int64 // each amount by which a shop may state it: in full, or its balance due
}

// Versions returns the ways to state the order: as it is listed, as it is kept, and as it was redeemed.
func (l *Ledger) Versions() []Version {
	totals, kept := l.Totals(), l.Kept()

	versions := []Version{
		{Items: l.Items, Amounts: []int64{l.Amount, totals.Gross, totals.Net(), l.NetBeforeReturns()}},
		{Items: kept.Items, Amounts: []int64{kept.Amount, totals.Net() - totals.Returned}},
	}

	if l.IsPriced {
		sold := &l.Requests[l.Basis]
		versions = append(versions, Version{Items: sold.Items, Amounts: []int64{sold.Amount()}})
	}

	return versions
}

// HasGoods reports whether lines list the version's goods at its prices, in any layout. Lines may omit prices.
func (v Version) HasGoods(items []wire.OrderItem) bool {
	lacksPrice := func(line wire.OrderItem) bool {
		item := orderlines.ToItem(&line)

		return !hasPrice(&item)
	}

	if costOfAll(items) != costOfAll(v.Items) && !slices.ContainsFunc(items, lacksPrice) {
		return false
	}

	listed, own := lotsOf(items), lotsOf(v.Items)
	assign(listed, own, func(int, int, int64) {})

	isUnpaired := func(one lot) bool { return one.units > 0 }

	return !slices.ContainsFunc(listed, isUnpaired) && !slices.ContainsFunc(own, isUnpaired)
}

// HasAmount reports whether an amount states the version.
func (v Version) HasAmount(amount int64) bool { return slices.Contains(v.Amounts, amount) }
