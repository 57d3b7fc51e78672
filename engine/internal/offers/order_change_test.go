package offers_test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/base/basetest"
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
		return basetest.KeyOf(err)
	}
	return fmt.Sprint(out.DifferenceDue.Value, " ", out.CreditsDue.Value)
}

// Without this a card that stays with an order, and has less than a change asks of it, has no step in the evaluation: the
// request panics.
func TestAChangeNamesACardThatHasTooLittle(t *testing.T) {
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

// Without this a change is refused for what its own first attempt, or another request for its order, has taken between the
// look at the order and that at the codes. The shop is told that nothing was done (P3, P5).
func TestAChangeThatIsOvertakenLooksAgain(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	const card, once = `{"type":"GIFT_VOUCHER","gift":{"amount":2000}}`, `{"discount":{"type":"AMOUNT","amount_off":2000},"redemption":{"quantity":1}}`
	n := 0
	f := func(voucher, firstKey, key, more, want string, replayed bool) {
		t.Helper()
		n++
		number, code := fmt.Sprint("order-", n), fmt.Sprint("NEW", n)
		w.Create(code, voucher)
		w.mustRedeem(naming("TEN"), cartOf(number, 10000))
		req := basetest.Decode[wire.OrderChange](t, "{"+naming("TEN", code)+more+"}")
		finish, err := w.Offers.BeginChange(t.Context(), w.Keyed(key), number, req)
		w.OK(err)
		first, out := *req, new(wire.RedeemResponse)
		if first.Dry = false; firstKey == "redeems" {
			w.mustRedeem(naming(code), cartOf(number, 10000))
		} else {
			w.OK(w.Offers.ChangeOrder(t.Context(), w.Keyed(firstKey), number, &first, new(wire.RedeemResponse)))
		}
		if got := dueOf(out, finish(out)); got != want || out.Replayed() != replayed || w.order(number).TotalAmount != 7000 {
			t.Errorf("%s, want %s: %s", got, want, jsonOf(t, out))
		}
	}
	f(card, "a", "a", ``, "-2000 2000", true)
	f(once, "b", "b", ``, "-2000 0", true)
	f(card, "c", "c", `,"difference_due":-2000`, "-2000 2000", true)
	f(card, "", "", ``, "-2000 2000", true)
	f(once, "d", "another", ``, "0 0", false)
	f(once, "e", "", `,"dry":true`, "0 0", false)
	f(once, "redeems", "f", ``, "0 0", false)
}
