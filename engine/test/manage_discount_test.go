package test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// basket is two shirts for 100 each, a cap for 50 and a mug for 30.
const basket = `,"order":{"items":[{"product_id":"shirt","quantity":2,"price":100},{"product_id":"cap","price":50},{"source_id":"mug","amount":30}]}`

// taken writes amount, discount of items, total, and what is taken off each line.
func taken(o *wire.OrderCalculated) string {
	var lines []string
	for i := range o.Items {
		it := &o.Items[i]
		lines = append(lines, fmt.Sprint(it.TotalAppliedDiscountAmount.Value))
	}
	return fmt.Sprintf("%d-%d=%d %s", o.Amount, o.ItemsDiscountAmount.Value, o.TotalAmount, strings.Join(lines, " "))
}

// Every effect, from the request that makes the code to the receipt of a year
// later: what a validation promises, a redemption gives, and the record says the
// same for ever.
func TestEffectsFromRequestToReceipt(t *testing.T) {
	w := newWorld(t, 1)
	f := func(discount, want string) {
		t.Helper()
		code := fmt.Sprint("EFFECT-", w.keys.Add(1))
		made := w.shop().Create(code, `{"discount":`+discount+`}`)
		if got := taken(w.shop().Validate(code, basket).Order); got != want {
			t.Errorf("%s: validated %s, want %s", discount, got, want)
		}
		r := w.shop().Redeem(code, basket)
		if got := taken(r.Order); got != want {
			t.Errorf("%s: redeemed %s, want %s", discount, got, want)
		}
		later, err := w.orders.Redemption(context.Background(), w.c, r.ID)
		w.ok(err)
		if a, b := string(later.Redemption.AppendJSON(nil)), string(r.AppendJSON(nil)); a != b {
			t.Errorf("%s\nlater %s\nfirst %s", discount, a, b)
		}
		again := w.shop().Create(code+"-AGAIN", `{"discount":`+string(asJSON(t, made.Discount))+`}`) // what an answer shows makes the same code
		if a, b := string(asJSON(t, again.Discount)), string(asJSON(t, made.Discount)); a != b {
			t.Errorf("%s came back as %s", b, a)
		}
	}
	f(`{"type":"PERCENT","percent_off":10}`, "280-0=252 20 5 3")
	f(`{"type":"AMOUNT","amount_off":40,"effect":"APPLY_TO_ITEMS"}`, "280-110=170 40 40 30")
	f(`{"type":"AMOUNT","amount_off":40,"effect":"APPLY_TO_EVERY","aggregated_amount_limit":60}`, "280-60=220 22 22 16")
	f(`{"type":"AMOUNT","amount_off":40,"effect":"APPLY_TO_ITEMS_BY_QUANTITY"}`, "280-150=130 80 40 30")
	f(`{"type":"AMOUNT","amount_off":28,"effect":"APPLY_TO_ITEMS_PROPORTIONALLY"}`, "280-28=252 20 5 3")
	f(`{"type":"AMOUNT","amount_off":40,"effect":"APPLY_TO_ITEMS_PROPORTIONALLY_BY_QUANTITY"}`, "280-40=240 20 10 10")
	f(`{"type":"PERCENT","percent_off":50,"applicable_to":[{"id":"cap"},{"source_id":"mug"}]}`, "280-40=240 0 25 15")
	f(`{"type":"PERCENT","percent_off":50,"amount_limit":20,"aggregated_amount_limit":null,"effect":"APPLY_TO_ITEMS"}`, "280-55=225 20 20 15")
	f(`{"type":"FIXED","fixed_amount":60,"effect":"APPLY_TO_ITEMS"}`, "280-80=200 80 0 0")
	f(`{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","buy":{"quantity":3}}`, "280-30=250 0 0 30")
	f(`{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_MOST_EXPENSIVE","aggregated_quantity_limit":1}`, "280-100=180 100 0 0")
	f(`{"type":"UNIT","unit_off":1,"unit_type":"shirt","buy":{"quantity":2,"repeat":3,"of":[{"id":"shirt"}]}}`, "380-100=280 100 0 0")
	f(`{"type":"UNIT","units":[{"unit_off":1,"unit_type":"cap"},{"unit_off":2,"unit_type":"pen","effect":"ADD_NEW_ITEMS","product":{"price":5}}]}`,
		"290-60=230 0 50 0 10")
}

