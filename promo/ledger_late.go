package promo

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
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
	if len(s.Refunded.Units) == 0 || known >= len(s.Steps) {
		return false
	}

	return slices.ContainsFunc(s.Steps[known:], func(step Step) bool { return step.Discount != nil })
}

// heldLedger returns the ledger as the latest return left it, without the steps that have followed.
func (s *Sale) heldLedger(sold *Result) *ledger {
	earlier := *s
	earlier.Steps = s.Steps[:min(len(s.Refunded.Steps), len(s.Steps))]

	var then Result
	Replay(s.Order, earlier.Steps, &then) // the caller has checked the steps
	then.coin, then.rounds = s.coin(), true

	return earlier.currentLedger(then.amountsDue()).after(s, sold, s.returnedBefore(sold))
}

// ledgerWithLateDiscounts returns heldLedger with the discounts that have followed the latest return.
// A discount reduces a unit's price whichever method paid it, so the ledger no longer separates them.
func (s *Sale) ledgerWithLateDiscounts(sold *Result) *ledger {
	l := s.heldLedger(sold)
	s.foldCards(l)

	for index := len(s.Refunded.Steps); index < len(s.Steps); index++ {
		step := &s.Steps[index]
		if step.Discount == nil {
			continue
		}

		unbooked := deduct([]*ledgerEntry{&l.unitemized}, index, step.Taken()-sum(step.Lines))

		// The sale lists a gift as free, so the step's lines lack its share once a return has charged it.
		isChargedGift := func(entry *ledgerEntry) bool { return entry.paid > 0 && addedUnits(&sold.Lines[entry.line]) > 0 }

		if step.isOrderDiscount() && len(l.where(isChargedGift)) > 0 {
			shared := l.where(func(entry *ledgerEntry) bool { return at(step.Lines, entry.line) > 0 || isChargedGift(entry) })
			unbooked += deduct(shared, index, sum(step.Lines))
		} else {
			unbooked += s.bookLateDiscount(l, index)
		}

		deduct(l.allEntries(), index, unbooked)
	}

	return l
}

// bookLateDiscount deducts the share of each line from the kept units of its article, and returns
// the amount that they cannot take.
func (s *Sale) bookLateDiscount(l *ledger, index int) (unbooked int64) {
	step := &s.Steps[index]

	amounts := slices.Clone(step.Lines)
	added := make([]int64, len(amounts))

	for _, free := range step.Units {
		if free.Added > 0 {
			l.addFreeUnits(index, free)
			amounts[free.Line] -= free.Cost
			added[free.Line] = free.Added
		}
	}

	withheld := s.separateWithheld(l, step)

	for line, amount := range amounts {
		if amount <= 0 {
			continue
		}

		entries := l.where(func(entry *ledgerEntry) bool { return s.isSameArticle(line, entry.line) && !withheld[entry] })
		unbooked += deduct(entries, index, amount)

		discounted := step.DiscountedUnits(line) - added[line]
		for _, entry := range slices.Backward(entries) {
			count := min(discounted, entry.count-entry.units[index])
			entry.units[index] += count
			discounted -= count
		}
	}

	return unbooked
}

// separateWithheld gives the units that a step's unit limit left out their own entries, and returns them.
func (s *Sale) separateWithheld(l *ledger, step *Step) (withheld map[*ledgerEntry]bool) {
	counts := make([]int64, len(l.entries))

	// The step's positions include returned units, so any kept unit of the article takes their place.
	for _, span := range step.allocation.withheld {
		for k, entry := range slices.Backward(l.entries) {
			if s.isSameArticle(span.Line, entry.line) {
				count := min(span.Count, entry.count-counts[k])
				counts[k] += count
				span.Count -= count
			}
		}
	}

	withheld = map[*ledgerEntry]bool{}
	entries := make([]ledgerEntry, 0, 2*len(l.entries)) // never reallocated, so the pointers stay valid

	for k, entry := range l.entries {
		if counts[k] > 0 {
			entries = append(entries, entry.cut(s.Steps, counts[k]))
			withheld[&entries[len(entries)-1]] = true
		}
		if entry.count > 0 {
			entries = append(entries, entry)
		}
	}

	l.entries = entries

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

// addFreeUnits adds the units that a step gave away to the last entry of their line.
func (l *ledger) addFreeUnits(step int, free StepUnits) {
	end := 0
	for end < len(l.entries) && l.entries[end].line <= free.Line {
		end++
	}

	if end == 0 || l.entries[end-1].line != free.Line {
		l.entries = slices.Insert(l.entries, end, newLedgerEntry(free.Line, len(l.unitemized.steps)))
		end++
	}

	entry := &l.entries[end-1]
	entry.count += free.Added
	entry.units[step] += free.Added
	entry.steps[step] += free.Cost
}

// deduct books an amount of a step on the entries, in proportion to what was paid for them. It
// returns the part that exceeds their payments.
func deduct(entries []*ledgerEntry, step int, amount int64) (excess int64) {
	paid := make([]int64, len(entries))
	for i, entry := range entries {
		paid[i] = entry.paid
	}

	booked := min(amount, sum(paid))
	for i, share := range divide(booked, paid) {
		entries[i].paid -= share
		entries[i].steps[step] += share
	}

	return amount - booked
}

// RetainedSteps returns the lines that the customer has kept and, by index, what remains on them of
// each item discount that gave no free units. A further code is priced on these. It returns nothing
// for a sale that was not priced by unit.
func (s *Sale) RetainedSteps() (lines []Item, steps map[int]Step) {
	var sold Result
	if s.Order == nil || !s.Order.ByUnit || Replay(s.Order, s.Steps, &sold) != coupon.OK {
		return nil, nil
	}

	kept, _ := s.retainedOrder(&sold, s.returnedBefore(&sold))
	held := s.heldLedger(&sold)
	steps = map[int]Step{}

	for i := range s.Steps {
		if s.Steps[i].Items == 0 || len(s.Steps[i].Units) > 0 {
			continue
		}

		retained := Step{Discount: s.Steps[i].Discount, Lines: held.linesOf(i, len(kept.Items))}
		retained.Items = sum(retained.Lines)

		// Repeating the step allocates its line amounts to the units.
		var stack Stack
		stack.Start(kept)
		stack.Repeat(&retained, true)
		steps[i] = stack.steps[0]
	}

	return kept.Items, steps
}
