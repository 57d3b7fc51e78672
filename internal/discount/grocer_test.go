package discount

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
)

const (
	tenPercent = `{"type":"PERCENT","percent_off":10}`
	eighteen   = `{"type":"FIXED","fixed_amount":1800,"effect":"APPLY_TO_ITEMS"}`
	twoOffEach = `{"type":"AMOUNT","amount_off":200,"effect":"APPLY_TO_ITEMS_BY_QUANTITY"}`
)

func weighedLine(product string, grams int32, price int64) Item {
	line := variantLine(product, "", 1, price)
	line.Measure, line.Amount, line.HasAmount = grams, (price*int64(grams)+500)/1000, true

	return line
}

func lineWithAmount(product string, price, amount int64) Item {
	line := variantLine(product, "", 1, price)
	line.Amount, line.HasAmount = amount, true

	return line
}

// grocersStack applies some discounts, and ignores those that are declined.
func grocersStack(t *testing.T, o *Order, discounts ...*Discount) *Stack {
	t.Helper()

	s := new(Stack)
	if outcome := s.Start(o); outcome != coupon.OK {
		t.Fatalf("outcome = %v", outcome)
	}

	for _, d := range discounts {
		s.Discount(d)
	}

	return s
}

func TestGrocersCarts(t *testing.T) {
	t.Parallel()

	code := func(text string) *Discount { return storedDiscount(t, text) }
	sale := func(text string) *Discount { return code(text).AsSale() }
	percentSale := func(percent int) *Discount {
		return sale(fmt.Sprintf(`{"type":"PERCENT","percent_off":%d,"effect":"APPLY_TO_ITEMS"}`, percent))
	}

	cheese, beer, empties := weighedLine("cheese", 2500, 2400), variantLine("beer", "", 2, 750), lineWithAmount("empties", -330, -330)
	boot, socks := variantLine("boot", "", 1, 10000), variantLine("socks", "", 1, 4000)

	for name, test := range map[string]struct {
		items     []Item
		floors    []int64
		discounts []*Discount
		want      int64
	}{
		"a sale price per kilogram":    {[]Item{cheese}, nil, []*Discount{sale(eighteen)}, 4500},
		"less than a kilogram":         {[]Item{weighedLine("cheese", 350, 2400)}, nil, []*Discount{code(eighteen)}, 630},
		"an amount per kilogram":       {[]Item{cheese}, nil, []*Discount{code(twoOffEach)}, 5500},
		"the price on the shelf":       {[]Item{weighedLine("onions", 10500, 95)}, nil, []*Discount{percentSale(30)}, 693},
		"a weight in the amount":       {[]Item{lineWithAmount("cheese", 2400, 6000)}, nil, []*Discount{sale(eighteen)}, 4500},
		"the shop's own reduction":     {[]Item{lineWithAmount("cheese", 2400, 2000)}, nil, []*Discount{sale(eighteen)}, 1800},
		"no unit of a pair":            {[]Item{cheese, socks}, nil, []*Discount{code(cheaperOfEachPair)}, 10000},
		"not the free unit":            {[]Item{weighedLine("onions", 200, 95), beer}, nil, []*Discount{code(cheaperOfEachPair)}, 769},
		"part of an amount spent":      {[]Item{cheese, socks}, nil, []*Discount{code(tenPerHundred)}, 9000},
		"empties get no discount":      {[]Item{beer, empties}, nil, []*Discount{code(tenPercent)}, 1020},
		"empties do not make a pair":   {[]Item{boot, empties}, nil, []*Discount{code(cheaperOfEachPair)}, 9670},
		"empties lower no threshold":   {[]Item{boot, empties}, nil, []*Discount{code(tenPerHundred)}, 8670},
		"nothing is paid out":          {[]Item{beer, empties}, nil, []*Discount{code(`{"type":"PERCENT","percent_off":100}`)}, 0},
		"a floor stops the code":       {[]Item{boot}, []int64{5000}, []*Discount{percentSale(40), code(`{"type":"PERCENT","percent_off":20}`)}, 5000},
		"a floor stops the sale":       {[]Item{boot}, []int64{5000}, []*Discount{percentSale(70)}, 5000},
		"a price below its floor":      {[]Item{boot}, []int64{12000}, []*Discount{code(tenPercent)}, 10000},
		"a percentage does not move":   {[]Item{boot, socks}, []int64{9500, 0}, []*Discount{code(tenPercent)}, 13100},
		"an amount moves":              {[]Item{boot, socks}, []int64{9500, 0}, []*Discount{code(`{"type":"AMOUNT","amount_off":1400}`)}, 12600},
		"a floor for each kilogram":    {[]Item{cheese}, []int64{2000}, []*Discount{sale(eighteen)}, 5000},
		"no unit with a floor is free": {[]Item{variantLine("boot", "", 2, 10000)}, []int64{5000}, []*Discount{code(cheaperOfEachPair)}, 15000},
	} {
		if got := grocersStack(t, &Order{Items: test.items, Floors: test.floors}, test.discounts...).Result().TotalAmount; got != test.want {
			t.Errorf("%s: total = %d, want %d", name, got, test.want)
		}
	}
}

