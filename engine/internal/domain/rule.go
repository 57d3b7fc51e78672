package domain

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// ReadDefinition decodes a stored rule. A deleted one is empty.
func ReadDefinition(rule *catalog.ValidationRule) (d offerterms.RuleDefinition) {
	if len(rule.Definition) > 0 && json.Unmarshal(rule.Definition, &d) != nil {
		return offerterms.RuleDefinition{}
	}
	return d
}

// ErrCannotFollowCodes rejects the condition order.applied_campaigns on anything that precedes some codes.
func ErrCannotFollowCodes(c *core.Call, field string) error {
	return core.Field(c, wire.KeyInvalidValidationRules, field,
		"Only an automatic promotion that discounts nothing but shipping can have a rule on order.applied_campaigns")
}
