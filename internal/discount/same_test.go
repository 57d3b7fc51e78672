package discount

import (
	"errors"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

const (
	secondFree      = `"type":"PERCENT","percent_off":100,"bundle":[{"quantity":1,"full_price":true},{"quantity":1}]`
	secondFreeByBuy = `"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1,"buy":{"quantity":2}`
)

func readSame(t *testing.T, same, fields string) (Discount, error) {
	t.Helper()

	var w wire.Discount
	if err := wire.Decode([]byte(`{"same":"`+same+`",`+fields+`}`), &w); err != nil {
		t.Fatal(err)
	}

	return FromRequest(&w)
}

func mustReadSame(t *testing.T, same, fields string) *Discount {
	t.Helper()

	d, err := readSame(t, same, fields)
	if err != nil {
		t.Fatal(err)
	}

	return &d
}

func variantLine(product, sku string, quantity, price int64) Item {
	return Item{ProductID: product, SKUID: sku, Quantity: quantity, Price: price, HasPrice: true}
}

func TestSameIsRejected(t *testing.T) {
	t.Parallel()

	for name, fields := range map[string]string{
		"gift":         `"type":"UNIT","unit_off":1,"unit_type":"mug","buy":{"quantity":2}`,
		"no condition": `"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS"`,
		"buy lists":    secondFreeByBuy + `,"applicable_to":[{"source_id":"a"}]`,
		"bundle lists": `"type":"FIXED","fixed_amount":5,"bundle":[{"quantity":1,"of":[{"source_id":"a"}]},{"quantity":1}]`,
	} {
		var invalid *wire.FieldError
		if _, err := readSame(t, wire.SameSKU, fields); !errors.As(err, &invalid) || invalid.Field != "discount.same" {
			t.Errorf("%s: error = %v, want one for discount.same", name, err)
		}
	}
}

func TestSameGroups(t *testing.T) {
	t.Parallel()

	bySKU := func(fields string) *Discount { return mustReadSame(t, wire.SameSKU, fields) }
	sizes := []Item{variantLine("a", "s", 1, 1000), variantLine("a", "m", 1, 800)}
	teas := []Item{variantLine("a", "", 6, 300), variantLine("b", "", 2, 1000)}

	scoped := bySKU(secondFreeByBuy)
	scoped.Scopes = []Scope{{Included: []Selection{{Of: []Target{{ID: "a"}, {ID: "b"}, {ID: "c"}}, Order: SelectDearestFirst, Units: 1}}}}

	for name, test := range map[string]struct {
		discount *Discount
		items    []Item
		want     []int64 // by line; nil for a decline
	}{
		"two SKUs":          {bySKU(secondFree), sizes, nil},
		"one product":       {mustReadSame(t, wire.SameProduct, secondFree), sizes, []int64{0, 800}},
		"lines without SKU": {bySKU(secondFree), []Item{variantLine("a", "", 1, 500), variantLine("a", "", 1, 400)}, []int64{0, 400}},
		"equal IDs":         {bySKU(secondFree), []Item{variantLine("7", "", 1, 500), variantLine("a", "7", 1, 400)}, nil},
		"no ID":             {bySKU(secondFree), []Item{variantLine("", "", 2, 500)}, nil},
		"repeat per group":  {bySKU(secondFreeByBuy), teas, []int64{300, 1000}},
		"amount cap":        {bySKU(secondFree + `,"aggregated_amount_limit":1200`), teas, []int64{200, 1000}},
		"quantity cap":      {bySKU(secondFree + `,"aggregated_quantity_limit":3`), teas, []int64{600, 1000}},
		"unit limit":        {bySKU(secondFreeByBuy).AtMostUnits(1), teas, []int64{0, 1000}},
		"tie":               {bySKU(secondFree).AtMostUnits(1), []Item{variantLine("b", "", 2, 500), variantLine("a", "", 2, 500)}, []int64{0, 500}},
		"cap of a rule":     {scoped, append(teas, variantLine("c", "", 1, 5000)), []int64{0, 1000, 0}},
		"order, once":       {bySKU(`"type":"AMOUNT","amount_off":380,"buy":{"quantity":2}`), teas, []int64{180, 200}},
		"order, unmet":      {bySKU(`"type":"AMOUNT","amount_off":380,"buy":{"quantity":2}`), sizes, nil},
	} {
		var r Result
		outcome := test.discount.Evaluate(&Order{Items: test.items}, &r)

		var got []int64
		for i := range r.Lines {
			got = append(got, r.Lines[i].TotalDiscountAmount())
		}

		if !slices.Equal(got, test.want) || (outcome == coupon.OrderRules) != (test.want == nil) {
			t.Errorf("%s: discounts = %v (%v), want %v", name, got, outcome, test.want)
		}
	}
}

func TestSameNeedsAndMaximum(t *testing.T) {
	t.Parallel()

	d := mustReadSame(t, wire.SameSKU, `"type":"AMOUNT","amount_off":100,"effect":"APPLY_TO_ITEMS_PROPORTIONALLY","buy":{"quantity":4}`)

	needs := d.Needs([]Item{variantLine("a", "s", 2, 100), variantLine("a", "m", 3, 100)}, false)
	if len(needs) != 1 || needs[0].Missing.Value != 1 || needs[0].Of[0].ID != "m" {
		t.Errorf("needs = %+v, want one more of m", needs)
	}

	if most, bounded := d.Most(money.NoCurrency); bounded {
		t.Errorf("maximum = %d, want none, since each SKU gets the amount", most)
	}
}

func TestSameEqualsAnOrderPerGroup(t *testing.T) {
	eachUnitShop(t, func(t *testing.T, s unitShop) {
		plain := Discount{Kind: Percent, Effect: ApplyToItems, PercentOff: money.Percent(1 + s.IntN(10000))}
		if s.IntN(2) == 0 {
			plain.bundle = []bundleItem{{nil, 1 + s.Int64N(3), true}, {nil, 1 + s.Int64N(2), false}}
		} else {
			plain.AggregatedQuantityLimit, plain.Buy = 1+s.Int64N(2), Buy{Quantity: 2 + s.Int64N(3), Repeat: 1 + s.Int64N(3)}
		}

		grouped := plain
		grouped.Same, grouped.AggregatedAmountLimit = SameSKU+Same(s.IntN(2)), 1+s.Int64N(9000)

		var cart []Item
		groups := map[string][]Item{}

		for range 1 + s.IntN(7) {
			product := s.product()
			it := variantLine(product, product+s.product(), 1+s.Int64N(5), 1+s.Int64N(2000))
			key := map[Same]string{SameSKU: it.SKUID, SameProduct: product}[grouped.Same]
			cart, groups[key] = append(cart, it), append(groups[key], it)
		}

		saving := func(d *Discount, items []Item) int64 {
			var r Result
			d.Evaluate(&Order{Items: items}, &r) // a decline saves nothing

			return r.TotalDiscountAmount
		}

		var want int64
		for _, items := range groups {
			want = min(want+saving(&plain, items), grouped.AggregatedAmountLimit)
		}

		if got := saving(&grouped, cart); got != want {
			t.Errorf("saving = %d, want %d", got, want)
		}
	})
}
