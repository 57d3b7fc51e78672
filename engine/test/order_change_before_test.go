package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// sold redeems codes on an order of the shop, and returns the id by which a shop names all of them.
func (w *world) sold(number, codes, order string) (id string, out *wire.RedeemResponse) {
	w.t.Helper()
	out, err := w.tryStack("", codes, `,"order":{"source_id":"`+number+`"`+order+`}`)
	if w.ok(err); out.Parent != nil {
		return out.Parent.ID, out
	}
	return out.Redemptions[0].ID, out
}

func (w *world) sendsBack(key, id, body string) (*wire.Return, error) {
	return w.orders.Return(w.t.Context(), w.shop().Keyed(key), id, bootstraptest.Decode[wire.ReturnRequest](w.t, body))
}

const (
	twentyOff = `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`
	coatInM   = `{"product_id":"coat","sku_id":"M","price":6000}`
	coatInL   = `{"product_id":"coat","sku_id":"L","price":6000}`
)

// Without this a return or a rollback whose answer was lost is done twice, if the order was changed before the retry.
func TestRetriesAfterAChangeGetTheFirstResponse(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("P20", twentyOff)
	for i, requests := range [][]string{{"P20 CARD0"}, {"P20", "CARD1"}, {"CARD2"}} {
		card, number := fmt.Sprint("CARD", i), fmt.Sprint("o", i)
		w.shop().Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
		var id string
		var out *wire.RedeemResponse
		for _, codes := range requests {
			id, out = w.sold(number, codes, `,"items":[`+coatInM+`,`+goodsLine("shirt", 2, 2000)+`]`)
		}
		ofCard := out.Redemptions[len(out.Redemptions)-1].ID
		both := func() string {
			back, err := w.sendsBack("rma", id, `{"items":[{"product_id":"shirt"}]}`)
			w.ok(err)
			some, err := w.orders.Rollback(t.Context(), w.shop().Keyed("some"), ofCard, &wire.RollbackRequest{Amount: wire.Some[int64](100)})
			w.ok(err)
			return back.ID + " " + some.ID
		}
		first := both()
		for _, coat := range []string{coatInL, coatInM} {
			_, err := w.reorder("", number, `{"order":`+items(coat, goodsLine("shirt", 1, 2000))+`}`)
			w.ok(err)
			left := w.shop().Voucher(card).Gift.Balance.Value
			if again := both(); again != first {
				t.Errorf("%s: %s, then %s", requests, first, again)
			}
			w.ledger(card, left)
		}
	}
}

// Without this a customer who has exchanged something loses her points when the order is rolled back.
func TestRollbackAfterChangeRefundsPoints(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("P20", twentyOff)
	for _, by := range []string{"old", "new"} {
		w.shop().Create(by, `{"type":"LOYALTY_CARD","loyalty_card":{"points":100}}`)
		var out wire.RedeemResponse
		w.ok(w.Redeem(t.Context(), w.c, bootstraptest.Decode[wire.RedeemRequest](t, `{"redeemables":[{"object":"voucher","id":"`+by+`","reward":{"points":100}},
			{"object":"voucher","id":"P20"}],"order":{"source_id":"`+by+`","items":[`+coatInM+`]}}`), &out))
		ids := map[string]string{"old": out.Parent.ID, "new": w.changes(by, `{"order":`+items(coatInL)+`}`, "0 0").Parent.ID}
		w.shop().Ledger(by, 0)
		for range 2 {
			if back, err := w.orders.Rollbacks(t.Context(), w.shop().Keyed("back"), ids[by], &wire.RollbackRequest{}); err != nil || len(back.Rollbacks) != 2 {
				t.Errorf("by the %s id: %+v, %v", by, back, err)
			}
			w.shop().Ledger(by, 100)
		}
	}
}

// Without this an exchange costs what the shop had taken off by itself.
func TestAnOrderThatCostsLessThanItsLinesStaysSo(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("P20", twentyOff)
	shirts := goodsLine("shirt", 2, 2000)
	id, _ := w.sold("1", "P20", `,"amount":7000,"items":[`+coatInM+`,`+shirts+`]`)
	w.changes("1", `{"order":`+items(coatInL, shirts)+`}`, "0 0")
	if back, err := w.sendsBack("rma", id, `{"items":[{"product_id":"shirt"}]}`); err != nil || back.Amount != 1120 {
		t.Errorf("%+v, %v", back, err)
	}
	w.changes("1", `{"order":`+items(coatInM, goodsLine("shirt", 1, 2000))+`}`, "0 0")
	w.changes("1", `{"order":`+items(coatInM)+`}`, "-1120 0")
	w.changes("1", `{"order":`+items(coatInM, goodsLine("hat", 1, 1000))+`}`, "800 0")
}

