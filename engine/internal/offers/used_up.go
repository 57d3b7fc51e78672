package offers

import (
	"cmp"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// leastCost is the least that a use of a discount is taken to cost: the whole of an amount off. What depends on the order, as
// a percentage does, may fit into any rest. The overview, prospects and the customer's page all go by this.
func leastCost(d *promo.Discount) int64 {
	if d.Kind != promo.Amount {
		return 1
	}
	return min(d.AmountOff, cmp.Or(d.AggregatedAmountLimit, d.AmountOff))
}

// isUsedUp reports a limit whose rest is too little for one use. A budget seldom comes to 0: what does not fit is refused whole.
// What is reserved may come back, and does not count.
func isUsedUp(m *catalog.Campaign, measure string, most, used int64) bool {
	if measure == wire.MeasureDiscountAmount {
		if d, _, err := promo.DecodeDiscount(m.Voucher.Discount); err == nil { // a promotion has its discounts in its tiers
			return most-used < max(1, leastCost(&d))
		}
	}
	return used >= most
}

// supposeCost has a use without an order cost its budgets something, or it would pass one that is used up.
func (ev *Evaluation) supposeCost(p *part, use *shard.Part) {
	use.Order = 1
	if d, ok := ev.discountOf(p); ok {
		use.Applied = leastCost(d)
	}
}
