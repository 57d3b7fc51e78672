package discount

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

const (
	cheaperOfEachPair = `{"type":"PERCENT","percent_off":100,"buy":{"quantity":1,"get":1}}`
	twoMoreAtHalf     = `{"type":"PERCENT","percent_off":50,"buy":{"quantity":3,"get":2}}`
	tenPerHundred     = `{"type":"AMOUNT","amount_off":1000,"buy":{"amount":10000}}`
)

func readDiscount(t *testing.T, text string) (*Discount, error) {
	t.Helper()

	var w wire.Discount
	if err := wire.Decode([]byte(text), &w); err != nil {
		t.Fatal(err)
	}

	d, err := FromRequest(&w)

	return &d, err
}

// storedDiscount returns a discount after it has been encoded, decoded, rendered and read again.
func storedDiscount(t *testing.T, text string) *Discount {
	t.Helper()

	d, err := readDiscount(t, text)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}

	decoded, _, err := DecodeDiscount(AppendDiscount(nil, d))
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}

	again, err := readDiscount(t, string(decoded.Wire().AppendJSON(nil)))
	if err != nil || !reflect.DeepEqual(again, d) {
		t.Fatalf("%s came back as %s, error %v", text, again.Wire().AppendJSON(nil), err)
	}

	return again
}

func savingOf(d *Discount, o *Order) int64 {
	var r Result
	d.Evaluate(o, &r)

	return r.TotalDiscountAmount
}

func TestBenefitsPerSet(t *testing.T) {
	t.Parallel()

	line := func(product string, quantity, price int64) Item { return variantLine(product, "", quantity, price) }
	shoes := []Item{line("c", 1, 6000), line("a", 1, 10000), line("d", 1, 4000), line("b", 1, 8000)}

	for name, test := range map[string]struct {
		discount string
		items    []Item
		want     int64
	}{
		"two pairs":        {cheaperOfEachPair, shoes, 12000},
		"an odd unit":      {cheaperOfEachPair, shoes[:3], 6000},
		"one pair only":    {`{"type":"PERCENT","percent_off":100,"buy":{"quantity":1,"get":1,"repeat":1}}`, shoes, 8000},
		"many pairs":       {cheaperOfEachPair, []Item{line("a", 1<<40, 1)}, everySet},
		"no further unit":  {twoMoreAtHalf, []Item{line("a", 3, 1000)}, 0},
		"one further unit": {twoMoreAtHalf, []Item{line("a", 4, 1000)}, 500},
		"a full set":       {twoMoreAtHalf, []Item{line("a", 8, 1000)}, 1000},
		"a second set":     {twoMoreAtHalf, []Item{line("a", 9, 1000)}, 1500},
		"a cheap unit earns no price for a dear one": {
			`{"type":"FIXED","fixed_amount":1000,"buy":{"quantity":1,"get":1}}`, []Item{line("a", 1, 500), line("b", 1, 9000)}, 0,
		},
		"per product": {
			`{"type":"AMOUNT","amount_off":100,"same":"PRODUCT","buy":{"quantity":1,"get":2}}`, []Item{line("a", 2, 500), line("b", 1, 900), line("c", 3, 50)}, 200,
		},
		"below the amount": {tenPerHundred, []Item{line("a", 1, 9999)}, 0},
		"at the amount":    {tenPerHundred, []Item{line("a", 1, 10000)}, 1000},
		"three times":      {tenPerHundred, []Item{line("a", 1, 35000)}, 3000},
		"without shipping": {tenPerHundred, []Item{line("a", 1, 19900), line(ShippingUnit, 1, 500)}, 1000},
		"for every three":  {`{"type":"AMOUNT","amount_off":500,"buy":{"quantity":3,"repeat":10}}`, []Item{line("a", 7, 1000)}, 1000},
	} {
		if got := savingOf(storedDiscount(t, test.discount), &Order{Items: test.items}); got != test.want {
			t.Errorf("%s: discount = %d, want %d", name, got, test.want)
		}
	}

	if got := savingOf(storedDiscount(t, tenPerHundred), &Order{Amount: 35000, HasAmount: true}); got != 3000 {
		t.Errorf("without lines: discount = %d, want 3000", got)
	}
}

