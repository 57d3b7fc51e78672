package engine

import (
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/base/basetest"
	"github.com/scrip-engine/scrip/wire"
)

// set changes the settings of the project.
func (w *world) set(body string) {
	w.t.Helper()
	_, err := w.people.UpdateProject(w.t.Context(), w.c, basetest.Decode[wire.ProjectUpdate](w.t, body))
	w.ok(err)
}

// everyWay asks for codes on an order in each way that there is, and writes what is left to pay, or why not.
func (w *world) everyWay(codes, rest string) map[string]string {
	w.t.Helper()
	said, _ := w.redeemsEveryWay(codes, rest)
	return said
}

func (w *world) redeemsEveryWay(codes, rest string) (map[string]string, *wire.RedeemResponse) {
	w.t.Helper()
	said := map[string]string{}
	pay := func(o *wire.OrderCalculated, err error) string {
		var why *wire.Error
		switch {
		case errors.As(err, &why):
			return why.Key
		case err != nil:
			w.t.Fatal(err)
		}
		return fmt.Sprint(o.TotalAmount)
	}
	req := w.stackRequest(codes, rest)
	v := new(wire.ValidationResponse)
	w.ok(w.Validate(w.t.Context(), w.c, req, v))
	said["validated"] = "refused"
	if v.Valid {
		said["validated"] = pay(v.Order, nil)
	}
	for i := range v.Redeemables {
		if e := v.Redeemables[i].Result.Error; e != nil {
			said["validated"] = e.Key
		}
	}
	explained, err := w.offers.Explain(w.t.Context(), w.c, req)
	w.ok(err)
	if said["explained"] = explained.Key; explained.Valid {
		said["explained"] = pay(explained.Order, nil)
	}
	dry, out := *req, new(wire.RedeemResponse)
	dry.Dry = true
	err = w.Redeem(w.t.Context(), w.c, &dry, out)
	said["tried"] = pay(out.Order, err)
	out = new(wire.RedeemResponse)
	err = w.Redeem(w.t.Context(), w.c, req, out)
	said["redeemed"] = pay(out.Order, err)
	return said, out
}

// everyWayAndBack is everyWay for codes that the customer holds: it also qualifies, uses a batch, and returns all goods.
func (w *world) everyWayAndBack(codes, rest string) map[string]string {
	w.t.Helper()
	more := map[string]string{}
	if !strings.Contains(codes, " ") { // these take one code at a time
		more["qualified"] = w.qualified(codes, rest)
		batch, done := new(wire.BatchRequest), new(wire.BatchResponse)
		w.ok(batch.Decode([]byte(`{"redemptions":[{"redeemables":[{"object":"voucher","id":"` + codes + `"}]` + rest + `}]}`)))
		w.ok(w.offers.RedeemBatch(w.t.Context(), w.c, batch, done))
		if one := done.Results[0]; one.Error != nil {
			more["in a batch"] = one.Error.Key
		} else {
			more["in a batch"] = fmt.Sprint(one.Redemption.Order.TotalAmount)
			_, err := w.offers.Rollback(w.t.Context(), w.c, one.Redemption.ID, &wire.RollbackRequest{})
			w.ok(err)
		}
	}
	said, out := w.redeemsEveryWay(codes, rest)
	if len(out.Redemptions) > 0 {
		more["returned"] = w.returnedWhole(out)
	}
	maps.Copy(said, more)
	return said
}

// notOffered is what a qualification says of a code that is refused.
const notOffered = "not offered"

// qualified is what a qualification says is left to pay with a code.
func (w *world) qualified(code, rest string) string {
	w.t.Helper()
	w.ok(w.offers.AwaitViews(w.t.Context()))
	for _, one := range w.qualify(`{"options":{"limit":50}` + rest + `}`).Redeemables.Data {
		if one.ID == code {
			return fmt.Sprint(one.Order.TotalAmount)
		}
	}
	return notOffered
}

