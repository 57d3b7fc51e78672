package ledger

import (
	"slices"
)

// AfterReturn returns the goods that remain after a further return. It needs only the steps and
// redemptions of the return's sale, and the units that this return alone takes back. Only the lines, the
// gifts and Kept of the result are valid.
func (l *Ledger) AfterReturn(further *Return) *Ledger {
	next := *l
	next.Lines, next.Gifts = slices.Clone(l.Lines), slices.Clone(l.Gifts)
	next.Returns = append(slices.Clip(l.Returns), further)

	for i := range next.Gifts {
		next.Gifts[i].coveredBy, next.Gifts[i].Position = nil, None
	}

	next.coverGifts(further)

	returned := make([]lot, len(further.Refunded.Units))
	for position, units := range further.Refunded.Units {
		returned[position].units = units
	}

	for _, takeBack := range [...]func(*Gift, int64) int64{(*Gift).returnCharged, (*Gift).returnFree} {
		for i := range next.Gifts {
			gift := &next.Gifts[i]
			if gift.Placement != Listed && gift.Position != None {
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
