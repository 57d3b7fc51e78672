package orders_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a customer's sum of orders mixes currencies, or loses an order that was never in it.
func TestOrderTotalsCountActiveRedemptions(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":900000,"currency":"EUR"}}`)
	type order struct {
		amount        int64
		currency      string
		settled, paid bool
		redeemed      []string
		card          string // the redemption that paid what was left
	}
	r := suite.Rand(t)
	orders, requested := make([]order, 8), ""
	for i := range orders {
		orders[i] = order{amount: int64(1000 << i), currency: []string{"USD", "EUR"}[i%2]}
	}
	for range 60 {
		i := r.IntN(len(orders))
		o := &orders[i]
		body := fmt.Sprintf(`"source_id":"o-%d","amount":%d,"currency":%q`, i, o.amount, o.currency)
		step := r.IntN(5)
		switch {
		case step == 0 && !(o.settled && !o.paid):
			code := "TEN"
			if o.currency == "EUR" && r.IntN(2) == 0 {
				code = "CARD"
			}
			request := `,"customer":{"source_id":"ann"},"order":{` + body + `}`
			made, err := w.Try(fmt.Sprint("k-", len(requested)), code, request)
			if o.card != "" && err != nil { // nothing is left to pay
				w.Wants(err, wire.KeyNoEffect)
				continue
			}
			w.OK(err)
			id := made.ID
			if code == "CARD" {
				o.card = id
			}
			if !slices.Contains(o.redeemed, id) { // else it was the same order
				o.redeemed = append(o.redeemed, id)
			}
		case step == 1 && len(o.redeemed) > 0:
			_, err := w.Orders.Rollback(t.Context(), w.Call, o.redeemed[0], &wire.RollbackRequest{})
			w.OK(err)
			if o.card == o.redeemed[0] {
				o.card = ""
			}
			o.redeemed = o.redeemed[1:]
		case step >= 2:
			status := []string{"PAID", "CANCELED", "CREATED"}[step-2]
			w.PutOrder(`{"customer":{"source_id":"ann"},"status":"` + status + `",` + body + `}`)
			o.paid, o.settled = step == 2, o.settled || step < 4
		default:
			continue
		}
		requested += fmt.Sprint(" ", step, ":", i)
		count, sum := int64(0), int64(0)
		for _, o := range orders {
			n := min(1, int64(len(o.redeemed))) // several requests redeem on one order
			if o.settled {
				n = 0
				if o.paid {
					n = 1
				}
			}
			if count += n; o.currency == "USD" {
				sum += n * o.amount
			}
		}
		w.OK(w.Customers.AwaitViews(t.Context()))
		ann, err := w.Customers.Customer(t.Context(), w.Call, "ann")
		w.OK(err)
		if got := ann.Summary.Orders; got.TotalCount != count || got.TotalAmount != sum {
			t.Fatalf("%d orders of %d, want %d of %d after%s", got.TotalCount, got.TotalAmount, count, sum, requested)
		}
	}
}
