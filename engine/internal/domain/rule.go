package domain

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// RuleDefinition is a stored validation rule, in API format.
type RuleDefinition struct {
	Rules       wire.Raw        `json:"rules"`
	Error       *wire.RuleError `json:"error,omitempty"`
	ContextType string          `json:"context_type,omitempty"`
	// Type is a display hint for Voucherify's editor; empty means wire.RuleExpression.
	Type string `json:"type,omitempty"`
}

func (d *RuleDefinition) Compile() (*promo.Rules, error) {
	var message promo.Message
	if d.Error != nil {
		message = promo.Message{Text: d.Error.Message, In: d.Error.Messages}
	}
	return promo.ReadRules(d.Rules, message)
}

// ReadDefinition decodes a stored rule. A deleted one is empty.
func ReadDefinition(rule *catalog.ValidationRule) (d RuleDefinition) {
	if len(rule.Definition) > 0 && json.Unmarshal(rule.Definition, &d) != nil {
		return RuleDefinition{}
	}
	return d
}

// ErrCannotFollowCodes rejects the condition order.applied_campaigns on anything that precedes some codes.
func ErrCannotFollowCodes(c *core.Call, field string) error {
	return core.Field(c, wire.KeyInvalidValidationRules, field,
		"Only an automatic promotion that discounts nothing but shipping can have a rule on order.applied_campaigns")
}
