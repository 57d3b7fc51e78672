package test

import (
	"testing"
)

// Without it a shop that sends the free item back with its price gives a second one away.
func TestEchoedFreeItemIsNotAPurchase(t *testing.T) {
	w := newWorld(t, 1)
	for name, effect := range map[string]string{"NEW": "ADD_NEW_ITEMS", "MISSING": "ADD_MISSING_ITEMS"} {
		w.shop().Create(name, `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"`+effect+`","product":{"id":"mug","source_id":"mug-1","price":500}},"redemption":{"quantity":null}}`)
	}
	f := func(code, items string, amount, total, bought, free int64) {
		t.Helper()
		o := w.shop().Redeem(code, `,"order":{"items":[`+items+`]}`).Order
		var quantity, given int64
		for i := range o.Items {
			if it := &o.Items[i]; it.ProductID == "mug" || it.SourceID == "mug-1" {
				quantity, given = quantity+it.Quantity.Or(0), given+it.DiscountQuantity.Or(0)
			}
		}
		if o.Amount != amount || o.TotalAmount != total || quantity != bought+free || given != free {
			t.Errorf("%s of %s: %d, to pay %d, %d mugs, %d of them free", code, items, o.Amount, o.TotalAmount, quantity, given)
		}
	}
	const tea = `{"source_id":"tea","quantity":2,"price":1000,"amount":2000},`
	for _, code := range []string{"NEW", "MISSING"} {
		f(code, tea+`{"source_id":"mug-1","price":650}`, 2650, 2000, 0, 1)
	}
	f("NEW", tea+`{"source_id":"mug-1","quantity":1,"price":650}`, 3300, 2650, 1, 1)
	f("MISSING", tea+`{"source_id":"mug-1","quantity":1,"price":650}`, 2650, 2000, 0, 1)
	f("NEW", `{"source_id":"tea","price":1000},{"source_id":"mug-1","price":650}`, 2300, 1650, 1, 1) // nobody says a quantity: one of each
}
