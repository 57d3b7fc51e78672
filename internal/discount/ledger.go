package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/discount/units"
)

// A sale's ledger follows from its steps. A RECOMPUTE return changes the prices, and stores a new
// one. So does the first return after a further discount; see ledger_late.go.

// Held returns the ledger of the units that the customer holds, or nil if the steps do not match the
// order.
func (s *Sale) Held() *owed.Ledger {
	var sold Result
	if Replay(s.Order, s.Steps, &sold) != coupon.OK {
		return nil
	}

	return s.heldOf(&sold)
}

// HeldUnits returns the units of each line that are not returned. The steps must match the order.
func (s *Sale) HeldUnits() []int64 {
	var sold Result
	Replay(s.Order, s.Steps, &sold)

	held := make([]int64, len(sold.Lines))
	for line := range held {
		held[line] = s.Refunded.Left(&sold, line)
	}

	return held
}

func (s *Sale) heldOf(sold *Result) *owed.Ledger {
	return s.without(s.currentLedger(sold), sold, s.returnedBefore(sold))
}

func (s *Sale) byUnit() bool { return s.Order != nil && !s.Order.IsByLine }

// currentLedger returns a ledger with all steps. It may still have units that were returned.
func (s *Sale) currentLedger(sold *Result) *owed.Ledger {
	if s.hasLateDiscount() {
		return s.ledgerWithLateDiscounts(sold)
	}

	return s.recordedLedger(sold, s.coin())
}

// recordedLedger returns the ledger that a return stored last, or else that of the sale.
func (s *Sale) recordedLedger(sold *Result, coin int64) *owed.Ledger {
	if s.byUnit() && s.Refunded.ledger != nil {
		return s.Refunded.ledger
	}

	return s.soldLedger(sold, coin)
}

// soldLedger returns the ledger that follows from the steps.
func (s *Sale) soldLedger(sold *Result, coin int64) *owed.Ledger {
	stack := Stack{steps: s.Steps, result: *sold}

	// Only withheld units need the runs, which cost more to replay than the lines.
	if s.byUnit() && slices.ContainsFunc(s.Steps, func(step Step) bool { return len(step.allocation.withheld) > 0 }) {
		stack = Stack{}
		stack.Start(s.Order)

		for i := range s.Steps {
			stack.Repeat(&s.Steps[i], true)
		}
	}

	l := stack.ledger(len(sold.Lines), sold.amountsDue(coin))
	l.RoundsEachShare = !s.byUnit()

	if s.HasSpreadStep() {
		s.spreadSets(l)
	}

	return l
}

// ledger returns the entries of the stack's first lines. paid holds what remains to pay for each
// line, and ends with the unitemized amount.
func (s *Stack) ledger(lines int, paid []int64) *owed.Ledger {
	l := &owed.Ledger{Unitemized: owed.Entry{Paid: paid[len(paid)-1], Steps: make([]int64, len(s.steps))}}

	for i := range s.steps {
		l.Unitemized.Steps[i] = s.steps[i].Taken() - owed.Sum(s.steps[i].Lines)
	}

	withheld := s.withheldEntries()

	for line := range lines {
		entry := owed.NewEntry(line, len(s.steps))
		entry.Count, entry.Paid = unitsOf(&s.result.Lines[line]), paid[line]

		for i := range s.steps {
			entry.Steps[i] = at(s.steps[i].Lines, line)
			entry.Units[i] = s.steps[i].DiscountedUnits(line)
		}

		if first := withheld[line]; first != nil && first.Count < s.result.Lines[line].Quantity {
			first.Paid = owed.Prorate(entry.Paid, first.Paid, s.result.Lines[line].TotalAmount())
			entry.Subtract(first)
			l.Entries = append(l.Entries, *first)
		}

		l.Entries = append(l.Entries, entry)
	}

	return l
}

// withheldEntries returns, by line, the units that a unit limit left out and no offer required.
func (s *Stack) withheldEntries() map[int]*owed.Entry {
	var withheld units.Set
	for i := range s.steps {
		withheld = units.Union(withheld, s.steps[i].allocation.withheld)
	}

	if len(withheld) == 0 || !s.byUnit() {
		return nil
	}

	runs := s.Runs().In(withheld).Where(func(run *units.Run) bool { return run.RequiredBy == "" && !run.Is(units.Unpaid) })
	withheld = runs.Set()

	entries := map[int]*owed.Entry{}
	for line := range runs.Groups(units.SameLine) {
		entry := owed.NewEntry(line[0].Line, len(s.steps))
		entry.Count, entry.Paid = line.Count(), line.Cost()
		entries[entry.Line] = &entry
	}

	for i := range s.steps {
		for _, run := range s.runsAfter(i).In(withheld) {
			entries[run.Line].Steps[i] += run.Count * run.Price
		}

		for _, run := range s.runsAfter(i + 1).In(withheld) {
			entries[run.Line].Steps[i] -= run.Count * run.Price
		}

		for _, run := range runs.In(s.steps[i].Involved()) {
			entries[run.Line].Units[i] += run.Count
		}
	}

	return entries
}

// without returns a ledger without the units of the cumulative refund returned.
func (s *Sale) without(l *owed.Ledger, sold *Result, returned *Refund) *owed.Ledger {
	before := Refund{Units: addSlices(make([]int64, len(sold.Lines)), l.Returned.Units), Rest: l.Returned.Rest}

	var rest owed.Fraction
	rest.Whole, _ = s.retainedUnitemized(sold, &before)
	rest.Part, _ = s.retainedUnitemized(sold, returned)

	if returned.Rest && !s.byUnit() {
		rest.Whole = max(rest.Whole, 1) // a payment without an order is refunded too
	}

	return l.Without(owed.Returned{Units: returned.Units[:len(sold.Lines)], Rest: returned.Rest}, rest, s.kinds())
}

// books returns what the customer and each step have paid, less the refunds.
func (s *Sale) books(sold *Result) owed.Books {
	books := owed.Books{Kinds: s.kinds(), Coin: s.coin()}
	books.Cash, books.Steps = sold.amountsDue(books.Coin), make([]int64, len(s.Steps))

	if s.HasSpreadStep() {
		books.Cash = s.soldLedger(sold, books.Coin).Totals(len(sold.Lines)).Cash
	}

	for i := range s.Steps {
		books.Steps[i] = s.Steps[i].Taken()
	}

	return books.Less(owed.Amounts{Cash: s.Refunded.Lines, Steps: s.Refunded.Steps})
}

func (s *Sale) kinds() []owed.Kind {
	kinds := make([]owed.Kind, len(s.Steps))

	for i := range s.Steps {
		switch d := s.Steps[i].Discount; {
		case d == nil:
			kinds[i] = owed.Card
		case d.WasOfGoods():
			kinds[i] = owed.Discount
		default:
			kinds[i] = owed.LegacyDiscount
		}
	}

	return kinds
}
