package discount

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
)

// shirtSize is a product that the catalog knows as a variant of a shirt.
type shirtSize struct{ Known }

func (shirtSize) Is(bool, string) bool { return false }
func (shirtSize) Family() string       { return "shirt" }

func TestStepKeepsItsVariantsWithoutTheCatalog(t *testing.T) {
	t.Parallel()

	apply := func(d *Discount, known Known) Step {
		order := &Order{Items: []Item{priced("small", 1, 1000), priced("large", 1, 1000)}}
		order.Items[0].Known, order.Items[1].Known = known, known

		var s Stack
		s.Start(order)

		if outcome := s.Discount(d); outcome != coupon.OK {
			t.Fatalf("outcome with the catalog %v = %v, want OK", known, outcome)
		}

		return s.Steps()[0]
	}

	pair := effect(percent(money.PercentMax, 0), ApplyToCheapest)
	pair.Buy, pair.Same, pair.AggregatedQuantityLimit = buy(2, 1), SameProduct, 1

	recorded := apply(&pair, shirtSize{})

	if repeated := apply(recorded.Discount, nil); repeated.Taken() != 1000 {
		t.Errorf("discount without the catalog = %d, want 1000", repeated.Taken())
	}
}
