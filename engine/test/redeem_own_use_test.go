package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a customer who takes one piece more is told that her code is used up: by her own order.
func TestOrderChangeExcludesOwnUsage(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Campaign(`{"name":"C","limits":[{"scope":"per_campaign","discount_amount":1500}],"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":1,"per_customer":1}}}`)
	w.shop().Add("C", "MINE", `{}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)
	const ann = `,"customer":{"source_id":"ann"}`
	_, err := w.shop().Try("k", "MINE", ann+`,"order":{"source_id":"17","amount":10000}`)
	w.ok(err)
	_, err = w.shop().Try("card", "CARD", ann+`,"order":{"source_id":"17","amount":10000}`)
	w.ok(err)
	f := func(code, number string, amount, want int64) {
		t.Helper()
		v := w.validateStack(code, ann+`,"order":{"source_id":"`+number+`","amount":`+fmt.Sprint(amount)+`}`)
		if got := int64(-1); v.Valid {
			if got = v.Order.TotalAmount; got != want {
				t.Errorf("%s for order %s: %d, want %d", code, number, got, want)
			}
		} else if want >= 0 {
			t.Errorf("%s for order %s: %s", code, number, v.AppendJSON(nil))
		}
	}
	f("MINE", "17", 15000, 10500) // its 10.00 of the budget of 15.00 do not count, what the card has paid does
	f("MINE", "18", 15000, -1)
	f("CARD", "17", 15000, 11000)
	f("CARD", "18", 15000, -1)
	w.shop().Declined("MINE", ann+`,"order":{"source_id":"18","amount":10000}`, wire.KeyQuantityExceeded)
	r, err := w.shop().Try("k", "MINE", ann+`,"order":{"source_id":"17","amount":10000}`)
	if w.ok(err); !r.Replayed {
		t.Error("a validation has changed what the order took")
	}
}
