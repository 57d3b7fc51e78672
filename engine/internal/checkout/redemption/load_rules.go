package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
)

type ruleCache struct {
	core.Decoded[catalog.ValidationRule, discount.Rules]
}

// rulesBytesMax bounds the cache, with room for 10,000 typical rules.
const rulesBytesMax = 22 << 20

// ruleBytes estimates the size of a compiled rule.
func ruleBytes(rule *catalog.ValidationRule, _ *discount.Rules) int {
	return 256 + 8*len(rule.Definition)
}

// Of returns a compiled rule, or false if it is unreadable.
func (k *ruleCache) Of(rule *catalog.ValidationRule) (*discount.Rules, bool) {
	if rule == nil {
		return nil, false
	}
	return k.Find(rule, func() (discount.Rules, error) {
		d := domain.ReadDefinition(rule)
		rules, err := d.Compile()
		if err != nil {
			return discount.Rules{}, err
		}
		return *rules, nil
	})
}

// loadRules loads the validation rules of the code and its campaign.
func (ld *loader) loadRules(p *loadedCode) {
	p.Rules = nil

	switch {
	case !p.Exists:
	case p.indexed != nil:
		for _, rule := range p.indexed.Tier.Rules {
			p.Rules = append(p.Rules, pricing.Rule{ValidationRule: rule.Stored, Rules: rule.Compiled})
		}
	default:
		for rule := range offerterms.RulesOfCode(ld.View, ld.Project.Ordinal, p.Campaign, p.Terms) {
			ld.addRule(p, rule)
		}
	}
}

func (ld *loader) addRule(p *loadedCode, rule *catalog.ValidationRule) {
	partRule := pricing.Rule{ValidationRule: rule}
	partRule.Rules, _ = ld.Service.Rules.Of(rule)
	p.Rules = append(p.Rules, partRule)
}

// FollowsCodes reports whether a rule, which may be nil, tests order.applied_campaigns.
func (svc *Service) FollowsCodes(rule *catalog.ValidationRule) bool {
	compiled, ok := svc.Rules.Of(rule)

	return ok && len(compiled.CodeCampaigns()) > 0
}

// followedByTier is followedCampaigns for a tier that an earlier request redeemed.
func (ld *loader) followedByTier(id string) (ids []string) {
	if entry := ld.offerIndex().FindTiers([]string{id})[0]; entry != nil && entry.Tier != nil {
		for _, rule := range entry.Tier.Rules {
			ids = append(ids, rule.Compiled.CodeCampaigns()...)
		}
	}

	return ids
}
