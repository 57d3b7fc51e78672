package campaigns

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// offer is a campaign with everything that decides its cost: its tiers, the rules of both, and the
// sets that any of them name. It determines which edits need approval, when a request is stale, and
// what the approver sees.
type offer struct {
	view     catalog.View
	campaign *catalog.Campaign
	rules    []*catalog.ValidationRule // of the campaign
	tiers    []offerTier

	// documentRules are the distinct rules of tiers and single codes. Approvals do not cover a single
	// code, but do cover the sets that its rule names.
	documentRules []*catalog.ValidationRule
}

type offerTier struct {
	document *catalog.Document    // nil until the tier is stored
	body     *offerterms.TierBody // empty if a newer version wrote it

	rule       *catalog.ValidationRule // may be nil
	assignment *catalog.Document       // of rule; nil until it is stored
}

// offerOf returns the offer of m, which may be new or differ from the stored campaign.
func (svc *Service) offerOf(v catalog.View, m *catalog.Campaign) *offer {
	o := &offer{view: v, campaign: m}
	for _, assigned := range m.Rules {
		o.rules = append(o.rules, v.ValidationRule(assigned.Rule))
	}

	seen := map[*catalog.ValidationRule]bool{}

	for _, d := range v.DocumentsOfCampaign(m.Ordinal) {
		switch documentRoles[d.Kind] {
		case roleTier:
			o.tiers = append(o.tiers, svc.storedTier(v, d))
		case roleAssignment:
			if rule := assignedRule(v, d); rule != nil && !seen[rule] {
				seen[rule] = true
				o.documentRules = append(o.documentRules, rule)
			}
		}
	}

	return o
}

func (svc *Service) storedTier(v catalog.View, d *catalog.Document) offerTier {
	assignment := svc.render.TermsOf(v, v.Project(d.Project), []byte(d.ID))
	tier := offerTier{document: d, assignment: assignment, rule: assignedRule(v, assignment)}

	if decoded, ok := svc.domain.Tiers.Of(d); ok {
		tier.body = &decoded.TierBody
	} else {
		tier.body = new(offerterms.TierBody)
	}

	return tier
}

// assignedRule returns the rule in the terms of a code or tier. Both may be nil.
func assignedRule(v catalog.View, terms *catalog.Document) *catalog.ValidationRule {
	if terms == nil {
		return nil
	}

	return ruleByID(v, terms.Project, ruleOfTerms(terms))
}

func ruleByID(v catalog.View, project uint32, id string) *catalog.ValidationRule {
	rule, ok := v.ValidationRuleByID(project, id)
	if !ok {
		return nil
	}

	return rule
}

// plannedOffer returns the offer that req creates. The command holds only the campaign, since its
// tiers are written after it.
func (svc *Service) plannedOffer(c *core.Call, v catalog.View, command *catalog.CreateCampaign, req *wire.CampaignCreate) (*offer, error) {
	o := svc.offerOf(v, createdCampaign(command))
	if req.Promotion == nil {
		return o, nil
	}

	for i := range req.Promotion.Tiers {
		tier, err := svc.plannedTier(c, v, initialTier(req, i))
		if err != nil {
			return nil, err
		}

		o = o.withTier(tier)
	}

	return o, nil
}

func (svc *Service) plannedTier(c *core.Call, v catalog.View, req *wire.PromotionTierCreate) (offerTier, error) {
	body, err := svc.compileTier(c, req)
	if err != nil {
		return offerTier{}, err
	}

	tier := offerTier{body: body}
	if len(req.ValidationRules) > 0 {
		tier.rule = ruleByID(v, c.Caller.Project, req.ValidationRules[0])
	}

	return tier, nil
}

func createdCampaign(command *catalog.CreateCampaign) *catalog.Campaign {
	created := command.Campaign()
	created.Rules = assignmentsOf(append([]uint32{command.Rule}, command.MoreRules...))

	return created
}

// withTier returns a copy of the offer in which tier is added, or replaces the one with its document.
func (o *offer) withTier(tier offerTier) *offer {
	changed := *o
	changed.tiers = slices.Clone(o.tiers)

	isReplaced := func(old offerTier) bool { return tier.document != nil && old.document == tier.document }

	if i := slices.IndexFunc(o.tiers, isReplaced); i >= 0 {
		changed.tiers[i] = tier
	} else {
		changed.tiers = append(changed.tiers, tier)
	}

	if tier.rule != nil && !slices.Contains(o.documentRules, tier.rule) {
		changed.documentRules = append(slices.Clip(o.documentRules), tier.rule)
	}

	return &changed
}

// usesRule reports whether the rule restricts the campaign or one of its tiers.
func (o *offer) usesRule(rule *catalog.ValidationRule) bool {
	ofTier := func(tier offerTier) bool { return tier.rule == rule }

	return slices.Contains(o.rules, rule) || slices.ContainsFunc(o.tiers, ofTier)
}

// activeCampaigns returns the running and scheduled campaigns whose offers match, oldest first. Resuming
// or extending any other needs its own approval.
func (svc *Service) activeCampaigns(v catalog.View, project uint32, matches func(*offer) bool) (found []*catalog.Campaign) {
	for m := range v.LiveCampaigns(project) {
		if m.Active && matches(svc.offerOf(v, m)) {
			found = append(found, m)
		}
	}

	return found
}
