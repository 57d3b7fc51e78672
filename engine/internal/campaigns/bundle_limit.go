package campaigns

import (
	"bytes"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// checkUnitLimits rejects the first of a request's limits that is too small for the discount's bundle.
func checkUnitLimits(c *core.Call, key string, discount []byte, limits []catalog.Limit) error {
	for i := range limits {
		if err := domain.CheckBundleFits(c, key, fmt.Sprintf("limits[%d].units", i), discount, limits[i:i+1]); err != nil {
			return err
		}
	}
	return nil
}

// checkNewBundles checks a new campaign's discount and initial tiers against its limits.
func (svc *Service) checkNewBundles(c *core.Call, req *wire.CampaignCreate, discount []byte, limits []catalog.Limit) error {
	if req.CampaignType != wire.CampaignPromotion || req.Promotion == nil {
		return checkUnitLimits(c, wire.KeyInvalidCampaignParams, discount, limits)
	}
	for i := range req.Promotion.Tiers {
		t, err := svc.compileTier(c, &req.Promotion.Tiers[i])
		if err != nil {
			return err
		}
		if err := checkUnitLimits(c, wire.KeyInvalidCampaignParams, t.Discount, limits); err != nil {
			return err
		}
	}
	return nil
}

// checkUpdatedBundles checks an update of a campaign's discount or limits.
func (svc *Service) checkUpdatedBundles(c *core.Call, campaign *catalog.Campaign, body *catalog.UpdateCampaign) error {
	const key = wire.KeyInvalidCampaignParams
	updated := body.On(campaign)
	if body.Limits.IsZero() {
		return domain.CheckBundleFits(c, key, "voucher.discount.bundle", updated.Voucher.Discount, updated.Limits)
	}
	for _, d := range svc.domain.TiersOf(svc.core.Catalog.View(), campaign.Ordinal) {
		if t, ok := svc.domain.Tiers.Of(d); ok {
			if err := checkUnitLimits(c, key, t.Discount, updated.Limits); err != nil {
				return err
			}
		}
	}
	return checkUnitLimits(c, key, updated.Voucher.Discount, updated.Limits)
}

// checkTierDiscount checks a tier's new or changed discount against the terms of its campaign.
func checkTierDiscount(c *core.Call, campaign *catalog.Campaign, before, after []byte) error {
	if campaign == nil || bytes.Equal(before, after) {
		return nil
	}

	if err := checkSaleDiscount(c, campaign, after); err != nil {
		return err
	}

	return domain.CheckBundleFits(c, wire.KeyInvalidPayload, "action.discount.bundle", after, campaign.Limits)
}