// Without this the price of a free gift is taken off what a gift card of a later request has to pay.
func TestGiftIsDeductedOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Product(`{"source_id":"tote","name":"Tote","price":900}`)
	w.shop().Create("TOTE", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"tote","effect":"ADD_NEW_ITEMS"},"redemption":{"quantity":null}}`)
	w.shop().Create("P20", twentyOff)
	coat, n := `,"items":[`+goodsLine("coat", 1, 10000)+`]`, 0
	for _, codes := range []string{"P20 TOTE", "TOTE P20"} {
		for _, says := range []string{"", coat, `,"amount":8000`} {
			for balance, toPay := range map[int64]int64{3000: 5000, 20000: 0} {
				n++
				card := fmt.Sprint("CARD", n)
				w.shop().Create(card, fmt.Sprintf(`{"type":"GIFT_VOUCHER","gift":{"amount":%d}}`, balance))
				w.sold(card, codes, coat)
				if _, out := w.sold(card, card, says); out.Order.TotalAmount != toPay {
					t.Errorf("%s, then a card on%s: %d to pay, want %d", codes, says, out.Order.TotalAmount, toPay)
				}
				w.ledger(card, balance-(8000-toPay))
			}
		}
	}
}

// Without this socks that come back refund a coat, or goods are refunded that the shop took out before she paid.
func TestAReturnRefundsNoMoreThanTheItemsCost(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CHEAPEST", `{"discount":{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1}}`)
	w.shop().Create("TEN", `{"discount":{"type":"AMOUNT","amount_off":1000}}`)
	w.shop().Create("P20", twentyOff)
	refunds := func(id, product, policy string, want int64) {
		t.Helper()
		if back, err := w.sendsBack(product, id, `{"policy":"`+policy+`","items":[{"product_id":"`+product+`"}]}`); err != nil || back.Amount != want {
			t.Errorf("%s: %+v, %v; want %d", product, back, err, want)
		}
	}
	id, _ := w.sold("1", "CHEAPEST", `,"items":[`+goodsLine("coat", 1, 13000)+`,`+goodsLine("sock", 1, 400)+`]`)
	refunds(id, "sock", "RECOMPUTE", 400)
	refunds(id, "coat", "RECOMPUTE", 12600)

	id, _ = w.sold("2", "TEN", `,"items":[`+goodsLine("coat", 1, 9000)+`,`+goodsLine("hat", 1, 900)+`,`+goodsLine("sock", 1, 100)+`]`)
	refunds(id, "coat", "KEEP", 8100)
	refunds(id, "sock", "RECOMPUTE", 90)

	id, _ = w.sold("3", "P20", `,"items":[`+coatInM+`,`+goodsLine("shirt", 1, 4000)+`]`)
	w.shop().PutOrder(`{"source_id":"3","status":"PAID","items":[` + goodsLine("shirt", 1, 4000) + `]}`)
	_, err := w.sendsBack("early", id, `{"items":[{"product_id":"coat"}]}`)
	w.shop().Wants(err, wire.KeyOrderRulesViolated)
	w.changes("3", `{"reason":"as it was paid"}`, "1200 0")
	refunds(id, "shirt", "KEEP", 3200)

	id, _ = w.sold("4", "P20", `,"amount":10000`)
	w.shop().PutOrder(`{"source_id":"4","status":"PAID","amount":5000}`)
	_, err = w.sendsBack("early", id, `{"rest":true}`)
	w.shop().Wants(err, wire.KeyOrderRulesViolated)
}

// Without this an order whose free gift was lost by a return says that the customer pays less than she does.
func TestAGiftThatIsPaidForIsInTheOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Product(`{"source_id":"tote","name":"Tote","price":900}`)
	from80 := w.rule(`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[8000]}}}`)
	w.shop().Create("TOTE", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"tote","effect":"ADD_NEW_ITEMS"},"redemption":{"quantity":null},"validation_rules":["`+from80.ID+`"]}`)
	w.shop().Create("P20", twentyOff)
	for _, codes := range []string{"P20 TOTE", "TOTE"} {
		id, out := w.sold(codes, codes, `,"items":[`+coatInM+`,`+goodsLine("shirt", 1, 4000)+`]`)
		w.shop().PutOrder(`{"source_id":"` + codes + `","status":"PAID","items":[` + coatInM + `,` + goodsLine("shirt", 1, 4000) + `]}`)
		paid := out.Order.TotalAmount
		returns := func(body string) {
			t.Helper()
			back, err := w.sendsBack(body, id, body)
			w.ok(err)
			paid -= back.Amount
			o, err := w.Order(t.Context(), w.c, codes)
			if w.ok(err); o.TotalAmount-o.ReturnedAmount.Value != paid {
				t.Errorf("she has paid %d, and the order says %s", paid, jsonOf(t, o))
			}
		}
		returns(`{"policy":"RECOMPUTE","items":[{"product_id":"coat"}]}`)
		if codes == "TOTE" { // an exchange keeps it in the order
			w.changes(codes, `{"order":`+items(`{"product_id":"shirt","sku_id":"L","price":4000}`)+`}`, "0 0")
		}
		returns(`{"items":[{"product_id":"shirt"},{"product_id":"tote"}]}`)
		if paid != 0 {
			t.Errorf("%s: %d were not refunded", codes, paid)
		}
	}
}

