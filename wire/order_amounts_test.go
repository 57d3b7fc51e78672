package wire

import (
	"strings"
	"testing"
)

// Without this a shop that sends prices as text or with the tax on them gets no discount, or
// pays a hundredth of it.
func TestAmountsOfShops(t *testing.T) {
	is := func(order, want string) {
		t.Helper()
		var r RedeemRequest
		if err := r.Decode([]byte(`{"redeemables":[{"object":"voucher","id":"A"}],"order":` + order + `}`)); err != nil {
			t.Errorf("%s: %v", order, err)
			return
		}
		if got := string(r.Order.AppendJSON(nil)); got != want {
			t.Errorf("%s: got %s", order, got)
		}
	}
	is(`{"amount":"13785.00"}`, `{"amount":13785}`)
	is(`{"amount":"0.00","items":[]}`, `{"amount":0}`)
	is(`{"amount":7284.999999999999}`, `{"amount":7285}`)
	is(`{"amount":1998.9999999999998,"discount_amount":"5"}`, `{"amount":1999,"discount_amount":5}`)
	is(`{"amount":null,"items":[{"price":700,"quantity":"2.0000"}]}`, `{"items":[{"quantity":2,"price":700}]}`)
	is(`{"items":[{"price":"700","quantity":1.0}]}`, `{"items":[{"quantity":1,"price":700}]}`)

	// lines in major units below an amount in minor ones, wherever the amount stands
	is(`{"amount":"10797.00","items":[{"price":"26.99","quantity":3},{"price":"27","quantity":1}]}`,
		`{"amount":10797,"items":[{"quantity":3,"price":2699},{"quantity":1,"price":2700}]}`)
	is(`{"items":[{"amount":53.98,"price":26.99,"product":{"price":30}}],"amount":5398}`,
		`{"amount":5398,"items":[{"price":2699,"amount":5398,"product":{"price":3000}}]}`)
	is(`{"amount":3495,"items":[{"price":"30.00","product_id":"with shipping"}]}`,
		`{"amount":3495,"items":[{"product_id":"with shipping","price":3000}]}`)

	// a price plus tax, rounded half up and once
	is(`{"amount":1396,"items":[{"price":465.45,"quantity":3}]}`, `{"amount":1396,"items":[{"quantity":3,"price":465,"amount":1396}]}`)
	is(`{"amount":855,"items":[{"price":854.9300000000001,"amount":854.9300000000001}]}`, `{"amount":855,"items":[{"price":855,"amount":855}]}`)
	is(`{"amount":2,"items":[{"amount":0.5},{"amount":1.4999}]}`, `{"amount":2,"items":[{"amount":1},{"amount":1}]}`)

	// lines that were taken out
	is(`{"amount":500,"items":[{"product_id":false,"quantity":0},{"product_id":"a","quantity":1}]}`,
		`{"amount":500,"items":[{"quantity":0},{"product_id":"a","quantity":1}]}`)
	is(`{"amount":500,"items":[{"price":"26.99","quantity":0}]}`, `{"amount":500,"items":[{"quantity":0,"price":27,"amount":0}]}`)

	// plain integers are what they are
	is(`{"amount":500,"items":[{"price":5}]}`, `{"amount":500,"items":[{"price":5}]}`)
}

// Without this a text that is no number, or a price that may be in euros or in cents, is taken
// for some amount.
func TestInvalidOrderAmounts(t *testing.T) {
	bad := func(order, field, message string) {
		t.Helper()
		var r RedeemRequest
		err, _ := r.Decode([]byte(`{"redeemables":[{"object":"voucher","id":"A"}],"order":` + order + `}`)).(*FieldError)
		if err == nil || err.Field != field || !strings.Contains(err.Message, message) {
			t.Errorf("%s: got %v, want %s %s", order, err, field, message)
		}
	}
	for _, text := range []string{"", "abc", "undefined", "12 ", "1,000.00", "NaN", "0x10", "1_0"} {
		bad(`{"amount":"`+text+`"}`, "order.amount", "must be a number, not the string")
	}
	bad(`{"amount":12.34}`, "order.amount", "must be an integer")
	bad(`{"amount":"12.34"}`, "order.amount", "must be an integer")
	bad(`{"amount":"-5"}`, "order.amount", "must not be negative")
	bad(`{"items":[{"price":1},{"price":26.99}]}`, "order.items[1].price", "has a fraction")
	bad(`{"amount":500,"items":[{"price":465.45,"quantity":9}]}`, "order.items[0].price", "has a fraction")
	bad(`{"amount":500,"items":[{"sku":{"price":"x"}}]}`, "order.items[0].sku.price", "must be a number")
	bad(`{"amount":500,"items":[{"discount_amount":-0.5}]}`, "order.items[0].discount_amount", "must not be negative")
	bad(`{"amount":500,"items":[{"quantity":0.0005}]}`, "order.items[0].quantity", "at most three decimals")
	bad(`{"amount":500,"items":[{"product_id":true}]}`, "order.items[0].product_id", "must be a string")
	bad(`{"amount":9007199254740991,"items":[{"price":"900719925474099","quantity":1},{"price":90071992547409}]}`, "order.items[0].price", "is too large")
}
