package campaigns

import (
	"cmp"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// A rule's applicable_to is stored among its conditions under discount.ScopeKey, but rendered
// separately.

// splitRules separates stored rules from their scope, if any.
func splitRules(stored wire.Raw) (rules wire.Raw, scope *wire.RuleTargetsAsked) {
	var members map[string]json.RawMessage
	scope = new(wire.RuleTargetsAsked)
	if json.Unmarshal(stored, &members) != nil || members[discount.ScopeKey] == nil || wire.Decode(members[discount.ScopeKey], scope) != nil {
		return stored, nil
	}
	delete(members, discount.ScopeKey)
	return wire.Raw(domain.MustJSON(members)), scope
}

// joinRules reverses splitRules.
func joinRules(c *core.Call, rules wire.Raw, scope *wire.RuleTargetsAsked) (wire.Raw, error) {
	if scope == nil || len(wire.Elements(scope.Included))+len(wire.Elements(scope.Excluded)) == 0 {
		return rules, nil
	}
	members := map[string]json.RawMessage{}
	if len(rules) > 0 && json.Unmarshal(rules, &members) != nil {
		return nil, core.Field(c, wire.KeyInvalidValidationRules, "rules", "must be an object of rules")
	}
	members[discount.ScopeKey] = json.RawMessage(domain.MustJSON(scope))
	return wire.Raw(domain.MustJSON(members)), nil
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
			out = append(out, wire.Raw(domain.MustJSON(&t)))
		}
		return out
	}
	return wire.RuleTargets{Included: show(scope.Included), Excluded: show(scope.Excluded),
		IncludedAll: scope.IncludedAll.Or(false) || len(wire.Elements(scope.Included)) == 0}
}
