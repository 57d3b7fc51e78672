package orderchange_test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func TestMain(m *testing.M) {
	suite.Configure(m)
	m.Run()
}

// Another request takes a code's last use or balance after the change has read the order.
func TestStaleOrderChangeRetries(t *testing.T) {
	const (
		card = `{"type":"GIFT_VOUCHER","gift":{"amount":2000}}`
		once = `{"discount":{"type":"AMOUNT","amount_off":2000},"redemption":{"quantity":1}}`
	)

	w := bootstraptest.New(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)

	for i, test := range []struct {
		voucher, firstKey, key, fields string
		cash, credits                  int64
		replayed                       bool
	}{
		{card, "a", "a", ``, -2000, 2000, true},
		{once, "b", "b", ``, -2000, 0, true},
		{card, "c", "c", `,"difference_due":-2000`, -2000, 2000, true},
		{card, "", "", ``, -2000, 2000, true},
		{once, "d", "another", ``, 0, 0, false},
		{once, "e", "", `,"dry":true`, 0, 0, false},
		{once, "redeems", "f", ``, 0, 0, false},
	} {
		number, code := fmt.Sprint("order-", i), fmt.Sprint("NEW", i)
		cart := fmt.Sprintf(`,"order":{"source_id":%q,"amount":10000}`, number)

		w.Create(code, test.voucher)
		w.Redeem("TEN", cart)

		body := fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":"TEN"},{"object":"voucher","id":%q}]%s}`, code, test.fields)
		req := bootstraptest.Decode[wire.OrderChange](t, body)

		// The request reads the order and finds no receipt, before the first attempt commits.
		call := w.Keyed(test.key)
		change, err := w.Changes.Begin(t.Context(), &call, number, req)
		w.OK(err)

		if test.firstKey == "redeems" {
			w.Redeem(code, cart)
		} else {
			first := *req
			first.Dry = false
			w.OK(w.Changes.ChangeOrder(t.Context(), w.Keyed(test.firstKey), number, &first, new(wire.RedeemResponse)))
		}

		out := new(wire.RedeemResponse)
		done, err := change.RunFresh(t.Context(), out)
		w.OK(err)

		if !done {
			w.OK(w.Changes.ChangeOrder(t.Context(), call, number, req, out))
		}

		order, err := w.Orders.Order(t.Context(), w.Call, number)
		w.OK(err)

		got := fmt.Sprint(out.DifferenceDue.Value, out.CreditsDue.Value, out.Replayed(), order.TotalAmount)
		if want := fmt.Sprint(test.cash, test.credits, test.replayed, 7000); got != want {
			t.Errorf("%s: cash, credits, replayed and total = %s, want %s", number, got, want)
		}
	}
}
