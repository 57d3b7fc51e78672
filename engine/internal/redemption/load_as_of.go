package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// LoadCodeAsOf loads a redemption's code with the rules in effect at the time.
func (ld *loader) LoadCodeAsOf(rec *shard.Record) *Redeemable {
	p := &Redeemable{requested: new(wire.Redeemable)}
	p.Look = new(shard.Look)
	ld.Group.State.Look(&shard.Query{Project: rec.Project, ByPlace: true, Slot: rec.ID.Slot, Ordinal: rec.Ordinal}, p.Look)
	p.exists = p.loadFacts(ld)
	ld.loadRules(p)
	for i := range p.Rules {
		p.Rules[i].Rules = p.ruleAsOf(ld.Service, &p.Rules[i], rec.Stamp)
	}
	p.Rules = slices.DeleteFunc(p.Rules, func(partRule PartRule) bool { return partRule.Rules == nil })
	return p
}

// ruleAsOf returns a rule as of the sale, or nil if it was not assigned then or is unknown.
func (p *Redeemable) ruleAsOf(e *Service, partRule *PartRule, sold int64) *promo.Rules {
	if partRule.ValidationRule == nil || p.assignedAt(partRule.ValidationRule) > sold {
		return nil
	}
	rules, _ := e.Rules.Of(partRule.AsOf(sold))
	return rules
}

// assignedAt returns when the rule was assigned.
func (p *Redeemable) assignedAt(rule *catalog.ValidationRule) int64 {
	if p.terms != nil && p.terms.Rule == rule.ID {
		return p.terms.Assigned
	}
	for i := range p.Campaign.Rules {
		if p.Campaign.Rules[i].Rule == rule.Ordinal {
			return p.Campaign.Rules[i].Created
		}
	}
	return 0
}
