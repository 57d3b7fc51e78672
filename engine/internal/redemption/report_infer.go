package redemption

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
)

// If no quote matches a report, each discount is evaluated as in a checkout and then given the reported
// amounts. A restriction under which it could not have had those amounts is lifted, because the shop has
// granted them already.

func (ev *Evaluation) reportedSharesOf(p *Part) []int64 {
	return reportedShares(p.requested.Given, len(ev.req.Order.Items))
}

// coversReport reports whether d, as the next step, deducts at least what the shop reported for p.
func (ev *Evaluation) coversReport(p *Part, d *promo.Discount) bool {
	defer ev.Stack.Rewind(len(ev.Stack.Steps()))

	if ev.Stack.Try(d, d.Use()) != coupon.OK {
		return false
	}

	step := ev.lastStep()

	for line, share := range ev.reportedSharesOf(p) {
		if share > step.Lines[line] {
			return false
		}
	}

	return step.Taken() >= reportedAmount(p.requested)
}

// withReportedUse is withUse for a reported discount.
func (ev *Evaluation) withReportedUse(p *Part, d *promo.Discount) *promo.Discount {
	use := ev.withSharingRules(p, d).Use()
	if p.reported {
		use.Automatic, use.Competes = true, p.stage() == promo.StageItems
	}

	if restricted := d.WithUse(use); ev.coversReport(p, restricted) {
		return restricted
	}

	return d
}

// applyReportedAmount replaces the amounts of the last step with the reported ones.
func (ev *Evaluation) applyReportedAmount(p *Part) coupon.Outcome {
	if !ev.Stack.AsGiven(reportedAmount(p.requested), ev.reportedSharesOf(p)) {
		return coupon.InvalidAmount
	}

	if p.units.counted {
		ev.countReportedUnits(p)
	}

	return coupon.OK
}

// countReportedUnits sets the usage of unit limits from the last step. A step without an allocation keeps
// the count of its evaluation.
func (ev *Evaluation) countReportedUnits(p *Part) {
	step := ev.lastStep()

	hasAllocation := step.ByUnit && step.Discount.PricesByUnit() && step.Order == 0
	isUnpricedGift := step.Discount.Kind == promo.Unit && step.Taken() == 0

	if !hasAllocation || isUnpricedGift {
		return
	}

	// Tax and prorated returns hide the discount per unit. The limit, or the order before its change, then
	// shows that only some units had one.
	likely, _ := ev.unitsLeft(p)
	if hasNotGrown := p.previous != nil && step.Taken() <= p.previous.remaining; hasNotGrown {
		likely = min(likely, p.previous.units)
	}

	p.use.Units = discountedUnits(step)

	if p.use.Units > likely {
		ev.Stack.ConcentrateLast()
		p.use.Units = max(discountedUnits(ev.lastStep()), likely)
	}
}

func discountedUnits(step *promo.Step) (count int64) {
	for line := range step.Lines {
		count += step.DiscountedUnits(line)
	}

	return min(count, coupon.AmountMax)
}
