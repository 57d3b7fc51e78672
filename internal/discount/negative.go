package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/discount/owed"
)

// A negative line, such as a returned deposit, pays for a part of the goods. It changes neither their discounts nor
// their refunds, except that those cannot exceed the total (docs/adr/0115-measured-and-negative-lines.md):
//
//	two beers at 7.50, empties for −3.30 and 10% off cost 10.20
//	the first returned beer refunds 6.75, and the second the remaining 3.45

// IsNegative reports whether the line lowers the order's amount.
func (it *Item) IsNegative() bool { return it.Amount < 0 }

// addCredit books a negative line. It reports false for any other, and for amounts that are out of range.
func (r *Result) addCredit(it *Item) bool {
	r.credit -= it.Amount

	return it.IsNegative() && amountInRange(r.credit) && amountInRange(it.Quantity)
}

// beforeCredit returns the remaining total without the negative lines.
func (r *Result) beforeCredit() int64 { return r.TotalAmount + r.credit }

// takeBackCredit adds the negative lines to a return after which no other line remains.
func (r *saleReturn) takeBackCredit(f *Refund) {
	if r.sold.credit == 0 {
		return
	}

	for line := range r.sold.Lines {
		if r.sold.Lines[line].Amount >= 0 && r.Refunded.Left(&r.sold, line) > f.Units[line] {
			return
		}
	}

	for line := range r.sold.Lines {
		f.Units[line] = r.Refunded.Left(&r.sold, line)
	}
}

// Unrefunded is the part of returned goods that negative lines have paid, which no refund covers.
type Unrefunded struct {
	Amount int64 // of one return
	Total  int64 // with the earlier returns
}

// unrefunded returns by how much the negative lines exceed the kept goods. Unless those were repriced, the ledger has
// their cost, because price also includes a share of what earlier returns could not refund.
func (r *saleReturn) unrefunded(price owed.Amounts, isRepriced bool) Unrefunded {
	if r.sold.credit == 0 {
		return Unrefunded{}
	}

	lines := len(r.sold.Lines)
	excessOver := func(goods owed.Amounts) int64 { return max(r.sold.credit-r.books.Paid(goods), 0) }

	total := excessOver(price)
	if !isRepriced {
		total = max(total, excessOver(r.kept.Totals(lines)))
	}

	return Unrefunded{Amount: max(total-excessOver(r.held.Totals(lines)), 0), Total: total}
}

// withinPayments limits the cash of a refund to what is left of the cash payment. The cards get the excess, as far
// as they have paid.
func (r *saleReturn) withinPayments(refund owed.Amounts) owed.Amounts {
	cash, left := owed.Sum(refund.Cash), max(r.sold.TotalAmount-r.Refunded.Total(), 0)
	if r.sold.credit == 0 || cash <= left {
		return refund
	}

	refund.Cash = owed.Divide(left, refund.Cash, 1)
	excess := cash - left

	for step, kind := range slices.Backward(r.books.Kinds) {
		if kind == owed.Card {
			moved := min(excess, max(r.books.Steps[step]-refund.Steps[step], 0))
			refund.Steps[step] += moved
			excess -= moved
		}
	}

	return refund
}
