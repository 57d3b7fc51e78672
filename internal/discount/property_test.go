package discount

import (
	"math/big"
	"slices"
	"sort"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/money"
)

// rapid prints the seed of a failure; -rapid.seed repeats it.

// anyAmount prefers the sizes of carts and the ends of the range.
func anyAmount() *rapid.Generator[int64] {
	return rapid.OneOf(rapid.Int64Range(0, 20), rapid.Int64Range(0, 100_000), rapid.Int64Range(0, money.AmountMax))
}

// anyOrder gives orders that can be right: with and without an amount of
// their own, with and without items, some of which match unitOff.
func anyOrder(t *rapid.T) *Order {
	o := &Order{HasAmount: rapid.Bool().Draw(t, "hasAmount")}
	if o.HasAmount {
		o.Amount = anyAmount().Draw(t, "amount")
	}
	o.AlreadyDiscounted = rapid.OneOf(rapid.Just(int64(0)), rapid.Int64Range(0, 50), anyAmount()).Draw(t, "already")
	left := int64(money.AmountMax)
	for range rapid.IntRange(0, 12).Draw(t, "items") {
		it := Item{
			ProductID: rapid.SampledFrom([]string{"shirt", "cap", ShippingUnit}).Draw(t, "product"),
			Quantity:  rapid.Int64Range(0, 9).Draw(t, "quantity"),
		}
		if it.HasPrice = rapid.Bool().Draw(t, "hasPrice"); it.HasPrice {
			it.Price = min(anyAmount().Draw(t, "price"), left/9)
		}
		if it.HasAmount = !it.HasPrice || rapid.Bool().Draw(t, "hasLineAmount"); it.HasAmount {
			it.Amount = min(anyAmount().Draw(t, "lineAmount"), left)
		}
		amount, _, _ := it.amount()
		left -= amount
		o.Items = append(o.Items, it)
	}
	return o
}

// plainDiscount gives discounts of the whole order, and units of one product.
func plainDiscount(t *rapid.T) Discount {
	switch rapid.SampledFrom([]Kind{Amount, Percent, Fixed, Unit}).Draw(t, "kind") {
	case Amount:
		return amountOff(1 + min(anyAmount().Draw(t, "off"), money.AmountMax-1))
	case Percent:
		return percent(money.Percent(rapid.IntRange(1, int(money.PercentMax)).Draw(t, "percent")), anyAmount().Draw(t, "limit"))
	case Fixed:
		return fixed(anyAmount().Draw(t, "fixed"))
	}
	d := unitOff(rapid.Int64Range(1, 30).Draw(t, "units"), rapid.SampledFrom([]Effect{AddNewItems, AddMissingItems}).Draw(t, "effect"))
	d.Product.Price = anyAmount().Draw(t, "unitPrice")
	return d
}

// anyDiscount gives all that Validate accepts, of every type and effect.
func anyDiscount(t *rapid.T) Discount {
	d := plainDiscount(t)
	var effects []Effect
	for e := ApplyToOrder; e <= AddManyItems; e++ {
		if supportsEffect(d.Kind, e) {
			effects = append(effects, e)
		}
	}
	d.Effect = rapid.SampledFrom(effects).Draw(t, "any effect")
	if d.Effect.onItems() {
		d.ApplicableTo = anyTargets(t)
		d.AggregatedQuantityLimit = rapid.Int64Range(0, 20).Draw(t, "quantity limit")
		if d.Kind != Fixed && !d.Effect.isProportional() {
			d.AggregatedAmountLimit = anyAmount().Draw(t, "aggregated limit")
		}
	}
	if d.Effect == AddManyItems {
		d.UnitOff, d.UnitType, d.Product = 0, "", Ref{}
		for range rapid.IntRange(1, unitsMax).Draw(t, "products") {
			d.Units = append(d.Units, FreeUnits{
				Effect:  rapid.SampledFrom([]Effect{AddNewItems, AddMissingItems}).Draw(t, "effect of units"),
				UnitOff: rapid.Int64Range(1, 9).Draw(t, "units off"), UnitType: rapid.SampledFrom([]string{"shirt", "cap", "mug"}).Draw(t, "unit type"),
			})
		}
	}
	if rapid.IntRange(0, 3).Draw(t, "buys") == 0 {
		d.Buy = Buy{Of: anyTargets(t), Quantity: rapid.Int64Range(1, 5).Draw(t, "buy"), Repeat: 1}
		if d.Kind == Unit || d.AggregatedQuantityLimit > 0 {
			d.Buy.Repeat = rapid.Int64Range(1, 4).Draw(t, "repeat")
		}
	}
	if d.Kind != Unit && rapid.IntRange(0, 4).Draw(t, "bundled") == 0 {
		d = withAnyBundle(t, d)
	}
	if d.Kind != Unit && d.HasMoney() && rapid.IntRange(0, 3).Draw(t, "currencies") == 0 {
		d.Currency = 978
		if other := d.money(); rapid.Bool().Draw(t, "another") {
			other.Currency = 392
			d.Amounts = []Money{other}
		}
	}
	return d
}

