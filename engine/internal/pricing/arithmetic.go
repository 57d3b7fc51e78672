package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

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
	isOlder := func(step discount.Step) bool {
		return step.Discount != nil && len(step.Lines) > 0 && !step.TiesBySource
	}

	return c.hasEarlierStep(isOlder)
}

// hasEarlierStep reports whether a step of the order's earlier requests matches.
func (c *Cart) hasEarlierStep(matches func(discount.Step) bool) bool {
	if c.in.Change == nil {
		return slices.ContainsFunc(c.priorSteps, func(prior PriorStep) bool { return matches(prior.Step) })
	}

	return slices.ContainsFunc(c.in.Change.History, func(request *OrderRequest) bool {
		return request.IsActive && slices.ContainsFunc(request.Steps, matches)
	})
}

// withSharingRules sets which units d may share with the order's other discounts, before any
// competition between promotions.
func withSharingRules(in *Input, p *Verdict, d *discount.Discount) *discount.Discount {
	once := in.Stacking.ProductsMode == wire.ProductsOnce
	if p.WithBenefit != nil && d == p.Declared && !once {
		return p.WithBenefit
	}

	// A unit has one sale price, even if the request names several sales.
	use := discount.Use{Benefit: benefitOf(p), Once: once, Competes: d.IsSale() && !p.IsAutomatic()}
	if !use.Once && !use.Competes && use.Benefit == (discount.Benefit{}) {
		return d
	}

	return d.WithUse(use)
}

func benefitOf(p *Verdict) discount.Benefit {
	if p.Discount == nil {
		return discount.Benefit{}
	}

	return cmp.Or(p.Discount.Use().Benefit, p.Discount.BenefitIn(p.Look.View.Campaign))
}
