package campaigns

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// compileAutomatic validates the automatic flag of a new campaign.
func (svc *Service) compileAutomatic(c *core.Call, req *wire.CampaignCreate) (bool, error) {
	if !req.Automatic.Or(false) {
		return false, svc.checkSale(c, &catalog.Campaign{Sale: req.Sale.Or(false)}, nil, "")
	}

	return true, checkAutomatic(c, req.CampaignType)
}

// patchAutomatic adds a change of the automatic flag to body.
func patchAutomatic(c *core.Call, m *catalog.Campaign, requested wire.Opt[bool], body *catalog.UpdateCampaign) error {
	body.Automatic = patchFlag(m.Automatic, requested)
	if enabled, _ := body.Automatic.Get(); !enabled {
		return nil
	}

	return checkAutomatic(c, m.CampaignType)
}

// checkAutomatic rejects a campaign that has no tiers to select.
func checkAutomatic(c *core.Call, campaignType string) error {
	if campaignType != wire.CampaignPromotion {
		return core.Field(c, wire.KeyInvalidCampaignParams, "automatic", "is only allowed in campaigns of type "+wire.CampaignPromotion)
	}

	return nil
}