func TestCardPaysOnlyWhatIsDue(t *testing.T) {
	t.Parallel()

	for name, discounts := range map[string][]*Discount{"alone": nil, "after a code": {storedDiscount(t, tenPercent)}} {
		s := grocersStack(t, &Order{Items: []Item{variantLine("beer", "", 2, 750), lineWithAmount("empties", -330, -330)}, Floors: []int64{700, 0}}, discounts...)
		due := s.Result().TotalAmount

		if s.Gift(Gift{Balance: 5000}); s.Steps()[len(discounts)].Taken() != due || s.Result().TotalAmount != 0 {
			t.Errorf("%s: the card paid %d, want %d", name, s.Steps()[len(discounts)].Taken(), due)
		}
	}
}

// anyGrocersCart returns up to five lines of distinct products, some of which are weighed or have a floor.
func anyGrocersCart(rng *rand.Rand) *Order {
	o := new(Order)

	for i := range 1 + rng.IntN(5) {
		product, price := fmt.Sprint("p", i), 1+rng.Int64N(6000)

		line := variantLine(product, "", 1+rng.Int64N(4), price)
		if rng.IntN(3) == 0 {
			line = weighedLine(product, 1+rng.Int32N(4000), price)
		}

		o.Items, o.Floors = append(o.Items, line), append(o.Floors, rng.Int64N(2)*rng.Int64N(price+500))
	}

	return o
}

func anyGrocersDiscounts(t *testing.T, rng *rand.Rand) (discounts []*Discount) {
	t.Helper()

	texts := []string{
		tenPercent, eighteen, twoOffEach, cheaperOfEachPair, twoMoreAtHalf, tenPerHundred,
		`{"type":"AMOUNT","amount_off":2500}`, `{"type":"FIXED","fixed_amount":3000}`, `{"type":"PERCENT","percent_off":60,"effect":"APPLY_TO_ITEMS"}`,
		`{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST"}`, `{"type":"AMOUNT","amount_off":900,"effect":"APPLY_TO_ITEMS_PROPORTIONALLY"}`,
	}

	for range 1 + rng.IntN(4) {
		discounts = append(discounts, storedDiscount(t, texts[rng.IntN(len(texts))]))
	}

	return discounts
}

// scaledByModel multiplies an amount per unit by the line's quantity, and rounds once.
func scaledByModel(line *Item, perUnit int64) int64 {
	if line.Measure != 0 {
		return (perUnit*int64(line.Measure) + 500) / 1000
	}

	return perUnit * line.Quantity
}

