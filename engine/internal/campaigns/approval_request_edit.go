package campaigns

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// editedOffer returns the offer as a stored call would leave it. It covers the calls that can start an
// enabled campaign, and returns o for all others.
func (svc *Service) editedOffer(o *offer, call *core.Repeat) (*offer, error) {
	c := core.SystemCall(o.campaign.Project)
	tierID := call.Params["promotionTierId"]

	switch call.Route {
	case "PUT /v1/campaigns/{campaignId}", "PUT /v1/loyalties/{campaignId}":
		return svc.afterCampaignUpdate(&c, o, call.Body)
	case "POST /v1/promotions/{campaignId}/tiers":
		return svc.afterTierCreation(&c, o, call.Body)
	case "PUT /v1/promotions/tiers/{promotionTierId}":
		return svc.afterTierUpdate(&c, o, tierID, call.Body)
	case "POST /v1/promotions/tiers/{promotionTierId}/enable":
		return svc.afterTierUpdate(&c, o, tierID, `{"active":true}`)
	}

	return o, nil
}

func (svc *Service) afterCampaignUpdate(c *core.Call, o *offer, body string) (*offer, error) {
	var req wire.CampaignUpdate
	if err := wire.Decode([]byte(body), &req); err != nil {
		return nil, err
	}

	command, err := svc.CompileCampaignUpdate(c, o.campaign, &req)
	if err != nil {
		return nil, err
	}

	return svc.offerOf(o.view, AfterUpdate(o.campaign, command)), nil
}

func (svc *Service) afterTierCreation(c *core.Call, o *offer, body string) (*offer, error) {
	var req wire.PromotionTierCreate
	if err := wire.Decode([]byte(body), &req); err != nil {
		return nil, err
	}

	svc.domain.ResolveDates(o.view.Project(o.campaign.Project), o.campaign, &req.StartDate, &req.ExpirationDate)

	tier, err := svc.plannedTier(c, o.view, &req)
	if err != nil {
		return nil, err
	}

	return o.withTier(tier), nil
}

// afterTierUpdate keeps the tier's rule, since no request changes both; see checkTierUpdateApproval.
func (svc *Service) afterTierUpdate(c *core.Call, o *offer, id, body string) (*offer, error) {
	var req wire.PromotionTierUpdate
	if err := wire.Decode([]byte(body), &req); err != nil {
		return nil, err
	}

	i := slices.IndexFunc(o.tiers, func(tier offerTier) bool { return tier.document.ID == id })
	if i < 0 {
		return nil, core.Missing(c, wire.ObjectPromotionTier, id)
	}

	svc.domain.ResolveDates(o.view.Project(o.campaign.Project), o.campaign, &req.StartDate.Value, &req.ExpirationDate.Value)

	tier := o.tiers[i]
	tier.body = new(*tier.body)

	if err := svc.patchTier(c, tier.body, &req); err != nil {
		return nil, err
	}

	return o.withTier(tier), nil
}
