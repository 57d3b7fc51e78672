package promo

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/units"
)

// ledger lists what was paid and discounted for the units that a customer holds. A KEEP return of a
// sale that was priced by unit reads it, and evaluates nothing.
//
// The units of a line are refunded at their average, so that nobody returns the paid unit of "buy
// one, get one" and keeps the free one. Only the units that a unit limit withheld form a separate
// entry, which is returned first. Three units at 100.00, two of them at a flash price of 50.00, have
// these entries:
//
//	count  paid    discount
//	1      100.00  0.00
//	2      100.00  100.00
//
// A sale's ledger follows from its allocation. A RECOMPUTE return changes the prices, and stores a
// new one. So does the first return after a further discount; see ledger_late.go.
type ledger struct {
	// returned and restReturned are the Refund.Units and Refund.Rest that the entries exclude.
	returned     []int64
	restReturned bool

	entries    []ledgerEntry // by line, then in order of return
	unitemized ledgerEntry
}

// ledgerEntry holds the totals of units that are refunded alike.
type ledgerEntry struct {
	line  int
	count int64
	paid  int64   // what no step deducted
	steps []int64 // the amount of each step
	units []int64 // the units that each step discounted
}

// currentLedger returns the ledger that a return stored last, or else that of the sale.
func (s *Sale) currentLedger(paid []int64) *ledger {
	if s.Refunded.ledger != nil {
		return s.Refunded.ledger
	}

	var sold Stack

	// Only withheld units need the runs, which cost more to replay than the lines.
	if slices.ContainsFunc(s.Steps, func(step Step) bool { return len(step.allocation.withheld) > 0 }) {
		sold.Start(s.Order)
		for i := range s.Steps {
			sold.Repeat(&s.Steps[i], true)
		}
	} else {
		sold.steps = s.Steps
		Replay(s.Order, s.Steps, &sold.result) // the caller has checked the steps
	}

	return sold.ledger(len(sold.result.Lines), paid)
}

// ledger returns the entries of the stack's first lines. paid holds what remains to pay for each
// line, and ends with the unitemized amount.
func (s *Stack) ledger(lines int, paid []int64) *ledger {
	l := &ledger{unitemized: ledgerEntry{paid: paid[len(paid)-1], steps: make([]int64, len(s.steps))}}

	for i := range s.steps {
		l.unitemized.steps[i] = s.steps[i].Taken() - sum(s.steps[i].Lines)
	}

	withheld := s.withheldEntries()

	for line := range lines {
		entry := newLedgerEntry(line, len(s.steps))
		entry.count, entry.paid = unitsOf(&s.result.Lines[line]), paid[line]

		for i := range s.steps {
			entry.steps[i] = at(s.steps[i].Lines, line)
			entry.units[i] = s.steps[i].DiscountedUnits(line)
		}

		if first := withheld[line]; first != nil && first.count < entry.count {
			first.paid = prorate(entry.paid, first.paid, s.result.Lines[line].TotalAmount())
			entry.subtract(first)
			l.entries = append(l.entries, *first)
		}

		l.entries = append(l.entries, entry)
	}

	return l
}

func newLedgerEntry(line, steps int) ledgerEntry {
	return ledgerEntry{line: line, steps: make([]int64, steps), units: make([]int64, steps)}
}

// withheldEntries returns, by line, the units that a unit limit left out and no offer required.
func (s *Stack) withheldEntries() map[int]*ledgerEntry {
	var withheld units.Set
	for i := range s.steps {
		withheld = units.Union(withheld, s.steps[i].allocation.withheld)
	}

	if len(withheld) == 0 {
		return nil
	}

	runs := s.Runs().In(withheld).Where(func(run *units.Run) bool { return run.RequiredBy == "" && !run.Is(units.Unpaid) })
	withheld = runs.Set()

	entries := map[int]*ledgerEntry{}
	for line := range runs.Groups(units.SameLine) {
		entry := newLedgerEntry(line[0].Line, len(s.steps))
		entry.count, entry.paid = line.Count(), line.Cost()
		entries[entry.line] = &entry
	}

	for i := range s.steps {
		for _, run := range s.runsAfter(i).In(withheld) {
			entries[run.Line].steps[i] += run.Count * run.Price
		}

		for _, run := range s.runsAfter(i + 1).In(withheld) {
			entries[run.Line].steps[i] -= run.Count * run.Price
		}

		for _, run := range runs.In(s.steps[i].Involved()) {
			entries[run.Line].units[i] += run.Count
		}
	}

	return entries
}

