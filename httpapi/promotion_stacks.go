package httpapi

import "github.com/scrip-engine/scrip/wire"

func createStack(x *exchange) error { return putOne(x, x.server.engine.CreatePromotionStack) }
func getStack(x *exchange) error    { return readWithin(x, "stackId", x.server.engine.PromotionStack) }
func deleteStack(x *exchange) error {
	return deleteWithin(x, "stackId", x.server.engine.DeletePromotionStack)
}

// updateStack handles PUT /v1/promotions/{campaignId}/stacks/{stackId}. All later redemptions see
// the change (P7).
func updateStack(x *exchange) error {
	return putWithin(x, "stackId", x.server.engine.UpdatePromotionStack)
}

// listCampaignStacks handles GET /v1/promotions/{campaignId}/stacks.
func listCampaignStacks(x *exchange) error {
	campaign, err := x.idParam()
	if err != nil {
		return err
	}
	return wholeList(x, x.query(), func() (*wire.List[wire.PromotionStack], error) {
		return x.server.engine.CampaignStacks(x.ctx, x.call, campaign)
	})
}

// listStacks handles GET /v1/promotions/stacks.
func listStacks(x *exchange) error {
	q := x.query()
	page := q.page("updated_at")
	return handleQuery(x, q, page, x.server.engine.PromotionStacks)
}
