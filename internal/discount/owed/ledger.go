package owed

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/money"
)

// Ledger lists what was paid and discounted for the units that a customer holds.
//
// The units of a line are refunded at their average, so that nobody returns the paid unit of "buy
// one, get one" and keeps the free one. Only the units that a unit limit withheld form a separate
// entry, which is returned first. Three units at 100.00, two of them at a flash price of 50.00, have
// these entries:
//
//	count  paid    discount
//	1      100.00  0.00
//	2      100.00  100.00
type Ledger struct {
	Returned   Returned // what the entries exclude
	Entries    []Entry  // by line, then in order of return
	Unitemized Entry

	// RoundsEachShare selects the arithmetic of sales up to v1.3.0, in which the shares of a unit need
	// not add up to its price.
	RoundsEachShare bool
}

// Returned is everything that the returns of a sale have taken back.
type Returned struct {
	Units []int64 // per line
	Rest  bool    // the unitemized amount
}

// Fraction is a part of a whole.
type Fraction struct{ Part, Whole int64 }

// Without returns the ledger that remains after returns. returned includes the earlier ones, and has a
// count for every line. keptRest is the part of the ledger's unitemized amount that remains. A step
// keeps its discounted units for as long as the entry has that many.
func (l *Ledger) Without(returned Returned, keptRest Fraction, kinds []Kind) *Ledger {
	next := &Ledger{Returned: returned, RoundsEachShare: l.RoundsEachShare}
	pending := difference(returned.Units, l.Returned.Units)

	share := (*Entry).share
	if l.RoundsEachShare {
		share = (*Entry).roundedShares
	}

	for _, entry := range l.Entries {
		if entry.Line >= len(pending) {
			continue // added by a redemption that has left the order
		}

		gone := min(max(pending[entry.Line], 0), entry.Count)
		pending[entry.Line] -= gone

		if gone == entry.Count {
			continue
		}

		kept := NewEntry(entry.Line, len(kinds))
		refunded := share(&entry, kinds, Fraction{gone, entry.Count})
		kept.Count, kept.Paid = entry.Count-gone, entry.Paid-refunded.Paid

		for i := range kinds {
			kept.Steps[i] = at(entry.Steps, i) - refunded.Steps[i]
			kept.Units[i] = min(at(entry.Units, i), kept.Count)
		}

		next.Entries = append(next.Entries, kept)
	}

	next.Unitemized = share(&l.Unitemized, kinds, keptRest)

	return next
}

// All returns the entries of all lines, and the unitemized one.
func (l *Ledger) All() []*Entry {
	return append(l.Where(func(*Entry) bool { return true }), &l.Unitemized)
}

// Where returns the selected entries of lines.
func (l *Ledger) Where(selects func(*Entry) bool) (entries []*Entry) {
	for i := range l.Entries {
		if selects(&l.Entries[i]) {
			entries = append(entries, &l.Entries[i])
		}
	}

	return entries
}

// LinesOf returns the amounts of a step on the first lines.
func (l *Ledger) LinesOf(step, lines int) []int64 {
	amounts := make([]int64, lines)

	for _, entry := range l.Entries {
		if entry.Line < lines {
			amounts[entry.Line] += entry.Steps[step]
		}
	}

	return amounts
}

// Totals sums the entries by line and by step.
func (l *Ledger) Totals(lines int) Amounts {
	totals := Amounts{Cash: make([]int64, lines+1), Steps: slices.Clone(l.Unitemized.Steps)}
	totals.Cash[lines] = l.Unitemized.Paid

	for _, entry := range l.Entries {
		totals.Cash[entry.Line] += entry.Paid

		for i := range totals.Steps {
			totals.Steps[i] += entry.Steps[i]
		}
	}

	return totals
}

// DiscountedUnits returns the number of units that each step discounts.
func (l *Ledger) DiscountedUnits() []int64 {
	units := make([]int64, len(l.Unitemized.Steps))

	for _, entry := range l.Entries {
		for i := range units {
			units[i] = min(units[i]+entry.Units[i], money.AmountMax)
		}
	}

	return units
}

// FoldCards books the payments of cards as paid amounts. Books.Share then divides later refunds among
// the payment methods in proportion to what each has still paid.
func (l *Ledger) FoldCards(kinds []Kind) {
	for k := range l.Entries {
		entry := &l.Entries[k]

		for i, kind := range kinds {
			if kind == Card {
				entry.Paid += entry.Steps[i]
				entry.Steps[i] = 0
			}
		}
	}
}

// Release books as paid what the ledger has of each discount beyond the books, and reports whether there
// was any. That is a discount which was rolled back after a return, and which another code has replaced.
func (l *Ledger) Release(books Books) (released bool) {
	entries := l.All()

	for step, kind := range books.Kinds {
		shares := make([]int64, len(entries))
		for i, entry := range entries {
			shares[i] = entry.Steps[step]
		}

		excess := Sum(shares) - max(books.Steps[step], 0)
		if kind == Card || excess <= 0 {
			continue
		}

		for i, amount := range Divide(excess, shares, 1) {
			entries[i].Steps[step] -= amount
			entries[i].Paid += amount
		}

		released = true
	}

	return released
}

// AddFreeUnits adds units that a step gave away to the last entry of their line.
func (l *Ledger) AddFreeUnits(step, line int, count, cost int64) {
	end := 0
	for end < len(l.Entries) && l.Entries[end].Line <= line {
		end++
	}

	if end == 0 || l.Entries[end-1].Line != line {
		l.Entries = slices.Insert(l.Entries, end, NewEntry(line, len(l.Unitemized.Steps)))
		end++
	}

	entry := &l.Entries[end-1]
	entry.Count += count
	entry.Units[step] += count
	entry.Steps[step] += cost
}
