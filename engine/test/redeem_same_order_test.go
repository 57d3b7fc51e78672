package test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

const twoCoats = `"items":[{"product_id":"coat","quantity":2,"price":5000}]`

// onOrder is an order of ann.
func onOrder(number, consents string) string {
	return `,"customer":{"source_id":"ann"},"order":{` + strings.Trim(`"source_id":"`+number+`",`+consents, ",") + `}`
}

// orderIs fails unless the order costs so much, of which so much is to be paid, and has so many lines.
func (w *world) orderIs(number string, amount, left int64, lines int) {
	w.t.Helper()
	o, err := w.orders.Order(w.t.Context(), w.c, number)
	if w.ok(err); o.Amount != amount || o.TotalAmount != left || len(o.Items) != lines {
		w.t.Errorf("%s costs %d, %d to pay, with %d lines; want %d, %d and %d", number, o.Amount, o.TotalAmount, len(o.Items), amount, left, lines)
	}
}

// Without this a gift card that pays the rest makes another order of it: a cheaper one, without lines, of which the next
// change asks for too much.
func TestPayingRemainderKeepsOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("SALE20", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	spent := int64(0)
	for i, consents := range []string{
		"", `"amount":8000`, `"amount":10000`, twoCoats, `"amount":8000,` + twoCoats, `"amount":10000,` + twoCoats,
		`"items":[{"product_id":"coat","quantity":2,"price":4000}]`, `"items":[{"product_id":"coat","quantity":2}]`,
	} {
		number, card := fmt.Sprint("o-", i), fmt.Sprint("CARD", i)
		w.shop().Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)
		w.shop().Redeem("SALE20", onOrder(number, twoCoats))
		for _, key := range []string{"first", "again"} { // the payment failed
			r, err := w.shop().Try(key+number, card, onOrder(number, consents))
			if w.ok(err); r.Amount.Value != 3000 || r.Order.Amount != 10000 || r.Order.TotalAmount != 5000 {
				t.Errorf("%s, %s: the card pays %d of %d, and leaves %d", consents, key, r.Amount.Value, r.Order.Amount, r.Order.TotalAmount)
			}
		}
		w.orderIs(number, 10000, 5000, 1)
		for _, put := range []string{`"status":"PAID"`, `"status":"PAID","amount":5000`, `"status":"PAID","amount":5000,` + twoCoats} {
			_, err := w.putOrder(`{"source_id":"` + number + `",` + put + `}`)
			w.ok(err)
			w.orderIs(number, 10000, 5000, 1)
		}
		spent += 10000
		if n, sum := w.ordersOf("ann"); n != int64(i+1) || sum != spent {
			t.Errorf("%s: she has %d orders of %d", consents, n, sum)
		}
		out, err := w.reorder("", number, `{"order":{"items":[{"product_id":"coat","quantity":2,"price":5000},{"product_id":"sock","price":1000}]}}`)
		if w.ok(err); out.DifferenceDue.Value != 800 {
			t.Errorf("%s: a sock for 10.00 more costs %d", consents, out.DifferenceDue.Value)
		}
		spent += 1000
	}
}

// Without this the second of two cards makes the order as dear as what the first has left.
func TestTwoCardsPayTheRestOfOneOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("A", `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)
	w.shop().Create("B", `{"type":"GIFT_VOUCHER","gift":{"amount":4000}}`)
	w.shop().Redeem("A", onOrder("o-1", `"amount":10000`))
	if r := w.shop().Redeem("B", onOrder("o-1", `"amount":7000`)); r.Order.TotalAmount != 3000 {
		t.Errorf("%d is left", r.Order.TotalAmount)
	}
	w.orderIs("o-1", 10000, 3000, 0)
}

// Without this what an order has beside its lines, or more than when a code was redeemed, is lost.
func TestIncreasedOrderRetainsDiscount(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("SALE20", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":100000}}`)
	for i, consents := range []string{`"amount":10500`, `"amount":10500,` + twoCoats, twoCoats[:len(twoCoats)-1] + `,{"product_id":"sock","price":500}]`} {
		number := fmt.Sprint("o-", i)
		w.shop().Redeem("SALE20", onOrder(number, twoCoats))
		if r := w.shop().Redeem("CARD", onOrder(number, consents)); r.Amount.Value != 8500 {
			t.Errorf("%s: the card pays %d, want 8500", consents, r.Amount.Value)
		}
		w.orderIs(number, 10500, 0, max(i, 1))
	}
}

