package qualification

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/redemption"
	"github.com/scrip-engine/scrip/wire"
)

// StorePromotions selects the automatic discounts of a store sale, largest first and at most one
// tier per campaign. A tier is added if it lowers the total and displaces neither an earlier tier
// nor a card. It can displace a discount code that saves less.
func (svc *Service) StorePromotions(ctx context.Context, c core.Call, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	sale := *req
	sale.Options.ApplicationMode = wire.ModePartial
	q, err := svc.redemption.NewQualifier(ctx, &c, &sale, redemption.Assumptions{})
	if err != nil {
		return nil, err
	}
	defer q.Release()
	out, err := svc.applicableTiers(ctx, q, req.TrackingID, func(m *catalog.Campaign) bool { return m.InStore })
	if err != nil || !out.Valid {
		return out, err
	}
	best, err := tryCombination(ctx, q, req.Redeemables)
	if err != nil {
		return nil, err
	}
	selected := []wire.PromotionOffer{}
	for _, tier := range out.Promotions {
		if slices.ContainsFunc(selected, func(o wire.PromotionOffer) bool { return o.CampaignID == tier.CampaignID }) {
			continue
		}
		added := wire.Redeemable{Object: wire.ObjectPromotionTier, ID: tier.ID}
		next, err := tryCombination(ctx, q, slices.Insert(slices.Clone(best.redeemables), len(selected), added))
		if err != nil {
			return nil, err
		}
		if next.accepted > best.accepted && next.discount > best.discount {
			best = next
			selected = append(selected, tier)
		}
	}
	out.Promotions, out.Valid = selected, len(selected) > 0
	return out, nil
}

// storeCombination is the result of evaluating redeemables together.
type storeCombination struct {
	redeemables []wire.Redeemable
	accepted    int // tiers and cards, including cards that have nothing left to pay
	discount    int64
}

// tryCombination accepts nothing if the redeemables cannot share a request.
func tryCombination(ctx context.Context, q redemption.Qualifier, redeemables []wire.Redeemable) (storeCombination, error) {
	out := storeCombination{redeemables: redeemables}
	if len(redeemables) == 0 || len(redeemables) > wire.RedeemablesMax {
		return out, nil
	}

	ev, err := q.TryTogether(ctx, redeemables)
	if isStackingError(err) {
		return out, nil
	}
	if err != nil || !ev.Applies() {
		return out, err
	}

	out.discount, out.accepted = ev.TotalDiscount(), ev.AcceptedTiersAndCards()

	return out, nil
}
