package campaigns

import (
	"bytes"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// pendingRuleChange describes a change to the conditions of a running offer's rule.
func (svc *Service) pendingRuleChange(v catalog.View, rules catalog.Releases, b *catalog.UpdateRule) *core.PendingChange {
	rule := v.ValidationRule(b.Rule)
	if rule == nil {
		return nil
	}

	change := conditionsChange(rule, &catalog.ValidationRule{Definition: b.Definition})
	if bytes.Equal(change.Before, change.After) {
		return nil
	}

	users := svc.activeCampaigns(v, rule.Project, func(o *offer) bool { return o.usesRule(rule) })
	if len(users) == 0 {
		return nil
	}

	n := svc.NewCampaignChange(v, users[0])
	n.Changes = []wire.RequestChange{vouchers.ChangeTo("rule", rule.Name), change}
	n.Offer.Terms = affectedCampaigns(users)

	if rules.Campaigns {
		n.Kind = wire.RequestCampaign
	}

	return n
}

// conditionsChange compares the conditions of two rules. after is nil if the rule is removed.
func conditionsChange(before, after *catalog.ValidationRule) wire.RequestChange {
	change := wire.RequestChange{Field: "conditions", Before: json.RawMessage(domain.ReadDefinition(before).Rules)}
	if after != nil {
		change.After = json.RawMessage(domain.ReadDefinition(after).Rules)
	}

	return change
}
