package saleterms

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// Infer returns the terms of a redemption without a record: one from before format 6, or one that had
// nothing to record. Its rules are those that the code had at the time and still has. campaign and own
// are the code's current ones, or nil.
func (t *Terms) Infer(campaign *catalog.Campaign, own *offerterms.CompiledTerms, at int64) *Offer {
	c := t.catalog
	offer := &Offer{OfferRef: OfferRef{At: at}, Zone: c.Decoded.ZoneOf(c.Project, cmp.Or(campaign, new(catalog.Campaign)))}

	if campaign != nil && campaign.Deleted != 0 {
		return offer
	}

	for rule := range offerterms.RulesOfCode(c.View, c.Project.Ordinal, campaign, own) {
		then := RuleAsOf(rule, campaign, own, at)
		if then == nil {
			continue
		}

		// A rule that a newer version wrote is as unknown as one that is no longer kept.
		if rules, err := compile(then.Definition); err == nil {
			offer.Rules = append(offer.Rules, rules)
		}
	}

	return offer
}

// RuleAsOf returns the version that one of a code's rules had at a time, or nil if it was not assigned
// then or is unknown.
func RuleAsOf(rule *catalog.ValidationRule, campaign *catalog.Campaign, own *offerterms.CompiledTerms, at int64) *catalog.ValidationRule {
	if rule == nil || assignedAt(rule, campaign, own) > at {
		return nil
	}

	return rule.AsOf(at)
}

func assignedAt(rule *catalog.ValidationRule, campaign *catalog.Campaign, own *offerterms.CompiledTerms) int64 {
	if own != nil && own.Rule == rule.ID {
		return own.Assigned
	}

	for _, assignment := range campaign.Rules {
		if assignment.Rule == rule.Ordinal {
			return assignment.Created
		}
	}

	return 0
}
