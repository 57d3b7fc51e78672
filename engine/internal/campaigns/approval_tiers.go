package campaigns

import (
	"encoding/json"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// checkTierApproval reviews a write to a tier of a running promotion. req is the caller's request.
func (svc *Service) checkTierApproval(c *core.Call, v catalog.View, rules catalog.Releases, edit documentEdit, req any) error {
	m := v.Campaign(edit.document().Campaign)
	if edit.after == nil || !isGuarded(rules, m) {
		return nil
	}

	before := offerTier{body: &offerterms.TierBody{Off: true}}
	if edit.before != nil {
		before = svc.storedTier(v, edit.before)
	}

	after := offerTier{body: new(offerterms.TierBody), rule: before.rule}
	if err := json.Unmarshal(edit.after.Body, after.body); err != nil {
		return core.AsWire(c, err)
	}

	// A new tier is stored disabled until it has its rule, so review the outcome of all its writes.
	if creation, ok := req.(tierCreation); ok && len(creation.ValidationRules) > 0 {
		after.body.Off = !creation.Active.Or(true)
		after.rule = ruleByID(v, m.Project, creation.ValidationRules[0])
	}

	if !(tierEdit{before.body, after.body}).isMoreGenerous() {
		return nil
	}

	return svc.vouchers.CheckApproval(c, svc.pendingTierChange(v, m, before, after))
}

// pendingTierChange shows the changed fields of a running tier, and all terms of one that starts.
func (svc *Service) pendingTierChange(v catalog.View, m *catalog.Campaign, before, after offerTier) *core.PendingChange {
	o := svc.offerOf(v, m)

	n := o.pendingChange()
	n.Kind = wire.RequestCampaign
	n.Offer.Terms = svc.describeStart(o, o.withTier(offerTier{document: before.document, body: after.body, rule: after.rule}))

	if before.body.Off {
		n.Changes = []wire.RequestChange{vouchers.ChangeTo("enabled_tiers", []shownPart{shownTier(after)})}
	} else {
		n.Changes = []wire.RequestChange{vouchers.ChangeTo("tier", before.body.Name)}
		n.Changes = append(n.Changes, fieldChanges(shownTier(before), shownTier(after))...)
	}

	// The offer's digest lacks a rule or set that only the new terms name.
	o.tiers = []offerTier{after}
	if after.rule != nil {
		o.documentRules = append(o.documentRules, after.rule)
	}

	n.Basis = o.digest()

	return n
}

// checkTierUpdateApproval rejects an update of both a tier's rule and the tier if either needs approval.
// They are separate writes, and a crash between them would leave terms that nobody approved.
func (svc *Service) checkTierUpdateApproval(c *core.Call, d *catalog.Document, after *offerterms.TierBody, ruleID string) error {
	v := svc.core.Catalog.View()

	rules, applies := svc.vouchers.ApprovalSettings(c)
	if !applies || !isGuarded(rules, v.Campaign(d.Campaign)) {
		return nil
	}

	tier, rule := svc.storedTier(v, d), ruleByID(v, d.Project, ruleID)
	if rule == tier.rule || domain.MustJSON(after) == domain.MustJSON(tier.body) {
		return nil
	}

	if (tierEdit{tier.body, after}).isMoreGenerous() || tier.isLoosenedBy(rule) {
		return core.Fail(c, wire.KeyForbidden, "Approval is required: change a tier's rule and its other terms separately, or disable the tier first")
	}

	return nil
}

// pendingAssignmentChange describes the removal or replacement of a running tier's rule. It returns nil for
// any other change to the terms of a tier or code.
func (svc *Service) pendingAssignmentChange(v catalog.View, rules catalog.Releases, edit documentEdit) *core.PendingChange {
	m := v.Campaign(edit.document().Campaign)
	if !offerterms.IsPromotion(m) || !isGuarded(rules, m) {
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

		if rule != nil { // not yet part of the offer's digest
			n.Basis = strconv.FormatUint(rule.Version, 10)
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
