package discount

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
)

// with changes a copy of a discount.
func with(d Discount, change func(*Discount)) Discount { change(&d); return d }

func effect(d Discount, e Effect) Discount { d.Effect = e; return d }

// off writes what was taken off each line by itself.
func off(r *Result) string {
	var parts []string
	for i := range r.Lines {
		parts = append(parts, fmt.Sprint(r.Lines[i].DiscountAmount))
	}
	return strings.Join(parts, " ")
}

// Each effect, and what it takes off each line. The four products and the cap of 5000, and
// the pen and the mug, are worked examples that Voucherify publishes: integrations
// were written against these numbers.
func TestEffectsOnItems(t *testing.T) {
	f := func(d Discount, o *Order, want string) {
		t.Helper()
		if err := d.Validate(); err != nil {
			t.Fatal(err)
		}
		var r Result
		if got := d.Evaluate(o, &r); got != coupon.OK {
			t.Fatalf("refused: %v", got)
		}
		if got := off(&r); got != want {
			t.Errorf("takes off %s, want %s", got, want)
		}
		if r.DiscountAmount != 0 || r.ItemsDiscountAmount != r.InitialAmount-r.TotalAmount {
			t.Errorf("not a discount of single lines: %+v", r)
		}
	}
	only := func(d Discount, ids ...string) Discount {
		for _, id := range ids {
			d.ApplicableTo = append(d.ApplicableTo, Target{ID: id})
		}
		return d
	}
	published := cart(priced("mug", 2, 1000), priced("poster", 3, 1500), priced("t-shirt", 3, 2000), priced("bottle", 2, 2500))
	shop := cart(priced("t-shirt", 1, 3000), priced("pen", 1, 2000), priced("mug", 1, 1000))

	each := only(effect(amountOff(2000), ApplyToItems), "mug", "poster", "t-shirt")
	f(each, published, "2000 2000 2000 0")
	f(with(each, func(d *Discount) { d.AggregatedAmountLimit = 5000 }), published, "1667 1667 1666 0")
	f(effect(amountOff(1500), ApplyToItems), shop, "1500 1500 1000") // a line costs no less than nothing
	f(effect(amountOff(1500), ApplyToEvery), shop, "1500 1500 1000")

	f(effect(amountOff(700), ApplyToItemsByQuantity), published, "1400 2100 2100 1400")
	f(effect(amountOff(money.AmountMax), ApplyToItemsByQuantity), shop, "3000 2000 1000")
	f(with(effect(amountOff(700), ApplyToItemsByQuantity), func(d *Discount) { d.AggregatedQuantityLimit = 4 }), published, "1400 1400 0 0")

	f(only(effect(amountOff(1000), ApplyToItemsProportionally), "pen", "mug"), shop, "0 667 333")
	f(effect(amountOff(9000), ApplyToItemsProportionally), shop, "3000 2000 1000")

	byUnits := effect(amountOff(900), ApplyToItemsProportionallyByQuantity)
	f(byUnits, cart(priced("a", 2, 3000), priced("b", 1, 2000), priced("c", 6, 1000)), "200 100 600")
	f(byUnits, cart(priced("a", 2, 3000), priced("b", 1, 50), priced("c", 6, 1000)), "213 50 637") // b costs less than its share
	f(byUnits, cart(priced("a", 1, 100), priced("b", 1, 200), priced("c", 1, 300)), "100 200 300")

	f(only(effect(percent(1000, 0), ApplyToItems), "pen", "mug"), shop, "0 200 100")
	f(effect(percent(1000, 250), ApplyToItems), shop, "250 200 100") // the cap of a line
	f(with(effect(percent(1000, 250), ApplyToItems), func(d *Discount) { d.AggregatedAmountLimit = 400 }), shop, "182 145 73")
	f(effect(percent(1500, 0), ApplyToItems), lines(10, 10, 10), "2 2 1") // 4.5 rounds to 5 once, not to 2 three times

	f(effect(fixed(1200), ApplyToItems), published, "0 900 2400 2600") // the mug is cheaper already
	f(effect(fixed(0), ApplyToItems), shop, "3000 2000 1000")

	f(effect(percent(5000, 0), ApplyToCheapest), published, "1000 0 0 0")
	f(effect(percent(5000, 0), ApplyToMostExpensive), published, "0 0 0 2500")
	f(effect(amountOff(300), ApplyToCheapest), shop, "0 0 300")
	f(only(effect(fixed(0), ApplyToCheapest), "t-shirt", "pen"), shop, "0 2000 0")
	tie := cart(priced("a", 2, 500), priced("b", 1, 900), Item{SourceID: "c", Quantity: 3, Amount: 1500, HasAmount: true}, priced("sample", 1, 0))
	f(effect(percent(10000, 0), ApplyToCheapest), tie, "1000 0 1500 0") // all at that price, not what is free anyway
	f(with(effect(percent(10000, 0), ApplyToCheapest), func(d *Discount) { d.AggregatedQuantityLimit = 1 }), tie, "0 0 500 0")

	low := cart(priced("a", 1, 600), priced("b", 1, 600))
	low.Amount, low.HasAmount = 1000, true // less than its lines: no more comes off than the order costs
	f(effect(percent(10000, 0), ApplyToItems), low, "500 500")
}

