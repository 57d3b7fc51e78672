package offers

import (
	"cmp"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// isUsedUp reports a limit whose rest is too little for one use. A budget seldom comes to 0: what does not fit is refused whole.
// What is reserved may come back, and does not count.
func (e *Offers) isUsedUp(m *catalog.Campaign, measure string, most, used int64) bool {
	return most-used < max(1, e.costOfUse(m, measure, used))
}

// costOfUse is what one use takes of a limit: the amount off, or where that depends on the order, the average so far. 0 is not known.
func (e *Offers) costOfUse(m *catalog.Campaign, measure string, used int64) int64 {
	n, _ := e.core.Shards[0].State.Campaign(m.Ordinal) // one shard has the campaigns with limits
	average := func(sum int64) int64 {
		if uses := n.Redeemed - n.RolledBack; uses >= paceUsesMin {
			return sum / uses
		}
		return 0
	}
	switch measure {
	case wire.MeasureDiscountAmount:
		d, _, err := promo.DecodeDiscount(m.Voucher.Discount)
		cost := average(n.Applied - n.AppliedBack)
		if err != nil { // a promotion has its discounts in its tiers
			return cost
		}
		if d.AmountOff > 0 {
			cost = d.AmountOff
		}
		for _, most := range [...]int64{d.AmountLimit, d.AggregatedAmountLimit} {
			if most > 0 {
				cost = min(cost, most)
			}
		}
		return cost
	case wire.MeasureGiftAmount:
		return average(n.Credits - n.CreditsBack)
	case wire.MeasureOrderAmount:
		return average(used) // a campaign has no sum of orders, so with a period this is too little
	}
	return 1
}

// supposeCost has a use without an order cost its budgets something, or it would pass one that is used up: the whole of an
// amount off, and else the least that there is.
func (r *Redemption) supposeCost(p *part, use *shard.Part) {
	use.Order = 1
	if d, ok := r.discountOf(p); ok && d.Kind == promo.Amount {
		use.Applied = min(d.AmountOff, cmp.Or(d.AggregatedAmountLimit, d.AmountOff))
	} else if ok {
		use.Applied = 1
	}
}
