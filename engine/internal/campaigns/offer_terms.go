package campaigns

import (
	"encoding/json"
	"maps"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// shownPart holds the fields of a tier, rule or set as the approver sees them.
type shownPart map[string]json.RawMessage

// put omits a value that encodes as null.
func (p shownPart) put(name string, value any) {
	if text := domain.MustJSON(value); text != "null" {
		p[name] = json.RawMessage(text)
	}
}

// offerTerms describes an offer's tiers, rules and sets to the approver. See also campaignFields.
func (svc *Service) offerTerms(o *offer) []wire.RequestChange {
	var tiers, rules, sets []shownPart

	for _, tier := range o.tiers {
		tiers = append(tiers, shownTier(tier))
	}

	for _, rule := range o.rules {
		rules = append(rules, shownRule(rule))
	}

	for _, set := range o.sets() {
		sets = append(sets, svc.shownSet(o.view, set))
	}

	var terms []wire.RequestChange

	add := func(field string, parts []shownPart) {
		if len(parts) > 0 {
			terms = append(terms, vouchers.ChangeTo(field, parts))
		}
	}

	add("tiers", tiers)
	add("campaign_rules", rules)
	add("sets", sets)

	return terms
}

func shownTier(tier offerTier) shownPart {
	shown := shownPart{}

	for _, field := range tierFields {
		if field.shown != "" {
			shown.put(field.shown, field.value(tier.body))
		}
	}

	if tier.rule != nil {
		maps.Copy(shown, shownRule(tier.rule))
	}

	return shown
}

func shownRule(rule *catalog.ValidationRule) shownPart {
	conditions, scope := splitRules(domain.ReadDefinition(rule).Rules)

	shown := shownPart{}
	shown.put("rule", unless(rule.Name, ""))
	shown.put("conditions", domain.MetadataOr(conditions))
	shown.put("applicable_to", scope)

	return shown
}

func (svc *Service) shownSet(v catalog.View, set *catalog.Document) shownPart {
	shown := shownPart{}
	shown.put("id", set.ID)
	shown.put(setFields[set.Kind], set.Key)
	shown.put("filter", shownSetFields(set)["filter"])

	if decoded, ok := svc.domain.Sets.Of(v, set); ok && decoded.Filter == nil {
		shown.put("members", len(decoded.Members))
	}

	return shown
}
