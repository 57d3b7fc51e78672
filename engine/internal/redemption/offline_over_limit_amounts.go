package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/internal/owed"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// The list of over-limit sales is for review, and evicts old entries. The order's own records therefore
// store the amounts that returns and changes must not refund.

// overLimit returns the over-limit amounts that the request's record stores. A report is not rejected for
// them, so they are reduced to what the redemptions leave of the order.
func (ev *Evaluation) overLimit() ledger.OverLimits {
	if !ev.req.Sold && ev.replaces == nil {
		return nil
	}

	return ev.fitOverLimit(append(ev.retainedOverLimit(), ev.reportedOverLimit()...))
}

func (ev *Evaluation) fitOverLimit(all ledger.OverLimits) ledger.OverLimits {
	if len(all) == 0 {
		return nil
	}

	room, due := ev.payable(), ev.Stack.Result().TotalAmount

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
func (ev *Evaluation) payable() []int64 {
	result := ev.Stack.Result()
	amounts := ledger.Costs(ev.Order.Items, result.InitialAmount)

	for line := range ev.Order.Items {
		amounts[line] = result.Lines[line].TotalAmount()

		for _, step := range ev.Stack.Steps() {
			if isCard := step.Discount == nil; isCard {
				amounts[line] += step.Lines[line]
			}
		}
	}

	return amounts
}

// reportedOverLimit returns what an offline sale has granted and cannot redeem, except for the codes that
// the order already accounts for.
func (ev *Evaluation) reportedOverLimit() (all ledger.OverLimits) {
	if !ev.req.Sold || ev.priced != coupon.OK {
		return nil
	}

	for i := range ev.named() {
		p := &ev.Parts[i]

		var redeemed promo.Step
		if step := slices.Index(ev.chosen, p); step >= 0 {
			redeemed = ev.ownSteps()[step]
		} else if slices.Contains(ev.paid.overLimit.redeemed, p.index) {
			continue
		}

		amount := reportedAmount(p.requested) - redeemed.Taken()
		if amount <= 0 || !ev.Service.core.AllowsVersion(catalog.Format7) {
			continue
		}

		if code := ev.overLimitCode(p); !ev.paid.overLimit.amounts.Has(code) {
			all = append(all, ledger.OverLimit{Code: code, Shares: owed.Divide(amount, ev.overLimitWeights(p, &redeemed), 1)})
		}
	}

	return all
}

// overLimitWeights returns the proportions of a code's amount: as reported, by its discount's terms, on
// the merchandise, or else on the whole order.
func (ev *Evaluation) overLimitWeights(p *Part, redeemed *promo.Step) []int64 {
	lines := len(ev.Order.Items)

	if reported := ev.reportedSharesOf(p); lines > 0 && len(reported) == lines {
		weights := append(slices.Clone(reported), reportedAmount(p.requested)-owed.Sum(reported))
		for line := range min(lines, len(redeemed.Lines)) {
			weights[line] = max(weights[line]-redeemed.Lines[line], 0)
		}

		return weights
	}

	if p.requested.Gift.Credits.Set {
		return ev.payable()
	}

	own, _ := ev.discountOf(p)
	onMerchandise := &promo.Discount{Kind: promo.Amount, Effect: promo.ApplyToOrder, AmountOff: reportedAmount(p.requested), OfGoods: true}

	for _, discount := range []*promo.Discount{own, onMerchandise} {
		if weights := ev.sharesAlone(discount); owed.Sum(weights) > 0 {
			return weights
		}
	}

	return ev.payable()
}

// sharesAlone returns what a discount, which may be nil, takes off each line of the undiscounted order.
func (ev *Evaluation) sharesAlone(discount *promo.Discount) []int64 {
	var stack promo.Stack

	stack.Start(&ev.Cart.Order)

	if discount == nil || stack.Discount(discount) != coupon.OK {
		return nil
	}

	return append(stack.Steps()[0].Lines[:len(ev.Order.Items)], 0)
}

// overLimitCode identifies a code, whether the request names it by its ID or its text.
func (ev *Evaluation) overLimitCode(p *Part) uint64 {
	var name string
	if v := &p.Look.View; v.Found && v.Ordinal != shard.NoCode {
		name = ev.Service.domain.VoucherID(v.Slot, v.Ordinal)
	} else {
		name = foldedCode(ev.Project, p.requested.ID)
	}

	return ev.Service.core.KeyHash(ev.Project.Ordinal, core.OpBeyondLimit, name).Lo
}

// priorOverLimit is what earlier requests mean for the over-limit amounts of a new one.
type priorOverLimit struct {
	amounts  ledger.OverLimits // without lines
	redeemed []int             // indexes of the reported codes that are active on the order
}

// loadPriorOverLimit deducts the order's over-limit amounts from its balance.
func (ld *loader) loadPriorOverLimit() error {
	order := cmp.Or(ld.priorOrder.order, ld.paid.order)
	if order == nil || !ld.canSeeOrder(order) {
		return nil
	}

	ld.endSpeculation()

	remaining, err := ld.readPriorOverLimit(order)
	if remaining == 0 || err != nil {
		return domain.WireError(ld.Call, err)
	}

	ld.paid.taken += remaining

	if ld.req.Sold { // its amounts are given
		return nil
	}

	ld.paid.discount += remaining

	if ld.dependsOnPriorSteps() {
		ld.paid.steps = append(ld.paid.steps, priorStep{off: remaining})
	}

	return nil
}

// readPriorOverLimit sets in.paid.overLimit, and returns what remains of the amounts after returns.
func (in *Input) readPriorOverLimit(order *orderstate.ShopOrder) (remaining int64, err error) {
	prior := &in.paid.overLimit
	*prior = priorOverLimit{}

	if in.req.Sold {
		err = order.EachCode(func(red *shard.Record, _ int64, active bool) error {
			if code := in.codeFor(red); code != nil && active {
				prior.redeemed = append(prior.redeemed, code.index)
			}

			return nil
		})
	}

	if err != nil || !order.HasOverLimit() {
		return 0, err
	}

	l, err := order.Ledger()
	if err != nil {
		return 0, err
	}

	prior.amounts = l.OverLimitOn(nil)

	return l.RemainingOverLimit(), nil
}
