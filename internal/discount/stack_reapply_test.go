package discount

import (
	"reflect"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"pgregory.net/rapid"
)

// Without it a code of an order that changes would take more than it may, or leave steps from which nobody could tell
// the order again.
func TestPropertyDiscountRespectsCaps(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		o, first, d := anyOrder(t), plainDiscount(t), anyDiscount(t)
		var free, bound Stack
		for _, s := range [...]*Stack{&free, &bound} {
			if s.Start(o) != coupon.OK || s.Discount(&first) != coupon.OK {
				return
			}
		}
		outcome := free.Discount(&d)
		limit := rapid.Int64Range(0, 3000).Draw(t, "most")
		had := rapid.SliceOfN(rapid.Int64Range(0, 1000), 0, 3).Draw(t, "had")
		if got := bound.DiscountAtMost(&d, limit, had); got != outcome {
			t.Fatalf("refused with %v, want %v", got, outcome)
		}
		if outcome != coupon.OK {
			return
		}
		full, got := &free.Steps()[1], &bound.Steps()[1]
		if want := min(full.Taken(), limit); got.Taken() != want {
			t.Fatalf("takes %d, want %d of %d", got.Taken(), want, full.Taken())
		}
		bound.Nothing(&d)
		checkInvariants(t, bound.Result())
		var again Result
		if outcome := Replay(o, bound.Steps(), &again); outcome != coupon.OK || again.TotalAmount != bound.Result().TotalAmount || !reflect.DeepEqual(again.Lines, bound.Result().Lines) {
			t.Fatalf("%v: the steps give %+v, want %+v", outcome, again, *bound.Result())
		}
	})
}

// Without it who brings back goods that were added after a sale has ended would get less than she has paid for them.
func TestDiscountAppliesToOriginalItemsFirst(t *testing.T) {
	fifth := percent(2000, 0)
	f := func(limit int64, want ...int64) {
		t.Helper()
		var s Stack
		s.Start(cart(priced("jacket", 1, 10000), priced("jeans", 1, 6000), priced("polo", 1, 5000)))
		if outcome := s.DiscountAtMost(&fifth, limit, []int64{2000, 1200}); outcome != coupon.OK || !reflect.DeepEqual(s.Steps()[0].Lines, want) {
			t.Errorf("%v: %v, want %v", outcome, s.Steps()[0].Lines, want)
		}
	}
	f(3200, 2000, 1200, 0)
	f(1600, 1000, 600, 0)
	f(3300, 2000, 1200, 100)
	f(9000, 2000, 1200, 1000)
}
