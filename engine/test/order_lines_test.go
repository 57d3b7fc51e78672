package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// fashion has a tee in two sizes, a clog that is on sale, and the code REST, which takes a fifth off all that is not.
func fashion(t *testing.T) *world {
	w := newWorld(t, 1)
	w.shop().Product(`{"source_id":"tee","price":2000}`)
	w.shop().Product(`{"source_id":"clog","price":5000,"metadata":{"sale":true}}`)
	for sku, product := range map[string]string{"tee-M": "tee", "tee-L": "tee", "clog-M": "clog"} {
		_, err := w.campaigns.PutSKU(t.Context(), w.c, product, "", bootstraptest.Decode[wire.SKUPut](t, `{"source_id":"`+sku+`"}`))
		w.ok(err)
	}
	_, err := w.shop().Collection(`{"name":"Not on sale","type":"AUTO_UPDATE","filter":{"metadata.sale":{"conditions":{"$is_not":[true]}}}}`)
	w.ok(err)
	w.shop().Create("REST", `{"discount":{"type":"PERCENT","percent_off":20,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"products_collection","id":"Not on sale"}]},"redemption":{"quantity":null}}`)
	return w
}

func (w *world) takesRest(order string, lines string) *wire.Redemption {
	w.t.Helper()
	return w.shop().Redeem("REST", `,"customer":{"source_id":"bob"},"order":{"source_id":"`+order+`","items":[`+lines+`]}`)
}

// Without it a line without an id leaves a redemption that cannot be read, and with it no list of orders; or what is on sale
// gets the discount since its line names it inside of product or sku.
func TestLinesAreKnownHoweverTheyAreNamed(t *testing.T) {
	w := fashion(t)
	for i, c := range []struct {
		line string
		off  int64
	}{
		{`"price":1000`, 200}, {`"product":{"name":"Hat"},"price":1000`, 200}, {`"sku":{"source_id":"unknown"},"price":1000`, 200},
		{`"sku":{"source_id":"tee-M"}`, 400}, {`"product":{"source_id":"tee"}`, 400}, {`"source_id":"tee-M"`, 400},
		{`"sku":{"source_id":"clog-M"}`, 0}, {`"product":{"source_id":"clog"}`, 0}, {`"sku_id":"clog-XL","product":{"source_id":"clog"}`, 0},
	} {
		id, line := fmt.Sprint(i), `{"quantity":1,`+c.line+`}`
		red := w.takesRest(id, someTea+","+line)
		same(t, "off "+line, red.Order.TotalDiscountAmount, 400+c.off)
		w.writeOrder(bobs(id, "PAID", someTea, line))
		same(t, "for the tea beside "+line, w.comesBack(w.c, red.ID, `{"policy":"RECOMPUTE","items":[{"line":0}]}`).Amount, 1600)
		w.comesBack(w.c, red.ID, `{"items":[{"line":1}]}`)
		o, err := w.Order(t.Context(), w.c, id)
		w.ok(err)
		same(t, "what came back of "+line, o.Items[1].ReturnedQuantity.Value, 1)
	}
}

// Without it the status FULFILLED reprices a paid order, and the next exchange refunds what nobody has paid.
func TestASoldOrderKeepsItsPrices(t *testing.T) {
	w := fashion(t)
	const tees = `{"product_id":"tee","quantity":2}`
	amount := func(id string) int64 {
		o, err := w.Order(t.Context(), w.c, id)
		w.ok(err)
		return o.Amount
	}
	w.takesRest("redeemed", tees)
	w.writeOrder(bobs("paid", "PAID", tees))
	w.writeOrder(bobs("cart", "CREATED", tees))
	w.shop().Product(`{"source_id":"tee","price":3000}`)
	for id, want := range map[string]int64{"redeemed": 4000, "paid": 4000, "cart": 6000} {
		w.writeOrder(bobs(id, "FULFILLED", tees))
		same(t, id, amount(id), want)
	}
	same(t, "due for a clog", w.changesTo(w.c, "redeemed", "", tees, `{"product_id":"clog","quantity":1}`).DifferenceDue.Value, 5000)
}

// Without it another size costs money when the product has gone on sale.
func TestAnExchangeKeepsItsDiscountInASale(t *testing.T) {
	w := fashion(t)
	w.takesRest("17", `{"sku_id":"tee-M","quantity":1}`)
	w.shop().Product(`{"source_id":"tee","metadata":{"sale":true}}`)
	same(t, "another price", w.changesTo(w.c, "17", `,"dry":true`, `{"sku_id":"tee-L","quantity":1,"price":1900}`).DifferenceDue.Value, 300)
	same(t, "another product", w.changesTo(w.c, "17", `,"dry":true`, `{"sku_id":"clog-M","quantity":1,"price":2000}`).DifferenceDue.Value, 400)
	same(t, "another size", w.changesTo(w.c, "17", "", `{"sku_id":"tee-L","quantity":1}`).DifferenceDue.Value, 0)
}

// Without it the server panics where a card has paid.
func TestAChangeWithoutAPriceIsRejected(t *testing.T) {
	w := fashion(t)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)
	w.shop().Redeem("CARD", `,"order":{"source_id":"17","items":[{"product_id":"clog","quantity":1}]}`)
	for _, more := range []string{"", `,"redeemables":[{"object":"voucher","id":"CARD"}]`} {
		w.wants(w.ChangeOrder(t.Context(), w.c, "17", bootstraptest.Decode[wire.OrderChange](t, `{"order":{"items":[{"product_id":"unknown"}]}`+more+`}`), new(wire.RedeemResponse)), wire.KeyMissingAmount)
	}
	w.shop().Ledger("CARD", 0)
}

