package discount

import (
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

const (
	threeForTen    = `"type":"FIXED","fixed_amount":1000,"bundle":[{"quantity":3}]`
	cameraWithLens = `"type":"AMOUNT","amount_off":3000,"bundle":[{"quantity":1,"of":[{"id":"camera"}]},{"quantity":1,"of":[{"id":"lens"}],"full_price":true}]`
)

func parseBundle(fields string) (Discount, error) {
	var w wire.Discount
	if err := wire.Decode([]byte("{"+fields+"}"), &w); err != nil {
		return Discount{}, err
	}
	return FromRequest(&w)
}

func TestBundleDiscounts(t *testing.T) {
	t.Parallel()
	const secondHalfPrice = `"type":"PERCENT","percent_off":50,"bundle":[{"quantity":1},{"quantity":1,"full_price":true}]`
	for _, tc := range []struct {
		discount string
		items    []Item
		want     []int64 // discount per line; nil if declined
	}{
		{threeForTen, []Item{priced("a", 2, 450), priced("sample", 1, 0), priced(ShippingUnit, 1, 490)}, nil},
		{threeForTen, []Item{priced("a", 3, 450)}, []int64{350}},
		{threeForTen, []Item{priced("a", 5, 450)}, []int64{350}},
		{threeForTen, []Item{priced("a", 3e12, 450)}, []int64{350e12}},
		{threeForTen, []Item{priced("a", 3, 100), priced("b", 3, 450)}, []int64{0, 350}},
		{threeForTen, []Item{priced("a", 2, 400), priced("b", 2, 800)}, []int64{200, 800}},
		{threeForTen, []Item{{ProductID: "a", Quantity: 6, Amount: 2705, HasAmount: true}}, []int64{705}},
		{threeForTen + `,"aggregated_quantity_limit":8`, []Item{priced("a", 9, 450)}, []int64{700}},
		{cameraWithLens, []Item{priced("camera", 2, 50000)}, nil},
		{cameraWithLens, []Item{priced("camera", 3, 50000), priced("lens", 2, 9000)}, []int64{6000, 0}},
		{cameraWithLens + `,"aggregated_amount_limit":5000`, []Item{priced("camera", 2, 50000), priced("lens", 2, 9000)}, []int64{5000, 0}},
		{secondHalfPrice, []Item{priced("a", 1, 400), priced("b", 1, 800)}, []int64{200, 0}},
		{secondHalfPrice + `,"amount_limit":150`, []Item{priced("a", 4, 400)}, []int64{300}},
	} {
		d, err := parseBundle(tc.discount)
		if err != nil {
			t.Fatal(err)
		}
		var r Result
		var got []int64
		outcome := d.Evaluate(&Order{Items: tc.items}, &r)
		for _, line := range r.Lines {
			got = append(got, line.DiscountAmount)
		}
		declined := tc.want == nil
		if !slices.Equal(got, tc.want) || (outcome == coupon.OrderRules) != declined || (len(d.Needs(tc.items, false)) > 0) != declined {
			t.Errorf("%s on %v: got %v (%v), want %v", tc.discount, tc.items, got, outcome, tc.want)
		}
	}
}

func TestInvalidBundles(t *testing.T) {
	t.Parallel()
	const start = `"type":"AMOUNT","amount_off":1,"bundle":`
	for _, tc := range [][2]string{
		{threeForTen + `,"effect":"APPLY_TO_ORDER"`, "effect"},
		{threeForTen + `,"applicable_to":[{"id":"a"}]`, "applicable_to"},
		{threeForTen + `,"buy":{"quantity":1}`, "buy"},
		{threeForTen + `,"aggregated_quantity_limit":2`, "aggregated_quantity_limit"},
		{`"type":"UNIT","unit_off":1,"unit_type":"a","bundle":[{"quantity":1}]`, "bundle"},
		{start + `[]`, "bundle"},
		{start + `[{"quantity":1,"of":[]}]`, "bundle[0].of"},
		{start + `[{"quantity":1},{}]`, "bundle[1].quantity"},
		{start + `[{"quantity":1,"of":[{}]}]`, "bundle[0].of[0].id"},
		{start + `[{"quantity":1,"products":["a"]}]`, "bundle[0].products"},
		{start + `[{"quantity":1,"full_price":true}]`, "bundle"},
		{start + `[` + strings.Repeat(`{"quantity":1},`, bundleItemsMax) + `{"quantity":1}]`, "bundle"},
	} {
		var invalid *wire.FieldError
		if _, err := parseBundle(tc[0]); !errors.As(err, &invalid) || strings.TrimPrefix(invalid.Field, "discount.") != tc[1] {
			t.Errorf("%s: got %v, want an error for %s", tc[0], err, tc[1])
		}
	}
}

func TestBundleEncodingIsFrozen(t *testing.T) {
	t.Parallel()
	d, err := parseBundle(threeForTen)
	if got := hex.EncodeToString(AppendDiscount(nil, &d)); err != nil || got != "080304e8074001000300" {
		t.Errorf("got %s, %v", got, err)
	}
}

// withAnyBundle turns d into a bundle whose items may overlap.
func withAnyBundle(t *rapid.T, d Discount) Discount {
	d.Effect, d.ApplicableTo, d.Buy = ApplyToItems, nil, Buy{}
	for i := range rapid.IntRange(1, 3).Draw(t, "bundle items") {
		d.bundle = append(d.bundle, bundleItem{anyTargets(t), rapid.Int64Range(1, 3).Draw(t, "per bundle"), i > 0 && rapid.Bool().Draw(t, "full price")})
	}
	if d.AggregatedQuantityLimit > 0 {
		d.AggregatedQuantityLimit += d.unitsPerBundle()
	}
	return d
}

// anyBundleCart returns a cart, and the same units split into lines of at most maxUnits and shuffled.
func anyBundleCart(t *rapid.T, maxUnits int64) (whole, split []Item) {
	for range rapid.IntRange(1, 5).Draw(t, "lines") {
		it := priced(rapid.SampledFrom([]string{"shirt", "cap", "mug"}).Draw(t, "product"), rapid.Int64Range(1, 9).Draw(t, "quantity"),
			rapid.SampledFrom([]int64{1, 333, 450, 999, 2500}).Draw(t, "price"))
		whole = append(whole, it)
		for left := it.Quantity; left > 0; left -= it.Quantity {
			it.Quantity = rapid.Int64Range(1, min(left, maxUnits)).Draw(t, "split")
			split = append(split, it)
		}
	}
	return whole, rapid.Permutation(split).Draw(t, "order")
}

func TestPropertyBundleTotalIgnoresLineSplittingAndOrder(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		d := withAnyBundle(t, rapid.SampledFrom([]Discount{fixed(0), fixed(1000), amountOff(700), percent(3333, 0), percent(5000, 400)}).Draw(t, "value"))
		whole, split := anyBundleCart(t, 9)
		coin := rapid.SampledFrom([]int64{0, 5, 100}).Draw(t, "coin")
		var a, b Result
		if d.Evaluate(&Order{Items: whole, Coin: coin}, &a) != d.Evaluate(&Order{Items: split, Coin: coin}, &b) || a.TotalAmount != b.TotalAmount {
			t.Fatalf("total %d, but %d after splitting", a.TotalAmount, b.TotalAmount)
		}
		checkInvariants(t, &a)
		checkInvariants(t, &b)
	})
}

// The reference fills one slot at a time by augmenting paths.
func TestPropertyBundleCountIsMaximal(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		d := withAnyBundle(t, amountOff(1))
		whole, units := anyBundleCart(t, 1)
		owner := make([]*bundleItem, len(units))
		var fill func(item *bundleItem, seen []bool) bool
		fill = func(item *bundleItem, seen []bool) bool {
			for i := range units {
				if seen[i] || !anyMatches(item.targets, &units[i]) {
					continue
				}
				seen[i] = true
				if owner[i] == nil || fill(owner[i], seen) {
					owner[i] = item
					return true
				}
			}
			return false
		}
		want := int64(-1)
		for complete := true; complete; want++ {
			for _, item := range d.bundle {
				for range item.quantity {
					complete = complete && fill(&item, make([]bool, len(units)))
				}
			}
		}
		var r Result
		if outcome := d.Evaluate(&Order{Items: whole}, &r); r.TotalDiscountAmount != want {
			t.Fatalf("%d bundles (%v), want %d", r.TotalDiscountAmount, outcome, want)
		}
	})
}
