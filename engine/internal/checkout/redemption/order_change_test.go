package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) mustRedeem(fields ...string) *wire.RedeemResponse {
	w.Helper()
	out, err := w.redeemAll(fields...)
	w.OK(err)
	return out
}

// due changes an order, and wants what is due of the customer and of her cards, or the key of a refusal.
func (w *world) due(want, number string, fields ...string) {
	w.Helper()
	if got := dueOf(w.changeOrder(number, fields...)); got != want {
		w.Errorf("%s: %s, want %s", fields, got, want)
	}
}

func dueOf(out *wire.RedeemResponse, err error) string {
	if err != nil {
		return bootstraptest.KeyOf(err)
	}
	return fmt.Sprint(out.DifferenceDue.Value, " ", out.CreditsDue.Value)
}

// Without this a card that stays with an order, and has less than a change asks of it, has no step in the evaluation: the
// request panics.
func TestOrderChangeReportsInsufficientCardBalance(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":5000}}`)
	for _, card := range []string{"EMPTIED", "OTHER"} {
		w.Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":2000}}`)
	}
	w.mustRedeem(naming("OFF", "EMPTIED"), cartOf("1", 5000, 5000))
	w.due("-3000 -2000", "1", cartOf("1", 5000))
	w.mustRedeem(naming("EMPTIED"), cartOf("elsewhere", 2000))
	w.due("5000 0", "1", `"dry":true`, naming("OFF", "EMPTIED"), cartOf("1", 5000, 5000))
	w.due(wire.KeyGiftAmountExceeded, "1", naming("OFF", `EMPTIED,"gift":{"credits":1}`), cartOf("1", 5000, 5000))
	w.due("3000 2000", "1", naming("OFF", "EMPTIED", "OTHER"), cartOf("1", 5000, 5000))
	w.due(wire.KeyGiftAmountExceeded, "1", naming("OFF", "EMPTIED", `OTHER,"gift":{"credits":2001}`))
	w.due("1000 0", "1", naming("OFF", "OTHER", "EMPTIED"), cartOf("1", 5000, 6000))
	w.Ledger("EMPTIED", 0)
	w.Ledger("OTHER", 0)
}

// wearing is an order with lines such as "jeans-M 2 10000". What follows is the metadata of the line.
func wearing(number string, lines ...string) string {
	var items []string
	for _, line := range lines {
		f := append(strings.Fields(line), "{}")
		product, _, _ := strings.Cut(f[0], "-")
		items = append(items, fmt.Sprintf(`{"product_id":%q,"sku_id":%q,"quantity":%s,"price":%s,"metadata":%s}`, product, f[0], f[1], f[2], f[3]))
	}
	return fmt.Sprintf(`"order":{"source_id":%q,"items":[%s]}`, number, strings.Join(items, ","))
}

// Without this an exchange moves a discount that has ended to a coat that she paid in full, and a return of that refunds too little.
func TestCappedDiscountFollowsItsItems(t *testing.T) {
	w := newWorld(t, 1)
	const coat = "coat-M 1 30000"
	for _, effect := range []string{"APPLY_TO_ITEMS", "APPLY_TO_ORDER"} {
		n := 0
		f := func(returned int, want string, lines ...string) {
			t.Helper()
			n++
			code := fmt.Sprint(effect, n)
			w.Create(code, `{"discount":{"type":"PERCENT","percent_off":20,"effect":"`+effect+`"}}`)
			sold := w.mustRedeem(naming(code), wearing(code, "jeans-M 2 10000", "top-M 1 5000"))
			_, err := w.update(code, `{"active":false}`)
			w.OK(err)
			w.due("30000 0", code, wearing(code, coat, "jeans-M 2 10000", "top-M 1 5000"))
			if returned > 0 {
				_, err = w.Orders.Return(t.Context(), w.Call, sold.Redemptions[0].ID,
					bootstraptest.Decode[wire.ReturnRequest](t, fmt.Sprintf(`{"items":[{"sku_id":"jeans-M","quantity":%d}]}`, returned)))
				w.OK(err)
			}
			out, err := w.changeOrder(code, wearing(code, append([]string{coat}, lines...)...))
			w.OK(err)
			w.shares(out.Order, want)
		}
		f(0, "0+0 4000+0 1000+0", "jeans-L 2 10000", "top-M 1 5000")
		f(0, "0+0 2000+0 2000+0 1000+0", "jeans-L 1 10000", "jeans-M 1 10000", "top-M 1 5000")
		f(0, "0+0 4000+0 1000+0", "jeans-L 2 12000", "top-M 1 5000")
		f(0, "0+0 1000+0 0+0 4000+0", "top-L 1 5000", "belt-M 1 10000", "jeans-L 2 10000")
		f(0, "0+0 4000+0 1000+0", "skirt-M 2 10000", "top-M 1 5000")
		f(1, "0+0 2000+0 1000+0", "jeans-L 1 10000", "top-M 1 5000")
	}
}

