package httpapi

import "github.com/scrip-engine/scrip/wire"

// listCampaignStacks handles GET /v1/promotions/{campaignId}/stacks.
func listCampaignStacks(x *exchange) error {
	campaign, err := x.idParam()
	if err != nil {
		return err
	}
	return wholeList(x, x.query(), func() (*wire.List[wire.PromotionStack], error) {
		return x.server.engine.Campaigns.CampaignStacks(x.ctx, x.call, campaign)
	})
}

// listStacks handles GET /v1/promotions/stacks.
func listStacks(x *exchange) error {
	q := x.query()
	page := q.page("updated_at")
	return handleQuery(x, q, page, x.server.engine.Campaigns.PromotionStacks)
}