func TestSpendIsInTheOrdersCurrency(t *testing.T) {
	t.Parallel()

	d := storedDiscount(t, `{"type":"AMOUNT","amount_off":1000,"currency":"USD","buy":{"amount":10000},
		"amounts":[{"currency":"JPY","amount_off":1500,"buy_amount":15000}]}`)

	yen, err := money.ParseCurrency("JPY")
	if err != nil {
		t.Fatal(err)
	}

	inYen, _ := d.In(yen, d.Currency)
	if got := savingOf(inYen, &Order{Amount: 40000, HasAmount: true}); got != 3000 {
		t.Errorf("discount = %d, want 3000", got)
	}
}

func TestSetsAreCountedOnceForABenefit(t *testing.T) {
	t.Parallel()

	for name, test := range map[string]struct {
		discount string
		order    Order
	}{
		"pairs":               {cheaperOfEachPair, Order{Items: []Item{variantLine("a", "", 5, 1000)}}},
		"spend":               {tenPerHundred, Order{Items: []Item{variantLine("a", "", 1, 35000)}}},
		"spend without lines": {tenPerHundred, Order{Amount: 35000, HasAmount: true}},
	} {
		d := storedDiscount(t, test.discount)
		d = d.WithUse(Use{Benefit: d.BenefitIn(1)})

		var s Stack
		s.Start(&test.order)

		if first, second := s.Discount(d), s.Discount(d); first != coupon.OK || second != coupon.NoEffect {
			t.Errorf("%s: outcomes = %s and %s, want the second without effect", name, first, second)
		}
	}
}

func TestInvalidSetsAreRejected(t *testing.T) {
	t.Parallel()

	for text, field := range map[string]string{
		`{"type":"AMOUNT","amount_off":1,"buy":{"amount":10,"quantity":1}}`:                                                       "buy.amount",
		`{"type":"PERCENT","percent_off":1,"buy":{"amount":10}}`:                                                                  "buy.amount",
		`{"type":"AMOUNT","amount_off":1,"effect":"APPLY_TO_ITEMS","buy":{"amount":10}}`:                                          "buy.amount",
		`{"type":"AMOUNT","amount_off":1,"buy":{"amount":10,"get":1}}`:                                                            "buy.amount",
		`{"type":"AMOUNT","amount_off":1,"same":"SKU","buy":{"amount":10}}`:                                                       "same",
		`{"type":"AMOUNT","amount_off":1,"buy":{"amount":10},"bundle":[{"quantity":2}]}`:                                          "buy",
		`{"type":"AMOUNT","amount_off":1,"buy":{"amount":10},"currency":"USD","amounts":[{"currency":"EUR","amount_off":1}]}`:     "amounts[0].buy_amount",
		`{"type":"AMOUNT","amount_off":1,"currency":"USD","amounts":[{"currency":"EUR","amount_off":1,"buy_amount":5}]}`:          "amounts[0].buy_amount",
		`{"type":"PERCENT","percent_off":1,"buy":{"get":1}}`:                                                                      "buy.quantity",
		`{"type":"UNIT","unit_off":1,"unit_type":"a","buy":{"quantity":1,"get":1}}`:                                               "buy.get",
		`{"type":"PERCENT","percent_off":1,"effect":"APPLY_TO_ORDER","buy":{"quantity":1,"get":1}}`:                               "buy.get",
		`{"type":"AMOUNT","amount_off":1,"effect":"APPLY_TO_ITEMS","buy":{"quantity":1,"get":1}}`:                                 "buy.get",
		`{"type":"PERCENT","percent_off":1,"effect":"APPLY_TO_ITEMS","aggregated_quantity_limit":2,"buy":{"quantity":1,"get":1}}`: "aggregated_quantity_limit",
	} {
		_, err := readDiscount(t, text)

		if invalid, ok := errors.AsType[*wire.FieldError](err); !ok || invalid.Field != "discount."+field {
			t.Errorf("%s: error = %v, want one for %s", text, err, field)
		}
	}
}

