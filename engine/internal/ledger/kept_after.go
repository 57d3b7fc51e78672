package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/promo"
)

// AfterReturn returns the goods that remain after a further return of units, by position, and of the
// unitemized amount if rest is set. Only the lines, the gifts and Kept of the result are valid.
func (l *Ledger) AfterReturn(units []int64, rest bool) *Ledger {
	next := *l
	next.Lines, next.Gifts = slices.Clone(l.Lines), slices.Clone(l.Gifts)

	// The new return has no sale, so the lines alone determine the amount.
	next.Returns = append(slices.Clip(l.Returns), &Return{Refunded: promo.Refund{Rest: rest}})

	returned := make([]lot, len(units))
	for position := range returned {
		returned[position].units = units[position]
	}

	for _, takeBack := range [...]func(*Gift, int64) int64{(*Gift).returnCharged, (*Gift).returnFree} {
		for i := range next.Gifts {
			gift := &next.Gifts[i]
			if gift.Placement != Listed && gift.Position != None && gift.Position < len(returned) {
				returned[gift.Position].units -= takeBack(gift, returned[gift.Position].units)
			}
		}
	}

	for i := range next.Lines {
		next.Lines[i].Origins = slices.Clone(next.Lines[i].Origins)
		next.Lines[i].takeReturned(returned)
	}

	return &next
}

// returnCharged takes back up to limit of the charged units, and returns how many there were.
func (g *Gift) returnCharged(limit int64) int64 {
	units := min(limit, g.Charged)

	g.ChargedCost -= prorate(g.ChargedCost, units, g.Charged)
	g.Charged -= units

	return g.takeBack(units)
}

// returnFree is returnCharged for the free units.
func (g *Gift) returnFree(limit int64) int64 { return g.takeBack(min(limit, g.Free())) }

func (g *Gift) takeBack(units int64) int64 {
	g.Returned += units
	g.ReturnedCost += min(prorate(g.Cost, units, g.Units), g.FreeCost())

	return units
}

// HasSoldGoods reports whether the order has the amount and the units of the sale that returns refer to,
// at the same prices. Its lines may be split, merged or reordered.
func (l *Ledger) HasSoldGoods() bool {
	if l.reference == nil || l.reference.Amount() != l.Amount {
		return false
	}

	sold, listed := lotsOf(l.reference.Items), lotsOf(l.Items)
	samePrices := true

	assign(sold, listed, func(from, to int, _ int64) { samePrices = samePrices && samePrice(&sold[from], &listed[to]) })

	return samePrices && !slices.ContainsFunc(slices.Concat(sold, listed), func(rest lot) bool { return rest.units > 0 })
}