// Without this no order can be changed once its code was edited.
func TestAnOrderIsChangedWhoseCodeWasEdited(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("P20", twentyOff)
	w.sold("before", "P20", `,"items":[`+coatInM+`]`)
	_, err := w.update("P20", `{"discount":{"percent_off":25}}`)
	w.ok(err)
	w.sold("after", "P20", `,"items":[`+coatInM+`]`)
	for number, more := range map[string]string{"before": "800 0", "after": "750 0"} {
		w.changes(number, `{"order":`+items(coatInL)+`}`, "0 0")
		w.changes(number, `{"order":`+items(coatInL, goodsLine("hat", 1, 1000))+`}`, more)
	}
}

// Without this a customer pays once more for what she has kept, or for what she has sent back, however the shop says it.
func TestReturnedItemsAreLeftOutOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("P20", twentyOff)
	shirts := goodsLine("shirt", 2, 2000)
	for i, put := range []string{``, `,"items":[` + shirts + `]`, `,"amount":4000`, `,"amount":4000,"items":[` + shirts + `]`} {
		number := fmt.Sprint("o", i)
		id, _ := w.sold(number, "P20", `,"items":[`+coatInM+`,`+shirts+`]`)
		w.shop().PutOrder(`{"source_id":"` + number + `","status":"PAID"}`)
		_, err := w.sendsBack("coat", id, `{"items":[{"product_id":"coat"}]}`)
		w.ok(err)
		w.shop().PutOrder(`{"source_id":"` + number + `"` + put + `}`)
		read, err := w.Order(t.Context(), w.c, number)
		if w.ok(err); read.TotalAmount-read.ReturnedAmount.Value != 3200 {
			t.Errorf("after %s: %s", put, jsonOf(t, read))
		}
		w.changes(number, `{"order":`+jsonOf(t, read)+`}`, "0 0")
		w.changes(number, `{"order":`+items(`{"product_id":"shirt","sku_id":"L","quantity":2,"price":2000}`)+`}`, "0 0")
	}
}

// Without this a shop that sends a paid order again takes the money of a card that a change has taken off it.
func TestRetriedRedemptionKeepsOrderChange(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("P20", twentyOff)
	w.shop().Create("P10", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	for i, codes := range []string{"CARD", "P10", "P10 CARD"} {
		number, order := fmt.Sprint("o", i), `,"items":[`+coatInM+`]`
		first, _ := w.sold(number, codes, order)
		change, err := w.reorder("", number, `{"redeemables":[{"object":"voucher","id":"P20"}]}`)
		w.ok(err)
		if again, _ := w.sold(number, codes, order); again != first {
			t.Errorf("%s is redeemed again", codes)
		}
		w.ledger("CARD", 5000)
		_, err = w.orders.Rollback(t.Context(), w.c, change.Parent.ID, &wire.RollbackRequest{})
		w.ok(err)
		anew, _ := w.sold(number, codes, order)
		if anew == first {
			t.Errorf("%s is not redeemed for the order that is placed again", codes)
		}
		_, err = w.orders.Rollback(t.Context(), w.c, anew, &wire.RollbackRequest{})
		w.ok(err)
	}
}
