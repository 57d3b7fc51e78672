package qualification

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// StorePromotions selects the automatic discounts of a store sale, largest first and at most one
// tier per campaign. A tier is added if it lowers the total and displaces neither an earlier tier
// nor a card. It can displace a discount code that saves less.
func (svc *Service) StorePromotions(ctx context.Context, c core.Call, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	sale := *req
	sale.Options.ApplicationMode = wire.ModePartial
	sale.Options.AutomaticPromotions, sale.Options.InStore = false, true
	q, err := svc.NewQualifier(ctx, &c, &sale, pricing.Assumptions{})
	if err != nil {
		return nil, err
	}
	defer q.Release()
	if req.Options.AutomaticPromotions {
		if err := q.ApplySales(ctx); err != nil {
			return nil, err
		}
	}
	out, err := svc.applicableTiers(ctx, q, req.TrackingID, func(m *catalog.Campaign) bool { return m.InStore })
	if err != nil || !out.Valid {
		return out, err
	}

	if req.Options.AutomaticPromotions {
		leaveToSelection(q, out)
	}

	evaluate := func(together []wire.Redeemable) (StoreCombination, error) { return tryCombination(ctx, q, together) }

	out.Promotions, err = SelectTiers(out.Promotions, req.Redeemables, len(q.Last.Cart.Order.Items), evaluate)
	if err != nil {
		return nil, err
	}

	out.Valid = len(out.Promotions) > 0

	return out, nil
}

// StoreStepsMax bounds the search for a combination. A step is one redeemable on one line. Selecting
// 30 tiers for 500 lines takes 232,500 steps if each fits at the first attempt.
const StoreStepsMax = 300_000

// SelectTiers adds tiers to the codes, in the given order. When it runs out of steps, it returns the
// selection so far, which is valid.
func SelectTiers(tiers []wire.PromotionOffer, codes []wire.Redeemable, lines int,
	evaluate func([]wire.Redeemable) (StoreCombination, error)) ([]wire.PromotionOffer, error) {
	best, err := evaluate(codes)
	if err != nil {
		return nil, err
	}

	selected, steps := []wire.PromotionOffer{}, 0

	for _, tier := range tiers {
		if slices.ContainsFunc(selected, func(o wire.PromotionOffer) bool { return o.CampaignID == tier.CampaignID }) {
			continue
		}

		added := wire.Redeemable{Object: wire.ObjectPromotionTier, ID: tier.ID}
		together := slices.Insert(slices.Clone(best.Redeemables), len(selected), added)

		steps += len(together) * max(lines, 1)
		if steps > StoreStepsMax {
			break
		}

		next, err := evaluate(together)
		if err != nil {
			return nil, err
		}

		if next.Accepted > best.Accepted && next.Discount > best.Discount {
			best = next
			selected = append(selected, tier)
		}
	}

	return selected, nil
}

// StoreCombination is the result of evaluating redeemables together.
type StoreCombination struct {
	Redeemables []wire.Redeemable
	Accepted    int // tiers and cards, including cards that have nothing left to pay
	Discount    int64
}

// tryCombination accepts nothing if the redeemables cannot share a request.
func tryCombination(ctx context.Context, q Qualifier, redeemables []wire.Redeemable) (StoreCombination, error) {
	out := StoreCombination{Redeemables: redeemables}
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

	out.Discount, out.Accepted = ev.TotalDiscount(), ev.acceptedTiersAndCards()

	return out, nil
}
