package redemption_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// halvedOrder models a paid order whose discounts each halve the price of some products. Its prices
// can be halved five times without rounding.
type halvedOrder struct {
	*world
	name    string
	history []string

	products []string         // by line
	held     []int64          // units, by line
	prices   map[string]int64 // after discounts

	unsent string // order fields that only the first request has
	sale   string
	card   string
}

const shippingProduct = "prod_5h1pp1ng"

// Each unit is refunded at its discounted price, however codes and returns alternate.
//
//test:norace
func TestCodesAfterReturnsApplyToTheKeptUnits(t *testing.T) {
	const seed = 1
	random := rand.New(rand.NewPCG(seed, seed))
	scopes := [][]string{nil, nil, {"pot"}, {"mug"}, {"pot", "tea"}}
	policies := []string{wire.PolicyKeep, wire.PolicyKeep, wire.PolicyRecompute}

	w := newWorld(t, 1)

	for number := range suite.Size(100, 2000) {
		o := newHalvedOrder(w, number, random)

		for range 1 + random.IntN(4) {
			if random.IntN(4) == 0 {
				o.payByCard(1 + random.Int64N(50))
			} else {
				o.halve(scopes[random.IntN(len(scopes))])
			}

			for range random.IntN(3) {
				o.returnUnit(1+random.IntN(len(o.held)-1), policies[random.IntN(len(policies))])
			}
		}

		for _, line := range slices.Repeat(random.Perm(len(o.held)), 3) {
			o.returnUnit(line, wire.PolicyKeep)
		}
	}
}

func newHalvedOrder(w *world, number int, random *rand.Rand) *halvedOrder {
	o := &halvedOrder{
		world:    w,
		name:     fmt.Sprint("ORDER-", number),
		products: []string{"cup", "pot", "mug", "tea", "pot", shippingProduct},
		prices:   map[string]int64{"cup": 6400, "pot": 5120, "mug": 960, "tea": 1920, shippingProduct: 495},
		card:     fmt.Sprint("CARD-", number),
	}

	var items []string
	for line, product := range o.products {
		o.held = append(o.held, 1+random.Int64N(3))
		items = append(items, fmt.Sprintf(`{"product_id":%q,"price":%d,"quantity":%d}`, product, o.prices[product], o.held[line]))
	}

	o.history = []string{fmt.Sprint(o.held)}
	o.unsent = `,"status":"PAID","items":[` + strings.Join(items, ",") + `]`
	w.Create(o.card, `{"gift":{"amount":1000}}`)

	return o
}

func (o *halvedOrder) redeem(code, more string) {
	o.sale = o.Redeem(code, more+`,"order":{"source_id":"`+o.name+`"`+o.unsent+`}`).ID
	o.unsent = ""
}

func (o *halvedOrder) payByCard(credits int64) {
	o.history = append(o.history, fmt.Sprint("card ", credits))
	o.redeem(o.card, paidBy(credits))
}

// halve takes 50% off some products or, given none, off the order.
func (o *halvedOrder) halve(products []string) {
	terms := ""
	if products != nil {
		terms = `,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"` + strings.Join(products, `"},{"source_id":"`) + `"}]`
	} else {
		products = []string{"cup", "pot", "mug", "tea"}
	}

	applies := false
	for line, product := range o.products {
		applies = applies || o.held[line] > 0 && slices.Contains(products, product)
	}
	if !applies {
		return
	}

	o.history = append(o.history, fmt.Sprint("halve ", products))
	for _, product := range products {
		o.prices[product] /= 2
	}

	code := fmt.Sprint(o.name, "-", len(o.history))
	o.Create(code, `{"discount":{"type":"PERCENT","percent_off":50`+terms+`}}`)
	o.redeem(code, "")
}