// Without this a line that says that it is on sale gets the discount for what is not, if the order had its SKU before.
func TestALineThatAChangeAddsDecidesByItsOwnMetadata(t *testing.T) {
	w := newWorld(t, 1)
	full, err := w.Collection(`{"name":"Full","type":"AUTO_UPDATE","filter":{"metadata.sale":{"conditions":{"$is":["no"]}}}}`)
	w.OK(err)
	collection := `{"object":"products_collection","id":"` + full.ID + `"}`
	rule, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](t, `{"applicable_to":{"included":[`+collection+`]}}`))
	w.OK(err)
	const fifth, bought, onSale = `{"discount":{"type":"PERCENT","percent_off":20,"effect":"APPLY_TO_ITEMS"`, `jeans-M 1 10000 {"sale":"no"}`, `jeans-M 1 6000 {"sale":"yes"}`
	f := func(code, voucher, want string, lines ...string) {
		t.Helper()
		w.Create(code, fifth+voucher)
		w.mustRedeem(naming(code), wearing(code, bought))
		for _, more := range []string{`"reason":"first"`, `"reason":"from the record of the first"`} {
			out, err := w.changeOrder(code, more, wearing(code, lines...))
			w.OK(err)
			w.shares(out.Order, want)
		}
	}
	f("ADDED", `,"applicable_to":[`+collection+`]}}`, "0+0 2000+0", onSale, bought)
	f("BY-RULE", `},"validation_rules":["`+rule.ID+`"]}`, "2000+0 0+0", bought, onSale)
	f("NAMED", `,"applicable_to":[`+collection+`,{"object":"sku","id":"jeans-M"}]}}`, "2000+0 1200+0", bought, onSale)
	f("LEFT", `,"applicable_to":[`+collection+`]}}`, "2000+0", `jeans-M 1 10000 {"sale":"yes"}`)
}

// Without this a slip in returned_quantity takes a line out of the order, and refunds it.
func TestChangeRejectsExcessReturnedQuantity(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.mustRedeem(naming("TEN"), wearing("1", "coat-M 2 5000"))
	back := func(n int) string {
		return fmt.Sprintf(`"order":{"items":[{"product_id":"coat","sku_id":"coat-M","quantity":2,"price":5000,"returned_quantity":%d}]}`, n)
	}
	w.due(wire.KeyInvalidOrder, "1", back(3))
	w.due("-9000 0", "1", `"dry":true`, back(2))
	w.due("-4500 0", "1", back(1))
}

// Without this a free gift leaves the lines and the amount of an order when a card pays for it by a second request.
func TestASecondRequestLeavesTheFreeGiftInTheOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.Product(`{"source_id":"tote","price":1200}`)
	w.Create("TOTE", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"tote","effect":"ADD_MISSING_ITEMS"}}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":100}}`)
	sold := w.mustRedeem(naming("TOTE"), cartOf("1", 6000, 4000))
	f := func(want string) {
		t.Helper()
		o := w.order("1")
		if got := fmt.Sprint(len(o.Items), o.Amount, o.TotalAmount-o.ReturnedAmount.Value); got != want {
			t.Errorf("%s, want %s: %s", got, want, jsonOf(t, o))
		}
	}
	f("3 11200 10000")
	w.mustRedeem(naming("CARD"), `"order":{"source_id":"1"}`)
	f("3 11200 9900")
	w.shares(w.order("1"), "0+60 0+40 1200+0")
	_, err := w.Orders.Return(t.Context(), w.Call, sold.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"line":1}]}`))
	w.OK(err)
	f("3 11200 5940")
	w.due("1000 0", "1", cartOf("1", 6000, 1000))
	f("3 8200 6940")
}

// Without it the timeline of a code shows what it took off first and another amount that went back, nobody finds the reason of a rollback,
// and the costs of a month differ from what was given.
func TestAChangeIsInTheTimelineAndInTheCosts(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"Autumn","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}}`)
	w.Add("Autumn", "TEN", `{}`)
	w.Create("ALONE", `{"discount":{"type":"AMOUNT","amount_off":70}}`)
	w.mustRedeem(naming("ALONE"), cartOf("2", 5000))
	w.mustRedeem(naming("TEN"), cartOf("1", 5000, 5000))
	changed, err := w.changeOrder("1", cartOf("1", 5000))
	w.OK(err)
	is := func(what string, got any, want string) {
		t.Helper()
		if fmt.Sprint(got) != want {
			t.Errorf("%s: %v, want %s", what, got, want)
		}
	}
	costs, err := w.DiscountCosts("", "")
	w.OK(err)
	is("costs", []any{costs.Data[0].Campaign, costs.Data[0].Cost, costs.Data[1].Campaign, costs.Data[1].Cost, costs.Total.Cost}, "[Autumn 500  70 570]")
	before, err := w.DiscountCosts("2026-12-01", "2026-12-31")
	w.OK(err)
	is("costs of a month before", before.Data, "[]")
	changes, err := w.Orders.OrderChanges(t.Context(), w.Call, "1")
	w.OK(err)
	is("changes", []int64{changes.Total, changes.Data[0].DifferenceDue}, "[1 -4500]")

	_, err = w.Orders.Rollback(t.Context(), w.Call, changed.Redemptions[0].ID, &wire.RollbackRequest{Reason: "cancelled"})
	w.OK(err)
	life, err := w.Reports.Timeline(t.Context(), w.Call, "TEN", queries.Page{Limit: 10})
	w.OK(err)
	var steps []string
	for _, e := range life.Data {
		steps = append(steps, fmt.Sprint(e.Type, " ", e.Data.Amount.Value))
	}
	is("the timeline", steps[:3], "[redemption.rollback.succeeded 500 order.updated 500 redemption.succeeded 1000]")
	is("the reason", life.Data[0].Why.Reason, "cancelled")
}
