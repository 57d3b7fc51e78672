package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestOrderPlacedAgainHasItsNewCart(t *testing.T) {
	reopen := func(w *world) {
		w.writeOrder(`{"source_id":"1","status":"CANCELED"}`)
		w.writeOrder(`{"source_id":"1","status":"CREATED"}`)
	}
	rollBack := func(w *world) {
		_, err := w.orders.RollBackOrder(w.t.Context(), w.c, "1", &wire.RollbackRequest{})
		w.ok(err)
	}

	const bob = `,"customer":{"source_id":"bob"}`

	for name, c := range map[string]struct {
		customer, firstStatus, secondStatus string
		undo                                func(*world)
		mugs, total                         int64
	}{
		"reopened with fewer goods":    {bob, "CREATED", "CREATED", reopen, 2, 1800},
		"reopened with more goods":     {bob, "PAID", "PAID", reopen, 4, 3600},
		"reopened by a guest":          {"", "PAID", "CREATED", reopen, 2, 1800},
		"rolled back with fewer goods": {bob, "PAID", "PAID", rollBack, 2, 1800},
		"rolled back with more goods":  {bob, "PAID", "CREATED", rollBack, 4, 3600},
		"rolled back by a guest":       {"", "PAID", "PAID", rollBack, 4, 3600},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)

			place := func(status string, mugs int64) int64 {
				order := fmt.Sprintf(`,"order":{"source_id":"1","status":%q,"items":[{"product_id":"mug","quantity":%d,"price":1000}]}`, status, mugs)

				return w.redeemStack("TEN", c.customer+order).Order.TotalAmount
			}

			place(c.firstStatus, 3)
			c.undo(w)

			same(t, "total_amount of the response", place(c.secondStatus, c.mugs), c.total)
			same(t, "total_amount of the order", w.order("1").TotalAmount, c.total)

			w.writeOrder(`{"source_id":"1","status":"PAID"}`)
			w.wantCancellation(c.total)
		})
	}
}
