package pricing

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
)

// If no quote matches a report, each discount is evaluated as in a checkout and then given the reported
// amounts. A restriction under which it could not have had those amounts is lifted, because the shop has
// granted them already.

func addReportedStep(u *limiter, p *Verdict, d *discount.Discount) coupon.Outcome {
	d = withReportedUse(u.cart, p, d)

	if outcome := u.cart.Stack.Discount(u.limitUnits(p, d)); outcome != coupon.OK {
		return outcome
	}

	return applyReportedAmount(u, p)
}

// coversReport reports whether d, as the next step, deducts at least what the shop reported for p.
func coversReport(cart *Cart, p *Verdict, d *discount.Discount) bool {
	defer cart.Stack.Rewind(len(cart.Stack.Steps()))

	if cart.Stack.Try(d, d.Use()) != coupon.OK {
		return false
	}

	step := cart.LastStep()

	for line, share := range p.Report.Shares {
		if share > step.Lines[line] {
			return false
		}
	}

	return step.Taken() >= p.Report.Amount
}

// withReportedUse is withSharingRules for a reported discount.
func withReportedUse(cart *Cart, p *Verdict, d *discount.Discount) *discount.Discount {
	use := withSharingRules(cart.in, p, d).Use()
	if p.IsPromotion {
		use.Automatic, use.Competes = true, p.stage() == discount.StageItems
	}

	if restricted := d.WithUse(use); coversReport(cart, p, restricted) {
		return restricted
	}

	return d
}

// applyReportedAmount replaces the amounts of the last step with the reported ones.
func applyReportedAmount(u *limiter, p *Verdict) coupon.Outcome {
	if !u.cart.Stack.AsGiven(p.Report.Amount, p.Report.Shares) {
		return coupon.InvalidAmount
	}

	if p.Report.Amount > 0 && u.cart.Stack.Result().TotalAmount < u.cart.deferredCards {
		u.cart.Stack.Undo()

		return coupon.InvalidAmount
	}

	if p.Units.Counted {
		countReportedUnits(u, p)
	}

	return coupon.OK
}

// countReportedUnits sets the usage of unit limits from the last step. A step without an allocation keeps
// the count of its evaluation.
func countReportedUnits(u *limiter, p *Verdict) {
	step := u.cart.LastStep()

	hasAllocation := step.ByUnit && step.Order == 0
	isUnpricedGift := step.Discount.Kind == discount.Unit && step.Taken() == 0

	if !hasAllocation || isUnpricedGift {
		return
	}

	// Tax and prorated returns hide the discount per unit. The limit, or the order before its change, then
	// shows that only some units had one.
	likely, _ := u.unitsLeft(p)
	if hasNotGrown := p.Held != nil && step.Taken() <= p.Held.Remaining; hasNotGrown {
		likely = min(likely, p.Held.Units)
	}

	p.Use.Units = discountedUnits(step)

	if p.Use.Units > likely {
		u.cart.Stack.ConcentrateLast()
		p.Use.Units = max(discountedUnits(u.cart.LastStep()), likely)
	}
}

func discountedUnits(step *discount.Step) (count int64) {
	for line := range step.Lines {
		count += step.DiscountedUnits(line)
	}

	return min(count, money.AmountMax)
}
