package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/discount/units"
)

// A multibuy takes its discount off some units because of others. Refunds spread it over all of them, and evenly
// over equal goods, so that returning the paid unit does not leave a free one (docs/adr/0104).
//
// For example, of two shirts at 40.00 the second is free, and a code takes 10% off the rest:
//
//	          as sold                   as refunded
//	          multibuy  code   paid     multibuy  code   paid
//	size M        0.00  4.00  36.00        20.00  2.00  18.00
//	size L       40.00  0.00   0.00        20.00  2.00  18.00

// PicksUnits reports whether the step has discounted some ordered units because of others, or instead of equal ones.
// A gift that it adds is not part of a set; a return keeps or charges it as a whole.
func (s *Step) PicksUnits() bool {
	addsUnits := slices.ContainsFunc(s.Units, func(u StepUnits) bool { return u.Added > 0 })
	if !s.ByUnit || s.Items == 0 || addsUnits || len(s.allocation.discounted) == 0 {
		return false
	}

	return len(s.allocation.required) > 0 || s.Discount.countsUnits()
}

// Spread returns the step as it is stored if its refunds follow its sets. It must satisfy PicksUnits.
func (s *Step) Spread() *Step {
	spread := *s
	spread.allocation.isSpread = true

	return &spread
}

// HasSpreadStep reports whether the sale's refunds follow the sets of any multibuy.
func (s *Sale) HasSpreadStep() bool {
	return slices.ContainsFunc(s.Steps, func(step Step) bool { return step.allocation.isSpread }) && s.byUnit()
}

// spreadSets moves the shares of each multibuy to all units of its sets.
func (s *Sale) spreadSets(l *owed.Ledger) {
	// Withheld units have the first entry of their line, and are in no set.
	entries := make([]*owed.Entry, len(s.Order.Items))

	for i := range l.Entries {
		if line := l.Entries[i].Line; line < len(entries) {
			entries[line] = &l.Entries[i]
		}
	}

	for index := range s.Steps {
		if step := &s.Steps[index]; step.allocation.isSpread {
			owed.Reshare(entries, index, s.setWeights(step, index, entries))
		}
	}
}

// setWeights returns the value of each line's units in the sets of a step, at the prices that the step found. Equal
// goods divide theirs by quantity.
func (s *Sale) setWeights(step *Step, index int, entries []*owed.Entry) []int64 {
	weights := make([]int64, len(entries))

	for _, span := range step.Involved() {
		if span.Line < len(entries) && s.isInSet(step, span.Line) {
			entry := entries[span.Line]
			count := s.Order.Items[span.Line].UnitsIn(entry.Count)
			weights[span.Line] += owed.Prorate(entry.From(index), min(span.Count, count), count)
		}
	}

	isDone := make([]bool, len(entries))

	for first := range entries {
		if isDone[first] || weights[first] == 0 {
			continue
		}

		var (
			equal []int
			pool  owed.Portion
		)

		for line, entry := range entries {
			if !isDone[line] && s.isInterchangeable(step, first, line) {
				equal, isDone[line] = append(equal, line), true
				pool.Amount, pool.Of = pool.Amount+weights[line], pool.Of+entry.From(index)
			}
		}

		for _, line := range equal {
			weights[line] = pool.Take(entries[line].From(index))
		}
	}

	return weights
}

// isInSet reports whether a line shares the discount of a step. Goods earn free shipping, but do not share it.
func (s *Sale) isInSet(step *Step, line int) bool {
	isOnGoods := func(one share) bool {
		hasRole := slices.ContainsFunc(step.Discount.Roles, func(role LineRole) bool { return role.Line == one.Line })

		return one.Line < len(s.Order.Items) && !hasRole && !s.Order.Items[one.Line].IsShipping()
	}

	return at(step.Lines, line) > 0 || slices.ContainsFunc(step.allocation.discounted, isOnGoods)
}

// isInterchangeable reports whether a step could have picked a line instead of one that it did: it has the same product
// and price, in any size, and the same part in the offer.
func (s *Sale) isInterchangeable(step *Step, picked, line int) bool {
	a, b := &s.Order.Items[picked], &s.Order.Items[line]

	isSameProduct := a.IsSame(b) || a.ProductID != "" && a.ProductID == b.ProductID
	isWithheld := slices.ContainsFunc(step.allocation.withheld, func(span units.Span) bool { return span.Line == line })

	return line == picked || isSameProduct && !isWithheld && a.IsAtPriceOf(b) && step.Discount.treatsAlike(a, b)
}

func (d *Discount) treatsAlike(a, b *Item) bool {
	var ofA, ofB lineMatch

	d.match(&ofA, a, nil)
	d.match(&ofB, b, nil)

	return ofA.discountable == ofB.discountable && ofA.qualifies == ofB.qualifies && d.Gives(a) == d.Gives(b)
}
