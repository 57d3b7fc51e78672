package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
)

// A code that is redeemed after a return applies only to the units that the customer has kept. The
// sale's lines cannot express that, so the next return books the code in the ledger and stores it.
//
// For example, one of two pots at 50.00 is returned, and a code then takes 25.00 off. The line shows
// 25.00 off two units, but the ledger has one unit, for which 25.00 was paid.

// lateLedgerCellsMax bounds the entries times the steps of a ledger that a Keep return stores, so
// that its record always fits. Later returns of a larger order prorate the code instead.
const lateLedgerCellsMax = 1 << 14

// hasLateDiscount reports whether a discount has followed the latest return.
func (s *Sale) hasLateDiscount() bool {
	known := len(s.Refunded.Steps)
	if !s.byUnit() || len(s.Refunded.Units) == 0 || known >= len(s.Steps) {
		return false
	}

	return slices.ContainsFunc(s.Steps[known:], func(step Step) bool { return step.Discount != nil })
}

// heldLedger returns the ledger as the latest return left it, without the steps that have followed.
func (s *Sale) heldLedger(sold *Result) *owed.Ledger {
	earlier := *s
	earlier.Steps = s.Steps[:min(len(s.Refunded.Steps), len(s.Steps))]

	var then Result
	Replay(s.Order, earlier.Steps, &then) // the caller has checked the steps

	return s.without(earlier.recordedLedger(&then, s.coin()), sold, s.returnedBefore(sold))
}

// ledgerWithLateDiscounts returns heldLedger with the discounts that have followed the latest return.
// A discount reduces a unit's price whichever method paid it, so the ledger no longer separates them.
func (s *Sale) ledgerWithLateDiscounts(sold *Result) *owed.Ledger {
	l := s.heldLedger(sold)
	l.FoldCards(s.kinds())

	// The later discounts were priced without the one that they replace, and need its room on each line.
	if s.ReplacesDiscount {
		l.Release(s.books(sold))
	}

	for index := len(s.Refunded.Steps); index < len(s.Steps); index++ {
		step := &s.Steps[index]
		if step.Discount == nil {
			continue
		}

		unbooked := owed.Deduct([]*owed.Entry{&l.Unitemized}, index, step.Taken()-owed.Sum(step.Lines))

		// The sale lists a gift as free, so the step's lines lack its share once a return has charged it.
		isChargedGift := func(entry *owed.Entry) bool { return entry.Paid > 0 && addedUnits(&sold.Lines[entry.Line]) > 0 }

		if step.isOrderDiscount() && len(l.Where(isChargedGift)) > 0 {
			shared := l.Where(func(entry *owed.Entry) bool { return at(step.Lines, entry.Line) > 0 || isChargedGift(entry) })
			unbooked += owed.Deduct(shared, index, owed.Sum(step.Lines))
		} else {
			unbooked += s.bookLateDiscount(l, index)
		}

		owed.Deduct(l.All(), index, unbooked)
	}

	return l
}

// bookLateDiscount deducts the share of each line from the kept units of its article, and returns
// the amount that they cannot take.
func (s *Sale) bookLateDiscount(l *owed.Ledger, index int) (unbooked int64) {
	step := &s.Steps[index]

	amounts := slices.Clone(step.Lines)
	added := make([]int64, len(amounts))

	for _, free := range step.Units {
		if free.Added > 0 {
			l.AddFreeUnits(index, free.Line, free.Added, free.Cost)
			amounts[free.Line] -= free.Cost
			added[free.Line] = free.Added
		}
	}

	withheld := s.separateWithheld(l, step)

	for line, amount := range amounts {
		if amount <= 0 {
			continue
		}

		entries := l.Where(func(entry *owed.Entry) bool { return s.isSameArticle(line, entry.Line) && !withheld[entry] })
		unbooked += owed.Deduct(entries, index, amount)

		discounted := step.DiscountedUnits(line) - added[line]
		for _, entry := range slices.Backward(entries) {
			count := min(discounted, entry.Count-entry.Units[index])
			entry.Units[index] += count
			discounted -= count
		}
	}

	return unbooked
}

// separateWithheld gives the units that a step's unit limit left out their own entries, and returns them.
func (s *Sale) separateWithheld(l *owed.Ledger, step *Step) (withheld map[*owed.Entry]bool) {
	counts := make([]int64, len(l.Entries))

	// The step's positions include returned units, so any kept unit of the article takes their place.
	for _, span := range step.allocation.withheld {
		for k, entry := range slices.Backward(l.Entries) {
			if s.isSameArticle(span.Line, entry.Line) && s.Order.Items[span.Line].Measure == 0 {
				count := min(span.Count, entry.Count-counts[k])
				counts[k] += count
				span.Count -= count
			}
		}
	}

	withheld = map[*owed.Entry]bool{}
	entries := make([]owed.Entry, 0, 2*len(l.Entries)) // never reallocated, so the pointers stay valid

	for k, entry := range l.Entries {
		if counts[k] > 0 {
			entries = append(entries, entry.Cut(s.kinds(), counts[k]))
			withheld[&entries[len(entries)-1]] = true
		}
		if entry.Count > 0 {
			entries = append(entries, entry)
		}
	}

	l.Entries = entries

	return withheld
}

// isSameArticle reports whether two lines have the same product at the same price.
func (s *Sale) isSameArticle(a, b int) bool {
	items := s.Order.Items
	if a == b || max(a, b) >= len(items) {
		return a == b
	}

	return items[a].IsSame(&items[b]) && items[a].IsAtPriceOf(&items[b])
}

// RetainedSteps returns the lines that the customer has kept and, by index, what remains on them of
// each item discount that gave no free units. A further code is priced on these. It returns nothing
// for a sale that was not priced by unit.
func (s *Sale) RetainedSteps() (lines []Item, steps map[int]Step) {
	var sold Result
	if !s.byUnit() || Replay(s.Order, s.Steps, &sold) != coupon.OK {
		return nil, nil
	}

	kept, _ := s.retainedOrder(&sold, s.returnedBefore(&sold))
	held := s.heldLedger(&sold)
	steps = map[int]Step{}

	for i := range s.Steps {
		if s.Steps[i].Items == 0 || len(s.Steps[i].Units) > 0 {
			continue
		}

		retained := Step{Discount: s.Steps[i].Discount, Lines: held.LinesOf(i, len(kept.Items))}
		retained.Items = owed.Sum(retained.Lines)

		// Repeating the step allocates its line amounts to the units.
		var stack Stack
		stack.Start(kept)
		stack.Repeat(&retained, true)
		steps[i] = stack.steps[0]
	}

	return kept.Items, steps
}