func (o *halvedOrder) returnUnit(line int, policy string) {
	if o.held[line] == 0 {
		return
	}

	o.held[line]--
	o.history = append(o.history, fmt.Sprint(policy, " ", line))

	before := o.Voucher(o.card).Gift.Balance.Value
	items := []wire.ReturnItem{{Line: wire.Some(int64(line))}}

	refund, err := o.Orders.Return(o.Context(), o.Call, o.sale, &wire.ReturnRequest{Policy: policy, Items: items})
	o.OK(err)

	got := refund.Amount + o.Voucher(o.card).Gift.Balance.Value - before
	if want := o.prices[o.products[line]]; got != want {
		o.Errorf("%q: refund = %d, want %d", o.history, got, want)
	}
}

func TestDiscountAfterAReturnPrecedesTheCard(t *testing.T) {
	o := &halvedOrder{
		world:    newWorld(t, 1),
		name:     "ORDER",
		products: []string{"pot", "mug"},
		held:     []int64{2, 2},
		prices:   map[string]int64{"pot": 5000, "mug": 1000},
		unsent:   `,"status":"PAID","items":[{"product_id":"pot","price":5000,"quantity":2},{"product_id":"mug","price":1000,"quantity":2}]`,
		card:     "CARD",
	}
	o.Create(o.card, `{"gift":{"amount":10000}}`)

	// The card leaves 2.50 of each mug, which is less than its discount.
	o.payByCard(9000)
	o.returnUnit(0, wire.PolicyKeep)
	o.halve([]string{"mug"})

	o.returnUnit(1, wire.PolicyKeep)
	o.returnUnit(1, wire.PolicyRecompute)
	o.returnUnit(0, wire.PolicyKeep)
}

// Only the first request has the lines to which the return refers.
func TestReturnCountsOnceAfterTheFirstRequestIsRolledBack(t *testing.T) {
	const cart = `"source_id":"o","items":[{"product_id":"pot","price":5000,"quantity":3}]`
	const byID = `,"order":{"source_id":"o"}`

	for _, status := range []string{"", "CREATED", "PAID"} {
		t.Run("status="+status, func(t *testing.T) {
			w := newWorld(t, 1)
			for _, code := range []string{"FIRST", "SECOND", "THIRD"} {
				w.Create(code, `{"discount":{"type":"AMOUNT","amount_off":300}}`)
			}

			first := w.Redeem("FIRST", `,"order":{`+cart+`}`)
			if status != "" {
				w.PutOrder(`{"status":"` + status + `",` + cart + `}`)
			}

			_, err := w.Orders.Return(t.Context(), w.Call, first.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "pot"}}})
			w.OK(err)
			w.Redeem("SECOND", byID)
			_, err = w.Orders.Rollback(t.Context(), w.Call, first.ID, new(wire.RollbackRequest))
			w.OK(err)

			if total := w.Redeem("THIRD", byID).Order.TotalAmount; total != 9400 {
				t.Errorf("total of the redemption = %d, want 9400", total)
			}

			shown, err := w.Orders.Order(t.Context(), w.Call, "o")
			w.OK(err)
			if total := shown.TotalAmount - shown.ReturnedAmount.Value; total != 9400 {
				t.Errorf("net total of the order = %d, want 9400", total)
			}

			changed, err := w.changeOrder("o", `"difference_due":0`)
			w.OK(err)
			if total := changed.Order.TotalAmount; total != 9400 {
				t.Errorf("total of an empty change = %d, want 9400", total)
			}
		})
	}
}