// A discount on items that finds none is refused: used up, it would have changed
// nothing.
func TestItemEffectDeclines(t *testing.T) {
	f := func(d Discount, o *Order, want coupon.Outcome) {
		t.Helper()
		var r Result
		if got := d.Evaluate(o, &r); got != want || (got != coupon.OK) != (len(r.Lines) == 0) {
			t.Errorf("outcome %v, want %v", got, want)
		}
	}
	items := effect(percent(1000, 0), ApplyToItems)
	shirts := with(items, func(d *Discount) { d.ApplicableTo = []Target{{ID: "shirt"}} })
	f(items, nil, coupon.MissingOrder)
	f(items, total(500), coupon.OrderRules)
	f(shirts, cart(priced("cap", 1, 100)), coupon.OrderRules)
	f(shirts, cart(priced("cap", 1, 100), priced("shirt", 1, 100)), coupon.OK)
	unpriced := &Order{Amount: 500, HasAmount: true, Items: []Item{{ProductID: "shirt", Quantity: 1}, priced("cap", 1, 100)}}
	f(shirts, unpriced, coupon.MissingAmount)
	f(with(items, func(d *Discount) { d.ApplicableTo = []Target{{ID: "cap"}} }), unpriced, coupon.OK)
	f(with(items, func(d *Discount) { d.Buy = buy(9, 1) }), unpriced, coupon.MissingAmount) // comes before the rules
}

// Several products in one code. The numbers are Voucherify's published example.
func TestManyUnits(t *testing.T) {
	many := Discount{Kind: Unit, Effect: AddManyItems, Units: []FreeUnits{
		{Effect: AddMissingItems, UnitOff: 1, UnitType: "red"}, {Effect: AddNewItems, UnitOff: 1, UnitType: "blue"},
	}}
	f := func(o *Order, want string) {
		t.Helper()
		var r Result
		if got := many.Evaluate(o, &r); got != coupon.OK || describeUnits(&r) != want {
			t.Errorf("outcome %v, got %s, want %s", got, describeUnits(&r), want)
		}
	}
	if err := many.Validate(); err != nil {
		t.Fatal(err)
	}
	f(cart(priced("red", 1, 2900), priced("blue", 1, 3100)), "9100-6000=3100 1(1)2900-2900 2(1)6200-3100")
	f(cart(priced("blue", 1, 3100)), "6200-3100=3100 2(1)6200-3100 +red:1(1)0-0")

	many.Units = append(many.Units, FreeUnits{Effect: AddMissingItems, UnitOff: 2, UnitType: "red"})
	f(cart(priced("red", 2, 10)), "30-30=0 3(3)30-30 +blue:1(1)0-0") // one, then one more of those there and one added
}

// Which lines a target names. A code for one product must not discount another.
func TestTargets(t *testing.T) {
	f := func(target Target, it Item, want bool) {
		t.Helper()
		if got := target.matches(&it); got != want {
			t.Errorf("%+v names %+v: %v", target, it, got)
		}
	}
	f(Target{ID: "p"}, Item{ProductID: "p"}, true)
	f(Target{ID: "p"}, Item{ProductID: "p", SKUID: "s"}, true)
	f(Target{ID: "p"}, Item{SourceID: "p"}, true) // a shop that uses its own ids alone
	f(Target{SourceID: "P-1"}, Item{ProductID: "p", SourceID: "P-1"}, true)
	f(Target{ID: "p"}, Item{ProductID: "q"}, false)
	f(Target{ID: "p"}, Item{SKUID: "p"}, false)
	f(Target{ID: "p"}, Item{}, false)
	f(Target{SKU: true, ID: "s"}, Item{ProductID: "s"}, false)
	f(Target{SKU: true, ID: "s"}, Item{SKUID: "s"}, true)
	f(Target{SKU: true, SourceID: "S-1"}, Item{SKUID: "s", SourceID: "S-1"}, true)
	f(Target{SKU: true, ID: "s", SourceID: "S-1"}, Item{SKUID: "t", SourceID: "S-1"}, false)
}
