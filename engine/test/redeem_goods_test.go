package test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// set changes the settings of the project.
func (w *world) set(body string) {
	w.t.Helper()
	_, err := w.access.UpdateProject(w.t.Context(), w.c, bootstraptest.Decode[wire.ProjectUpdate](w.t, body))
	w.ok(err)
}

// everyWay asks for codes on an order in each way that there is, and writes what is left to pay, or why not.
func (w *world) everyWay(codes, rest string) map[string]string {
	w.t.Helper()
	consents, _ := w.redeemsEveryWay(codes, rest)
	return consents
}

func (w *world) redeemsEveryWay(codes, rest string) (map[string]string, *wire.RedeemResponse) {
	w.t.Helper()
	consents := map[string]string{}
	pay := func(o *wire.OrderCalculated, err error) string {
		var reason *wire.Error
		switch {
		case errors.As(err, &reason):
			return reason.Key
		case err != nil:
			w.t.Fatal(err)
		}
		return fmt.Sprint(o.TotalAmount)
	}
	req := w.stackRequest(codes, rest)
	v := new(wire.ValidationResponse)
	w.ok(w.Validate(w.t.Context(), w.c, req, v))
	consents["validated"] = "refused"
	if v.Valid {
		consents["validated"] = pay(v.Order, nil)
	}
	for i := range v.Redeemables {
		if e := v.Redeemables[i].Result.Error; e != nil {
			consents["validated"] = e.Key
		}
	}
	explained, err := w.redemption.Explain(w.t.Context(), w.c, req)
	w.ok(err)
	if consents["explained"] = explained.Key; explained.Valid {
		consents["explained"] = pay(explained.Order, nil)
	}
	dry, out := *req, new(wire.RedeemResponse)
	dry.Dry = true
	err = w.Redeem(w.t.Context(), w.c, &dry, out)
	consents["tried"] = pay(out.Order, err)
	out = new(wire.RedeemResponse)
	err = w.Redeem(w.t.Context(), w.c, req, out)
	consents["redeemed"] = pay(out.Order, err)
	return consents, out
}

func (w *world) stackRequest(codes, rest string) *wire.RedeemRequest {
	var named []string
	for code := range strings.FieldsSeq(codes) {
		named = append(named, `{"object":"voucher","id":"`+code+`"}`)
	}
	req := new(wire.RedeemRequest)
	w.ok(req.Decode([]byte(`{"redeemables":[` + strings.Join(named, ",") + `]` + rest + `}`)))
	return req
}

// Without this answers would have the card where it was computed, and not where the shop looks for it.
func TestCardsPayLastButKeepRequestPosition(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":9500}}`)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	if v := w.validateStack("CARD TEN", order100); v.Redeemables[0].ID != "CARD" || v.Redeemables[0].Order.TotalAmount != 0 || v.Redeemables[1].Order.TotalAmount != 9000 {
		t.Errorf("%s", v.AppendJSON(nil))
	}
	for range 2 { // and the retry
		out, err := w.tryStack("k", "CARD TEN", order100)
		w.ok(err)
		if len(out.Redemptions) != 2 || out.Redemptions[0].Voucher.Code != "CARD" || out.Redemptions[0].Amount.Value != 9000 || out.Redemptions[1].Order.TotalAmount != 9000 {
			t.Fatalf("%s", out.AppendJSON(nil))
		}
	}
	if left := w.shop().Voucher("CARD").Gift.Balance; left.Value != 500 {
		t.Errorf("%d is left on the card", left.Value)
	}
}

// Without this "not on sale" would be for shops alone that write their products down here.
func TestLineAttributesMatchWithoutStoredProduct(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.campaigns.CreateProductCollection(t.Context(), w.c, bootstraptest.Decode[wire.ProductCollectionCreate](t, `{"name":"Not on sale","type":"AUTO_UPDATE","filter":{"metadata.sale":{"conditions":{"$is_not":[true]}}}}`))
	w.ok(err)
	w.shop().Create("REST", `{"discount":{"type":"PERCENT","percent_off":10,"applicable_to":[{"object":"products_collection","id":"Not on sale"}]}}`)
	const order = `,"order":{"items":[{"product_id":"shirt","price":2000},{"product_id":"clog","price":3000,"metadata":{"sale":true}}]}`
	if v := w.validateStack("REST", order); !v.Valid || v.Order.TotalAmount != 4800 {
		t.Errorf("%s", v.AppendJSON(nil))
	}
	w.set(`{"not_goods":{"shipping":["DHL"],"fees":["deposit"]}}`)
	w.shop().Create("THIRD", `{"discount":{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1,`+
		`"buy":{"quantity":3,"of":[{"object":"products_collection","id":"Not on sale"}]},"applicable_to":[{"object":"products_collection","id":"Not on sale"}]}}`)
	for _, beside := range []string{"prod_5h1pp1ng", "DHL", "deposit"} { // these are not on sale either, and no goods
		line := goodsLine(beside, 1, 490)
		if v := w.validateStack("REST", strings.Replace(order, "[", "["+line+",", 1)); !v.Valid || v.Order.TotalAmount != 5290 {
			t.Errorf("%s: %s", beside, v.AppendJSON(nil))
		}
		if v := w.validateStack("THIRD", `,"order":{"items":[`+goodsLine("shirt", 2, 2000)+","+line+`]}`); v.Valid {
			t.Errorf("two shirts and %s are three shirts: %s", beside, v.AppendJSON(nil))
		}
		if v := w.validateStack("THIRD", `,"order":{"items":[`+goodsLine("shirt", 3, 2000)+","+line+`]}`); !v.Valid || v.Order.TotalAmount != 4490 {
			t.Errorf("three shirts and %s: %s", beside, v.AppendJSON(nil))
		}
	}
}

