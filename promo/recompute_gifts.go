package promo

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/owed"
)

// keptGifts tracks the units that codes added and the customer keeps, during a Recompute return.
// Several codes can add the same item, and each unit counts for one of them: if two codes gave a mug
// and one mug is returned, one code keeps its discount.
type keptGifts struct {
	sale *Sale
	sold *Result

	// Both are per line. A unit is claimed by a step that still applies.
	claimed, unclaimed []int64
}

func newKeptGifts(s *Sale, sold *Result, returned *Refund) *keptGifts {
	g := &keptGifts{sale: s, sold: sold, claimed: make([]int64, len(sold.Lines)), unclaimed: make([]int64, len(sold.Lines))}

	for i := range sold.Lines {
		g.unclaimed[i] = max(addedUnits(&sold.Lines[i])-returned.Units[i], 0)
	}

	return g
}

func addedUnits(line *Line) int64 { return line.Quantity - line.InitialQuantity }

// linesAddedBy returns the lines beyond the ordered ones that have gifts of a step, without their units.
func (g *keptGifts) linesAddedBy(step *Step) (lines []Item) {
	ordered := len(g.sold.Lines) - len(g.sold.Added)

	for _, u := range step.Units {
		if u.Line >= ordered {
			line := g.sold.Added[u.Line-ordered]
			line.Quantity = 0
			lines = append(lines, line)
		}
	}

	return lines
}

// claim assigns kept units to the next step of the recomputed order. It returns the cost of the free
// units, such as a gift or shipping, that the step would add again although they were returned.
func (g *keptGifts) claim(recomputed *Stack, index int) (unwanted int64) {
	step := &g.sale.Steps[index]
	if step.Discount.Kind != Unit || recomputed.Discount(step.Discount) != coupon.OK {
		return 0
	}

	var earned int64
	for _, u := range recomputed.steps[len(recomputed.steps)-1].Units {
		unwanted += u.Cost
		earned += u.Added
	}
	recomputed.Undo()

	if g.isRefunded(index) {
		return unwanted
	}

	for _, u := range step.Units {
		kept := min(u.Added, g.unclaimed[u.Line])
		unwanted -= partOf(u.Cost, kept, &Line{Quantity: u.Added})

		g.unclaimed[u.Line] -= min(kept, earned)
		g.claimed[u.Line] += min(kept, earned)
	}

	return max(unwanted, 0)
}

// linesToFillFirst returns the allocation that a step keeps first if earlier returns cap its discount.
// Added lines come before ordered ones, because no payment covers them.
func (g *keptGifts) linesToFillFirst(index int, kept *owed.Ledger) []int64 {
	step := &g.sale.Steps[index]

	// The share of returned units has no claim to stay on their line.
	if kept != nil && len(step.Units) == 0 {
		return kept.LinesOf(index, len(g.sale.Order.Items))
	}

	ordered := len(g.sold.Lines) - len(g.sold.Added)
	if !slices.ContainsFunc(step.Units, func(u StepUnits) bool { return u.Line >= ordered }) {
		return step.Lines
	}

	// The recomputed order may add other lines, at most one for each item of the step.
	added := slices.Repeat([]int64{coupon.AmountMax}, len(g.sold.Added)+len(step.Units))

	return append(make([]int64, ordered), added...)
}

// isRefunded reports whether earlier returns have reversed all of a step's discount.
func (g *keptGifts) isRefunded(step int) bool {
	return at(g.sale.Refunded.Steps, step) >= g.sale.Steps[step].Taken()
}

// chargeUnearned adds the price of the kept units that the recomputed order does not earn.
func (g *keptGifts) chargeUnearned(recomputed *Result, retained *retainedAmounts) {
	ordered := len(g.sold.Lines) - len(g.sold.Added)
	earned := make([]int64, len(g.sold.Lines))

	for line := range ordered {
		earned[line] = min(addedUnits(&recomputed.Lines[line]), g.claimed[line]+g.unclaimed[line])
	}

	// Separate requests add the same item on separate lines. Claimed units are earned first.
	pool := slices.Clone(recomputed.Added)

	for _, kept := range [][]int64{g.claimed, g.unclaimed} {
		for i := range g.sold.Added {
			earned[ordered+i] += takeUnits(pool, &g.sold.Added[i], kept[ordered+i])
		}
	}

	for i := range g.sold.Lines {
		line := &g.sold.Lines[i]
		retained.Cash[i] += partOf(line.Amount, g.claimed[i]+g.unclaimed[i]-earned[i], line)

		if substitutes := earned[i] - g.claimed[i]; substitutes > 0 {
			g.keepDiscount(i, substitutes, retained)
		}
	}
}

// takeUnits removes up to n units of an item from a pool, and returns how many it found.
func takeUnits(pool []Item, of *Item, n int64) (taken int64) {
	for i := range pool {
		if it := &pool[i]; it.ProductID == of.ProductID && it.SKUID == of.SKUID && it.SourceID == of.SourceID {
			units := min(it.Quantity, n-taken)
			it.Quantity -= units
			taken += units
		}
	}

	return taken
}

// keepDiscount leaves a lapsed step the discount on units of a line that stay free, because the customer
// has returned another step's instead. v1.1.0 discounts lapse regardless.
func (g *keptGifts) keepDiscount(line int, units int64, retained *retainedAmounts) {
	for i := range g.sale.Steps {
		step := &g.sale.Steps[i]
		if step.Discount == nil || !step.Discount.OfGoods || g.isRefunded(i) || retained.Steps[i] >= step.Taken() {
			continue
		}

		for _, u := range step.Units {
			if u.Line == line {
				kept := min(units, u.Added)
				retained.Steps[i] += partOf(u.Cost, kept, &Line{Quantity: u.Added})
				units -= kept
			}
		}
	}
}

// keepDiscountsOnGifts retains what order discounts took off the gifts that an earlier return
// charged, since the recomputed order lacks those lines. It reduces the gifts' entries in kept,
// which may be nil, to the amounts that remain.
func (s *Sale) keepDiscountsOnGifts(kept *owed.Ledger, retained *retainedAmounts) {
	if kept == nil {
		return
	}

	for _, gift := range kept.Where(func(entry *owed.Entry) bool { return entry.Line >= len(s.Order.Items) }) {
		for i := range s.Steps {
			if !s.Steps[i].isOrderDiscount() {
				continue
			}

			unused := max(s.Steps[i].Taken()-at(s.Refunded.Steps, i)-retained.Steps[i], 0)
			gift.Steps[i] = min(gift.Steps[i], unused, retained.Cash[gift.Line])

			retained.Steps[i] += gift.Steps[i]
			retained.Cash[gift.Line] -= gift.Steps[i]
		}
	}
}
