package campaigns

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// compileAutomatic validates the automatic flag of a new campaign.
func (svc *Service) compileAutomatic(c *core.Call, req *wire.CampaignCreate) (bool, error) {
	if !req.Automatic.Or(false) {
		return false, svc.checkSale(c, &catalog.Campaign{Sale: req.Sale.Or(false)}, nil, "")
	}

	var tiers []*offerterms.TierBody
	if req.Promotion != nil {
		for i := range req.Promotion.Tiers {
			tier, err := svc.compileTier(c, &req.Promotion.Tiers[i])
			if err != nil {
				return false, err
			}

			tiers = append(tiers, tier)
		}
	}

	return true, checkAutomatic(c, req.CampaignType, tiers)
}

// patchAutomatic adds a change of the automatic flag to body.
func (svc *Service) patchAutomatic(c *core.Call, m *catalog.Campaign, requested wire.Opt[bool], body *catalog.UpdateCampaign) error {
	body.Automatic = patchFlag(m.Automatic, requested)
	if enabled, _ := body.Automatic.Get(); !enabled {
		return nil
	}

	var tiers []*offerterms.TierBody
	for _, d := range svc.domain.TiersOf(svc.core.Catalog.View(), m.Ordinal) {
		if tier, ok := svc.domain.Tiers.Of(d); ok {
			tiers = append(tiers, &tier.TierBody)
		}
	}

	return checkAutomatic(c, m.CampaignType, tiers)
}

// checkAutomatic rejects a campaign whose tiers Scrip could not select. Tiers are written separately
// from the flag, so selection must still skip a tier that a concurrent request added.
func checkAutomatic(c *core.Call, campaignType string, tiers []*offerterms.TierBody) error {
	if campaignType != wire.CampaignPromotion {
		return core.Field(c, wire.KeyInvalidCampaignParams, "automatic", "is only allowed in campaigns of type "+wire.CampaignPromotion)
	}

	for _, tier := range tiers {
		if !supportsSelection(tier.Discount) {
			return core.Field(c, wire.KeyInvalidCampaignParams, "automatic", "requires evaluation 3 in the discount of every tier: update the tier "+tier.Name)
		}
	}

	return nil
}

// supportsSelection reports whether an encoded discount can be part of an automatic promotion.
func supportsSelection(discount []byte) bool {
	d, _, err := promo.DecodeDiscount(discount)

	return err == nil && d.Shown().Evaluation.Or(wire.EvaluationOfAll) >= wire.Evaluation3
}
