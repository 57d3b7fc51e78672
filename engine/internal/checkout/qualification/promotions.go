package qualification

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// ValidatePromotions lists the promotion tiers that apply to an order, best first, each evaluated
// independently.
func (svc *Service) ValidatePromotions(ctx context.Context, c core.Call, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	q, err := svc.NewQualifier(ctx, &c, req, pricing.Assumptions{})
	if err != nil {
		return nil, err
	}
	defer q.Release()
	if err := q.ApplySales(ctx); err != nil {
		return nil, err
	}
	return svc.applicableTiers(ctx, q, req.TrackingID, func(*catalog.Campaign) bool { return true })
}

// applicableTiers evaluates each tier of the included campaigns alone.
func (svc *Service) applicableTiers(ctx context.Context, q Qualifier, trackingID string, include func(*catalog.Campaign) bool) (*wire.PromotionValidation, error) {
	out := &wire.PromotionValidation{Promotions: []wire.PromotionOffer{}, TrackingID: trackingID}
	offers := q.Offers(offerindex.Query{Kinds: Scenario{tiers: true}.kinds()})
	for i := range offers {
		if !include(q.View.Campaign(offers[i].Campaign)) {
			continue
		}
		ev, err := q.Try(ctx, &offers[i])
		if err != nil {
			return nil, err
		}
		if !ev.Applies() {
			continue
		}
		offer, err := ev.promotionOffer()
		if err != nil {
			return nil, core.AsWire(q.Call, err)
		}
		out.Promotions = append(out.Promotions, *offer)
	}
	slices.SortStableFunc(out.Promotions, func(a, b wire.PromotionOffer) int {
		return cmp.Or(cmp.Compare(b.AppliedDiscountAmount, a.AppliedDiscountAmount), cmp.Compare(a.Hierarchy, b.Hierarchy))
	})
	out.Valid, out.AsOf = len(out.Promotions) > 0, wire.Time(max(q.Now, svc.core.Clock.UnixMilli()))
	return out, nil
}
