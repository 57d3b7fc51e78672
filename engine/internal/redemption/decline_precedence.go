package redemption

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// preferExhaustedLimit replaces a decline for an ineligible order with an exhausted limit, if there
// is one, so that shoppers do not add items only to be declined again. It changes the reason that is
// reported, never whether the code applies. Projects before evaluation 3 keep coupon.Precedence.
func (ev *Evaluation) preferExhaustedLimit(p *Part) {
	if p.check.Outcome != coupon.OrderRules || ev.Project.Evaluation < wire.Evaluation3 {
		return
	}
	// Offline sales and order changes treat limits specially, and the rest is not about the cart.
	if ev.req.Sold || ev.replaces != nil || ev.isCancelled() || ev.paid.isLess {
		return
	}
	facts := p.facts
	facts.Evaluated = coupon.OK
	check, limit := shard.ExaminePart(&p.Look.View, &facts, &p.use, p.adjustedCounters, nil)
	if check.Refuses && (check.Outcome == coupon.QuantityExceeded || check.Outcome == coupon.BudgetExceeded) {
		p.check, p.failedLimit = check, limit
	}
}
