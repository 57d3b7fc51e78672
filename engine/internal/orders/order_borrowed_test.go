package orders_test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestBorrowedOrderHasNothingOfAnEarlierOne(t *testing.T) {
	w := newCheckoutWorld(t)

	for round := range 4 {
		discounted, plain := fmt.Sprint("discounted-", round), fmt.Sprint("plain-", round)
		w.redeem(discounted, "ITEMS", "TEN", "CARD")
		w.PutOrder(fmt.Sprintf(`{"source_id":%q,"items":[{"source_id":"tea","quantity":1,"price":300}]}`, plain))

		for _, order := range []string{discounted, plain} {
			paid := &wire.OrderPut{Order: wire.Order{Status: wire.OrderPaid}}

			borrowed, err := w.Orders.UpdateOrderBorrowed(t.Context(), w.Keyed("paid "+order), order, paid)
			w.OK(err)

			got := w.json(borrowed.Order, nil)
			borrowed.Release()

			if want := w.json(w.markPaid(order)); got != want {
				t.Errorf("%s = %s, want %s", order, got, want)
			}
		}
	}
}