// cut removes some units from the entry, and returns them with their share of its amounts.
func (e *ledgerEntry) cut(steps []Step, count int64) ledgerEntry {
	part := e.share(steps, count, e.count)
	part.line, part.count = e.line, count

	for _, discounted := range e.units {
		part.units = append(part.units, max(discounted-(e.count-count), 0))
	}

	e.subtract(&part)

	return part
}

func (e *ledgerEntry) subtract(part *ledgerEntry) {
	e.count -= part.count
	e.paid -= part.paid

	for i := range e.steps {
		e.steps[i] -= part.steps[i]
		e.units[i] = max(e.units[i]-part.units[i], 0)
	}
}

// after returns the ledger without the units of the cumulative refund returned. A step keeps its
// discounted units for as long as the entry has that many.
func (l *ledger) after(s *Sale, sold *Result, returned *Refund) *ledger {
	next := &ledger{returned: returned.Units, restReturned: returned.Rest}
	booked := addSlices(make([]int64, len(sold.Lines)), l.returned)

	for _, entry := range l.entries {
		if entry.line >= len(sold.Lines) {
			continue // added by a redemption that has left the order
		}

		gone := min(max(at(returned.Units, entry.line)-booked[entry.line], 0), entry.count)
		booked[entry.line] += gone

		if gone == entry.count {
			continue
		}

		kept := newLedgerEntry(entry.line, len(s.Steps))
		refunded := entry.share(s.Steps, gone, entry.count)
		kept.count, kept.paid = entry.count-gone, entry.paid-refunded.paid

		for i := range s.Steps {
			kept.steps[i] = at(entry.steps, i) - refunded.steps[i]
			kept.units[i] = min(at(entry.units, i), kept.count)
		}

		next.entries = append(next.entries, kept)
	}

	had, _ := s.retainedUnitemized(sold, &Refund{Units: addSlices(make([]int64, len(sold.Lines)), l.returned), Rest: l.restReturned})
	kept, _ := s.retainedUnitemized(sold, returned)

	next.unitemized = l.unitemized.share(s.Steps, kept, had)

	return next
}

// share prorates the entry's amounts to part of whole. The price is rounded once and then divided, so
// the shares add up to it. Of two units at 5.00 that cash paid with 5.01 and a card with 4.99, one
// gets 2.51 and 2.49. No share shrinks as part grows.
func (e *ledgerEntry) share(steps []Step, part, whole int64) ledgerEntry {
	payments, discounts := portion{of: e.paid}, portion{}

	poolOf := func(step int) *portion {
		if steps[step].Discount == nil {
			return &payments
		}

		return &discounts
	}

	for i := range steps {
		poolOf(i).of += at(e.steps, i)
	}

	price := portion{of: payments.of + discounts.of}
	price.amount = prorate(price.of, part, whole)

	payments.amount = price.take(payments.of)
	discounts.amount = price.take(discounts.of)

	share := ledgerEntry{paid: payments.take(e.paid), steps: make([]int64, len(steps))}
	for i := range steps {
		share.steps[i] = poolOf(i).take(at(e.steps, i))
	}

	return share
}

// portion is an amount that is being divided among weights that add up to of.
type portion struct{ amount, of int64 }

// take removes and returns the share of one weight.
func (p *portion) take(weight int64) int64 {
	share := prorate(weight, p.amount, p.of)
	p.amount -= share
	p.of -= weight

	return share
}

// allEntries returns the entries of all lines, and the unitemized one.
func (l *ledger) allEntries() []*ledgerEntry {
	return append(l.where(func(*ledgerEntry) bool { return true }), &l.unitemized)
}

func (l *ledger) where(selects func(*ledgerEntry) bool) (entries []*ledgerEntry) {
	for i := range l.entries {
		if selects(&l.entries[i]) {
			entries = append(entries, &l.entries[i])
		}
	}

	return entries
}

// linesOf returns the amounts of a step on the first lines.
func (l *ledger) linesOf(step, lines int) []int64 {
	amounts := make([]int64, lines)

	for _, entry := range l.entries {
		if entry.line < lines {
			amounts[entry.line] += entry.steps[step]
		}
	}

	return amounts
}

// totals sums the entries by line and by step.
func (l *ledger) totals(lines int) retainedAmounts {
	totals := retainedAmounts{
		lines: make([]int64, lines+1),
		steps: slices.Clone(l.unitemized.steps),
		units: make([]int64, len(l.unitemized.steps)),
	}
	totals.lines[lines] = l.unitemized.paid

	for _, entry := range l.entries {
		totals.lines[entry.line] += entry.paid

		for i := range totals.steps {
			totals.steps[i] += entry.steps[i]
			totals.units[i] = sumUnits(totals.units[i], entry.units[i])
		}
	}

	return totals
}

func sum(amounts []int64) (total int64) {
	for _, amount := range amounts {
		total += amount
	}

	return total
}