func anyGift(t *rapid.T) Gift {
	g := Gift{Balance: anyAmount().Draw(t, "balance"), HasCredits: rapid.Bool().Draw(t, "hasCredits")}
	if g.HasCredits {
		g.Credits = anyAmount().Draw(t, "credits")
	}
	return g
}

func anyTargets(t *rapid.T) []Target {
	return rapid.SampledFrom([][]Target{nil, nil, {{ID: "shirt"}}, {{SourceID: "cap"}}, {{SKU: true, ID: "L"}, {ID: "shirt", SourceID: "cap"}}}).Draw(t, "targets")
}

// checkInvariants fails for a result that breaks M1, M2 or M3.
func checkInvariants(t *rapid.T, r *Result) {
	t.Helper()
	if r.TotalAmount < 0 || r.TotalAmount > r.Amount || r.TotalAmount != r.Amount-r.TotalDiscountAmount {
		t.Fatalf("M1: %d − %d = %d", r.Amount, r.TotalDiscountAmount, r.TotalAmount)
	}
	if r.AppliedDiscountAmount < 0 || r.ItemsAppliedDiscountAmount < 0 || r.UnitemisedDiscount < 0 {
		t.Fatalf("M1: a discount takes off less than nothing: %+v", r)
	}
	order, items, unitemized := r.UnitemisedDiscount, int64(0), r.Amount
	for i := range r.Lines {
		l := &r.Lines[i]
		unitemized -= l.Amount
		if l.OrderShare < 0 || l.DiscountAmount < 0 || l.TotalAmount() < 0 || l.DiscountQuantity > l.Quantity {
			t.Fatalf("M3: line %d: %+v", i, *l)
		}
		order += l.OrderShare
		items += l.DiscountAmount
	}
	if r.UnitemisedDiscount > max(0, unitemized) {
		t.Fatalf("M3: %d off what no line names, which is %d", r.UnitemisedDiscount, unitemized)
	}
	if order != r.AppliedDiscountAmount || items != r.ItemsAppliedDiscountAmount {
		t.Fatalf("M2: lines sum to %d and %d of %d and %d", order, items, r.AppliedDiscountAmount, r.ItemsAppliedDiscountAmount)
	}
	if r.TotalAppliedDiscountAmount != order+items || r.TotalDiscountAmount < r.TotalAppliedDiscountAmount {
		t.Fatalf("M2: totals of %+v", r)
	}
}

func TestPropertyEveryDiscountKeepsTheInvariants(t *testing.T) {
	var r Result // reused, as a handler does
	suite.Check(t, func(t *rapid.T) {
		o, d := anyOrder(t), anyDiscount(t)
		if o.price(&r) == coupon.InvalidAmount {
			t.Fatalf("the generator gave an order that cannot be right: %+v", o)
		}
		if err := d.Validate(); err != nil {
			t.Fatalf("the generator gave a discount that is refused: %v", err)
		}
		switch got := d.Evaluate(o, &r); got {
		case coupon.OK:
			checkInvariants(t, &r)
		case coupon.MissingAmount:
			if o.HasAmount {
				t.Fatal("the order has an amount")
			}
		case coupon.InvalidAmount:
			if d.Kind != Unit {
				t.Fatal("an order that is valid was refused")
			}
		case coupon.OrderRules:
			if !d.Effect.onItems() && d.Buy.Quantity == 0 {
				t.Fatal("a discount without rules was refused by one")
			}
		default:
			t.Fatalf("outcome %v", got)
		}
	})
}

