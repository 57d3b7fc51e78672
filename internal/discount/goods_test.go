package discount

import (
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/money"
)

func shipping(price int64) Item { return priced(ShippingUnit, 1, price) }

// evaluated applies discounts and cards, and writes what each took and what is left to pay.
func evaluated(t *testing.T, o *Order, codes ...any) string {
	t.Helper()
	var s Stack
	if outcome := s.Start(o); outcome != coupon.OK {
		return outcome.String()
	}
	var took []string
	for _, code := range codes {
		outcome := coupon.OK
		switch c := code.(type) {
		case Discount:
			if err := c.Validate(); err != nil {
				t.Fatal(err)
			}
			outcome = s.Discount(&c)
		case Gift:
			outcome = s.Gift(c)
		}
		if outcome != coupon.OK {
			return outcome.String()
		}
		took = append(took, fmt.Sprint(s.Steps()[len(s.Steps())-1].Taken()))
	}
	return fmt.Sprintf("%s: %d", strings.Join(took, " "), s.Result().TotalAmount)
}

// Orders as shops send them, computed by hand.
func TestDiscountsCoverMerchandiseOnly(t *testing.T) {
	f := func(o *Order, want string, codes ...any) {
		t.Helper()
		if got := evaluated(t, o, codes...); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
	ten, seven, fifteen := percent(1000, 0), amountOff(700), percent(1500, 0)
	withAmount := func(o *Order, amount int64) *Order { o.Amount, o.HasAmount = amount, true; return o }
	called := func(role Role, it Item) Item { it.Role = role; return it }

	free := Discount{Kind: Unit, Effect: AddMissingItems, UnitOff: 1, UnitType: ShippingUnit}
	f(cart(priced("g", 1, 6000), shipping(490)), "600: 5890", ten)
	f(withAmount(cart(priced("g", 1, 5000)), 5590), "500: 5090", ten)
	f(withAmount(cart(priced("g", 1, 5000), shipping(590)), 5000), "441: 4559", ten) // the shop took 5.90 off the goods
	f(total(5590), "559: 5031", ten)
	unpriced := []Item{{ProductID: "g", Quantity: 1}, {ProductID: "h", Quantity: 2}}
	f(withAmount(cart(unpriced...), 5000), "500: 4500", ten) // only the shop knows what a line costs
	f(withAmount(cart(append(unpriced, shipping(590))...), 5590), "500 590: 4500", ten, free)
	f(withAmount(cart(unpriced...), 5000), "0 500: 4500", free, ten)
	f(cart(priced("g", 1, 500), shipping(590)), "500: 590", amountOff(1000))
	f(cart(priced("g", 1, 500), shipping(590)), "500: 590", fixed(0))
	clothes := cart(priced("g", 3, 1999), shipping(490))
	f(clothes, "900 700 2000: 2887", fifteen, seven, card(2000))
	f(clothes, "700 795 2000: 2992", seven, fifteen, card(2000))
	f(withAmount(cart(priced("g", 1, 10000)), 11220), "1000 5000: 5220", ten, card(5000))

	// Shipping by the shop's own name is free by a code for free shipping; no percentage touches it.
	dhl := cart(priced("g", 1, 5000), called(RoleShipping, priced("DHL", 1, 590)))
	f(dhl, "590 500: 4500", free, ten)
	f(dhl, "500 590: 4500", ten, free)
	f(cart(priced("g", 1, 5000), called(RoleFee, priced("deposit", 1, 25))), "500: 4525", ten)
	f(withAmount(cart(priced("g", 1, 5000)), 5590), "0: 5590", free) // nobody can tell what of it is shipping
	f(cart(priced("g", 1, 5000)), "0: 5000", free)

	// Who names shipping takes something off it.
	named := effect(percent(5000, 0), ApplyToItems)
	named.ApplicableTo = []Target{{ID: ShippingUnit}}
	f(dhl, "295: 5295", named)
	f(cart(priced("g", 1, 5000), shipping(590)), "295: 5295", named)

	// The cheapest is the one for which the least is left to pay.
	half := effect(percent(5000, 0), ApplyToItems)
	half.ApplicableTo = []Target{{ID: "a"}}
	third := effect(percent(money.PercentMax, 0), ApplyToCheapest)
	third.AggregatedQuantityLimit, third.Buy = 1, Buy{Quantity: 3, Repeat: 1}
	six := effect(percent(2000, 0), ApplyToItems)
	six.AggregatedQuantityLimit = 6
	descending := effect(percent(5000, 0), ApplyToMostExpensive)
	for _, o := range []*Order{
		cart(priced("a", 1, 10000), priced("b", 1, 7000), priced("c", 1, 8000)), cart(priced("c", 1, 8000), priced("b", 1, 7000), priced("a", 1, 10000)),
	} {
		f(o, "5000 5000: 15000", half, third)
		f(o, "5000 4000: 16000", half, descending)
	}
	every := third
	every.Buy.Repeat = 2
	f(cart(priced("x", 1, 1000), priced("y", 4, 2000)), "1000: 8000", every)
	f(cart(priced("x", 1, 1000), priced("y", 5, 2000)), "3000: 8000", every)
	f(cart(priced("x", 1, 1000), priced("y", 8, 2000)), "3000: 14000", every)
	f(cart(priced("x", 5, 1299), priced("y", 3, 1999)), "1699: 10793", six)
	f(cart(priced("y", 3, 1999), priced("x", 5, 1299)), "1699: 10793", six)

	// Neither shipping nor what another code gives is a third unit.
	three := cart(priced("a", 1, 10000), priced("b", 1, 7000), shipping(490))
	f(three, coupon.OrderRules.String(), third)
	three.Items[2] = priced("mug", 1, 800)
	f(three, "800: 17000", third)
	three.Items[2].Given = 1
	f(three, coupon.OrderRules.String(), third)
}

// What conditions ask an order for.
func TestGoodsOfAnOrder(t *testing.T) {
	f := func(o *Order, given []int64, amount, left int64, codes ...Discount) {
		t.Helper()
		var s Stack
		if outcome := s.Start(o); outcome != coupon.OK {
			t.Fatal(outcome)
		}
		for i := range codes {
			if outcome := s.Discount(&codes[i]); outcome != coupon.OK {
				t.Fatal(outcome)
			}
		}
		var g Goods
		if s.Goods(&g, given); g.Amount != amount || g.Left != left {
			t.Errorf("%d, and %d to pay, want %d and %d", g.Amount, g.Left, amount, left)
		}
	}
	unpriced := cart(Item{ProductID: "g", Quantity: 1}, shipping(490))
	unpriced.Amount, unpriced.HasAmount = 5490, true
	f(unpriced, nil, 5000, 5000)
	f(unpriced, nil, 5000, 4500, percent(1000, 0))
	o := cart(priced("g", 4, 3000), priced("bag", 1, 3000), shipping(490))
	f(o, nil, 15000, 15000)
	f(o, []int64{0, 1}, 12000, 12000)
	f(o, []int64{0, 1}, 12000, 10800, percent(1000, 0))
	f(total(5590), nil, 5590, 5590)
	o.Amount, o.HasAmount = 20000, true // tax, tips
	f(o, nil, 15000, 15000)
	o.Amount = 14490 // 10.00 less than the lines
	f(o, nil, 14000, 14000)
}

// The sums of an order do not depend on the order of its lines, whatever codes come one after the other.
func TestPropertyLinesMayComeInAnyOrder(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		o := anyOrder(t)
		o.AlreadyDiscounted = 0
		for i := range o.Items { // a product has one price, as in shops
			it := &o.Items[i]
			it.SKUID = fmt.Sprint(it.Price, it.Amount, it.HasPrice, it.HasAmount, it.Quantity)
		}
		var codes []Discount
		for range rapid.IntRange(1, 3).Draw(t, "codes") {
			d := anyDiscount(t)
			codes = append(codes, d)
		}
		other := *o
		other.Items = rapid.Permutation(o.Items).Draw(t, "other order")
		var one, two Stack
		if a, b := one.Start(o), two.Start(&other); a != b {
			t.Fatalf("%v and %v", a, b)
		}
		for i := range codes {
			if a, b := one.Discount(&codes[i]), two.Discount(&codes[i]); a != b {
				t.Fatalf("code %d: %v and %v", i, a, b)
			}
		}
		if a, b := one.Result(), two.Result(); a.TotalAmount != b.TotalAmount || a.TotalDiscountAmount != b.TotalDiscountAmount {
			t.Fatalf("%d off and %d to pay, else %d and %d", a.TotalDiscountAmount, a.TotalAmount, b.TotalDiscountAmount, b.TotalAmount)
		}
	})
}
