package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// PricesByUnit chooses the arithmetic of a request. It prices by unit if every discount of the order
// has evaluation 3, and no stored sale of the order has the older arithmetic. Every later
// operation follows what the records show (promo.PricedByUnit).
func (in *Input) PricesByUnit() bool {
	if in.Order == nil || in.Purpose == ForImport {
		return false
	}

	stored := in.storedArithmetic()
	if stored.byLine {
		return false
	}

	// These features have no older results, so older discounts do not turn them off.
	if in.Stacking.ProductsMode == wire.ProductsOnce || in.hasPromotions() || in.ReportsQuote || len(in.Sales) > 0 {
		return true
	}

	requested := in.requestedArithmetic()
	if requested.needsUnits || stored.needsUnits {
		return true
	}

	return !requested.byLine && (requested.byUnit || stored.byUnit)
}

// arithmetic records which kinds of discounts were found.
type arithmetic struct{ byUnit, byLine, needsUnits bool }

func (a *arithmetic) add(byUnit bool) {
	a.byUnit = a.byUnit || byUnit
	a.byLine = a.byLine || !byUnit
}

// storedArithmetic examines the discounts that the order already has.
func (in *Input) storedArithmetic() (found arithmetic) {
	for i := range in.Earlier.Steps {
		if step := &in.Earlier.Steps[i]; step.Discount != nil || step.ByUnit {
			found.add(step.ByUnit)
			found.needsUnits = found.needsUnits || step.Discount.IsSale() || step.Discount != nil && step.Discount.Same != 0
		}
	}

	for i := 0; in.Change != nil && i < len(in.Change.Offers); i++ {
		if rec := &in.Change.Offers[i].Record; rec.IsDiscount() {
			found.add(shard.HasField(rec.Details, shard.TagAllocation))
		}
	}

	return found
}

// requestedArithmetic examines the request's discounts. A payment with points follows the project.
func (in *Input) requestedArithmetic() (found arithmetic) {
	for i := range in.Offers {
		switch code := in.Offers[i]; {
		case code.Discount != nil:
			found.add(code.Discount.PricesByUnit())
			found.needsUnits = found.needsUnits || code.isSale() || code.Discount.Same != 0
		case code.PaysWithPoints() && in.Project.Evaluation >= wire.Evaluation3:
			found.add(true)
		}
	}

	return found
}

// chooseTies keeps generated IDs out of the price, unless the order depends on them.
// A cart without catalog products has none.
func (c *Cart) chooseTies() {
	hasProducts := len(c.lines) > 0
	if !hasProducts || c.hasOlderTies() {
		return
	}

	c.TiesBySource = true
	c.Order.BreakTiesBySource(c.Completed.Items)
}

// hasOlderTies reports whether a discount of the order broke its ties by generated IDs.
func (c *Cart) hasOlderTies() bool {
	isOlder := func(step promo.Step) bool { return step.Discount != nil && len(step.Lines) > 0 && !step.TiesBySource }

	return c.hasEarlierStep(isOlder)
}

// hasEarlierStep reports whether a step of the order's earlier requests matches.
func (c *Cart) hasEarlierStep(matches func(promo.Step) bool) bool {
	if c.in.Change == nil {
		return slices.ContainsFunc(c.priorSteps, func(prior PriorStep) bool { return matches(prior.Step) })
	}

	return slices.ContainsFunc(c.in.Change.History, func(request *OrderRequest) bool {
		return request.IsActive && slices.ContainsFunc(request.Steps, matches)
	})
}

// withSharingRules sets which units d may share with the order's other discounts, before any
// competition between promotions.
func withSharingRules(in *Input, p *Verdict, d *promo.Discount) *promo.Discount {
	once := in.Stacking.ProductsMode == wire.ProductsOnce
	if p.WithBenefit != nil && d == p.Declared && !once {
		return p.WithBenefit
	}

	// A unit has one sale price, even if the request names several sales.
	use := promo.Use{Benefit: benefitOf(p), Once: once, Competes: d.IsSale() && !p.IsAutomatic()}
	if !use.Once && !use.Competes && use.Benefit == (promo.Benefit{}) {
		return d
	}

	return d.WithUse(use)
}

func benefitOf(p *Verdict) promo.Benefit {
	if p.Discount == nil {
		return promo.Benefit{}
	}

	return cmp.Or(p.Discount.Use().Benefit, p.Discount.BenefitIn(p.Look.View.Campaign))
}
