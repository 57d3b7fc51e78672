package lists

import (
	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// RuleTable returns the table of a project's validation rules.
func (svc *Service) RuleTable(v catalog.View, project uint32, show func(catalog.View, *catalog.ValidationRule) *wire.ValidationRule) *Table[catalog.ValidationRule] {
	s := scope{svc, v, project}
	rules := source[catalog.ValidationRule]{name: "rule", get: listedRule, changed: catalog.View.ChangedRules}

	terms := rules.terms(func(v catalog.View, rule *catalog.ValidationRule, row listindex.Row) error {
		addNameTerms(row, rule.Name)

		return addTerms(row, show(v, rule))
	})

	byID := func(id string) []uint32 {
		if rule, ok := v.ValidationRuleByID(project, id); ok && rule.Deleted == 0 {
			return []uint32{rule.Ordinal}
		}

		return nil
	}

	return &Table[catalog.ValidationRule]{
		scope:    s,
		get:      v.ValidationRule,
		keys:     map[string]func(string) []uint32{"id": byID},
		match:    s.matcher(terms),
		column:   fieldColumns(rules, show),
		volatile: []string{"assignments_count"},
	}
}

func listedRule(v catalog.View, ordinal uint32) *catalog.ValidationRule {
	if rule := v.ValidationRule(ordinal); rule != nil && rule.Deleted == 0 {
		return rule
	}

	return nil
}