// Without this the record of an order with many lines of a collection could not be read again: no answer, no return.
func TestAnOrderOfManyLinesIsReadAgain(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.campaigns.CreateProductCollection(t.Context(), w.c, bootstraptest.Decode[wire.ProductCollectionCreate](t, `{"name":"Books","type":"AUTO_UPDATE","filter":{"metadata.kind":{"conditions":{"$is":["book"]}}}}`))
	w.ok(err)
	var items []string
	for i := range 100 {
		p, err := w.campaigns.PutProduct(t.Context(), w.c, "", bootstraptest.Decode[wire.ProductPut](t, fmt.Sprintf(`{"source_id":"book-%d","name":"Book","price":1000,"metadata":{"kind":"book"}}`, i)))
		w.ok(err)
		items = append(items, `{"product_id":"`+p.ID+`"}`)
	}
	code := "BOOKS"
	w.shop().Create(code, `{"discount":{"type":"PERCENT","percent_off":10,"applicable_to":[{"object":"products_collection","id":"Books"}]}}`)
	r := w.shop().Redeem(code, `,"order":{"items":[`+strings.Join(items, ",")+`]}`)
	for range 2 {
		back, err := w.orders.Return(t.Context(), w.shop().Keyed("back"), r.ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"policy":"RECOMPUTE","items":[{"line":7}]}`))
		if w.ok(err); back.Amount != 900 {
			t.Errorf("a book for 9.00 gives %d back", back.Amount)
		}
	}
}

// Without this six shirts for 50.00 bring ten per cent off from 300.00 on, five go back, and the last one is cheaper than
// in the shop.
func TestReturnReevaluatesRules(t *testing.T) {
	w := newWorld(t, 1)
	from300 := w.rule(`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[30000]}},"2":{"name":"customer.email","conditions":{"$is":["ann@shop.example"]}}}`)
	spec := `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null},"validation_rules":["` + from300.ID + `"]}`
	w.shop().Create("TEN", spec)
	n := 0
	back := func(code, order, body string, want int64) {
		t.Helper()
		n++
		r, err := w.shop().Try(fmt.Sprint("sold", n), code, `,"customer":{"source_id":"ann","email":"ann@shop.example"},"order":`+order)
		w.ok(err)
		out, err := w.orders.Return(t.Context(), w.shop().Keyed(fmt.Sprint("back", n)), r.ID, bootstraptest.Decode[wire.ReturnRequest](t, body))
		if w.ok(err); out.Amount != want {
			t.Errorf("%s: %s gives %d back, want %d", code, body, out.Amount, want)
		}
	}
	const six = `{"items":[{"product_id":"shirt","quantity":6,"price":5000}]}`
	const eight = `{"items":[{"product_id":"shirt","quantity":8,"price":5000}]}`
	const five = `{"policy":"RECOMPUTE","items":[{"product_id":"shirt","quantity":5}]}`
	back("TEN", six, strings.Replace(five, "RECOMPUTE", "KEEP", 1), 22500)
	back("TEN", six, five, 22000)
	back("TEN", eight, strings.Replace(five, "5}", "2}", 1), 9000) // 300.00 are left
	fromSix := w.rule(`{"1":{"name":"order.items.count","conditions":{"$more_than_or_equal":[6]}}}`).ID
	w.shop().Create("PIECES", strings.Replace(spec, from300.ID, fromSix, 1))
	back("PIECES", six, five, 22000)
	tier := w.promotion("Many", "", off(3000, `,"validation_rules":["`+fromSix+`"]`))[0].ID
	sold := new(wire.RedeemResponse)
	w.ok(w.Redeem(t.Context(), w.shop().Keyed("tier"), asking(t, `,"order":`+six, tier), sold))
	same(t, "of a promotion", w.comesBack(w.c, sold.Redemptions[0].ID, five).Amount, 22000)

	r, err := w.shop().Try("before", "TEN", `,"customer":{"source_id":"ann","email":"ann@shop.example"},"order":`+six)
	w.ok(err)
	w.clock.Advance(time.Second)
	_, err = w.shop().Try("eight", "TEN", `,"customer":{"source_id":"ann","email":"ann@shop.example"},"order":`+strings.Replace(eight, "{", `{"source_id":"8",`, 1))
	w.ok(err)
	for _, least := range []string{"1000", "90000"} { // neither of them counts for what was sold before
		w.clock.Advance(time.Second)
		w.changeRule(from300.ID, `{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[`+least+`]}}}`)
	}
	out, err := w.orders.Return(t.Context(), w.shop().Keyed("later"), r.ID, bootstraptest.Decode[wire.ReturnRequest](t, five))
	if w.ok(err); out.Amount != 22000 {
		t.Errorf("the rule of the day is not asked: %d", out.Amount)
	}
	w.changes("8", `{"order":`+six+`}`, "-9000 0")
	w.changes("8", `{"order":`+items(goodsLine("shirt", 5, 5000))+`}`, "-2000 0")
}

// Without this an order asks for money again once a part of it came back.
func TestOrderReportsReturns(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	r := w.shop().Redeem("TEN", `,"order":{"source_id":"o-1","items":[{"product_id":"coat","price":20000},{"product_id":"scarf","price":10000}]}`)
	out, err := w.orders.Return(t.Context(), w.shop().Keyed("back"), r.ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"product_id":"coat"}]}`))
	w.ok(err)
	shown, err := w.orders.Order(t.Context(), w.c, "o-1")
	w.ok(err)
	if paid := r.Order.TotalAmount - out.Amount; paid != 9000 || shown.TotalAmount-shown.ReturnedAmount.Value != paid {
		t.Errorf("%d are paid for the scarf, and the order says %s", paid, jsonOf(t, shown))
	}
}