func TestRefundsAfterALateDiscount(t *testing.T) {
	const (
		half       = `{"type":"PERCENT","percent_off":50}`
		halfOfPots = `{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"pot"}]}`
		giftForAll = `{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS","buy":{"quantity":3,"of":[{"source_id":"pot"}]}}`
		cart       = `,"order":{"source_id":"o","items":[{"product_id":"pot","price":5000,"quantity":3},{"product_id":"tea","price":2500,"quantity":2}]}`
	)

	// The late code follows the first return. A return is a policy, a line and the expected refund.
	cases := map[string]struct{ first, late, lateLimits, returns string }{
		"charged gift":             {giftForAll, half, "", "RECOMPUTE 0 4000, KEEP 0 2500, KEEP 2 500, KEEP 1 1250"},
		"charged gift, recomputed": {giftForAll, half, "", "RECOMPUTE 0 4000, RECOMPUTE 0 2500, RECOMPUTE 1 1250, KEEP 2 500"},
		"unit limit":               {half, halfOfPots, `{"scope":"per_campaign","units":1}`, "KEEP 0 2500, KEEP 0 2500, KEEP 0 1250"},

		// The tea cost 25.00. At the terms of the sale, the pots get 23.34 off with it and 18.00 without.
		"reduced amount": {`{"type":"AMOUNT","amount_off":8000}`, halfOfPots, "", "KEEP 0 3000, RECOMPUTE 1 1966"},
	}

	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			s := newLimitedSale(t, c.late, c.lateLimits)
			s.Product(`{"source_id":"mug","name":"Mug","price":1000}`)
			s.Create("FIRST", `{"discount":`+c.first+`}`)
			sale := s.Redeem("FIRST", cart)

			for i, step := range strings.Split(c.returns, ",") {
				var policy string
				var line, want int64

				_, err := fmt.Sscan(step, &policy, &line, &want)
				s.OK(err)

				if got := s.returnOne(sale, line, policy); got != want {
					t.Errorf("refund %d = %d, want %d", i+1, got, want)
				}
				if i == 0 {
					s.Redeem("SALE", `,"order":{"source_id":"o"}`)
				}
			}
		})
	}
}

func TestReturnAfterFreeUnitsExceedTheCashLeft(t *testing.T) {
	w := newWorld(t, 1)
	w.Product(`{"source_id":"mug","name":"Mug","price":1000}`)
	w.Create("CARD", `{"gift":{"amount":9000}}`)
	w.Create("FREE", `{"discount":{"type":"UNIT","effect":"ADD_MANY_ITEMS","units":[
		{"unit_off":1,"unit_type":"p2000","effect":"ADD_MISSING_ITEMS"},{"unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}]}}`)

	sale := w.Redeem("CARD", `,"order":{"source_id":"o",`+saleItems(1, 3500, 1, 5000, 1, 2000)+`}`)

	for line, want := range []struct{ cash, refundable, balance int64 }{{500, 1000, 3000}, {0, 0, 8000}, {0, 0, 9000}} {
		items := []wire.ReturnItem{{Line: wire.Some(int64(line))}}

		refund, err := w.Orders.Return(t.Context(), w.Call, sale.ID, &wire.ReturnRequest{Items: items})
		w.OK(err)

		balance := w.Voucher("CARD").Gift.Balance.Value
		if refund.Amount != want.cash || refund.RefundableAmount != want.refundable || balance != want.balance {
			t.Errorf("line %d: cash, refundable, balance = %d, %d, %d, want %v", line, refund.Amount, refund.RefundableAmount, balance, want)
		}
		if line == 0 {
			w.Redeem("FREE", `,"order":{"source_id":"o"}`)
		}
	}
}

func TestLateGiftCodeWaivesOnlyWhatIsUnpaid(t *testing.T) {
	t.Parallel()

	s := newStorefront(t)
	s.Product(`{"source_id":"mug","price":4000}`)
	s.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10700}}`)

	code := s.offer(`{"type":"UNIT","effect":"ADD_MANY_ITEMS","units":[`+
		`{"effect":"ADD_MISSING_ITEMS","unit_off":1,"unit_type":"cap"},{"effect":"ADD_NEW_ITEMS","unit_off":1,"unit_type":"mug"}]}`,
		campaignLimit("discount_amount", 10000))

	order := orderOf("o", "1*shoe@10000 1*cap@1000")
	s.sell(300, withCodes("CARD"), order)
	s.sell(0, withCodes(code), order)

	s.wantUsed(code, 4300)
}