func asJSON(t *testing.T, d *wire.Discount) []byte {
	t.Helper()
	text, err := json.Marshal(d)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// A code that does not fit the order is not used up, and the answer says what the
// order lacks.
func TestIneligibleOrders(t *testing.T) {
	w := newWorld(t, 1)
	f := func(discount, more, key, details string) {
		t.Helper()
		code := fmt.Sprint("RULE-", w.keys.Add(1))
		w.shop().Create(code, `{"discount":`+discount+`}`)
		if e := w.shop().Declined(code, more, key); e.Details != details {
			t.Errorf("%s: details %q, want %q", discount, e.Details, details)
		}
		if used := w.shop().Voucher(code).Redemption.RedeemedQuantity; used != 0 {
			t.Errorf("%s: used %d times", discount, used)
		}
	}
	f(`{"type":"AMOUNT","amount_off":5,"applicable_to":[{"id":"hat"}]}`, basket, wire.KeyOrderRulesViolated, "The order must have an item of hat")
	f(`{"type":"AMOUNT","amount_off":5,"buy":{"quantity":5}}`, basket, wire.KeyOrderRulesViolated, "The order must have 5 paid units of any product")
	f(`{"type":"AMOUNT","amount_off":5,"effect":"APPLY_TO_ITEMS"}`, `,"order":{"amount":100}`, wire.KeyOrderRulesViolated, "The order must have an item of any product")
	f(`{"type":"AMOUNT","amount_off":5,"effect":"APPLY_TO_ITEMS"}`, "", wire.KeyMissingOrder, "")
	f(`{"type":"AMOUNT","amount_off":5}`, `,"order":{"amount":0}`, wire.KeyNoEffect, "Nothing is left to pay. The code was not used")
	f(`{"type":"FIXED","fixed_amount":500}`, `,"order":{"amount":300}`, wire.KeyNoEffect, "The fixed price is not below the current price. The code was not used")
	f(`{"type":"PERCENT","percent_off":1}`, `,"order":{"amount":4}`, wire.KeyNoEffect, "The discount rounds to zero. The code was not used")
}

// Shops redeem with the lines of a validation's answer. What those say of
// discounts was a promise, and must not be taken for one that was given.
func TestLinesOfAnEarlierResponse(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	r := w.shop().Redeem("TEN", `,"order":{"items":[{"product_id":"shirt","quantity":2,"initial_quantity":1,"discount_quantity":1,
		"amount":200,"initial_amount":100,"discount_amount":100,"price":100}]}`)
	it := r.Order.Items[0]
	if it.SubtotalAmount.Value != 200 || it.DiscountAmount.Set || it.DiscountQuantity.Set || r.Order.InitialAmount.Value != 200 || r.Order.TotalAmount != 180 {
		t.Errorf("%s", r.AppendJSON(nil))
	}
}

// What cannot be carried out is refused when the code is made, with the field.
func TestMeaninglessDiscounts(t *testing.T) {
	w := newWorld(t, 1)
	f := func(discount, field string) {
		t.Helper()
		_, err := w.vouchers.CreateVoucher(context.Background(), w.c, "", bootstraptest.Decode[wire.VoucherCreate](t, `{"discount":`+discount+`}`))
		var e *wire.Error
		if !errors.As(err, &e) || e.Field != field || e.Key != wire.KeyInvalidVoucher {
			t.Errorf("%s: %v, want %s", discount, err, field)
		}
	}
	f(`{"type":"PERCENT","percent_off":5,"effect":"APPLY_TO_ITEMS_PROPORTIONALLY"}`, "discount.effect")
	f(`{"type":"AMOUNT","amount_off":5,"aggregated_amount_limit":9}`, "discount.aggregated_amount_limit")
	f(`{"type":"AMOUNT","amount_off":5,"applicable_to":[{"object":"sku"}]}`, "discount.applicable_to[0].id")
	f(`{"type":"UNIT","units":[{"unit_off":1}]}`, "discount.units[0].unit_type")
	f(`{"type":"AMOUNT","amount_off":5,"buy":{"of":[{"id":"a"}]}}`, "discount.buy.quantity")
}