// returnedWhole is what the customer gets back for everything.
func (w *world) returnedWhole(sold *wire.RedeemResponse) string {
	w.t.Helper()
	id := sold.Redemptions[0].ID
	if sold.Parent != nil {
		id = sold.Parent.ID
	}
	var lines []string
	for i, line := range sold.Order.Items {
		lines = append(lines, fmt.Sprintf(`{"line":%d,"quantity":%d}`, i, line.Quantity.Value))
	}
	back, err := w.offers.Return(w.t.Context(), w.shop().Keyed("whole-"+id), id,
		basetest.Decode[wire.ReturnRequest](w.t, `{"policy":"RECOMPUTE","rest":true,"items":[`+strings.Join(lines, ",")+`]}`))
	w.ok(err)
	return fmt.Sprint(back.Amount)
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

// Without this a customer gets a percentage of what shipping costs, a minimum is met by a gift, or a gift card is charged
// for what a code would have taken off.
func TestOffersMeanGoods(t *testing.T) {
	w := newWorld(t, 1)
	w.set(`{"not_goods":{"shipping":["DHL"],"fees":["deposit"]}}`)
	_, err := w.shop().Collection(`{"name":"Not on sale","type":"AUTO_UPDATE","filter":{"metadata.sale":{"conditions":{"$is_not":[true]}}}}`)
	w.ok(err)
	from := func(amount int) string {
		return `,"validation_rules":["` + w.rule(fmt.Sprintf(`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[%d]}}}`, amount)).ID + `"]`
	}
	from50, from120 := from(5000), from(12000)
	discount := func(d string) string { return `{"discount":` + d + `,"redemption":{"quantity":null}` }
	const bag = `{"type":"UNIT","unit_off":1,"unit_type":"bag","effect":"ADD_MISSING_ITEMS"}`
	const mug = `{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_MISSING_ITEMS"}`
	specs := map[string]string{
		"TEN": discount(`{"type":"PERCENT","percent_off":10}`), "FIFTEEN": discount(`{"type":"PERCENT","percent_off":15}`),
		"TEN50": discount(`{"type":"PERCENT","percent_off":10}`) + from50,
		"OFF10": discount(`{"type":"AMOUNT","amount_off":1000}`), "OFF7": discount(`{"type":"AMOUNT","amount_off":700}`),
		"SHIP":   discount(`{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"}`),
		"CARD20": `{"type":"GIFT_VOUCHER","gift":{"amount":2000}`, "CARD50": `{"type":"GIFT_VOUCHER","gift":{"amount":5000}`,
		"BAG": discount(bag) + from120, "MUG": discount(mug) + from50, "NEWMUG": discount(strings.Replace(mug, "MISSING", "NEW", 1)) + from50,
		"HALFA": discount(`{"type":"PERCENT","percent_off":50,"applicable_to":[{"source_id":"a"}]}`),
		"THIRD": discount(`{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1,"buy":{"quantity":3}}`),
		"REST":  discount(`{"type":"PERCENT","percent_off":10,"applicable_to":[{"object":"products_collection","id":"Not on sale"}]}`),
		"BAG4":  discount(bag) + `,"validation_rules":["` + w.rule(`{"1":{"name":"order.items.count","conditions":{"$more_than_or_equal":[4]}}}`).ID + `"]`,
		"SIX":   discount(`{"type":"PERCENT","percent_off":20,"effect":"APPLY_TO_ITEMS","aggregated_quantity_limit":6}`),
	}
	n := 0
	line := func(id string, quantity, price int) string {
		return fmt.Sprintf(`{"product_id":%q,"quantity":%d,"price":%d}`, id, quantity, price)
	}
	f := func(codes, want string, more string, lines ...string) {
		t.Helper()
		n++
		var own []string
		for code := range strings.FieldsSeq(codes) { // each order has fresh cards
			one := fmt.Sprint(code, "-", n)
			w.shop().Create(one, specs[code]+`,"holder_id":"ann"}`)
			own = append(own, one)
		}
		for way, got := range w.everyWayAndBack(strings.Join(own, " "), `,"customer":{"source_id":"ann"},"order":{"items":[`+strings.Join(lines, ",")+`]`+more+`}`) {
			free := codes == "SHIP" && (way == "validated" || way == "explained" || way == "qualified")
			if _, refused := wire.Lookup(want); got != want && !free && !(refused && got == notOffered) {
				t.Errorf("%s on %s%s: %s %s, want %s", codes, lines, more, way, got, want)
			}
		}
	}
	shipping := func(price int) string { return line("prod_5h1pp1ng", 1, price) }
	f("TEN", "5890", "", line("g", 1, 6000), shipping(490))
	f("TEN50", wire.KeyOrderRulesViolated, "", line("g", 1, 4500), shipping(590))
	f("TEN", "5090", `,"amount":5590`, line("g", 1, 5000))
	f("SHIP TEN", "4500", "", line("g", 1, 5000), line("DHL", 1, 590))
	f("TEN SHIP", "4500", "", line("g", 1, 5000), line("DHL", 1, 590))
	f("TEN", "4525", "", line("g", 1, 5000), line("deposit", 1, 25))
	f("SHIP", wire.KeyNoEffect, `,"amount":5590`, line("g", 1, 5000))
	if v := w.validateStack("SHIP-"+fmt.Sprint(n), `,"customer":{"source_id":"ann"},"order":{"amount":5590,"items":[`+line("g", 1, 5000)+`]}`); v.Redeemables[0].Notice == "" {
		t.Error("a code for free shipping is valid without shipping, and nothing says so")
	}
	f("OFF10", "590", "", line("g", 1, 500), shipping(590))
	for _, codes := range []string{"FIFTEEN OFF7 CARD20", "CARD20 FIFTEEN OFF7", "FIFTEEN CARD20 OFF7"} {
		f(codes, "2887", "", line("g", 3, 1999), shipping(490))
	}
	f("OFF7 FIFTEEN CARD20", "2992", "", line("g", 3, 1999), shipping(490))
	f("TEN CARD50", "5220", `,"amount":11220`, line("g", 1, 10000))
	f("BAG", "12000", "", line("g", 4, 3000), line("bag", 1, 3000))
	f("BAG", wire.KeyOrderRulesViolated, "", line("g", 3, 3000), line("bag", 1, 3000))
	f("BAG4", "12000", "", line("g", 4, 3000), line("bag", 1, 3000))
	f("BAG4", wire.KeyOrderRulesViolated, "", line("g", 3, 3000), line("bag", 1, 3000))
	f("MUG", "5800", "", line("g", 2, 2500), line("mug", 2, 800))
	f("NEWMUG", "5000", "", line("g", 2, 2500), `{"product_id":"mug","quantity":1,"initial_quantity":0,"price":700,"amount":700,"discount_quantity":1}`)
	f("NEWMUG", "5000", `,"amount":5700`, line("g", 2, 2500), `{"product_id":"mug","quantity":1,"initial_quantity":0,"price":700,"amount":700}`)
	f("TEN50 BAG", wire.KeyOrderRulesViolated, "", line("g", 4, 1000), line("bag", 1, 3000))
	f("HALFA THIRD", "15000", "", line("a", 1, 10000), line("b", 1, 7000), line("c", 1, 8000))
	f("HALFA THIRD", "15000", "", line("c", 1, 8000), line("b", 1, 7000), line("a", 1, 10000))
	f("SIX", "10793", "", line("x", 5, 1299), line("y", 3, 1999))
	f("SIX", "10793", "", line("y", 3, 1999), line("x", 5, 1299))
	w.shop().Product(`{"source_id":"kettle","name":"Kettle","price":8990}`)
	f("TEN", "8091", "", `{"product_id":"kettle"}`)
	f("TEN", wire.KeyMissingAmount, `,"currency":"SEK"`, `{"product_id":"kettle"}`)
	f("REST", "4800", "", line("shirt", 1, 2000), `{"product_id":"clog","price":3000,"metadata":{"sale":true}}`)

	// What offers of the first releases answered.
	w.set(`{"evaluation":1,"not_goods":{"shipping":[],"fees":[]},"stacking_rules":{"gift_cards":"REQUESTED_ORDER"}}`)
	f("TEN", "5841", "", line("g", 1, 6000), shipping(490))
	f("TEN50", "4581", "", line("g", 1, 4500), shipping(590))
	f("TEN", "5031", `,"amount":5590`, line("g", 1, 5000))
	f("SHIP TEN", "5031", "", line("g", 1, 5000), line("DHL", 1, 590))
	f("OFF10", "90", "", line("g", 1, 500), shipping(590))
	f("FIFTEEN OFF7 CARD20", "2814", "", line("g", 3, 1999), shipping(490))
	f("CARD20 FIFTEEN OFF7", "3114", "", line("g", 3, 1999), shipping(490))
	f("OFF7 FIFTEEN CARD20", "2919", "", line("g", 3, 1999), shipping(490))
	f("TEN CARD50", "5098", `,"amount":11220`, line("g", 1, 10000))
	f("BAG", "12000", "", line("g", 4, 3000), line("bag", 1, 3000))
	f("BAG", "9000", "", line("g", 3, 3000), line("bag", 1, 3000))
	f("MUG", "5800", "", line("g", 2, 2500), line("mug", 2, 800))
	f("NEWMUG", "5700", "", line("g", 2, 2500), `{"product_id":"mug","quantity":1,"initial_quantity":0,"price":700,"amount":700}`)
	f("HALFA THIRD", "13000", "", line("a", 1, 10000), line("b", 1, 7000), line("c", 1, 8000))
	f("SIX", "10793", "", line("x", 5, 1299), line("y", 3, 1999))
	f("SIX", "10513", "", line("y", 3, 1999), line("x", 5, 1299))
}

// Without this answers would have the card where it was computed, and not where the shop looks for it.
func TestCardsPayLastAndStandWhereTheyWereNamed(t *testing.T) {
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

// Without this offers that run would change with the program, or with a setting that is for new ones.
func TestOffersKeepHowTheyAreComputed(t *testing.T) {
	w := newWorld(t, 1)
	w.set(`{"evaluation":1,"stacking_rules":{"gift_cards":"REQUESTED_ORDER"}}`)
	const old = `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`
	w.shop().Create("OLD", old)
	_, err := w.offers.CreateVoucher(t.Context(), w.c, "NEW", basetest.Decode[wire.VoucherCreate](t, strings.Replace(old, `10}`, `10,"evaluation":2}`, 1)))
	if e := (*wire.Error)(nil); !errors.As(err, &e) || e.Field != "discount.evaluation" {
		t.Errorf("a project that does not know it makes one: %v", err)
	}
	w.set(`{"evaluation":2}`)
	w.shop().Create("NEW", old)
	pays := func(code string, want int64) {
		t.Helper()
		r := w.shop().Redeem(code, `,"order":{"items":[{"product_id":"g","price":6000},{"product_id":"prod_5h1pp1ng","price":490}]}`)
		if r.Order.TotalAmount != want {
			t.Errorf("%s: %d, want %d", code, r.Order.TotalAmount, want)
		}
	}
	pays("OLD", 5841)
	pays("NEW", 5890)
	_, err = w.update("OLD", `{"discount":{"percent_off":20}}`)
	w.ok(err)
	pays("OLD", 5192)
	_, err = w.update("OLD", `{"discount":{"evaluation":2}}`)
	w.ok(err)
	pays("OLD", 5290)
}

// Without this "not on sale" would be for shops alone that write their products down here.
func TestALineSaysWhatItIs(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.offers.CreateProductCollection(t.Context(), w.c, basetest.Decode[wire.ProductCollectionCreate](t, `{"name":"Not on sale","type":"AUTO_UPDATE","filter":{"metadata.sale":{"conditions":{"$is_not":[true]}}}}`))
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
	_, err := w.offers.CreateProductCollection(t.Context(), w.c, basetest.Decode[wire.ProductCollectionCreate](t, `{"name":"Books","type":"AUTO_UPDATE","filter":{"metadata.kind":{"conditions":{"$is":["book"]}}}}`))
	w.ok(err)
	var items []string
	for i := range 100 {
		p, err := w.offers.PutProduct(t.Context(), w.c, "", basetest.Decode[wire.ProductPut](t, fmt.Sprintf(`{"source_id":"book-%d","name":"Book","price":1000,"metadata":{"kind":"book"}}`, i)))
		w.ok(err)
		items = append(items, `{"product_id":"`+p.ID+`"}`)
	}
	for i, evaluation := range []string{"1", "2"} {
		code := "BOOKS" + evaluation
		w.shop().Create(code, `{"discount":{"type":"PERCENT","percent_off":10,"applicable_to":[{"object":"products_collection","id":"Books"}],"evaluation":`+evaluation+`}}`)
		r := w.shop().Redeem(code, `,"order":{"items":[`+strings.Join(items, ",")+`]}`)
		for range 2 {
			back, err := w.offers.Return(t.Context(), w.shop().Keyed(fmt.Sprint("back", i)), r.ID, basetest.Decode[wire.ReturnRequest](t, `{"policy":"RECOMPUTE","items":[{"line":7}]}`))
			if w.ok(err); back.Amount != 900 {
				t.Errorf("a book for 9.00 gives %d back", back.Amount)
			}
		}
	}
}

// Without this six shirts for 50.00 bring ten per cent off from 300.00 on, five go back, and the last one is cheaper than
// in the shop.
func TestAReturnAsksTheRulesAgain(t *testing.T) {
	w := newWorld(t, 1)
	from300 := w.rule(`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[30000]}},"2":{"name":"customer.email","conditions":{"$is":["ann@shop.example"]}}}`)
	spec := `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null},"validation_rules":["` + from300.ID + `"]}`
	w.shop().Create("TEN", spec)
	w.shop().Create("OLD", strings.Replace(spec, "10}", `10,"evaluation":1}`, 1))
	n := 0
	back := func(code, order, body string, want int64) {
		t.Helper()
		n++
		r, err := w.shop().Try(fmt.Sprint("sold", n), code, `,"customer":{"source_id":"ann","email":"ann@shop.example"},"order":`+order)
		w.ok(err)
		out, err := w.offers.Return(t.Context(), w.shop().Keyed(fmt.Sprint("back", n)), r.ID, basetest.Decode[wire.ReturnRequest](t, body))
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
	back("OLD", six, five, 22500)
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
	out, err := w.offers.Return(t.Context(), w.shop().Keyed("later"), r.ID, basetest.Decode[wire.ReturnRequest](t, five))
	if w.ok(err); out.Amount != 22000 {
		t.Errorf("the rule of the day is not asked: %d", out.Amount)
	}
	w.changes("8", `{"order":`+six+`}`, "-9000 0")
	w.changes("8", `{"order":`+items(goodsLine("shirt", 5, 5000))+`}`, "-2000 0")
}

// Without this an order asks for money again once a part of it came back.
func TestAnOrderSaysWhatCameBack(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	r := w.shop().Redeem("TEN", `,"order":{"source_id":"o-1","items":[{"product_id":"coat","price":20000},{"product_id":"scarf","price":10000}]}`)
	out, err := w.offers.Return(t.Context(), w.shop().Keyed("back"), r.ID, basetest.Decode[wire.ReturnRequest](t, `{"items":[{"product_id":"coat"}]}`))
	w.ok(err)
	shown, err := w.offers.Order(t.Context(), w.c, "o-1")
	w.ok(err)
	if paid := r.Order.TotalAmount - out.Amount; paid != 9000 || shown.TotalAmount-shown.ReturnedAmount.Value != paid {
		t.Errorf("%d are paid for the scarf, and the order says %s", paid, jsonOf(t, shown))
	}
}