// setModel prices a cart one unit at a time. Product a qualifies, c is discounted, b is both, and d neither.
type setModel struct {
	buy   Buy
	units []Item
}

func (m *setModel) takeDearest(products ...string) (price int64, found bool) {
	for _, product := range products {
		if i := slices.IndexFunc(m.units, func(it Item) bool { return it.ProductID == product }); i >= 0 {
			price = m.units[i].Price
			m.units = slices.Delete(m.units, i, i+1)

			return price, true
		}
	}

	return 0, false
}

func (m *setModel) furtherUnits(allowed int64, saving func(price int64) int64) (total int64) {
	for range m.buy.Repeat {
		for range m.buy.Quantity {
			if _, found := m.takeDearest("a", "b"); !found {
				return total
			}
		}

		for range m.buy.Get {
			if price, found := m.takeDearest("c", "b"); found && allowed > 0 {
				total, allowed = total+saving(price), allowed-1
			}
		}
	}

	return total
}

func (m *setModel) cost(products ...string) (total int64) {
	for _, it := range m.units {
		if slices.Contains(products, it.ProductID) {
			total += it.Price
		}
	}

	return total
}

func TestSetsMatchAUnitByUnitModel(t *testing.T) {
	t.Parallel()

	const (
		seed          = 1
		qualifying    = `"of":[{"id":"a"},{"id":"b"}]`
		discountedAre = `"applicable_to":[{"id":"b"},{"id":"c"}]`
	)

	rng := rand.New(rand.NewPCG(seed, 0))

	for round := range 3000 {
		var order Order

		m := setModel{buy: Buy{Quantity: 1 + rng.Int64N(3), Get: 1 + rng.Int64N(3), Amount: 500 + rng.Int64N(5000), Repeat: 1 + rng.Int64N(12)}}

		for range 1 + rng.IntN(7) {
			line := variantLine([]string{"a", "b", "b", "b", "c", "d"}[rng.IntN(6)], "", 1+rng.Int64N(9), 100*(1+rng.Int64N(8)))
			order.Items, m.units = append(order.Items, line), append(m.units, slices.Repeat([]Item{line}, int(line.Quantity))...)
		}

		slices.SortFunc(m.units, func(x, y Item) int { return cmp.Compare(y.Price, x.Price) })

		var (
			terms   string
			want    int64
			allowed = int64(money.AmountMax)
		)

		bySpend := fmt.Sprintf(`"buy":{"amount":%d,"repeat":%d,%s}`, m.buy.Amount, m.buy.Repeat, qualifying)
		byUnits := fmt.Sprintf(`%s,"buy":{"quantity":%d,"get":%d,"repeat":%d,%s}`, discountedAre, m.buy.Quantity, m.buy.Get, m.buy.Repeat, qualifying)
		earned := 700 * min(m.cost("a", "b")/m.buy.Amount, m.buy.Repeat)

		switch round % 4 {
		case 0:
			terms, want = `"type":"AMOUNT","amount_off":700,`+bySpend, min(earned, m.cost("a", "b", "c", "d"))
		case 1:
			terms, want = `"type":"AMOUNT","amount_off":700,`+bySpend+`,`+discountedAre, min(earned, m.cost("b", "c"))
		case 2:
			terms, want = `"type":"PERCENT","percent_off":50,`+byUnits, m.furtherUnits(allowed, func(price int64) int64 { return price / 2 })
		case 3:
			allowed = rng.Int64N(10)
			terms, want = `"type":"AMOUNT","amount_off":350,`+byUnits, m.furtherUnits(allowed, func(price int64) int64 { return min(price, 350) })
		}

		d := storedDiscount(t, "{"+terms+"}")
		if allowed < money.AmountMax {
			d = d.AtMostUnits(allowed)
		}

		if got := savingOf(d, &order); got != want {
			t.Fatalf("seed %d, round %d: %s on %v: discount = %d, want %d", seed, round, terms, order.Items, got, want)
		}
	}
}
