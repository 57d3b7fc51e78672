package orders

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
)

// withholdOverLimit adjusts a refund for the order's over-limit amounts, and sets r.withheld.
//
// It reads the order after sale.Refunded was read, so the shard rejects the result if a concurrent
// return made them differ.
func (r *ItemReturn) withholdOverLimit(sale *discount.Sale, refund *discount.Refund) error {
	if err := r.loadGoodwill(); err != nil {
		return err
	}

	hasOverLimit := r.order.HasOverLimit() || journal.HasField(r.Sold.Parent.Details, journal.TagOverLimit) || r.payout.AllGoodwill != nil
	if r.order == nil || !hasOverLimit {
		return nil
	}

	order, err := r.order.Ledger()
	if err != nil || order.OverLimitOn(nil).Total() == 0 {
		return err
	}

	unpaid, err := r.unpaidOf(order, sale, refund.Units)
	if err != nil {
		return err
	}

	booked, shares := unpaid.Withhold(owed.Amounts{Cash: refund.Lines, Steps: refund.Steps}, policyOf(r.Req) == discount.Recompute)
	refund.Lines, refund.Steps = booked.Cash, booked.Steps

	r.withheld = orderstate.Withheld{
		Total:     order.Withheld() + owed.Sum(shares),
		Remaining: owed.Sum(unpaid.Shares) - owed.Sum(shares),
		Shares:    shares,
	}
	r.restateOverLimit(order, sale, refund.Units, unpaid.Kept[len(unpaid.Kept)-1])

	return nil
}

// restateOverLimit sets the order's over-limit discounts and goodwill for the goods that remain after the return of
// some units.
func (r *ItemReturn) restateOverLimit(order *ledger.Ledger, sale *discount.Sale, units []int64, unitemized int64) {
	kept := sale.HeldUnits()
	for line := range kept {
		kept[line] -= units[line]
	}

	lines := orderstate.SaleForLedger(r.Sold)
	remaining := order.OverLimitByCode(r.withheld.Remaining, slices.Concat(lines.Items, lines.AddedItems), kept, unitemized)

	for line := range r.Sold.Order.Items {
		kept[line] = r.Sold.Order.Items[line].UnitsIn(kept[line])
	}

	for _, stated := range r.order.Excess() {
		now := remaining.Of(stated.Code)
		r.withheld.Excess = append(r.withheld.Excess, stated.Lowered(now.Total(), now.UnitsAmong(kept)))
	}

	r.payout.KeptGoodwill = remaining.Of(ledger.Goodwill).Total()
}

// unpaidOf places the remaining over-limit amounts on a sale, from which some units are being returned.
func (r *ItemReturn) unpaidOf(order *ledger.Ledger, sale *discount.Sale, units []int64) (owed.Unpaid, error) {
	sold, err := r.Sold.Replay()
	if err != nil {
		return owed.Unpaid{}, err
	}

	asPaid, outcome := sale.Refund(units, r.Req.Rest)
	if outcome != coupon.OK {
		return owed.Unpaid{}, render.ErrSteps
	}

	after := *sale
	after.Refunded.Add(&asPaid)

	unpaid := owed.Unpaid{
		Held:  payable(sale, len(sold.Lines)),
		Kept:  payable(&after, len(sold.Lines)),
		Cash:  max(sold.TotalAmount-sale.Refunded.Total(), 0),
		Cards: paidByCards(sale),
		Coin:  sale.Order.Coin,
	}

	if r.hasRecordedPayment() {
		unpaid.Cash = min(unpaid.Cash, r.payment.Cash())
	}

	lines := orderstate.SaleForLedger(r.Sold)
	amount := min(order.RemainingOverLimit(), unpaid.Cash)
	unpaid.Shares = order.OverLimitShares(amount, slices.Concat(lines.Items, lines.AddedItems), sale.HeldUnits(), unpaid.Held)

	return unpaid, nil
}

// payable returns what the held units of each line cost in cash and cards, followed by the unitemized
// amount.
func payable(sale *discount.Sale, lines int) []int64 {
	held := sale.Held()
	amounts := held.Totals(lines).Cash

	for step := range sale.Steps {
		if isCard := sale.Steps[step].Discount == nil; !isCard {
			continue
		}

		for line, amount := range append(held.LinesOf(step, lines), held.Unitemized.Steps[step]) {
			amounts[line] += amount
		}
	}

	return amounts
}

// paidByCards returns the payment of each step that is a card, less its refunds.
func paidByCards(sale *discount.Sale) []int64 {
	paid, refunded := make([]int64, len(sale.Steps)), make([]int64, len(sale.Steps))
	copy(refunded, sale.Refunded.Steps)

	for i := range sale.Steps {
		if step := &sale.Steps[i]; step.Discount == nil {
			paid[i] = max(step.Taken()-refunded[i], 0)
		}
	}

	return paid
}

// lessWithheld returns what the customer gets of a return's refund.
func lessWithheld(refund discount.Refund, withheld orderstate.Withheld) discount.Refund {
	if withheld.Shares == nil {
		return refund
	}

	return refund.Since(&discount.Refund{Lines: withheld.Shares})
}