func TestAmountsPerUnitMatchTheModel(t *testing.T) {
	t.Parallel()

	for seed := range uint64(1000) {
		rng := rand.New(rand.NewPCG(seed, 1))
		o, off := anyGrocersCart(rng), 1+rng.Int64N(3000)

		salePrice := storedDiscount(t, fmt.Sprintf(`{"type":"FIXED","fixed_amount":%d,"effect":"APPLY_TO_ITEMS"}`, off)).AsSale()
		offEach := storedDiscount(t, fmt.Sprintf(`{"type":"AMOUNT","amount_off":%d,"effect":"APPLY_TO_ITEMS_BY_QUANTITY"}`, off))

		onSale, reduced := grocersStack(t, o, salePrice).Result(), grocersStack(t, o, offEach).Result()

		for i := range o.Items {
			line := &o.Items[i]
			listed, floor := scaledByModel(line, line.Price), scaledByModel(line, o.Floors[i])

			if got, want := onSale.Lines[i].TotalAmount(), min(max(scaledByModel(line, off), floor), listed); got != want {
				t.Fatalf("seed %d: line %d at the sale price = %d, want %d", seed, i, got, want)
			}

			if got, want := reduced.Lines[i].TotalAmount(), min(max(listed-scaledByModel(line, off), floor), listed); got != want {
				t.Fatalf("seed %d: reduced line %d = %d, want %d", seed, i, got, want)
			}
		}
	}
}

func TestNoCombinationGoesBelowAFloor(t *testing.T) {
	t.Parallel()

	for seed := range uint64(3000) {
		rng := rand.New(rand.NewPCG(seed, 2))
		o := anyGrocersCart(rng)

		for i, line := range grocersStack(t, o, anyGrocersDiscounts(t, rng)...).Result().Lines {
			if least := min(scaledByModel(&o.Items[i], o.Floors[i]), line.Amount); line.TotalAmount() < least {
				t.Fatalf("seed %d: line %d costs %d, want at least %d", seed, i, line.TotalAmount(), least)
			}
		}
	}
}

// The model is the same cart without its negative line.
func TestNegativeLineChangesNoDiscountOrRefund(t *testing.T) {
	t.Parallel()

	for seed := range uint64(2000) {
		rng := rand.New(rand.NewPCG(seed, 3))
		plain, discounts := anyGrocersCart(rng), anyGrocersDiscounts(t, rng)
		model := grocersStack(t, plain, discounts...)

		credit := rng.Int64N(model.Result().TotalAmount + 1)
		o := &Order{Items: append(slices.Clone(plain.Items), lineWithAmount("empties", -credit, -credit)), Floors: plain.Floors}
		if credit == 0 {
			continue
		}

		s := grocersStack(t, o, discounts...)

		cash := model.Result().TotalAmount - credit
		if got := s.Result().TotalAmount; got != cash {
			t.Fatalf("seed %d: total = %d, want %d", seed, got, cash)
		}

		sale, modelSale := &Sale{Order: o, Steps: s.Steps()}, &Sale{Order: plain, Steps: model.Steps()}

		for left := modelSale.HeldUnits(); owed.Sum(left) > 0; left = modelSale.HeldUnits() {
			line := rng.IntN(len(left))
			returned := make([]int64, len(left))
			returned[line] = min(left[line], 1+rng.Int64N(2*left[line]+1))

			got, _ := sale.Refund(returned, false)
			want, _ := modelSale.Refund(returned, false)

			if got.Total() != min(want.Total(), cash) {
				t.Fatalf("seed %d: refund = %d, want %d", seed, got.Total(), min(want.Total(), cash))
			}

			cash -= got.Total()
			sale.Refunded.Add(&got)
			modelSale.Refunded.Add(&want)
		}

		if held := owed.Sum(sale.HeldUnits()); cash != 0 || held != 0 {
			t.Fatalf("seed %d: %d in cash and %d units remain after a full return", seed, cash, held)
		}
	}
}
