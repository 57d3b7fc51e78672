package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
)

// Totals are the amounts of an order's lines. They leave out the gifts that the lines omit.
//
// For example, two shirts at 40.00 have 20% off, and one is returned. Gross is 80.00, Deducted 8.00 and
// Returned 40.00. That leaves 32.00 for the other shirt.
type Totals struct {
	Gross    int64 // before discounts and returns
	Deducted int64 // by discounts and cards, less what returns and rollbacks have reversed
	Paid     int64 // the part of Deducted that gift cards and points paid
	Returned int64 // the cost of the returned items, less omitted gifts that were charged

	OverLimit int64 // the part of Deducted that has no redemption
}

// Net returns the amount after deductions. It includes the returned items.
func (t Totals) Net() int64 { return t.Gross - t.Deducted }

// Totals returns the order's amounts.
func (l *Ledger) Totals() Totals {
	t := Totals{Gross: l.Amount, Returned: l.ReturnedCost()}
	omitted := map[coupon.ID]int64{}

	for i := range l.Gifts {
		switch gift := &l.Gifts[i]; gift.Placement {
		case Shown:
			t.Gross += gift.Cost
		case Omitted:
			omitted[gift.Redemption] += gift.FreeCost()
			t.Returned -= gift.ReturnedCost + gift.ChargedCost
		}
	}

	for i := range l.Requests {
		for _, redemption := range l.Requests[i].Redemptions {
			t.Deducted += max(redemption.Remaining()-omitted[redemption.ID], 0)

			if redemption.IsPayment {
				t.Paid += redemption.Remaining()
			}
		}
	}

	if len(l.Requests) == 0 && l.Write != nil {
		t.Deducted = l.Write.Discount
	} else {
		t.OverLimit = min(l.RemainingOverLimit(), max(t.Net()-t.Returned, 0))
		t.Deducted += t.OverLimit
	}

	excess := max(t.Deducted-t.Gross, 0) // cards pay last and absorb it
	t.Deducted -= excess
	t.Paid = max(t.Paid-excess, 0)

	return t
}

// Reversed returns the part of Totals.Returned that discounts and cards had covered, as far as they are still active.
func (l *Ledger) Reversed() int64 {
	if !l.IsActive() {
		return 0
	}

	reversed := l.Withheld()

	for _, last := range l.Returns {
		for step, amount := range last.Refunded.Steps[:min(len(last.Refunded.Steps), len(last.Redemptions))] {
			if redemption := l.Redemption(last.Redemptions[step]); redemption != nil && redemption.IsActive() {
				reversed += amount - l.endedOfOmitted(redemption.ID)
			}
		}
	}

	return max(min(reversed, l.Totals().Net()), 0)
}

// endedOfOmitted returns the cost of a redemption's omitted gifts that were returned or charged.
func (l *Ledger) endedOfOmitted(redemption coupon.ID) (cost int64) {
	for i := range l.Gifts {
		if gift := &l.Gifts[i]; gift.Redemption == redemption && gift.Placement == Omitted {
			cost += gift.ReturnedCost + gift.ChargedCost
		}
	}

	return cost
}

// NetBeforeReturns returns the total that the customer was charged, before returns reversed any deduction.
func (l *Ledger) NetBeforeReturns() int64 {
	net := l.Totals().Net() - l.Withheld()
	for _, last := range l.Returns {
		net -= sum(last.Refunded.Steps)
	}

	return net
}

// Deductions returns the cumulative deduction from the purchased items after each active request,
// followed by the total of all discounts. They are repeated with any over-limit amounts.
func (l *Ledger) Deductions() (cumulative []int64) {
	var all, discounts int64

	for i := range l.Requests {
		if !l.Requests[i].PricesOrder() {
			continue
		}

		for _, redemption := range l.Requests[i].Redemptions {
			amount := max(redemption.Remaining()-l.FreeCost(redemption.ID), 0)

			all += amount
			if redemption.IsDiscount {
				discounts += amount
			}
		}

		cumulative = append(cumulative, all)
	}

	cumulative = append(cumulative, discounts)

	if overLimit := l.RemainingOverLimit(); overLimit > 0 {
		for i := range len(cumulative) {
			cumulative = append(cumulative, cumulative[i]+overLimit)
		}
	}

	return cumulative
}

// IsPricedAs reports whether the result of a sale has exactly the order's lines and deductions.
func (l *Ledger) IsPricedAs(order *discount.Order, result *discount.Result) bool {
	totals := l.Totals()
	if result.Amount != totals.Gross || result.TotalDiscountAmount != totals.Deducted || len(result.Lines) != len(l.Lines) {
		return false
	}

	sold := append(slices.Clip(order.Items), result.Added...)

	for i := range l.Lines {
		item := orderlines.ToItem(l.Lines[i].Item)
		units, cost, _ := l.Lines[i].WithGifts()

		if !item.IsSame(&sold[i]) || units != result.Lines[i].Portions() || cost != result.Lines[i].Amount {
			return false
		}
	}

	return true
}
