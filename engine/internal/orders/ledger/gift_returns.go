package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
)

// coverGifts returns the gifts that a return's sale has, and sets their positions.
func (l *Ledger) coverGifts(last *Return) (covered []*Gift) {
	for step, redemption := range last.Redemptions {
		for _, free := range last.Steps[step].Units {
			next := slices.IndexFunc(l.Gifts, func(gift Gift) bool { return gift.Redemption == redemption && gift.coveredBy == nil })
			if free.Added == 0 || next == None {
				continue
			}

			gift := &l.Gifts[next]
			gift.coveredBy, gift.Position = last, free.Line
			covered = append(covered, gift)
		}
	}

	return covered
}

// settleGifts sets the returned and charged parts of a sale's gifts. On a line that also has purchased
// units, gifts count as returned first.
//
// Several offers can add to one line, and each returned unit counts once. Its cost first explains the
// discounts that were reversed: a unit of 60.00 that reversed 20.00 of each of two offers counts 20.00
// for each, and the rest for the first. A reversal that no returned unit explains is a charge.
func settleGifts(gifts []*Gift, last *Return) {
	units, costs := map[int]int64{}, map[int]int64{} // of returned gifts, by position

	for _, gift := range gifts {
		returned := min(at(last.Refunded.Units, gift.Position)-units[gift.Position], gift.Units)

		units[gift.Position] += returned
		costs[gift.Position] += prorate(gift.Cost, returned, gift.Units)
	}

	unexplained := map[coupon.ID]int64{}
	for step, redemption := range last.Redemptions {
		unexplained[redemption] = at(last.Refunded.Steps, step)
	}

	addCost := func(gift *Gift, limit int64) {
		cost := max(min(limit, costs[gift.Position], gift.FreeCost()), 0)

		gift.ReturnedCost += cost
		costs[gift.Position] -= cost
		unexplained[gift.Redemption] -= cost
	}

	addUnits := func(gift *Gift, limit int64) {
		count := min(limit, units[gift.Position], gift.Free())

		gift.Returned += count
		units[gift.Position] -= count
	}

	for _, gift := range gifts {
		addCost(gift, unexplained[gift.Redemption])
	}

	for _, gift := range gifts {
		addCost(gift, gift.Cost)
		addUnits(gift, prorate(gift.Units, gift.ReturnedCost, gift.Cost))
	}

	for _, gift := range gifts {
		addUnits(gift, gift.Units)
		unexplained[gift.Redemption] -= gift.charge(min(unexplained[gift.Redemption], last.chargeable(gift)))
	}
}

// chargeable returns the most that returns can have charged for a gift. Its offer may also have
// discounted other lines, whose return leaves the gift free.
func (r *Return) chargeable(gift *Gift) int64 {
	index := slices.Index(r.Redemptions, gift.Redemption)
	if step := &r.Steps[index]; r.Order.IsByLine || step.Taken() == step.Lines[gift.Position] {
		return gift.Cost
	}

	held := r.Priced().Held()
	if held == nil {
		return gift.Cost
	}

	return gift.FreeCost() - held.LinesOf(index, gift.Position+1)[gift.Position]
}

// charge books up to limit as paid for the kept units, and returns the amount. A unit that is paid in
// part counts as charged.
func (g *Gift) charge(limit int64) int64 {
	g.ChargedCost = max(min(limit, g.FreeCost()), 0)

	if g.ChargedCost > 0 {
		stillFree := prorateDown(g.Units, g.FreeCost(), g.Cost)
		g.Charged = max(g.Units-g.Returned-stillFree, 1)
	}

	return g.ChargedCost
}

// WithOmittedGifts adds to kept the units that a redeemed step added, if its step in a joined sale lacks
// them. No return affects those.
func WithOmittedGifts(kept discount.Volume, redeemed, joined *discount.Step) discount.Volume {
	if joined.Taken() >= redeemed.Taken() || !AddsNothing(joined) {
		return kept
	}

	for _, free := range redeemed.Units {
		kept.Units += free.Added
		kept.Amount += free.Cost
	}

	return kept
}
