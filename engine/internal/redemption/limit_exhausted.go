package redemption

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// IsUsedUp reports whether a limit cannot cover another use. Budgets rarely reach zero, since an
// oversized discount is declined in full. Reservations do not count.
func IsUsedUp(m *catalog.Campaign, measure string, maximum, used int64) bool {
	if measure == wire.MeasureDiscountAmount {
		// a promotion's discounts are in its tiers
		if d, _, err := promo.DecodeDiscount(m.Voucher.Discount); err == nil {
			return maximum-used < d.MinCost()
		}
	}
	return used >= maximum
}

// assumeMinCost gives a use without an order a minimum cost, so that it fails an exhausted budget.
func (ev *Evaluation) assumeMinCost(p *Part, use *shard.Part) {
	use.Order, use.Units = 1, 1
	if d, ok := ev.discountOf(p); ok {
		use.Applied = d.MinCost()
	}
}
