package promo

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/coupon"
)

func newGift(t *testing.T, product string) *Discount {
	t.Helper()

	d, err := parseBundle(`"type":"UNIT","effect":"ADD_NEW_ITEMS","unit_off":1,"unit_type":"` + product + `"`)
	if err != nil {
		t.Fatal(err)
	}

	d.Product = Ref{ID: product, Price: 1000, HasPrice: true}

	return &d
}

func TestGiftStaysFreeWhenAnotherLineOfItsProductIsReturned(t *testing.T) {
	t.Parallel()

	for _, byUnit := range []bool{false, true} {
		order := lines(6000, 6000)
		order.ByUnit = byUnit

		var stack Stack
		stack.Start(order)
		stack.Discount(newGift(t, "x"))

		sale := Sale{Order: order, Steps: stack.Steps()}

		refund, outcome := sale.Refund([]int64{0, 1}, false, Recompute)
		if outcome != coupon.OK || refund.Total() != 6000 || refund.Steps[0] != 0 {
			t.Errorf("by unit %t: refund = %d with %v reversed (%v), want 6000 with none", byUnit, refund.Total(), refund.Steps, outcome)
		}
	}
}

func TestCardPaysForTheRestOfACappedGift(t *testing.T) {
	t.Parallel()

	order := lines(6000)
	order.ByUnit = true

	var stack Stack
	stack.Start(order)
	stack.DiscountAtMost(newGift(t, "mug"), 700, nil)
	stack.Gift(Gift{Balance: 6300})

	sale := Sale{Order: order, Steps: stack.Steps()}

	refund, outcome := sale.Refund([]int64{0, 1}, false, Keep)
	if want := []int64{700, 300}; outcome != coupon.OK || !slices.Equal(refund.Steps, want) {
		t.Errorf("refunds of the discount and the card = %v (%v), want %v", refund.Steps, outcome, want)
	}
}
