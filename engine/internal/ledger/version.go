package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/promo"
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

// HasGoods reports whether lines list the version's goods at its prices, in any layout. Lines may omit prices,
// and have more or fewer IDs.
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

	for i := range listed {
		for k := range own {
			if units := min(listed[i].units, own[k].units); units > 0 && mayBeSame(&listed[i].Item, &own[k].Item) {
				listed[i].units -= units
				own[k].units -= units
			}
		}
	}

	isUnpaired := func(one lot) bool { return one.units > 0 }

	return !slices.ContainsFunc(listed, isUnpaired) && !slices.ContainsFunc(own, isUnpaired)
}

// mayBeSame reports whether two lines share an ID, and differ in none that both have. A shop's order sync and its
// checkout do not always send the same IDs.
func mayBeSame(a, b *promo.Item) bool {
	sharesID := false

	for _, ids := range [...][2]string{{a.SourceID, b.SourceID}, {a.ProductID, b.ProductID}, {a.SKUID, b.SKUID}} {
		if ids[0] == "" || ids[1] == "" {
			continue
		}

		if ids[0] != ids[1] {
			return false
		}

		sharesID = true
	}

	return sharesID
}

// HasAmount reports whether an amount states the version.
func (v Version) HasAmount(amount int64) bool { return slices.Contains(v.Amounts, amount) }