// Without this a shop sees the cup on the order, is told that the order has none, and does not learn what to do.
func TestReturnExplainsUnknownAddedItems(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	sold := w.shop().Redeem("TEN", `,"order":{"source_id":"o-1","items":[`+goodsLine("pot", 1, 5000)+`]}`)
	both := items(goodsLine("pot", 1, 5000), goodsLine("cup", 1, 1000))
	_, err := w.changeOrder("o-1", both)
	w.ok(err)
	const cup = `{"items":[{"product_id":"cup"}]}`
	_, err = w.orders.Return(t.Context(), w.c, sold.ID, bootstraptest.Decode[wire.ReturnRequest](t, cup))
	w.wants(err, wire.KeyInvalidRollbackParams)
	if e := (*wire.Error)(nil); !errors.As(err, &e) || e.Field != "items[0]" || !strings.Contains(e.Details, "does not match any item that the order had at redemption") {
		t.Errorf("%v", err)
	}
	w.changes("o-1", `{"order":`+both+`}`, "-100 0")
	same(t, "for the cup, once the order was changed", w.comesBack(w.c, sold.ID, cup).Amount, 900)
}

// returnedGoods is the value of an order's returned goods before deductions.
func returnedGoods(o *wire.OrderCalculated) int64 {
	return o.ReturnedAmount.Value + o.ReturnedDiscountAmount
}

// Without this a budget gets money back that the shop never got, and the order says that more came back than did.
func TestUnrepaidDiscountStaysUsed(t *testing.T) {
	w := newWorld(t, 1)
	from100 := w.rule(`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[10000]}}}`).ID
	w.shop().Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":1500},"redemption":{"quantity":null},"validation_rules":["`+from100+`"]}`)
	for _, then := range []string{wire.PolicyRecompute, wire.PolicyKeep} {
		sold := w.shop().Redeem("OFF", `,"order":{"source_id":"`+then+`","items":[`+goodsLine("socks", 1, 1000)+","+goodsLine("shirt", 2, 4500)+`]}`)
		f := func(product, policy string, refund, cost, off int64) {
			t.Helper()
			back := w.comesBack(w.c, sold.ID, `{"policy":"`+policy+`","items":[{"product_id":"`+product+`"}]}`)
			if o := w.order(then); back.Amount != refund || returnedGoods(o) != cost || o.TotalDiscountAmount != off {
				t.Errorf("%s by %s: %d back, and the order is %s", product, policy, back.Amount, jsonOf(t, o))
			}
		}
		f("socks", wire.PolicyRecompute, 0, 1000, 500)
		f("shirt", then, 4250, 5500, 250)
		f("shirt", then, 4250, 10000, 0)
	}
}
