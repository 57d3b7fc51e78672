package offers

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// A rule's applicable_to is stored among its conditions under promo.ScopeKey, but rendered
// separately.

// scopeSince is the first log version that supports scopes.
const scopeSince = 3

// splitRules separates stored rules from their scope, if any.
func splitRules(stored wire.Raw) (rules wire.Raw, scope *wire.RuleTargetsAsked) {
	var members map[string]json.RawMessage
	scope = new(wire.RuleTargetsAsked)
	if json.Unmarshal(stored, &members) != nil || members[promo.ScopeKey] == nil || wire.Decode(members[promo.ScopeKey], scope) != nil {
		return stored, nil
	}
	delete(members, promo.ScopeKey)
	return wire.Raw(mustJSON(members)), scope
}

// joinRules reverses splitRules. A scope requires support on every node.
func (svc *Offers) joinRules(ctx context.Context, c *core.Call, rules wire.Raw, scope *wire.RuleTargetsAsked) (wire.Raw, error) {
	if scope == nil || len(wire.Elements(scope.Included))+len(wire.Elements(scope.Excluded)) == 0 {
		return rules, nil
	}
	if err := svc.core.RequireVersion(ctx, c, scopeSince); err != nil {
		return nil, core.Replication(c, err)
	}
	members := map[string]json.RawMessage{}
	if len(rules) > 0 && json.Unmarshal(rules, &members) != nil {
		return nil, core.Field(c, wire.KeyInvalidValidationRules, "rules", "must be an object of rules")
	}
	members[promo.ScopeKey] = json.RawMessage(mustJSON(scope))
	return wire.Raw(mustJSON(members)), nil
}

// renderScope renders a scope with the defaults that strict clients require.
func renderScope(scope *wire.RuleTargetsAsked) wire.RuleTargets {
	if scope == nil {
		return wire.RuleTargets{Excluded: []wire.Raw{}, Included: []wire.Raw{}, IncludedAll: true}
	}
	show := func(targets *[]wire.RuleTarget) []wire.Raw {
		out := []wire.Raw{}
		for _, t := range wire.Elements(targets) {
			t.Object, t.Effect, t.Strict = cmp.Or(t.Object, "product"), cmp.Or(t.Effect, wire.EffectApplyToEvery), wire.Some(t.Strict.Value)
			out = append(out, wire.Raw(mustJSON(&t)))
		}
		return out
	}
	return wire.RuleTargets{Included: show(scope.Included), Excluded: show(scope.Excluded),
		IncludedAll: scope.IncludedAll.Or(false) || len(wire.Elements(scope.Included)) == 0}
}

// scoped restricts d to the scopes of the code's rules. Unit discounts name their own product.
func (p *redeemable) scoped(d *promo.Discount) *promo.Discount {
	var scopes []promo.Scope
	for i := range p.rules {
		if scope := p.rules[i].scope(); scope != nil && d.Kind != promo.Unit {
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

func (one *partRule) scope() *promo.Scope {
	if one.rules == nil {
		return nil
	}
	return one.rules.Scope()
}

// checkCardScope declines a card whose rule has a scope, since a card pays for all items.
func (p *part) checkCardScope(one *partRule) (broken ruleViolation) {
	if !p.Look.View.IsGift || one.scope() == nil {
		return broken
	}
	return ruleViolation{outcome: coupon.OrderRules, rule: one.ValidationRule,
		details: "The validation rule has applicable_to, which cards do not support: they pay for the whole order"}
}

func (p *part) isScopedCard() bool {
	return slices.ContainsFunc(p.rules, func(one partRule) bool { return p.checkCardScope(&one).outcome != coupon.OK })
}

// renderTargets returns the lines that a discount includes and excludes.
func (ev *Evaluation) renderTargets(p *part, step *promo.Step) (to, notTo wire.DiscountTargets) {
	var included, excluded []wire.DiscountTarget
	if d, ok := ev.discountOf(p); ok && len(d.ApplicableTo)+len(d.Scopes) > 0 {
		included, excluded = d.ShownLines(ev.cart.order.Items, step)
	}
	return wire.TargetsOf(included), wire.TargetsOf(excluded)
}
