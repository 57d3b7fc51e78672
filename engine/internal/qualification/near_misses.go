package qualification

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// nearMisses lists the offers that a larger order would get.
func (q *Qualification) nearMisses() (out []wire.NearRedeemable) {
	var nearest []qualified
	for _, candidate := range q.found {
		if candidate.missingAmount > 0 {
			nearest = append(nearest, candidate)
		}
	}
	slices.SortStableFunc(nearest, func(a, b qualified) int { return cmp.Compare(a.missingAmount, b.missingAmount) })
	for _, candidate := range nearest[:min(len(nearest), nearMax)] {
		shown := q.describe(candidate.Offer)
		near := wire.NearRedeemable{ID: shown.ID, Object: shown.Object, Name: shown.Name, Banner: shown.Banner, CampaignID: shown.CampaignID,
			MissingAmount: candidate.missingAmount, Message: q.Evaluation.Cart.Currency.Decimal(candidate.missingAmount) + " more"}
		if candidate.Tier() != nil {
			if t, ok := q.svc.domain.Tiers.Of(candidate.Tier()); ok {
				near.Discount = t.CompiledDiscount.Shown()
			}
		} else if d, ok := q.svc.domain.Discounts.Of(q.View.Campaign(candidate.Campaign), new(shard.CodeView)); ok {
			near.Discount = d.Shown()
		}
		out = append(out, near)
	}
	return out
}
