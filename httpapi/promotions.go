package httpapi

import (
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// listCampaignTiers handles GET /v1/promotions/{campaignId}/tiers.
func listCampaignTiers(x *exchange) error {
	campaign, err := x.idParam()
	if err != nil {
		return err
	}
	return wholeList(x, x.query(), func() (*wire.List[wire.PromotionTier], error) {
		return x.server.engine.Campaigns.CampaignTiers(x.ctx, x.call, campaign)
	})
}

// listTiers handles GET /v1/promotions/tiers.
func listTiers(x *exchange) error {
	q := x.query()
	query := queries.TierQuery{Page: q.page("updated_at")}
	if available := q.oneOf("is_available", "true", "false"); available != "" {
		query.Available = wire.Some(available == "true")
	}
	return handleQuery(x, q, query, x.server.engine.Campaigns.PromotionTiers)
}

// redeemTier handles the legacy POST /v1/promotions/tiers/{promotionTierId}/redemption.
func redeemTier(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	return redeemNamed(x, wire.ObjectPromotionTier, id)
}

// validatePromotions handles POST /v1/promotions/validation.
func validatePromotions(x *exchange) error {
	var req wire.RedeemRequest
	if err := x.checkDecoded(&req, req.DecodeCart(x.body)); err != nil {
		return err
	}
	if err := x.acquireOrderMemory(&req); err != nil {
		return err
	}

	x.validationConsistency(&req)

	return x.afterBarrier(func(x *exchange) error {
		return x.respond(x.server.engine.Qualification.ValidatePromotions(x.ctx, x.call, &req))
	})
}

// validateTier handles the legacy POST /v1/promotions/tiers/{promotionTierId}/validation.
func validateTier(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	var req wire.RedeemRequest
	if err := x.checkDecoded(&req, req.DecodeCart(x.body)); err != nil {
		return err
	}
	if req.Session != nil {
		return rejectField(wire.KeyNotSupported, "session", "session is not supported here: use POST /v1/validations to reserve a tier")
	}
	if err := x.acquireOrderMemory(&req); err != nil {
		return err
	}

	x.validationConsistency(&req)

	return x.afterBarrier(func(x *exchange) error {
		return x.respond(x.server.engine.Redemption.ValidateTier(x.ctx, x.call, id, &req))
	})
}