func TestPropertyGiftKeepsTheInvariants(t *testing.T) {
	var r Result
	suite.Check(t, func(t *rapid.T) {
		o, g := anyOrder(t), anyGift(t)
		if EvaluateGift(g, o, &r) != coupon.OK {
			return
		}
		checkInvariants(t, &r)
		if r.AppliedDiscountAmount > g.Balance || r.AppliedDiscountAmount > r.GiftMaximum || (g.HasCredits && r.AppliedDiscountAmount > g.Credits) {
			t.Fatalf("pays %d of balance %d, maximum %d, credits %d", r.AppliedDiscountAmount, g.Balance, r.GiftMaximum, g.Credits)
		}
		if r.AppliedDiscountAmount < min(g.Balance, r.GiftMaximum) {
			t.Fatal("pays less than it could")
		}
	})
}

// Added units are free: a unit discount never changes what a customer pays for
// the rest by more than it gives.
func TestPropertyAddedUnitsCostNothing(t *testing.T) {
	var r Result
	suite.Check(t, func(t *rapid.T) {
		o := anyOrder(t)
		o.AlreadyDiscounted = 0
		d := plainDiscount(t)
		if d.Kind != Unit || d.Evaluate(o, &r) != coupon.OK {
			return
		}
		if r.TotalAmount > r.InitialAmount {
			t.Fatalf("the customer pays %d instead of %d", r.TotalAmount, r.InitialAmount)
		}
		if d.Effect == AddNewItems && r.TotalAmount != r.InitialAmount {
			t.Fatalf("new items changed the price from %d to %d", r.InitialAmount, r.TotalAmount)
		}
		var free int64
		for _, l := range r.Lines {
			free += l.DiscountQuantity
		}
		if free != d.UnitOff {
			t.Fatalf("%d units are free, want %d", free, d.UnitOff)
		}
	})
}

// A dearer cart never gets a smaller discount, a higher percentage never takes
// off less, and the cap holds after rounding (M4).
func TestPropertyPercentIsMonotoneAndCapped(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		a, b := anyAmount().Draw(t, "a"), anyAmount().Draw(t, "b")
		p := money.Percent(rapid.IntRange(1, int(money.PercentMax)-1).Draw(t, "p"))
		limit := anyAmount().Draw(t, "limit")
		low, high, more := percent(p, limit), percent(p, limit), percent(p+1, limit)
		x, y := low.amountOff(new(Result), min(a, b)), high.amountOff(new(Result), max(a, b))
		if x > y || more.amountOff(new(Result), max(a, b)) < y {
			t.Fatalf("not monotone: %d of the smaller, %d of the larger", x, y)
		}
		if limit > 0 && y > limit {
			t.Fatalf("M4: %d is above the cap %d", y, limit)
		}
	})
}

// Caps hold after rounding, for every effect (M4); what is split once is given to
// the last unit, as long as the lines cost that much.
func TestPropertyCapsOfItems(t *testing.T) {
	var r Result
	suite.Check(t, func(t *rapid.T) {
		o, d := anyOrder(t), anyDiscount(t)
		if !d.Effect.onItems() || d.Evaluate(o, &r) != coupon.OK {
			return
		}
		var cost, units int64
		for i := range r.Lines {
			l := &r.Lines[i]
			limit := d.AmountLimit
			if len(d.bundle) > 0 {
				limit *= l.Quantity // each unit may be in a different bundle
			}
			if d.AmountLimit > 0 && l.DiscountAmount > limit {
				t.Fatalf("M4: line %d gets %d, the cap is %d", i, l.DiscountAmount, limit)
			}
			if !d.targets(&o.Items[i]) {
				if l.DiscountAmount != 0 {
					t.Fatalf("line %d is not named and gets %d", i, l.DiscountAmount)
				}
				continue
			}
			if l.Amount > 0 && l.Quantity > 0 {
				cost, units = cost+l.Amount, units+l.Quantity
			}
		}
		total := r.ItemsAppliedDiscountAmount
		if d.AggregatedAmountLimit > 0 && total > d.AggregatedAmountLimit {
			t.Fatalf("M4: %d off, the cap is %d", total, d.AggregatedAmountLimit)
		}
		left := r.InitialAmount - min(o.AlreadyDiscounted, r.InitialAmount)
		if limit := d.AggregatedQuantityLimit; d.Effect.isProportional() && (limit == 0 || units <= limit) && total != min(d.AmountOff, cost, left) {
			t.Fatalf("%d off %d, want %d", total, cost, d.AmountOff)
		}
	})
}