// Without this a customer who takes a coat out before she pays loses her discount; or she pays with two cards more than the
// order costs.
func TestACheaperOrderIsChangedBeforeItIsPaid(t *testing.T) {
	w := newWorld(t, 1)
	const oneCoat = `"items":[{"product_id":"coat","quantity":1,"price":5000}]`
	w.shop().Create("SALE20", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	f := func(number, first, bought, now string, pays int64) {
		t.Helper()
		card := "CARD-" + number
		w.shop().Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":20000}}`)
		w.shop().Redeem(first, onOrder(number, bought))
		_, err := w.shop().Try("", card, onOrder(number, now))
		w.wants(err, wire.KeyOrderRulesViolated)
		w.has(card, 20000)
		if !strings.Contains(fmt.Sprint(err), "/changes") {
			t.Errorf("%s: %v", number, err)
		}
		_, err = w.reorder("", number, `{"order":{`+now+`}}`)
		w.ok(err)
		if r := w.shop().Redeem(card, onOrder(number, now)); r.Amount.Value != pays || r.Order.TotalAmount != 0 {
			t.Errorf("%s: the card pays %d and leaves %d, want %d", number, r.Amount.Value, r.Order.TotalAmount, pays)
		}
	}
	f("o-1", "SALE20", twoCoats, oneCoat, 4000)
	f("o-2", "SALE20", `"amount":10000`, `"amount":9000`, 7200)
	w.shop().Create("A", `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)
	f("o-3", "A", `"items":[{"product_id":"coat","price":9000},{"product_id":"sock","price":1000}]`, `"items":[{"product_id":"coat","price":9000}]`, 6000)
}

// Without this an order whose amount nobody has said yet costs nothing.
func TestAnOrderWithoutAnAmountIsNotFree(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("GIVES", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"sock","effect":"ADD_NEW_ITEMS"},"redemption":{"quantity":null}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)
	w.shop().Redeem("GIVES", onOrder("o-1", `"items":[{"product_id":"coat","price":0}]`))
	w.shop().Declined("CARD", onOrder("o-1", ""), wire.KeyMissingAmount)
	if r := w.shop().Redeem("CARD", onOrder("o-1", `"amount":5000`)); r.Amount.Value != 3000 || r.Order.TotalAmount != 2000 {
		t.Errorf("the card pays %d, and %d is left", r.Amount.Value, r.Order.TotalAmount)
	}
}

// Without this goods that came back of an order that was rolled back count for the one that has its number now.
func TestAnOrderThatIsPlacedAgainHasNoReturns(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	const order = `"items":[{"product_id":"coat","quantity":2,"price":2500}]`
	first := w.shop().Redeem("TEN", onOrder("o-1", order))
	back := func(id string, want int64) {
		t.Helper()
		out, err := w.Return(t.Context(), w.c, id, &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: wire.Some[int64](0)}}})
		if w.ok(err); out.Amount != want {
			t.Errorf("%d comes back, want %d", out.Amount, want)
		}
	}
	returned := func(want int64) {
		t.Helper()
		o, err := w.orders.Order(t.Context(), w.c, "o-1")
		if w.ok(err); returnedGoods(o) != want {
			t.Errorf("goods for %d came back, want %d", returnedGoods(o), want)
		}
	}
	back(first.ID, 2250)
	returned(2500)
	w.rollBack(first.ID)
	again := w.shop().Redeem("TEN", onOrder("o-1", order))
	w.orderIs("o-1", 5000, 4500, 1)
	returned(0)
	if r := w.shop().Redeem("CARD", onOrder("o-1", "")); r.Order.TotalAmount != 3500 {
		t.Errorf("the card leaves %d", r.Order.TotalAmount)
	}
	back(again.ID, 1750)
	returned(2500)
}

// Orders by several requests, each of which says in another way which order it means. The books are plain arithmetic: a code
// takes off what the codes before it have left, a card pays what is left to pay.
func TestLedgerOfMultiRequestOrders(t *testing.T) {
	w, rng := newWorld(t, 1), suite.Rand(t)
	w.shop().Create("TENTH", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.shop().Create("THIRD", `{"discount":{"type":"PERCENT","percent_off":33},"redemption":{"quantity":null}}`)
	w.shop().Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":700},"redemption":{"quantity":null}}`)
	spent := int64(0)
	for n := range 200 {
		o := &requested{world: w, rng: rng, number: fmt.Sprint("o-", n)}
		o.add()
		for _, code := range rng.Perm(6)[:1+rng.IntN(6)] {
			o.redeem([]string{"TENTH", "THIRD", "OFF", "CARD", "CARD", "CARD"}[code])
			if rng.IntN(4) == 0 {
				o.add()
			}
		}
		if o.first == 0 {
			continue
		}
		if spent += o.known; rng.IntN(2) == 0 {
			_, err := w.putOrder(fmt.Sprintf(`{"source_id":%q,"status":"PAID","amount":%d}`, o.number, o.left()))
			w.ok(err)
		}
		w.orderIs(o.number, o.known, o.left(), o.first)
		if _, sum := w.ordersOf("ann"); sum != spent {
			t.Fatalf("she has ordered for %d, want %d\n%s", sum, spent, strings.Join(o.story, "\n"))
		}
	}
}

// requested is an order as a shop has it in its books.
type requested struct {
	*world
	rng              *rand.Rand
	number           string
	items            []string
	costs            int64 // the cart
	known            int64 // the order, as it was redeemed on last
	discounts, cards int64
	first            int // how many lines the newest redemption knew
	story            []string
}

func (o *requested) left() int64 { return o.known - o.discounts - o.cards }

// add puts something into the cart.
func (o *requested) add() {
	price := 1 + o.rng.Int64N(9000)
	o.items = append(o.items, goodsLine(fmt.Sprint("p", len(o.items)), 1, int(price)))
	o.costs += price
}

func (o *requested) redeem(code string) {
	o.t.Helper()
	consents := []string{`"items":[` + strings.Join(o.items, ",") + `]`}
	if o.first > 0 && o.costs == o.known {
		consents = append(consents, "", fmt.Sprintf(`"amount":%d`, o.costs), fmt.Sprintf(`"amount":%d`, o.left()), fmt.Sprintf(`"amount":%d`, o.known-o.discounts))
	}
	says := consents[o.rng.IntN(len(consents))]
	goods, left, off := o.costs-o.discounts, o.costs-o.discounts-o.cards, int64(0)
	switch code {
	case "TENTH":
		off = (goods*10 + 50) / 100
	case "THIRD":
		off = (goods*33 + 50) / 100
	case "OFF":
		off = 700
	default:
		off = 1 + o.rng.Int64N(6000)
		code = fmt.Sprint("CARD", o.number, "-", len(o.story))
		o.shop().Create(code, fmt.Sprintf(`{"type":"GIFT_VOUCHER","gift":{"amount":%d}}`, off))
	}
	off = min(off, left)
	r, err := o.shop().Try("", code, onOrder(o.number, says))
	o.story = append(o.story, fmt.Sprintf("%s on %s: %v; %d off %d", code, says, err, off, left))
	if off == 0 {
		o.wants(err, wire.KeyNoEffect)
		return
	}
	if err != nil || r.Order.TotalAmount != left-off || r.Order.Amount != o.costs {
		o.t.Fatalf("%v: %+v\n%s", err, r, strings.Join(o.story, "\n"))
	}
	if o.known, o.first = o.costs, len(o.items); strings.HasPrefix(code, "CARD") {
		o.cards += off
	} else {
		o.discounts += off
	}
}
