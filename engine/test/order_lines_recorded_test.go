package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a return after a change takes a coat for the shipping that stood in its place, and refunds too little; and
// one after a code alone takes the shop's shipping for goods.
func TestReturnRecognizesNonItemLines(t *testing.T) {
	w := newWorld(t, 1)
	w.set(`{"not_goods":{"shipping":["DHL"]}}`)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	shipping, coats := goodsLine("DHL", 1, 500), goodsLine("coat", 2, 10000)
	f := func(changedTo ...string) {
		t.Helper()
		number := fmt.Sprint("o-", w.keys.Add(1))
		sold := w.shop().Redeem("TEN", `,"order":{"source_id":"`+number+`","items":[`+shipping+","+coats+`]}`)
		if len(changedTo) > 0 {
			w.changesTo(w.c, number, "", changedTo...)
		}
		if back := w.comesBack(w.c, sold.ID, `{"policy":"RECOMPUTE","items":[{"product_id":"coat"}]}`); back.Amount != 9000 {
			t.Errorf("changed to %s: %d back", changedTo, back.Amount)
		}
	}
	f()
	f(coats)
	f(coats, shipping)
}

// Without this what is on sale gets the discount, too, when another line of the same name is not.
func TestLinesOfOneNameAreDistinguished(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.shop().Collection(`{"name":"Not on sale","type":"AUTO_UPDATE","filter":{"metadata.sale":{"conditions":{"$is_not":[true]}}}}`)
	w.ok(err)
	w.shop().Product(`{"source_id":"tee","name":"Tee"}`)
	w.shop().SKU("tee", `{"source_id":"tee-S","metadata":{"sale":true}}`)
	w.shop().Create("REST", `{"discount":{"type":"PERCENT","percent_off":10,"applicable_to":[{"object":"products_collection","id":"Not on sale"}]},"redemption":{"quantity":null}}`)
	f := func(name, onSale string) {
		t.Helper()
		number := fmt.Sprint("o-", w.keys.Add(1))
		full, sale := `{"quantity":3,"price":2000`+name+`}`, `{"quantity":2,"price":2000`+onSale+`}`
		sold := w.shop().Redeem("REST", `,"order":{"source_id":"`+number+`","items":[`+full+","+sale+`]}`)
		same(t, onSale+": to pay", sold.Order.TotalAmount, 9400)
		back := func(line int, want int64) {
			t.Helper()
			same(t, onSale+": back", w.comesBack(w.c, sold.ID, fmt.Sprintf(`{"policy":"RECOMPUTE","items":[{"line":%d}]}`, line)).Amount, want)
		}
		back(0, 1800)
		w.changes(number, `{"order":`+items(sale, `{"quantity":2,"price":2000`+name+`}`)+`}`, "0 0")
		back(1, 1800)
		back(0, 2000)
	}
	f(`,"product_id":"tee"`, `,"product_id":"tee","sku_id":"tee-S"`)
	f(`,"product_id":"clog"`, `,"product_id":"clog","metadata":{"sale":true}`)
	f(``, `,"metadata":{"sale":true}`)

	// The size on sale has the discount in place of another one, and not beside it.
	const m, s = `{"product_id":"tee","sku_id":"tee-M","price":2000}`, `{"product_id":"tee","sku_id":"tee-S","price":2000}`
	for _, number := range []string{"exchanged", "added"} {
		w.shop().Redeem("REST", `,"order":{"source_id":"`+number+`","items":[`+m+`]}`)
	}
	w.changes("exchanged", `{"order":`+items(s)+`}`, "0 0")
	w.changes("added", `{"order":`+items(m, s)+`}`, "2000 0")
	w.shop().Redeem("REST", `,"order":{"source_id":"no size","items":[`+goodsLine("tee", 1, 3000)+`]}`)
	w.changes("no size", `{"order":`+items(goodsLine("tee", 1, 3000), s)+`}`, "2000 0")
}

// Without this a free bag helps its customer to the next offer for those who have spent much, and uses up a budget over
// orders, but only where its code was the only one.
func TestFreeItemIsExcludedFromOrderTotals(t *testing.T) {
	const counts = 5000

	w := newWorld(t, 1)
	w.shop().Product(`{"source_id":"bag","name":"Bag","price":1200}`)
	campaign := w.shop().Campaign(fmt.Sprintf(`{"name":"Bags","limits":[{"scope":"per_campaign","order_amount":%d}],"voucher":{"type":"DISCOUNT_VOUCHER",
		"discount":{"type":"UNIT","unit_off":1,"unit_type":"bag","effect":"ADD_MISSING_ITEMS"},"redemption":{"quantity":null}}}`, counts))
	w.shop().Add(campaign.ID, "BAG", `{}`)
	sums := func(when string, want int64) {
		t.Helper()
		w.ok(w.customers.AwaitViews(t.Context()))
		ann, err := w.customers.Customer(t.Context(), w.c, "ann")
		w.ok(err)
		all, err := w.reports.CampaignSummary(t.Context(), w.c, "Bags")
		w.ok(err)
		same(t, when+": of the customer", ann.Summary.Orders.TotalAmount, want)
		same(t, when+": of the campaign", all.Redemptions.OrderAmount, want)
		same(t, when+": of its budget", all.Limits[0].Used, want)
	}
	order := `,"customer":{"source_id":"ann"},"order":` + items(goodsLine("coat", 1, 5000))
	sold := w.shop().Redeem("BAG", order)
	sums("redeemed", counts)
	_ = w.shop().Declined("BAG", order, wire.KeyBudgetExceeded) // it checks the key
	w.reopen()
	sums("after a restart", counts)
	w.rollBack(sold.ID)
	sums("rolled back", 0)
}
