package campaigns

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
)

// setReferences holds the strings by which a campaign may refer to collections and segments.
//
// Discounts and rules name a set by ID or name in many places, and the set need not exist yet. So that
// no place is missed, every string value counts. A value that merely equals a set's name causes an
// unnecessary approval.
type setReferences map[string]bool

// setReferencesOf covers a campaign's discount, its tiers, and the rules of both and of its codes.
func setReferencesOf(v catalog.View, m *catalog.Campaign) setReferences {
	refs := setReferences{}
	refs.addDiscount(m.Voucher.Discount)

	rules := map[*catalog.ValidationRule]bool{}
	for _, assigned := range m.Rules {
		rules[v.ValidationRule(assigned.Rule)] = true
	}

	for _, d := range v.DocumentsOfCampaign(m.Ordinal) {
		switch d.Kind {
		case catalog.DocumentTier:
			var tier domain.TierBody
			if json.Unmarshal(d.Body, &tier) == nil {
				refs.addDiscount(tier.Discount)
			}
		case catalog.DocumentTerms:
			if rule, ok := v.ValidationRuleByID(m.Project, ruleOfTerms(d)); ok {
				rules[rule] = true
			}
		}
	}

	for rule := range rules {
		refs.addJSON(domain.ReadDefinition(rule).Rules)
	}

	return refs
}

// addDiscount ignores an absent or unreadable discount, which applies to nothing.
func (r setReferences) addDiscount(encoded []byte) {
	if discount, _, err := promo.DecodeDiscount(encoded); err == nil {
		r.addJSON([]byte(domain.MustJSON(discount.Shown())))
	}
}

func (r setReferences) addJSON(text []byte) {
	var value any
	if json.Unmarshal(text, &value) == nil {
		r.add(value)
	}
}

func (r setReferences) add(value any) {
	switch value := value.(type) {
	case string:
		r[value] = true
	case []any:
		for _, item := range value {
			r.add(item)
		}
	case map[string]any:
		for _, member := range value {
			r.add(member)
		}
	}
}

// includes reports whether set, which may be nil or not yet stored, is referred to.
func (r setReferences) includes(set *catalog.Document) bool {
	return set != nil && (r[set.Key] || set.ID != "" && r[set.ID])
}

// newestVersion returns the highest version of the referenced sets, or 0.
func (r setReferences) newestVersion(v catalog.View, project uint32) (newest uint64) {
	for ref := range r {
		for kind := range setFields {
			if set, ok := v.DocumentByRef(project, kind, ref); ok {
				newest = max(newest, set.Version)
			}
		}
	}

	return newest
}