// Without it a shop has to say again what it has just written down.
func TestAWrittenOrderIsRedeemedOnByItsNumber(t *testing.T) {
	w := fashion(t)
	w.writeOrder(bobs("17", "CREATED", `{"product_id":"tee","quantity":1}`, `{"product_id":"clog","quantity":1}`))
	same(t, "to pay", w.shop().Redeem("REST", `,"order":{"source_id":"17"}`).Order.TotalAmount, 6600)
}

// Without it who sends back a free gift under RECOMPUTE leaves the code charged with it.
func TestReturnedGiftCostsNothing(t *testing.T) {
	w := fashion(t)
	w.shop().Product(`{"source_id":"tote","price":1200}`)
	w.shop().Create("GIFT", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"tote","effect":"ADD_MISSING_ITEMS"},"redemption":{"quantity":null}}`)
	lines := `{"product_id":"tee","quantity":1},{"product_id":"clog","quantity":1}`
	for _, policy := range []string{"KEEP", "RECOMPUTE"} {
		red := w.shop().Redeem("GIFT", `,"customer":{"source_id":"bob"},"order":{"source_id":"`+policy+`","items":[`+lines+`]}`)
		w.writeOrder(bobs(policy, "PAID", lines))
		back := w.comesBack(w.c, red.ID, `{"policy":"`+policy+`","items":[{"line":2}]}`)
		if back.Amount != 0 || len(back.Redemptions) != 1 || back.Redemptions[0].DiscountAmount.Value != 1200 {
			t.Errorf("%s: %+v", policy, back)
		}
		same(t, "for the tee", w.comesBack(w.c, red.ID, `{"policy":"`+policy+`","items":[{"line":0}]}`).Amount, 2000)
		o, err := w.Order(t.Context(), w.c, policy)
		w.ok(err)
		same(t, "what came back", o.ReturnedAmount.Value, 2000)
	}
}

// Without it the card gets more of a refund, and the customer less, if it has paid by a request of its own.
func TestARefundIsSplitAlikeAfterOneRequestAndTwo(t *testing.T) {
	w := fashion(t)
	const lines = `{"product_id":"tee","quantity":5},{"product_id":"clog","quantity":1}`
	for id, requests := range map[string][]string{"one": {"REST CARD-one"}, "two": {"REST", "CARD-two"}} {
		w.shop().Create("CARD-"+id, `{"type":"GIFT_VOUCHER","gift":{"amount":6500}}`)
		var red *wire.RedeemResponse
		for _, codes := range requests {
			red = w.redeemStack(codes, `,"order":{"source_id":"`+id+`","items":[`+lines+`]}`)
		}
		same(t, "in money after "+id, w.comesBack(w.c, red.Redemptions[0].ID, `{"items":[{"line":0,"quantity":5}]}`).Amount, 4000)
		w.shop().Ledger("CARD-"+id, 4000)
	}
}

// Without it the next change of an order asks for money that was paid, or refunds some that never was.
func TestTheNewerCartCountsUntilTheOrderIsPaid(t *testing.T) {
	w := fashion(t)
	const tee, clog = `{"sku":{"source_id":"tee-M"},"quantity":1}`, `{"product":{"source_id":"clog"},"quantity":1}`
	f := func(id, written, redeemed string, toPay int64) string {
		t.Helper()
		w.writeOrder(bobs(id, "CREATED", written))
		red := w.takesRest(id, redeemed)
		for _, status := range []string{"", "PAID"} {
			if status != "" {
				w.writeOrder(`{"source_id":"` + id + `","status":"PAID"}`)
			}
			o, err := w.Order(t.Context(), w.c, id)
			w.ok(err)
			same(t, id+" "+status, o.TotalAmount, toPay)
		}
		same(t, "due for "+id, w.changesTo(w.c, id, `,"dry":true`, redeemed).DifferenceDue.Value, 0)
		return red.ID
	}
	f("smaller", tee+","+clog, tee, 1600)
	red := f("larger", tee, tee+","+clog, 6600)
	same(t, "for the clog", w.comesBack(w.c, red, `{"items":[{"line":1}]}`).Amount, 5000)
	w.writeOrder(bobs("larger", "PAID", tee))
	same(t, "due for what she has kept", w.changesTo(w.c, "larger", `,"dry":true`, tee).DifferenceDue.Value, 0)

	w.writeOrder(bobs("paid", "PAID", tee))
	w.shop().Product(`{"source_id":"tee","price":2500}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	w.shop().Redeem("CARD", `,"order":{"source_id":"paid","items":[`+tee+`]}`)
	w.shop().Ledger("CARD", 3000)
}

// Without it the budget of free shipping stays charged with shipping that came back.
func TestReturnedFreeShippingIsNotGrantedAgain(t *testing.T) {
	w := fashion(t)
	w.shop().Create("SHIP", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"}}`)
	red := w.shop().Redeem("SHIP", `,"order":{"items":[{"product_id":"tee","quantity":2},{"product_id":"prod_5h1pp1ng","quantity":1,"price":490}]}`)
	if back := w.comesBack(w.c, red.ID, `{"policy":"RECOMPUTE","items":[{"line":1}]}`); back.Amount != 0 || len(back.Redemptions) != 1 || back.Redemptions[0].DiscountAmount.Value != 490 {
		t.Errorf("%+v", back)
	}
	same(t, "for a tee", w.comesBack(w.c, red.ID, `{"policy":"RECOMPUTE","items":[{"line":0}]}`).Amount, 2000)
}
