package offerterms

import (
	"encoding/json"
	"iter"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

type CodeTerms struct {
	Code     string          `json:"code"`               // as issued
	Rule     string          `json:"rule,omitempty"`     // validation rule ID
	Assigned int64           `json:"assigned,omitempty"` // when the rule was assigned
	Schedule json.RawMessage `json:"schedule,omitempty"` // in API format
}

type CompiledTerms struct {
	CodeTerms
	CompiledSchedule *discount.Schedule // nil: always open
}

// RulesOfCode yields the validation rules of a campaign, and then that of a code's own terms, which is
// nil if it was deleted. campaign and terms may be nil.
func RulesOfCode(v catalog.View, project uint32, campaign *catalog.Campaign, terms *CompiledTerms) iter.Seq[*catalog.ValidationRule] {
	return func(yield func(*catalog.ValidationRule) bool) {
		for i := 0; campaign != nil && i < len(campaign.Rules); i++ {
			if !yield(v.ValidationRule(campaign.Rules[i].Rule)) {
				return
			}
		}

		if terms != nil && terms.Rule != "" {
			own, _ := v.ValidationRuleByID(project, terms.Rule)
			yield(own)
		}
	}
}

// RuleDefinition is a stored validation rule, in API format.
type RuleDefinition struct {
	Rules       wire.Raw        `json:"rules"`
	Error       *wire.RuleError `json:"error,omitempty"`
	ContextType string          `json:"context_type,omitempty"`
	// Type is a display hint for Voucherify's editor; empty means wire.RuleExpression.
	Type string `json:"type,omitempty"`
}

func (d *RuleDefinition) Compile() (*discount.Rules, error) {
	var message discount.Message
	if d.Error != nil {
		message = discount.Message{Text: d.Error.Message, In: d.Error.Messages}
	}
	return discount.ReadRules(d.Rules, message)
}

// CodeRules returns how a project compares the text of codes.
func CodeRules(p *catalog.Project) coupon.CodeRules {
	return coupon.CodeRules{Version: p.CodeVersion, Fold: !p.CaseSensitive}
}
