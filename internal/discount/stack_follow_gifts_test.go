package discount

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

func TestCapBelowTheValueOfAddedUnits(t *testing.T) {
	threeFree := &Discount{Kind: Unit, Effect: AddMissingItems, UnitOff: 3, UnitType: "tea"}

	// One tea is ordered and two are added, so they take the first 10.00.
	for _, limit := range []int64{0, 300, 999, 1000, 1200} {
		stack := priceByUnit([]Item{{SourceID: "tea", Quantity: 1, Price: 500, HasPrice: true}}, nil)

		if outcome := stack.DiscountAtMost(threeFree, limit, nil); outcome != coupon.OK {
			t.Fatalf("limit %d: outcome = %v, want OK", limit, outcome)
		}

		if got, want := stack.Result().TotalAmount, 1500-limit; got != want {
			t.Errorf("limit %d: total = %d, want %d", limit, got, want)
		}

		if got, want := stack.Runs().Cost(), min(500, 1500-limit); got != want {
			t.Errorf("limit %d: ordered unit = %d, want %d", limit, got, want)
		}
	}
}
