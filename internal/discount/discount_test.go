package discount

import (
	"reflect"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// same compares discounts, which have lists.
func same(a, b Discount) bool { return reflect.DeepEqual(a, b) }

// Discounts that no request can make, but a record could have.
func TestDiscountValidate(t *testing.T) {
	f := func(d Discount, field string) {
		t.Helper()
		err := d.Validate()
		fe, _ := err.(*wire.FieldError)
		if (field == "") != (err == nil) || (fe != nil && (fe.Field != field || fe.Key != wire.KeyInvalidVoucher)) {
			t.Errorf("%+v: %v, want an error about %q", d, err, field)
		}
	}
	with := func(d Discount, change func(*Discount)) Discount { change(&d); return d }
	shirt := unitOff(1, AddNewItems)

	f(amountOff(1), "")
	f(amountOff(money.AmountMax), "")
	f(percent(1, 0), "")
	f(percent(10000, money.AmountMax), "")
	f(fixed(0), "")
	f(shirt, "")

	f(Discount{}, "discount.type")
	f(Discount{Kind: Unit + 1, Effect: ApplyToOrder}, "discount.type")
	f(Discount{Kind: Amount, AmountOff: 1}, "discount.effect")
	f(Discount{Kind: Amount, AmountOff: 1, Effect: AddManyItems + 1}, "discount.effect")
	f(amountOff(0), "discount.amount_off")
	f(amountOff(-1), "discount.amount_off")
	f(amountOff(money.AmountMax+1), "discount.amount_off")
	f(percent(0, 0), "discount.percent_off")
	f(percent(10001, 0), "discount.percent_off")
	f(percent(1, -1), "discount.amount_limit")
	f(fixed(-1), "discount.fixed_amount")
	f(with(fixed(1), func(d *Discount) { d.AmountOff = 1 }), "discount.amount_off")
	f(with(fixed(1), func(d *Discount) { d.Product.ID = "x" }), "discount.unit_type")
	f(with(shirt, func(d *Discount) { d.Effect = ApplyToOrder }), "discount.effect")
	f(with(shirt, func(d *Discount) { d.UnitType = "" }), "discount.unit_type")
	f(with(shirt, func(d *Discount) { d.UnitType = "\xff" }), "discount.unit_type")
	f(with(shirt, func(d *Discount) { d.Product.HasPrice = false }), "discount.product.price")
	f(with(shirt, func(d *Discount) { d.Product.Price = money.AmountMax + 1 }), "discount.product.price")
	f(with(shirt, func(d *Discount) { d.Product.Name = strings.Repeat("x", refBytesMax+1) }), "discount.product.name")
	f(with(shirt, func(d *Discount) { d.SKU.SourceID = "\xff" }), "discount.sku.source_id")
	f(with(shirt, func(d *Discount) { d.SKU.ID = strings.Repeat("x", refBytesMax) }), "")
}

// The numbers are stored in records: a constant that moved would turn every
// stored percentage into something else.
func TestKindsAndEffectsAreFrozen(t *testing.T) {
	kinds := map[Kind]string{1: "AMOUNT", 2: "PERCENT", 3: "FIXED", 4: "UNIT", 0: "UNKNOWN", 5: "UNKNOWN", 255: "UNKNOWN"}
	for k, name := range kinds {
		if k.String() != name {
			t.Errorf("kind %d is %s, want %s", k, k, name)
		}
	}
	effects := map[Effect]string{
		1: "APPLY_TO_ORDER", 2: "ADD_NEW_ITEMS", 3: "ADD_MISSING_ITEMS", 4: "APPLY_TO_ITEMS", 5: "APPLY_TO_ITEMS_PROPORTIONALLY",
		6: "APPLY_TO_ITEMS_BY_QUANTITY", 7: "APPLY_TO_ITEMS_PROPORTIONALLY_BY_QUANTITY", 8: "APPLY_TO_CHEAPEST",
		9: "APPLY_TO_MOST_EXPENSIVE", 10: "APPLY_TO_EVERY", 11: "ADD_MANY_ITEMS", 0: "UNKNOWN", 12: "UNKNOWN", 255: "UNKNOWN",
	}
	for e, name := range effects {
		if e.String() != name {
			t.Errorf("effect %d is %s, want %s", e, e, name)
		}
	}
}

func TestInterval(t *testing.T) {
	f := func(v Interval, at int64, want coupon.Outcome, holds Interval) {
		t.Helper()
		got, in := v.Judge(at)
		if got != want || in != holds {
			t.Errorf("%v at %d: %v in %v, want %v in %v", v, at, got, in, want, holds)
		}
		if !in.Contains(at) || v.Contains(at) != (want == coupon.OK) {
			t.Errorf("%v at %d: the answer does not hold at its own instant", v, at)
		}
	}
	const since, ever = coupon.SinceEver, coupon.ForEver

	f(Always(), 0, coupon.OK, Always())
	f(Always(), since, coupon.OK, Always())
	f(Interval{10, 20}, 9, coupon.VoucherNotActive, Interval{since, 10})
	f(Interval{10, 20}, 10, coupon.OK, Interval{10, 20})
	f(Interval{10, 20}, 19, coupon.OK, Interval{10, 20})
	f(Interval{10, 20}, 20, coupon.VoucherExpired, Interval{20, ever}) // the instant of expiry is expired
	f(Interval{10, ever}, 9, coupon.VoucherNotActive, Interval{since, 10})
	f(Interval{since, 20}, 20, coupon.VoucherExpired, Interval{20, ever})
	f(Interval{20, 10}, 15, coupon.VoucherNotActive, Interval{since, 20}) // crossed ends: P6 says not active first
	f(Interval{20, 10}, 20, coupon.VoucherExpired, Interval{20, ever})
}

func TestIntervalIntersect(t *testing.T) {
	f := func(a, b, want Interval, empty bool) {
		t.Helper()
		if got := a.Intersect(b); got != want || b.Intersect(a) != want || got.Empty() != empty {
			t.Errorf("%v and %v: %v, empty %v", a, b, got, got.Empty())
		}
	}
	f(Always(), Interval{1, 2}, Interval{1, 2}, false)
	f(Interval{1, 5}, Interval{3, 9}, Interval{3, 5}, false)
	f(Interval{1, 3}, Interval{3, 9}, Interval{3, 3}, true)
	f(Interval{1, 2}, Interval{8, 9}, Interval{8, 2}, true)
}
