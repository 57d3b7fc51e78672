package promo

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/owed"
	"github.com/scrip-engine/scrip/internal/units"
)

// repricedLedger returns the ledger of the recomputed order. kept has the same units at their
// previous prices.
func (s *Sale) repricedLedger(sold *Result, kept *owed.Ledger, retained *retainedAmounts) *owed.Ledger {
	ordered := len(s.Order.Items)

	l := retained.stack.ledger(ordered, retained.Cash)
	l.Returned = kept.Returned

	sequence := Sequence(s.Steps, s.CardsLast)
	recomputed := asListed(retained.stack.steps, sequence)

	for _, entry := range l.All() {
		entry.Steps, entry.Units = asListed(entry.Steps, sequence), asListed(entry.Units, sequence)
	}

	// The recomputed order may add other free units than the customer has, so the last entry of
	// each line takes the remaining count.
	left := make([]int64, len(sold.Lines))
	for _, entry := range kept.Entries {
		left[entry.Line] += entry.Count
	}

	for i := range l.Entries {
		entry := &l.Entries[i]
		if i+1 == len(l.Entries) || l.Entries[i+1].Line != entry.Line {
			entry.Count = left[entry.Line]
		}

		left[entry.Line] -= entry.Count
	}

	l.Entries = slices.DeleteFunc(l.Entries, func(entry owed.Entry) bool { return entry.Count <= 0 })

	// An added line keeps the steps that still apply, and is charged for the others.
	for _, added := range kept.Entries {
		if added.Line < ordered {
			continue
		}

		entry := owed.NewEntry(added.Line, len(s.Steps))
		entry.Count, entry.Paid = added.Count, retained.Cash[added.Line]

		for i := range s.Steps {
			if len(recomputed[i].Units) > 0 || s.Steps[i].isOrderDiscount() {
				entry.Steps[i] = min(added.Steps[i], retained.Steps[i])
				entry.Units[i] = min(added.Units[i], retained.units[i])
			}
		}

		l.Entries = append(l.Entries, entry)
	}

	return l
}

// discountForRecompute returns a step's discount. A competing promotion leaves later ones and
// gifts the units that they won, so that a return does not reopen the competition.
func (s *Sale) discountForRecompute(step int, retained []Item) *Discount {
	d := s.Steps[step].Discount

	use := d.Use()
	if !use.Competes {
		return d
	}

	var won []units.Span
	for i := step + 1; i < len(s.Steps); i++ {
		later := &s.Steps[i]
		isGift := len(later.Units) > 0 && len(later.allocation.required) == 0
		isRival := later.Discount.Use().Competes && later.Discount.isSale == d.isSale

		if isRival || isGift && !d.isSale {
			won = append(won, later.Involved()...)
		}
	}

	use.Excluded = units.Union(append(won, s.outOfReach(step, retained)...))
	if use.Revised {
		use = use.WithSavings(s.Steps[step].retainedSavings(retained))
	}

	return d.WithUse(use)
}

// outOfReach returns the retained units to which a competing promotion must not move.
func (s *Sale) outOfReach(step int, retained []Item) []units.Span {
	own := &s.Steps[step]
	d := own.Discount

	// Spread over further units, a sale would make those sale items too, and a late promotion would
	// reach goods that were bought before it.
	isRestricted := d.Use().Late || d.Use().Confined
	keepsItsUnits := d.isSale && !d.limitsUnits || isRestricted && d.IsPerUnit()

	switch {
	case own.isOrderLevel():
		return nil
	case keepsItsUnits:
		return own.notOnSale(retained)
	case !d.IsPerUnit():
		return nil
	}

	// Matching units that nothing kept from it were added at full price, after it had ended.
	isOpen := s.openLines(step)

	return slices.DeleteFunc(own.notOnSale(retained), func(span units.Span) bool { return isOpen[span.Line] })
}

// openLines marks the lines of which a step may lack units because of its limit or a rival, and those
// that are interchangeable with another of its lines.
func (s *Sale) openLines(step int) map[int]bool {
	own, isOpen := &s.Steps[step], map[int]bool{}

	for _, span := range own.allocation.withheld {
		isOpen[span.Line] = true
	}

	for i := range s.Steps {
		if other := &s.Steps[i]; i != step && other.Discount.IsSale() == own.Discount.IsSale() {
			for _, span := range other.Involved() {
				isOpen[span.Line] = true
			}
		}
	}

	for _, span := range own.Involved() {
		for line := range s.Order.Items {
			if line != span.Line && s.isSameArticle(line, span.Line) {
				isOpen[line] = true
			}
		}
	}

	return isOpen
}
