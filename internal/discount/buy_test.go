package discount

import (
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/money"
)

func buy(quantity, repeat int64, ids ...string) Buy {
	b := Buy{Quantity: quantity, Repeat: repeat}
	for _, id := range ids {
		b.Of = append(b.Of, Target{ID: id})
	}
	return b
}

// Buy some, get one. A unit that is free must not count as bought, or every third
// customer pays for fewer than the offer says.
func TestBuyAndGet(t *testing.T) {
	f := func(effect Effect, b Buy, o *Order, want string) {
		t.Helper()
		d := unitOff(1, effect)
		d.Buy = b
		if err := d.Validate(); err != nil {
			t.Fatal(err)
		}
		var r Result
		got := d.Evaluate(o, &r)
		if text := describeUnits(&r); got == coupon.OK && text != want || got != coupon.OK && got.String() != want {
			t.Errorf("outcome %v\ngot  %s\nwant %s", got, text, want)
		}
	}
	shirts := func(n int64) *Order { return cart(priced("shirt", n, 10)) }

	f(AddMissingItems, buy(2, 9, "shirt"), shirts(1), "order_rules_violated")
	f(AddMissingItems, buy(2, 9, "shirt"), shirts(2), "30-10=20 3(1)30-10")
	f(AddMissingItems, buy(2, 9, "shirt"), shirts(3), "30-10=20 3(1)30-10")
	f(AddMissingItems, buy(2, 9, "shirt"), shirts(4), "40-10=30 4(1)40-10")
	f(AddMissingItems, buy(2, 9, "shirt"), shirts(5), "60-20=40 6(2)60-20")
	f(AddMissingItems, buy(2, 9, "shirt"), shirts(6), "60-20=40 6(2)60-20")
	f(AddMissingItems, buy(2, 1, "shirt"), shirts(6), "60-10=50 6(1)60-10") // once an order
	f(AddNewItems, buy(2, 9, "shirt"), shirts(6), "90-30=60 9(3)90-30")
	f(AddNewItems, buy(2, 9), shirts(6), "90-30=60 9(3)90-30") // of anything

	phones := cart(priced("phone", 2, 500), priced("shirt", 1, 10))
	f(AddMissingItems, buy(1, 9, "phone"), phones, "1020-20=1000 2(0)1000-0 2(2)20-20")
	f(AddMissingItems, buy(3, 9), phones, "1020-10=1010 2(0)1000-0 2(1)20-10") // the shirt is one of the three
	f(AddMissingItems, buy(2, 9), phones, "1010-10=1000 2(0)1000-0 1(1)10-10") // and here it is free
	f(AddMissingItems, buy(3, 9, "phone"), phones, "order_rules_violated")
	f(AddNewItems, buy(1, money.AmountMax), cart(priced("cap", money.AmountMax, 1)), "invalid_amount")
}

// Units that count as bought are not made free, also if the product has several lines.
func TestBoughtUnitsAreNotFree(t *testing.T) {
	d := with(unitOff(2, AddMissingItems), func(d *Discount) { d.Buy = buy(2, 1, "shirt") })
	var r Result
	got := d.Evaluate(cart(priced("shirt", 1, 10), priced("shirt", 1, 12), priced("shirt", 1, 14)), &r)
	if want := "46-20=26 2(2)20-20 1(0)12-0 1(0)14-0"; got != coupon.OK || describeUnits(&r) != want {
		t.Errorf("outcome %v, got %s, want %s", got, describeUnits(&r), want)
	}
}

// For whatever gives no units, what must be bought is a condition and no more.
func TestBuyIsACondition(t *testing.T) {
	f := func(d Discount, o *Order, want coupon.Outcome, total int64) {
		t.Helper()
		d.Buy = buy(3, 1, "shirt")
		var r Result
		if got := d.Evaluate(o, &r); got != want || r.TotalAmount != total {
			t.Errorf("outcome %v leaves %d, want %v and %d", got, r.TotalAmount, want, total)
		}
	}
	three, two := cart(priced("shirt", 3, 100), priced("cap", 1, 100)), cart(priced("shirt", 2, 100), priced("cap", 9, 100))
	cheapest := with(effect(percent(10000, 0), ApplyToCheapest), func(d *Discount) { d.AggregatedQuantityLimit = 1 })

	f(percent(1000, 0), three, coupon.OK, 360)
	f(percent(1000, 0), two, coupon.OrderRules, 0)
	f(percent(1000, 0), nil, coupon.MissingOrder, 0) // without an order nobody can see what was bought
	f(cheapest, three, coupon.OK, 300)               // three for two
}

// The details of a refusal name what is missing.
func TestDemand(t *testing.T) {
	f := func(d Discount, want string) {
		t.Helper()
		if got := d.Demand(); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	items := effect(percent(1000, 0), ApplyToItems)
	f(items, "The order must have an item of any product")
	f(with(items, func(d *Discount) { d.ApplicableTo = []Target{{ID: "a"}, {ID: "b", SourceID: "B-1"}} }), "The order must have an item of a or B-1")
	f(with(percent(1, 0), func(d *Discount) { d.Buy = buy(2, 1, "a") }), "The order must have 2 paid units of a")
	f(with(items, func(d *Discount) { d.Buy = buy(2, 1, "a", "b", "c", "d", "e", "f", "g") }),
		"The order must have 2 paid units of a, b, c, d, e or 2 more and an item of any product")
}

// The rounds of an offer, counted one by one, against the formula.
func TestPropertyRoundsOfAnOffer(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		count := func(name string) int64 { return rapid.Int64Range(0, 30).Draw(t, name) }
		only, both, other := count("only bought"), count("bought or free"), count("only free")
		free, quantity := rapid.Int64Range(1, 5).Draw(t, "free"), rapid.Int64Range(1, 5).Draw(t, "quantity")
		b := Buy{Of: []Target{{ID: "only"}, {ID: "counts"}}, Quantity: quantity, Repeat: money.AmountMax}

		rounds, left, spare := int64(0), both, other
		for (rounds+1)*quantity <= only+left { // what is bought must still be there
			taken := min(free, spare)
			spare -= taken
			left -= min(free-taken, left)
			rounds++
		}
		if got, _ := b.rounds(only, both, other, free); got != rounds {
			t.Fatalf("%d rounds, counted %d", got, rounds)
		}
	})
}
