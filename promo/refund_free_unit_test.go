package promo

import (
	"testing"

	"github.com/scrip-engine/scrip/coupon"
)

// The amounts are those of "Returns" in docs/concepts/pricing.md.
func TestReturnOfThePaidUnitWhenAnotherLineIsFree(t *testing.T) {
	t.Parallel()

	secondFree := with(effect(percent(10000, 0), ApplyToCheapest), func(d *Discount) {
		d.AggregatedQuantityLimit = 1
		d.Buy = buy(2, 1)
	})

	for _, tc := range []struct {
		name   string
		policy Policy
		want   int64
	}{
		{"KEEP", Keep, 4000},
		{"RECOMPUTE", Recompute, 100},
	} {
		t.Run(tc.name, func(t *testing.T) {
			sale := sell(t, cart(priced("linen shirt", 1, 4000), priced("cotton shirt", 1, 3900)), secondFree)

			refund, outcome := sale.Refund([]int64{1}, false, tc.policy)
			if outcome != coupon.OK {
				t.Fatalf("outcome = %v, want OK", outcome)
			}
			if got := int64(refund.Total()); got != tc.want {
				t.Errorf("refund = %d, want %d", got, tc.want)
			}
		})
	}
}
