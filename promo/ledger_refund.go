package promo

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/units"
)

// refundByUnit completes f, a return of a sale that was priced by unit. returned includes f, and
// paid is what the customer paid for each line.
func (s *Sale) refundByUnit(f *Refund, sold *Result, returned *Refund, paid []int64, policy Policy) {
	current := s.currentLedger(paid)
	if s.hasLateDiscount() {
		current = s.ledgerWithLateDiscounts(sold)

		if len(current.entries)*len(s.Steps) <= lateLedgerCellsMax {
			f.ledger = current
		}
	}

	remaining := current.after(s, sold, returned)

	var retained retainedAmounts
	if policy == Recompute {
		retained = s.recomputed(sold, returned, remaining)
	} else {
		retained = remaining.totals(len(sold.Lines))

		if !returned.IsAll(sold) {
			before := current.after(s, sold, s.returnedBefore(sold)).totals(len(sold.Lines))
			s.adjustForEarlierReturns(&before, paid, &retained)
		}
	}

	s.roundRetained(paid, &retained)
	s.computeRefund(f, paid, &retained)

	if retained.stack != nil {
		repriced := s.repricedLedger(sold, remaining, &retained)
		s.keepShortfall(repriced, remaining, f, paid)
		f.ledger, remaining = repriced, repriced
	}

	f.retainedUnits = remaining.totals(len(sold.Lines)).units
}

// repricedLedger returns the ledger of the recomputed order. kept has the same units at their
// previous prices.
func (s *Sale) repricedLedger(sold *Result, kept *ledger, retained *retainedAmounts) *ledger {
	ordered := len(s.Order.Items)

	l := retained.stack.ledger(ordered, retained.lines)
	l.returned, l.restReturned = kept.returned, kept.restReturned

	sequence := Sequence(s.Steps, s.CardsLast)
	recomputed := asListed(retained.stack.steps, sequence)

	for _, entry := range l.allEntries() {
		entry.steps, entry.units = asListed(entry.steps, sequence), asListed(entry.units, sequence)
	}

	// The recomputed order may add other free units than the customer has, so the last entry of
	// each line takes the remaining count.
	left := make([]int64, len(sold.Lines))
	for _, entry := range kept.entries {
		left[entry.line] += entry.count
	}

	for i := range l.entries {
		entry := &l.entries[i]
		if i+1 == len(l.entries) || l.entries[i+1].line != entry.line {
			entry.count = left[entry.line]
		}

		left[entry.line] -= entry.count
	}

	l.entries = slices.DeleteFunc(l.entries, func(entry ledgerEntry) bool { return entry.count <= 0 })

	// An added line keeps the steps that still apply, and is charged for the others.
	for _, added := range kept.entries {
		if added.line < ordered {
			continue
		}

		entry := newLedgerEntry(added.line, len(s.Steps))
		entry.count, entry.paid = added.count, retained.lines[added.line]

		for i := range s.Steps {
			if len(recomputed[i].Units) > 0 || s.Steps[i].isOrderDiscount() {
				entry.steps[i] = min(added.steps[i], retained.steps[i])
				entry.units[i] = min(added.units[i], retained.units[i])
			}
		}

		l.entries = append(l.entries, entry)
	}

	return l
}

// keepShortfall corrects a repriced ledger for the amount that the return could not collect. A refund
// is never negative, so the lines whose price rose keep part of their discounts, and those discounts
// keep their units.
//
// For example, two items at 10.00 and 50.00 cost 20.00 as a bundle. Returning the first refunds
// nothing. The second is then booked at 20.00 with 30.00 of discount, not at 50.00.
func (s *Sale) keepShortfall(repriced, previous *ledger, f *Refund, paid []int64) {
	cumulative := s.Refunded
	cumulative.Add(f)

	totals := repriced.totals(len(paid) - 1)
	shortfall := s.paidOf(&totals) - sum(paid) + cumulative.Total()

	outstanding := make([]int64, len(s.Steps))
	for i := range s.Steps {
		outstanding[i] = s.Steps[i].Taken() - cumulative.Steps[i]

		if s.Steps[i].Discount == nil {
			shortfall -= outstanding[i]
		}
	}

	if shortfall <= 0 {
		return
	}

	s.foldCards(repriced)
	s.foldCards(previous)

	rises := repriced.risesOver(previous, len(paid))
	for k, share := range divide(min(shortfall, sum(rises)), rises) {
		repriced.entries[k].paid -= share
	}

	heldBefore := previous.totals(len(paid) - 1).units

	for i := range s.Steps {
		uncollected := outstanding[i] - totals.steps[i]
		if s.Steps[i].Discount == nil || uncollected <= 0 {
			continue
		}

		released := max(heldBefore[i]-totals.units[i], 0)

		for k, share := range divide(uncollected, rises) {
			entry := &repriced.entries[k]
			entry.steps[i] += share

			if share > 0 {
				restored := min(released, max(entry.count-entry.units[i], 0))
				entry.units[i] += restored
				released -= restored
			}
		}
	}
}

// foldCards books the payments of cards as paid amounts. Later refunds are then divided among the
// payment methods in proportion to what each has still paid; see adjustForEarlierReturns.
func (s *Sale) foldCards(l *ledger) {
	for i := range s.Steps {
		for k := 0; s.Steps[i].Discount == nil && k < len(l.entries); k++ {
			entry := &l.entries[k]
			entry.paid += entry.steps[i]
			entry.steps[i] = 0
		}
	}
}

// risesOver returns how much more each entry costs than the same units in an earlier ledger.
func (l *ledger) risesOver(earlier *ledger, lines int) []int64 {
	before := earlier.totals(lines).lines
	rises := make([]int64, len(l.entries))

	for k, entry := range l.entries {
		covered := min(before[entry.line], entry.paid)
		before[entry.line] -= covered
		rises[k] = entry.paid - covered
	}

	return rises
}

// divide divides amount in proportion to the weights, to the minor unit.
func divide(amount int64, weights []int64) []int64 {
	var r Result
	for _, weight := range weights {
		r.parts = append(r.parts, part{weight: weight})
	}

	r.allocate(amount)

	return r.shares()
}

// discountForRecompute returns a step's discount. A competing promotion leaves later ones and
// gifts the units that they won, so that a return does not reopen the competition.
func (s *Sale) discountForRecompute(step int) *Discount {
	d := s.Steps[step].Discount

	use := d.Use()
	if !use.Competes {
		return d
	}

	var won []units.Span
	for i := step + 1; i < len(s.Steps); i++ {
		later := &s.Steps[i]
		isGift := len(later.Units) > 0 && len(later.allocation.required) == 0

		if isGift || later.Discount.Use().Competes {
			won = append(won, later.Involved()...)
		}
	}

	use.Excluded = units.Union(won)

	return d.WithUse(use)
}
