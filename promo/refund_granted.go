package promo

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/owed"
)

// RefundAt is Refund for a caller that has repriced the kept goods. kept has an entry for each step.
// As with Recompute, the customer is refunded before the cards.
func (s *Sale) RefundAt(units []int64, rest bool, kept []owed.Kept) (Refund, coupon.Outcome) {
	return s.refund(units, rest, func(r *saleReturn) (owed.Amounts, *owed.Ledger) {
		if r.returned.IsAll(&r.sold) {
			return r.priceAsPaid()
		}

		repriced := r.kept.Regrant(r.listPrices(), r.books, kept)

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
