package campaigns

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/wire"
)

// checkTierApproval rejects tier changes in a running promotion. A tier is written in several steps
// that cannot be approved separately, so the promotion is paused and its restart approved.
func checkTierApproval(c *core.Call, v catalog.View, rules catalog.Releases, edit documentEdit) error {
	if edit.after == nil || !isGuarded(rules, v.Campaign(edit.document().Campaign)) {
		return nil
	}

	var after domain.TierBody
	if edit.before != nil && json.Unmarshal(edit.after.Body, &after) == nil && after.Off {
		return nil
	}

	return errTierLocked(c)
}

// checkTierUpdateApproval runs before an update that writes a tier's rule and then the tier, so that
// neither is written if one would be rejected.
func (svc *Service) checkTierUpdateApproval(c *core.Call, d *catalog.Document, after *domain.TierBody, ruleID string) error {
	v := svc.core.Catalog.View()

	rules, applies := svc.vouchers.ApprovalSettings(c)
	if !applies || !isGuarded(rules, v.Campaign(d.Campaign)) {
		return nil
	}

	tier, rule := svc.storedTier(v, d), ruleByID(v, d.Project, ruleID)
	if rule == tier.rule {
		return nil
	}

	editsEnabledTier := !after.Off && domain.MustJSON(after) != domain.MustJSON(tier.body)
	if editsEnabledTier || tier.isLoosenedBy(rule) {
		return errTierLocked(c)
	}

	return nil
}

// pendingAssignmentChange describes the removal of a running tier's rule. It returns nil for any other
// change to the terms of a tier or code.
func (svc *Service) pendingAssignmentChange(v catalog.View, rules catalog.Releases, edit documentEdit) *core.PendingChange {
	m := v.Campaign(edit.document().Campaign)
	if !domain.IsPromotion(m) || !isGuarded(rules, m) {
		return nil
	}

	o, rule := svc.offerOf(v, m), assignedRule(v, edit.after)

	for _, tier := range o.tiers {
		if tier.assignment != edit.before || !tier.isLoosenedBy(rule) {
			continue
		}

		n := o.pendingChange()
		n.Kind = wire.RequestCampaign
		n.Changes = []wire.RequestChange{
			vouchers.ChangeTo("tier", tier.body.Name),
			vouchers.ChangeTo("rule", tier.rule.Name),
			conditionsChange(tier.rule, rule),
		}

		return n
	}

	return nil
}

// isLoosenedBy reports whether an enabled tier would lose its rule to another, which may be nil.
func (t offerTier) isLoosenedBy(rule *catalog.ValidationRule) bool {
	return !t.body.Off && t.rule != nil && t.rule != rule
}

// isGuarded reports whether changes to the offer of m, which may be nil, can need approval.
func isGuarded(rules catalog.Releases, m *catalog.Campaign) bool {
	return rules.Campaigns && m != nil && m.Active
}

func errTierLocked(c *core.Call) error {
	return core.Fail(c, wire.KeyForbidden, "Approval is required to change a promotion's discount: pause it, change its tiers, then request approval to resume it")
}
