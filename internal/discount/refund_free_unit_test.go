package discount

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// The amounts are those of "Returns" in docs/concepts/pricing.md.
func TestReturnOfThePaidUnitWhenAnotherLineIsFree(t *testing.T) {
	t.Parallel()

	secondFree := with(effect(percent(10000, 0), ApplyToCheapest), func(d *Discount) {
		d.AggregatedQuantityLimit = 1
		d.Buy = buy(2, 1)
	})

	sale := sell(t, cart(priced("linen shirt", 1, 4000), priced("cotton shirt", 1, 3900)), secondFree)

	if refund, outcome := sale.Refund([]int64{1}, false); outcome != coupon.OK || refund.Total() != 4000 {
		t.Errorf("refund = %d (%v), want 4000", refund.Total(), outcome)
	}
}
