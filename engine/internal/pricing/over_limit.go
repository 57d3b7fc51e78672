package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
)

// The list of over-limit sales is for review, and evicts old entries. The order's own records therefore
// store the amounts that returns and changes must not refund.

// OverLimit returns the over-limit amounts that the request's record stores. A report is not rejected for
// them, so they are reduced to what the redemptions leave of the order.
func (r *Result) OverLimit() ledger.OverLimits {
	if !r.Input.isReport() && r.Input.Change == nil {
		return nil
	}

	return fitOverLimit(&r.Cart, append(retainedOverLimit(&r.Cart, r.Applied), reportedOverLimit(r)...))
}

func fitOverLimit(cart *Cart, all ledger.OverLimits) ledger.OverLimits {
	if len(all) == 0 {
		return nil
	}

	room, due := payable(cart), cart.Stack.Result().TotalAmount

	for i := range all {
		one := &all[i]
		one.Shares = owed.Fit(min(owed.Sum(one.Shares), due), one.Shares, room, 1)

		for line, share := range one.Shares {
			room[line] -= share
			due -= share
		}
	}

	return all
}

// payable returns the cost of each line after its discounts, followed by the unitemized amount.
func payable(cart *Cart) []int64 {
	result := cart.Stack.Result()
	amounts := ledger.Costs(cart.Completed.Items, result.InitialAmount)

	for line := range cart.Completed.Items {
		amounts[line] = result.Lines[line].TotalAmount()

		for _, step := range cart.Stack.Steps() {
			if isCard := step.Discount == nil; isCard {
				amounts[line] += step.Lines[line]
			}
		}
	}

	return amounts
}

// reportedOverLimit returns what an offline sale has granted and cannot redeem, except for the codes that
// the order already accounts for.
func reportedOverLimit(r *Result) (all ledger.OverLimits) {
	if !r.Input.isReport() || r.Cart.Outcome != coupon.OK {
		return nil
	}

	var cards ledger.OverLimits

	for i := range r.Input.named() {
		p := &r.Verdicts[i]

		var redeemed discount.Step
		if step := slices.Index(r.Applied, p); step >= 0 {
			redeemed = r.Cart.OwnSteps()[step]
		} else if slices.Contains(r.Input.Earlier.OverLimit.Redeemed, p.Index) {
			continue
		}

		amount := p.Report.Amount - redeemed.Taken()
		if amount <= 0 {
			continue
		}

		switch code := p.OverLimitKey; {
		case r.Input.Earlier.OverLimit.Amounts.Has(code):
		case p.Requested.Gift.Credits.Set:
			cards = append(cards, ledger.OverLimit{Code: code, Shares: []int64{amount}})
		default:
			all = append(all, ledger.OverLimit{Code: code, Shares: owed.Divide(amount, overLimitWeights(&r.Cart, p, &redeemed), 1)})
		}
	}

	// Cards pay what the discounts leave, whether those were redeemed or not.
	weights := payableAfter(&r.Cart, all)
	for _, card := range cards {
		all = append(all, ledger.OverLimit{Code: card.Code, Shares: owed.Divide(card.Total(), weights, 1)})
	}

	return all
}

// payableAfter is payable less some over-limit amounts.
func payableAfter(cart *Cart, deducted ledger.OverLimits) []int64 {
	amounts := payable(cart)

	for _, one := range deducted {
		for line, share := range one.Shares {
			amounts[line] = max(amounts[line]-share, 0)
		}
	}

	return amounts
}

// overLimitWeights returns the proportions of a code's amount: as reported, by its discount's terms, on
// the merchandise, or else on the whole order.
func overLimitWeights(cart *Cart, p *Verdict, redeemed *discount.Step) []int64 {
	lines := len(cart.Completed.Items)

	if reported := p.Report.Shares; lines > 0 && len(reported) == lines {
		weights := append(slices.Clone(reported), p.Report.Amount-owed.Sum(reported))
		for line := range min(lines, len(redeemed.Lines)) {
			weights[line] = max(weights[line]-redeemed.Lines[line], 0)
		}

		return weights
	}

	own, _ := cart.DiscountOf(p)
	onMerchandise := &discount.Discount{Kind: discount.Amount, Effect: discount.ApplyToOrder, AmountOff: p.Report.Amount}

	for _, benefit := range []*discount.Discount{own, onMerchandise} {
		weights := sharesAlone(cart, benefit)
		if weights != nil && benefit.StageIn(cart.Order.Items) == discount.StageOrder {
			weights = payableOn(cart, weights) // it followed the item discounts
		}

		if owed.Sum(weights) > 0 {
			return weights
		}
	}

	return payable(cart)
}

// payableOn is payable for only the lines that have a share.
func payableOn(cart *Cart, shares []int64) []int64 {
	amounts := payable(cart)

	for line, share := range shares {
		if share == 0 {
			amounts[line] = 0
		}
	}

	return amounts
}

// sharesAlone returns what a discount, which may be nil, takes off each line of the undiscounted order.
func sharesAlone(cart *Cart, benefit *discount.Discount) []int64 {
	var stack discount.Stack

	stack.Start(&cart.Order)

	if benefit == nil || stack.Discount(benefit) != coupon.OK {
		return nil
	}

	return append(stack.Steps()[0].Lines[:len(cart.Completed.Items)], 0)
}
