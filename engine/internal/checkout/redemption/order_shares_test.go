package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// cartOf is an order with a line for each amount.
func cartOf(number string, amounts ...int64) string {
	var lines []string
	for i, amount := range amounts {
		lines = append(lines, fmt.Sprintf(`{"product_id":"p%d","quantity":1,"amount":%d}`, i, amount))
	}
	return fmt.Sprintf(`"order":{"source_id":%q,"items":[%s]}`, number, strings.Join(lines, ","))
}

// naming is the redeemables of a request. A code may have more fields behind a comma.
func naming(codes ...string) string {
	var all []string
	for _, code := range codes {
		id, more, _ := strings.Cut(code, ",")
		all = append(all, strings.TrimSuffix(fmt.Sprintf(`{"object":"voucher","id":%q,%s`, id, more), ",")+"}")
	}
	return `"redeemables":[` + strings.Join(all, ",") + `]`
}

func (w *world) request(fields ...string) *wire.RedeemRequest {
	w.Helper()
	req := new(wire.RedeemRequest)
	w.OK(req.Decode([]byte("{" + strings.Join(fields, ",") + "}")))
	return req
}

func (w *world) redeemAll(fields ...string) (*wire.RedeemResponse, error) {
	w.Helper()
	out := new(wire.RedeemResponse)
	return out, w.Redemption.Redeem(w.Context(), w.Call, w.request(fields...), out)
}

func (w *world) validateAll(fields ...string) *wire.ValidationResponse {
	w.Helper()
	out := new(wire.ValidationResponse)
	w.OK(w.Redemption.Validate(w.Context(), w.Call, w.request(fields...), out))
	return out
}

func (w *world) changeOrder(number string, fields ...string) (*wire.RedeemResponse, error) {
	w.Helper()
	out := new(wire.RedeemResponse)
	return out, w.Changes.ChangeOrder(w.Context(), w.Call, number, bootstraptest.Decode[wire.OrderChange](w, "{"+strings.Join(fields, ",")+"}"), out)
}

func (w *world) order(number string) *wire.OrderCalculated {
	w.Helper()
	o, err := w.Orders.Order(w.Context(), w.Call, number)
	w.OK(err)
	return o
}

// shares wants the discount and the payment of each line, as "400+2000 200+1000", and that they add up to those of the order.
func (w *world) shares(o *wire.OrderCalculated, want string) {
	w.Helper()
	var lines []string
	var off, paid int64
	for i := range o.Items {
		all, payment := o.Items[i].TotalAppliedDiscountAmount.Value, o.Items[i].AppliedPaymentAmount.Value
		lines, off, paid = append(lines, fmt.Sprintf("%d+%d", all-payment, payment)), off+all, paid+payment
	}
	if got := strings.Join(lines, " "); got != want || off != o.TotalAppliedDiscountAmount || paid != o.AppliedPaymentAmount.Value {
		w.Errorf("the lines have %s, want %s: %s", got, want, jsonOf(w, o))
	}
}

// Without this a shop lowers the tax by what a gift card has paid, or its invoice has a discount on no line.
func TestEachLineHasItsDiscountApartFromPayments(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":90000},"redemption":{"quantity":null}}`)
	const card = `CARD,"gift":{"credits":3000}`
	redeem := func(fields ...string) *wire.RedeemResponse {
		t.Helper()
		out, err := w.redeemAll(fields...)
		w.OK(err)
		return out
	}
	requested := w.validateAll(naming(card, "TEN"), cartOf("1", 4000, 2000))
	w.shares(requested.Order, "400+2000 200+1000")
	w.shares(requested.Redeemables[0].Order, "0+2000 0+1000")
	w.shares(requested.Redeemables[1].Order, "400+0 200+0")

	for _, number := range []string{"1", "written down"} {
		if number != "1" {
			w.PutOrder(strings.TrimPrefix(cartOf(number, 4000, 2000), `"order":`))
		}
		both := redeem(naming(card, "TEN"), cartOf(number, 4000, 2000))
		w.shares(both.Order, "400+2000 200+1000")
		w.shares(both.Redemptions[0].Order, "0+2000 0+1000")
		w.shares(w.order(number), "400+2000 200+1000")

		changed, err := w.changeOrder(number, cartOf(number, 4000, 2000, 4000))
		w.OK(err)
		w.shares(changed.Order, "400+1200 200+600 400+1200")
		w.shares(w.order(number), "400+1200 200+600 400+1200")
	}

	// By two requests, and a code alone after a change.
	w.shares(redeem(naming("TEN"), cartOf("2", 4000, 2000)).Order, "400+0 200+0")
	_, err := w.changeOrder("2", cartOf("2", 4000, 1000))
	w.OK(err)
	w.shares(w.order("2"), "400+0 100+0")
	paid := redeem(naming(card), cartOf("2", 4000, 1000))
	w.shares(paid.Order, "0+2400 0+600")
	w.shares(w.order("2"), "400+2400 100+600")

	// Of a part that was given back the order knows the sums.
	_, err = w.Orders.Rollback(t.Context(), w.Call, paid.Redemptions[0].ID, bootstraptest.Decode[wire.RollbackRequest](w, `{"amount":1000}`))
	w.OK(err)
	if o := w.order("2"); o.TotalAppliedDiscountAmount != 2500 || o.AppliedPaymentAmount.Value != 2000 {
		t.Errorf("%s", jsonOf(t, o))
	}

	// The shop writes down less than the card has paid: the discount is still 5.00.
	w.PutOrder(strings.TrimPrefix(cartOf("2", 1200), `"order":`))
	if o := w.order("2"); o.TotalAppliedDiscountAmount != 1200 || o.AppliedPaymentAmount.Value != 700 {
		t.Errorf("%s", jsonOf(t, o))
	}
}

func TestDiscountOfAnOverwrittenLineStaysOffTheTax(t *testing.T) {
	t.Parallel()

	order := func(product string) string {
		return `{"source_id":"o","amount":6000,"items":[` + taxedLine(product, 1, 1000) + `]}`
	}

	s := newTermsShop(t)
	s.promotion("lamps", percentOffItems(12, "lamp"))

	s.sell(5400, automatically, `"order":`+order("lamp"))
	s.PutOrder(order("vase"))

	// The lamp gets its discount again, and no part of it remains elsewhere.
	s.change("lamps:600", `"order":`+order("lamp"))
}
