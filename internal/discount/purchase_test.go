package discount

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/money"
)

// anyBasket returns a cart of distinct products, some of them free, and its number of paid units.
func anyBasket(t *rapid.T) (o *Order, paid int64) {
	o = new(Order)
	for i := range rapid.IntRange(1, 5).Draw(t, "lines") {
		price := rapid.OneOf(rapid.Just[int64](0), rapid.Int64Range(100, 9999)).Draw(t, "price")
		it := priced(fmt.Sprint("p", i), rapid.Int64Range(1, 6).Draw(t, "quantity"), price)
		o.Items = append(o.Items, it)
		if price > 0 {
			paid += it.Quantity
		}
	}
	return o, paid
}

func TestPropertyOnlyPaidUnitsCount(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		o, paid := anyBasket(t)
		var s Stack
		s.Start(o)
		apply := func(d Discount) coupon.Outcome {
			return s.Discount(&d)
		}
		// Neither a partial discount nor a gift card makes a unit free.
		apply(percent(money.Percent(rapid.IntRange(1, 5000).Draw(t, "percent")), 0))
		giveaway := rapid.SampledFrom([]Discount{
			effect(percent(money.PercentMax, 0), ApplyToItems), effect(fixed(0), ApplyToItems), effect(amountOff(9999), ApplyToItemsByQuantity),
		}).Draw(t, "giveaway")
		giveaway.AggregatedQuantityLimit = rapid.Int64Range(1, 6).Draw(t, "free units")
		apply(giveaway)
		paid = max(paid-giveaway.AggregatedQuantityLimit, 0)
		s.Gift(Gift{Balance: anyAmount().Draw(t, "balance")})

		gift := unitOff(1, AddNewItems)
		gift.Buy = buy(rapid.Int64Range(1, 4).Draw(t, "buy"), 100)
		var repetitions int64
		if apply(gift) == coupon.OK {
			repetitions = s.Steps()[len(s.Steps())-1].Units[0].Free
		}
		if want := paid / gift.Buy.Quantity; repetitions != want {
			t.Fatalf("%d repetitions for %d paid units, want %d", repetitions, paid, want)
		}
	})
}

func TestPropertyRepetitionsShareNoUnit(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		o, paid := anyBasket(t)
		o.Items[0].ProductID = "shirt"
		condition := buy(rapid.Int64Range(1, 4).Draw(t, "buy"), rapid.Int64Range(1, 9).Draw(t, "repeat"))

		cent := effect(amountOff(1), ApplyToItemsByQuantity) // one cent per repetition
		cent.AggregatedQuantityLimit, cent.Buy = 1, condition
		var r Result
		cent.Evaluate(o, &r)
		if want := min(paid/condition.Quantity, condition.Repeat); r.TotalDiscountAmount != want {
			t.Fatalf("%d repetitions for %d paid units, want %d", r.TotalDiscountAmount, paid, want)
		}

		gift := unitOff(rapid.Int64Range(1, 3).Draw(t, "units"), AddMissingItems)
		gift.Buy = condition
		gift.Evaluate(o, &r)
		var free, stillPaid int64
		for _, line := range r.Lines {
			free += line.DiscountQuantity
			if line.TotalAmount() > 0 {
				stillPaid += line.Quantity - line.DiscountQuantity
			}
		}
		if free/gift.UnitOff*condition.Quantity > stillPaid {
			t.Fatalf("%d free units for %d paid ones", free, stillPaid)
		}
	})
}

func TestPropertySplittingLinesKeepsTheTotal(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		merged, _ := anyBasket(t)
		merged.Items[0].ProductID = ShippingUnit
		merged.Items = append(merged.Items, priced("coat", 2, 5000))
		split := new(Order)
		for i := range merged.Items {
			it := &merged.Items[i]
			it.Price *= 2 // half of it needs no rounding
			for range it.Quantity {
				split.Items = append(split.Items, priced(it.ProductID, 1, it.Price))
			}
		}
		split.Items = rapid.Permutation(split.Items).Draw(t, "lines")
		amount := rapid.Int64Range(1, 20000).Draw(t, "amount")
		d := rapid.SampledFrom([]Discount{
			effect(amountOff(amount), ApplyToItems), effect(amountOff(amount), ApplyToCheapest), effect(amountOff(amount), ApplyToItemsByQuantity),
			effect(percent(5000, amount), ApplyToItems), {Kind: Unit, Effect: AddMissingItems, UnitOff: 1, UnitType: ShippingUnit},
		}).Draw(t, "discount")
		var a, b Result
		if d.Evaluate(merged, &a) != coupon.OK || d.Evaluate(split, &b) != coupon.OK || a.TotalAmount != b.TotalAmount {
			t.Fatalf("total %d with merged lines, %d with split lines", a.TotalAmount, b.TotalAmount)
		}
		if d.Kind == Unit && a.Lines[0].TotalAmount() != 0 {
			t.Fatalf("shipping still costs %d", a.Lines[0].TotalAmount())
		}
	})
}

func TestPurchaseOmitsAUnitThatADiscountMadeFree(t *testing.T) {
	t.Parallel()

	giveaway := effect(percent(money.PercentMax, 0), ApplyToItems)
	giveaway.AggregatedQuantityLimit = 1

	var s Stack
	s.Start(&Order{Items: []Item{priced("cap", 3, 1000)}})

	if outcome := s.Discount(&giveaway); outcome != coupon.OK {
		t.Fatalf("outcome = %v, want OK", outcome)
	}

	var goods Goods
	s.purchaseByUnit(&goods, nil)

	if got := goods.Items[0]; got.Quantity != 2 || got.Amount != 2000 {
		t.Errorf("purchase = %d units for %d, want 2 for 2000", got.Quantity, got.Amount)
	}
}
