package owed

import "slices"

// Kept is what a discount gives the goods that remain after a return. The zero value is a lapsed one.
type Kept struct {
	Lines      []int64 // per line of the sale, including the cost of free units
	Unitemized int64
	Units      int64 // that a unit limit counts

	// AsPaid replaces the other fields with the step's current share of those goods.
	AsPaid bool
}

// Add adds an amount on a line. One that the sale lacks counts as unitemized.
func (k *Kept) Add(line int, amount int64) {
	if line < 0 || line >= len(k.Lines) {
		k.Unitemized += amount
	} else {
		k.Lines[line] += amount
	}
}

// Regrant returns a ledger of the same units with new discounts. prices are those of each line before
// discounts, followed by the unitemized amount. Each card pays as much of the rest as it has paid.
func (l *Ledger) Regrant(prices []int64, books Books, kept []Kept, isMeasured func(line int) bool) *Ledger {
	lines := len(prices) - 1
	next := l.undiscounted(prices)
	overflow := make([]int64, len(kept))

	for step, discount := range kept {
		if books.Kinds[step] == Card {
			continue
		}

		if discount.AsPaid {
			discount = Kept{Lines: l.LinesOf(step, lines), Unitemized: l.Unitemized.Steps[step]}
		}

		// A return can only lower a redemption, so any excess would be refunded without being booked.
		limit := max(books.Steps[step], 0)
		discount.Lines = atMost(discount.Lines, limit, books.Coin)
		discount.Unitemized = min(discount.Unitemized, limit-Sum(discount.Lines))

		overflow[step] = Deduct([]*Entry{&next.Unitemized}, step, discount.Unitemized)

		for line, amount := range discount.Lines {
			if amount > 0 {
				overflow[step] += Deduct(next.discountable(l, step, line), step, amount)
			}
		}
	}

	for step, amount := range overflow {
		Deduct(next.All(), step, amount)

		if books.Kinds[step] != Card && !kept[step].AsPaid {
			next.countUnits(step, kept[step].Units, isMeasured)
		}
	}

	for step, kind := range books.Kinds {
		if kind == Card {
			Deduct(next.All(), step, max(books.Steps[step], 0))
		}
	}

	return next
}

// undiscounted returns a ledger of the same units, all paid in cash.
func (l *Ledger) undiscounted(prices []int64) *Ledger {
	steps := len(l.Unitemized.Steps)
	next := &Ledger{Returned: l.Returned, Unitemized: Entry{Paid: prices[len(prices)-1], Steps: make([]int64, steps)}}

	portions := make([]Portion, len(prices))
	for _, entry := range l.Entries {
		portions[entry.Line].Amount = prices[entry.Line]
		portions[entry.Line].Of += entry.Count
	}

	for _, entry := range l.Entries {
		plain := NewEntry(entry.Line, steps)
		plain.Count, plain.Paid = entry.Count, portions[entry.Line].Take(entry.Count)
		next.Entries = append(next.Entries, plain)
	}

	return next
}

// discountable returns the entries of a line that had a step's discount before, or else all of them.
// Units that a limit withheld thus stay at their full price.
func (l *Ledger) discountable(before *Ledger, step, line int) (entries []*Entry) {
	for k, entry := range before.Entries {
		if entry.Line == line && entry.Steps[step] > 0 {
			entries = append(entries, &l.Entries[k])
		}
	}

	if entries == nil {
		return l.Where(func(entry *Entry) bool { return entry.Line == line })
	}

	return entries
}

// countUnits assigns a step's discounted units to the entries that have a share of it. A measured line is one unit.
func (l *Ledger) countUnits(step int, units int64, isMeasured func(line int) bool) {
	for _, entry := range slices.Backward(l.Entries) {
		if entry.Steps[step] > 0 {
			entry.Units[step] = min(units, entry.Count)
			if isMeasured(entry.Line) {
				entry.Units[step] = min(units, 1)
			}

			units -= entry.Units[step]
		}
	}
}
