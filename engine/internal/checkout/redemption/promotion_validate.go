package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// ValidateTier is Validate for one promotion tier, in the older shape of /promotions/tiers/{id}/validation.
func (svc *Service) ValidateTier(ctx context.Context, c core.Call, id string, req *wire.RedeemRequest) (*wire.TierValidation, error) {
	t, err := svc.PromotionTier(ctx, c, id)
	if err != nil {
		return nil, err
	}
	named := *req
	named.Redeemables = []wire.Redeemable{{Object: wire.ObjectPromotionTier, ID: t.ID}}
	var whole wire.ValidationResponse
	if err := svc.Validate(ctx, c, &named, &whole); err != nil {
		return nil, err
	}
	verdict := &whole.Redeemables[0]
	out := &wire.TierValidation{TrackingID: whole.TrackingID, ApplicableTo: verdict.ApplicableTo, InapplicableTo: verdict.InapplicableTo, Error: verdict.Result.Error,
		PromotionOffer: wire.PromotionOffer{Valid: whole.Valid, ID: t.ID, Name: t.Name, Banner: t.Banner, Discount: t.Action.Discount, Order: whole.Order,
			Hierarchy: t.Hierarchy, CampaignID: t.CampaignID, Category: t.Category, Metadata: t.Metadata, StartDate: t.StartDate, ExpirationDate: t.ExpirationDate,
			Object: wire.ObjectPromotionTier}}
	if out.Error != nil {
		out.Reason = out.Error.Message
	}
	if out.Order != nil {
		out.DiscountAmount, out.AppliedDiscountAmount = out.Order.TotalDiscountAmount, out.Order.TotalAppliedDiscountAmount
	}
	return out, nil
}

var TierKind = core.DocumentKind{Kind: catalog.DocumentTier, Name: "promotion tier", Op: core.OpTier,
	Invalid: wire.KeyInvalidPayload, Fence: catalog.CampaignFence}

// PromotionTier returns a tier by ID. The read is linearizable.
func (svc *Service) PromotionTier(ctx context.Context, c core.Call, id string) (*wire.PromotionTier, error) {
	d, err := svc.core.FindDocument(ctx, &c, TierKind, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return svc.render.Tier(svc.core.Catalog.View(), d), nil
}
