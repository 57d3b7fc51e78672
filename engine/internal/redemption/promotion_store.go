package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// StorePromotions selects the automatic discounts of a store sale, largest first and at most one
// tier per campaign. A tier is added if it lowers the total and displaces neither an earlier tier
// nor a card. It can displace a discount code that saves less.
func (svc *Service) StorePromotions(ctx context.Context, c core.Call, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	sale := *req
	sale.Options.ApplicationMode = wire.ModePartial
	q, err := svc.NewQualifier(ctx, &c, &sale, Assumptions{})
	if err != nil {
		return nil, err
	}
	defer q.Release()
	out, err := q.applicableTiers(ctx, func(m *catalog.Campaign) bool { return m.InStore })
	if err != nil || !out.Valid {
		return out, err
	}
	best, err := q.tryCombination(ctx, req.Redeemables)
	if err != nil {
		return nil, err
	}
	selected := []wire.PromotionOffer{}
	for _, tier := range out.Promotions {
		if slices.ContainsFunc(selected, func(o wire.PromotionOffer) bool { return o.CampaignID == tier.CampaignID }) {
			continue
		}
		added := wire.Redeemable{Object: wire.ObjectPromotionTier, ID: tier.ID}
		next, err := q.tryCombination(ctx, slices.Insert(slices.Clone(best.redeemables), len(selected), added))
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
func (q Qualifier) tryCombination(ctx context.Context, redeemables []wire.Redeemable) (storeCombination, error) {
	out := storeCombination{redeemables: redeemables}
	if len(redeemables) == 0 || len(redeemables) > wire.RedeemablesMax {
		return out, nil
	}
	q.req.Redeemables = redeemables
	err := q.resolveCodes()
	if err == nil {
		_, err = q.evaluateOffers(ctx)
	}
	if isStackingError(err) {
		return out, nil
	}
	if err != nil || !q.Evaluation.Applies() {
		return out, err
	}
	out.discount = q.Evaluation.TotalDiscount()
	for _, p := range q.Evaluation.sorted {
		applied, isCard := slices.Contains(q.Evaluation.chosen, p), p.paymentRank() != 0
		if applied && (isCard || p.tier != nil) || isCard && p.skip == wire.SkipNoEffect {
			out.accepted++
		}
	}
	return out, nil
}