func TestPropertyHundredPercentLeavesNothing(t *testing.T) {
	var r Result
	suite.Check(t, func(t *rapid.T) {
		o, all := anyOrder(t), percent(money.PercentMax, 0)
		onlyGoods(o)
		if all.Evaluate(o, &r) == coupon.OK && r.TotalAmount != 0 {
			t.Fatalf("%d is left", r.TotalAmount)
		}
	})
}

// oracleOff is the arithmetic again, slowly, with numbers that have no size.
func oracleOff(d *Discount, base int64) int64 {
	off := big.NewInt(0)
	switch d.Kind {
	case Amount:
		off.SetInt64(d.AmountOff)
	case Percent: // round(base × p / 10000) = floor((2 × base × p + 10000) / 20000)
		off.Mul(big.NewInt(base), big.NewInt(2*int64(d.PercentOff)))
		off.Add(off, big.NewInt(10000)).Div(off, big.NewInt(20000))
		if d.AmountLimit > 0 && off.Cmp(big.NewInt(d.AmountLimit)) > 0 {
			off.SetInt64(d.AmountLimit)
		}
	case Fixed:
		off.Sub(big.NewInt(base), big.NewInt(d.FixedAmount))
	}
	if off.Sign() < 0 {
		return 0
	}
	if off.Cmp(big.NewInt(base)) > 0 {
		return base
	}
	return off.Int64()
}

// oracleSplit is largest remainder with exact fractions.
func oracleSplit(whole int64, weights []int64) []int64 {
	sum := big.NewInt(0)
	for _, w := range weights {
		sum.Add(sum, big.NewInt(w))
	}
	out := make([]int64, len(weights))
	if sum.Sign() == 0 {
		return out
	}
	fractions, order, left := make([]*big.Rat, len(weights)), make([]int, len(weights)), whole
	for i, w := range weights {
		exact := new(big.Rat).SetFrac(new(big.Int).Mul(big.NewInt(whole), big.NewInt(w)), sum)
		floor := new(big.Int).Quo(exact.Num(), exact.Denom())
		fractions[i] = exact.Sub(exact, new(big.Rat).SetInt(floor))
		out[i], order[i] = floor.Int64(), i
		left -= out[i]
	}
	sort.SliceStable(order, func(i, j int) bool { return fractions[order[i]].Cmp(fractions[order[j]]) > 0 })
	for _, i := range order[:left] {
		out[i]++
	}
	return out
}

// The fast arithmetic against the slow one: a discount's amount, and a card's share of every line.
func TestPropertyAgreesWithTheOracle(t *testing.T) {
	var r Result
	suite.Check(t, func(t *rapid.T) {
		o, d := anyOrder(t), plainDiscount(t)
		onlyGoods(o)
		if d.Kind == Unit || d.Evaluate(o, &r) != coupon.OK {
			return
		}
		if want := oracleOff(&d, max(0, r.InitialAmount-o.AlreadyDiscounted)); r.AppliedDiscountAmount != want {
			t.Fatalf("takes off %d, want %d", r.AppliedDiscountAmount, want)
		}
		if ApplyGift(r.AppliedDiscountAmount, o, &r) != coupon.OK {
			t.Fatal("a card cannot pay as much")
		}
		weights, unitemized := []int64{}, r.Amount
		for _, l := range r.Lines {
			weights = append(weights, l.Amount)
			unitemized -= l.Amount
		}
		want := oracleSplit(r.AppliedDiscountAmount, append(weights, max(0, unitemized)))
		for i, l := range r.Lines {
			if l.OrderShare != want[i] {
				t.Fatalf("line %d has %d, want %d", i, l.OrderShare, want[i])
			}
		}
		if last := want[len(want)-1]; r.UnitemisedDiscount != last {
			t.Fatalf("%d falls on no line, want %d", r.UnitemisedDiscount, last)
		}
	})
}

// onlyGoods removes an order's shipping, fees and tax.
func onlyGoods(o *Order) {
	o.Items = slices.DeleteFunc(o.Items, func(it Item) bool { return !it.IsGoods() })
	o.HasAmount = o.HasAmount && len(o.Items) == 0
}
