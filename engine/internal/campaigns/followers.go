package campaigns

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// Only an automatic promotion on shipping can test order.applied_campaigns, because every other offer
// precedes some codes. Each write that could break this checks its result. If two of them race, checkout
// finds the condition unmet.

// checkFollowers rejects an offer with the condition in a place that cannot have it.
func (svc *Service) checkFollowers(c *core.Call, o *offer) error {
	if !o.mayFollowCodes(svc.redemption.FollowsCodes) {
		return domain.ErrCannotFollowCodes(c, "validation_rules")
	}

	return nil
}

// mayFollowCodes reports whether the offer is valid, given which of its rules have the condition.
func (o *offer) mayFollowCodes(hasCondition func(*catalog.ValidationRule) bool) bool {
	onCampaign := slices.ContainsFunc(o.rules, hasCondition)
	if onCampaign && !o.campaign.Automatic {
		return false
	}

	for _, tier := range o.tiers {
		if !onCampaign && !hasCondition(tier.rule) {
			continue
		}

		if !o.campaign.Automatic || !o.discountsOnlyShipping(tier.body) {
			return false
		}
	}

	return true
}

// discountsOnlyShipping also recognizes the project's own shipping IDs. A collection could gain other products.
func (o *offer) discountsOnlyShipping(tier *offerterms.TierBody) bool {
	d, _, err := discount.DecodeDiscount(tier.Discount)
	if err != nil {
		return false
	}

	if d.Kind == discount.Unit {
		return o.isShipping(d.UnitType)
	}

	isOther := func(t discount.Target) bool { return t.Collection || !o.isShipping(cmp.Or(t.ID, t.SourceID)) }

	return len(d.ApplicableTo) > 0 && !slices.ContainsFunc(d.ApplicableTo, isOther)
}

func (o *offer) isShipping(ref string) bool {
	project, item := o.view.Project(o.campaign.Project), discount.Item{ProductID: ref}

	if d, ok := o.view.DocumentByRef(project.Ordinal, catalog.DocumentProduct, ref); ok {
		item.SourceID = d.Key
	}

	if d, ok := o.view.DocumentByRef(project.Ordinal, catalog.DocumentSKU, ref); ok {
		item.SKUID = d.Key
	}

	item.Role = orderlines.RoleOf(project, &item)

	return item.IsShipping()
}

// checkFollowerTier checks one tier with the ID of its own rule, or "".
func (svc *Service) checkFollowerTier(c *core.Call, m *catalog.Campaign, tier *offerterms.TierBody, rule string) error {
	v := svc.core.Catalog.View()

	o := &offer{view: v, campaign: m, tiers: []offerTier{{body: tier, rule: ruleByID(v, m.Project, rule)}}}
	for _, assigned := range m.Rules {
		o.rules = append(o.rules, o.view.ValidationRule(assigned.Rule))
	}

	return svc.checkFollowers(c, o)
}

// checkEditedFollower checks a tier's new discount. Other edits pass, so that it can always be disabled.
func (svc *Service) checkEditedFollower(c *core.Call, old *catalog.Document, edited *offerterms.TierBody) error {
	v := svc.core.Catalog.View()

	stored := svc.storedTier(v, old)
	if slices.Equal(stored.body.Discount, edited.Discount) {
		return nil
	}

	return svc.checkFollowerTier(c, v.Campaign(old.Campaign), edited, cmp.Or(stored.rule, new(catalog.ValidationRule)).ID)
}

// checkNewFollowers checks a new campaign with its initial tiers.
func (svc *Service) checkNewFollowers(c *core.Call, command *catalog.CreateCampaign, req *wire.CampaignCreate) error {
	hasRule := func(tier wire.PromotionTierCreate) bool { return len(tier.ValidationRules) > 0 }
	if command.Rule == 0 && (req.Promotion == nil || !slices.ContainsFunc(req.Promotion.Tiers, hasRule)) {
		return nil
	}

	planned, err := svc.plannedOffer(c, svc.core.Catalog.View(), command, req)
	if err != nil {
		return err
	}

	return svc.checkFollowers(c, planned)
}

// checkUpdatedFollowers checks an update of a campaign's automatic flag or rules.
func (svc *Service) checkUpdatedFollowers(c *core.Call, m *catalog.Campaign, command *catalog.UpdateCampaign) error {
	if command.Automatic.IsZero() && command.Rules.IsZero() {
		return nil
	}

	return svc.checkFollowers(c, svc.offerOf(svc.core.Catalog.View(), AfterUpdate(m, command)))
}

// checkAssignedFollowers checks a campaign with one more rule.
func (svc *Service) checkAssignedFollowers(c *core.Call, m *catalog.Campaign, rule *catalog.ValidationRule) error {
	if !svc.redemption.FollowsCodes(rule) {
		return nil
	}

	o := svc.offerOf(svc.core.Catalog.View(), m)
	o.rules = append(o.rules, rule)

	return svc.checkFollowers(c, o)
}

// checkCodeConditions checks the conditions of a rule. stored is nil for a new one, and may keep naming a
// campaign that was deleted.
func (svc *Service) checkCodeConditions(c *core.Call, stored *catalog.ValidationRule, d *offerterms.RuleDefinition) error {
	rules, err := d.Compile()
	if err != nil || len(rules.CodeCampaigns()) == 0 {
		return domain.WireError(c, err)
	}

	var known []string
	if previous, ok := svc.redemption.Rules.Of(stored); ok {
		known = previous.CodeCampaigns()
	}

	v := svc.core.Catalog.View()

	for _, id := range rules.CodeCampaigns() {
		if !slices.Contains(known, id) && !hasDiscountCodes(v, c.Caller.Project, id) {
			return core.Field(c, wire.KeyInvalidValidationRules, "rules", "names "+id+", which is not a campaign of discount codes")
		}
	}

	if stored != nil && len(known) == 0 && !svc.mayGainCodeCondition(v, stored) {
		return domain.ErrCannotFollowCodes(c, "rules")
	}

	return nil
}

func hasDiscountCodes(v catalog.View, project uint32, id string) bool {
	m, ok := v.CampaignByID(project, id)

	return ok && m.Deleted == 0 && !offerterms.IsPromotion(m) && m.Voucher.Type == wire.VoucherDiscount
}

// mayGainCodeCondition checks everything that has a rule. Ended campaigns count, because they can be extended.
func (svc *Service) mayGainCodeCondition(v catalog.View, rule *catalog.ValidationRule) bool {
	var users []uint32 // campaigns; 0 for a standalone code

	v.EachAssignment(rule.Ordinal, func(a *catalog.RuleAssignment) { users = append(users, a.Campaign) })

	for terms := range v.TermsOfRule(rule.Ordinal) {
		users = append(users, terms.Campaign)
	}

	v.EachDocument(rule.Project, catalog.DocumentEarningRule, func(d *catalog.Document) {
		if earning, ok := svc.domain.Earnings.Of(d); ok && earning.Rule == rule.ID {
			users = append(users, d.Campaign)
		}
	})

	isRule := func(other *catalog.ValidationRule) bool { return other != nil && other.Ordinal == rule.Ordinal }

	for _, ordinal := range users {
		switch m := v.Campaign(ordinal); {
		case m != nil && m.Deleted != 0:
		case m == nil || !m.Automatic || !svc.offerOf(v, m).mayFollowCodes(isRule):
			return false
		}
	}

	return true
}
