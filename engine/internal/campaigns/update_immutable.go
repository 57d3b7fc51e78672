package campaigns

import (
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Clients send whole objects back, so an update may include immutable fields if they are unchanged.
// A different value is rejected, since ignoring it would look like success.

// checkImmutableCampaign rejects changes to a campaign's immutable fields.
func (svc *Service) checkImmutableCampaign(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate) error {
	assignments := render.Assignments(svc.core.Catalog.View(), campaign)
	fixed := func(field, details string) error {
		return core.Field(c, wire.KeyNotSupported, field, "cannot be changed here: "+details)
	}
	switch on, requested := req.Active.Get(); {
	case campaign.Ordinal == noCampaign: // nothing to compare with
	case req.CampaignType != "" && req.CampaignType != campaign.CampaignType:
		return fixed("campaign_type", "the campaign type is fixed")
	case requested && on != campaign.Active:
		return fixed("active", "use POST /v1/campaigns/{id}/enable or /disable")
	case !vouchers.SameAssignments(assignments, req.ValidationAssignment):
		return fixed("validation_rules_assignments", "assign a rule with POST /v1/validation-rules/{id}/assignments, or DELETE the assignment")
	case len(req.Promotion) > 0 && !svc.sameTiers(campaign, req.Promotion):
		return fixed("promotion", "update a tier with PUT /v1/promotions/tiers/{id}")
	case req.ReferralProgram != nil && !vouchers.JSONContains(domain.ReferralProgramOf(campaign), req.ReferralProgram):
		return fixed("referral_program", "the referral program is fixed when the campaign is created")
	}
	return nil
}

// isEmptyDraft reports whether a campaign is a draft without codes, which allows more changes.
func (svc *Service) isEmptyDraft(campaign *catalog.Campaign) bool {
	return campaign.Draft && svc.domain.CountCodes(campaign) == 0
}

// sameTiers compares a promotion's tiers with an update's, ignoring usage and timestamps.
func (svc *Service) sameTiers(campaign *catalog.Campaign, promotion wire.Raw) bool {
	var requested struct {
		Tiers []map[string]any `json:"tiers"`
	}
	if json.Unmarshal(promotion, &requested) != nil {
		return false
	}
	now := svc.render.Tiers(svc.core.Catalog.View(), campaign).Tiers
	for _, tier := range requested.Tiers {
		for _, shown := range [...]string{"summary", "campaign", "created_at", "updated_at"} {
			delete(tier, shown)
		}
		if !slices.ContainsFunc(now, func(t wire.PromotionTier) bool { return t.ID == tier["id"] && vouchers.JSONContains(t, tier) }) {
			return false
		}
	}
	return requested.Tiers == nil || len(requested.Tiers) == len(now)
}
