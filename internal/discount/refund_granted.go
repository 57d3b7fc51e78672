package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/money"
)

// RefundAt is Refund under Recompute, for which the caller has repriced the kept goods. kept has an entry
// for each step. The customer is refunded before the cards.
func (s *Sale) RefundAt(units []int64, rest bool, kept []owed.Kept) (Refund, coupon.Outcome) {
	return s.refund(units, rest, func(r *saleReturn) (owed.Amounts, *owed.Ledger) {
		if r.returned.IsAll(&r.sold) {
			return r.priceAsPaid()
		}

		repriced := r.kept.Regrant(r.listPrices(), r.books, kept, r.isMeasured)

		return r.books.Round(repriced.Totals(len(r.sold.Lines))), repriced
	})
}

// listPrices returns what the kept units of each line cost without discounts, followed by the unitemized
// amount.
func (r *saleReturn) listPrices() []int64 {
	order, _ := r.retainedOrder(&r.sold, &r.returned)

	var undiscounted Result
	Replay(order, nil, &undiscounted) // a part of a valid order is valid

	prices := slices.Insert(undiscounted.amountsDue(r.books.Coin), len(order.Items), make([]int64, len(r.sold.Added))...)

	for i := range r.sold.Lines {
		line := &r.sold.Lines[i]
		if added := addedUnits(line); added > 0 {
			prices[i] += owed.Prorate(line.Amount-line.InitialAmount, max(added-r.returned.Units[i], 0), added)
		}
	}

	return prices
}

// retainedOrder returns the order without the returned items, and whether anything remains. Units added
// by a code count as returned before ordered ones. Negative lines are empty, since they change no price.
func (s *Sale) retainedOrder(sold *Result, returned *Refund) (order *Order, some bool) {
	retained := *s.Order
	retained.Items = append([]Item(nil), s.Order.Items...)
	var named, left int64
	for i := range sold.Lines {
		line := &sold.Lines[i]
		some = some || returned.Units[i] < unitsOf(line)
		if i >= len(retained.Items) {
			continue
		}
		it, ordered := &retained.Items[i], Line{Quantity: line.InitialQuantity, Measure: line.Measure}
		if it.IsNegative() {
			it.Price, it.Amount = 0, 0
			continue
		}
		returnedUnits := max(0, returned.Units[i]-(line.Quantity-line.InitialQuantity))
		it.Amount -= partOf(it.Amount, returnedUnits, &ordered)
		it.setPortions(max(0, it.Portions()-returnedUnits))
		amount, _, _ := it.amount()
		named += line.InitialAmount
		left += amount
	}
	unitemized, _ := s.retainedUnitemized(sold, returned)
	retained.HasAmount, retained.Amount = true, left
	if gross := sold.InitialAmount + sold.credit; named > gross {
		retained.Amount, _ = money.MulDivHalfUp(gross, left, named)
	}
	retained.Amount += unitemized
	some = some || unitemized > 0
	if sold.InitialAmount > 0 { // prorate earlier discounts, whose details are unknown
		retained.AlreadyDiscounted, _ = money.MulDivHalfUp(min(retained.AlreadyDiscounted, sold.InitialAmount), retained.Amount, sold.InitialAmount)
	}
	return &retained, some
}

func (r *saleReturn) isMeasured(line int) bool { return r.sold.Lines[line].Measure != 0 }

func addedUnits(line *Line) int64 { return line.Quantity - line.InitialQuantity }
