package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// scoped restricts d to the scopes of the code's rules. Unit discounts name their own product.
func (p *loadedCode) scoped(d *promo.Discount) *promo.Discount {
	var scopes []promo.Scope
	for i := range p.Rules {
		if scope := p.Rules[i].scope(); scope != nil && d.Kind != promo.Unit {
			scopes = append(scopes, *scope)
		}
	}
	if scopes == nil {
		return d
	}
	within := *d
	within.Scopes = scopes
	return &within
}

func (r *PartRule) scope() *promo.Scope {
	if r.Rules == nil {
		return nil
	}
	return r.Rules.Scope()
}

// checkCardScope declines a card whose rule has a scope, since a card pays for all items.
func (p *Part) checkCardScope(rule *PartRule) (broken ruleViolation) {
	if !p.Look.View.IsGift || rule.scope() == nil {
		return broken
	}
	return ruleViolation{outcome: coupon.OrderRules, rule: rule.ValidationRule,
		details: "The validation rule has applicable_to, which cards do not support: they pay for the whole order"}
}

func (p *Part) isScopedCard() bool {
	return slices.ContainsFunc(p.Rules, func(rule PartRule) bool { return p.checkCardScope(&rule).outcome != coupon.OK })
}

// renderTargets returns the lines that a discount includes and excludes.
func (ev *Evaluation) renderTargets(p *Part, step *promo.Step) (to, notTo wire.DiscountTargets) {
	var included, excluded []wire.DiscountTarget
	if d, ok := ev.discountOf(p); ok && d.NeedsOrder() {
		included, excluded = d.ShownLines(ev.Cart.Order.Items, step)
	}
	return wire.TargetsOf(included), wire.TargetsOf(excluded)
}
