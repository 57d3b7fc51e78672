package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
)

// An order redeems a tier once. If the tier has been edited since the sale, that redemption has the terms
// of the sale, and also gives added units what today's terms would. Such a promotion is revised: its
// allocation keeps the saving of those units for later changes and returns.

// revise returns the offer of a held promotion with today's savings on the added units where those are
// larger, or nil if there are none.
func (s screener) revise(p *Verdict) *discount.Discount {
	in, change, offered := s.cart.in, s.cart.cartChange(), p.Selection.offer.Discount

	mayJoin := in.selectsPromotions() && change.addsUnits() && p.mayGrow()
	if !mayJoin || !offered.IsPerUnit() {
		return nil
	}

	today := s.screenCurrentTerms(p)
	if today == nil || !today.IsPerUnit() {
		return nil
	}

	added := s.cart.Stack.Runs().In(change.lastUnits(change.added))

	better := exceeding(s.cart.Stack.Bid(today).Savings(added), s.cart.Stack.Bid(offered))
	if len(better) == 0 {
		return nil
	}

	use := offered.Use().WithSavings(better)
	use.Revised = true

	return s.limiter.limitUnits(p, offered.WithUse(use))
}

// screenCurrentTerms returns the discount that a new order would be offered by a held tier, or nil.
func (s screener) screenCurrentTerms(p *Verdict) *discount.Discount {
	var current Verdict

	current.copyFrom(s.cart.in.Offers[p.Index])
	current.Held, current.Discount = nil, p.current
	current.Selection, current.stageCache.cart = new(TierSelection), s.cart

	if current.IsAutomaticTier() {
		s.screenCandidate(&current)
	}

	return current.Selection.offer.Discount
}

// exceeding returns the savings that are larger than those of a bid, however that is rounded.
func exceeding(savings units.Runs, bid *discount.Bid) units.Runs {
	return savings.Where(func(run *units.Run) bool {
		unit := *run
		unit.Count = 1

		own := bid.SavingOn(unit)

		return run.Off > own.Amount+min(own.Fraction, 1)
	})
}

// keepRevision gives the old units of a revised promotion the savings that they had. It takes no further
// old units of their lines.
func keepRevision(cart *Cart, p *Verdict) {
	offer := &p.Selection.offer

	use := offer.Discount.Use()
	if !use.Revised {
		return
	}

	change := cart.cartChange()
	old := cart.Stack.Runs().NotIn(change.lastUnits(change.added))
	sale, recorded := change.savingsOf(p.Held.Record.ID)

	for line := range old.NotIn(units.Union(use.Excluded, p.Selection.unheld)).Groups(units.SameLine) {
		index := line[0].Line

		isOfLine := func(sold int) bool {
			item := &change.items[index]
			return change.continues(item, &sale.Items[sold]) && hasUnitPriceOf(item, &sale.Items[sold])
		}

		if savings := placeSavings(slices.Clone(line), recorded, isOfLine); len(savings) > 0 {
			others := old.Where(func(run *units.Run) bool { return run.Line == index }).NotIn(savings.Set())

			use = use.WithSavings(savings)
			use.Excluded = units.Union(use.Excluded, others.Set())
		}
	}

	offer.Discount = offer.Discount.WithUse(use)
}

// savingsOf returns the request of a redemption, and its savings from the largest to the smallest.
func (c *Change) savingsOf(redemption coupon.ID) (*OrderRequest, units.Runs) {
	for _, sale := range c.History {
		if step := sale.IndexOf(redemption); step >= 0 {
			return sale, sale.Steps[step].Savings().Sort(func(a, b units.Run) int { return cmp.Compare(b.Off, a.Off) })
		}
	}

	return nil, nil
}

// placeSavings moves recorded savings to the units of a line, the larger ones last. If the line has shrunk,
// those are the ones that stay.
func placeSavings(line, recorded units.Runs, isOfLine func(sold int) bool) (placed units.Runs) {
	var taken units.Runs

	for i := range recorded {
		saving := recorded[i]
		saving.Count = min(saving.Count, line.Count()-taken.Count())

		if saving.Count > 0 && isOfLine(saving.Line) {
			taken = append(taken, saving)
			recorded[i].Count -= saving.Count
		}
	}

	for _, saving := range slices.Backward(taken) {
		for _, run := range line.MoveTo(nil, saving.Count) {
			run.Off = saving.Off
			placed = append(placed, run)
		}
	}

	return placed
}
