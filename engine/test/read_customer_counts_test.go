package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it a customer who used two codes on one order has ordered twice, and one whose
// payment failed has paid.
func TestOrdersOfACustomerAreCountedOnce(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	for _, code := range []string{"A", "B", "C"} {
		w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	}
	const ann = `,"customer":{"source_id":"ann"}`
	const order = ann + `,"order":{"amount":1000,"source_id":"o-1"}`
	f := func(orders, amount, last, redemptions, back int64) {
		t.Helper()
		w.ok(w.domain.Views.WaitFor(ctx, 0, w.core.Shards[0].State.LastSeq()))
		got, err := w.customers.Customer(ctx, w.c, "ann")
		w.ok(err)
		o, r := &got.Summary.Orders, &got.Summary.Redemptions
		if o.TotalCount != orders || o.TotalAmount != amount || r.TotalRedeemed != redemptions || r.TotalRolledBack != back {
			t.Errorf("%+v %+v, want %d orders of %d, %d redemptions and %d given back", o, r, orders, amount, redemptions, back)
		}
		if o.LastOrderAmount != last || (o.LastOrderDate == 0) != (orders == 0) || got.Summary.AsOf == 0 {
			t.Errorf("the last order was of %d at %d, want %d", o.LastOrderAmount, o.LastOrderDate, last)
		}
		if orders > 0 && o.AverageAmount != amount/orders {
			t.Errorf("an average of %d", o.AverageAmount)
		}
	}
	giveBack := func(id string) {
		t.Helper()
		_, err := w.orders.Rollbacks(ctx, w.c, id, &wire.RollbackRequest{})
		w.ok(err)
	}
	all := w.redeemStack("A B C", order)
	f(1, 1000, 1000, 3, 0)
	giveBack(all.Redemptions[1].ID)
	f(1, 1000, 1000, 3, 1)
	giveBack(all.Parent.ID)
	f(0, 0, 0, 3, 3)
	w.redeemStack("A B", order)
	f(1, 1000, 1000, 5, 3)
	one := w.shop().Redeem("C", ann+`,"order":{"amount":500}`)
	w.shop().Redeem("C", ann) // on no order
	f(2, 1500, 500, 7, 3)

	// Views that are built again read the same, also where the records are long archived.
	w.advance(2 * day)
	w.shop().Redeem("C", "")
	w.archiveAll()
	if w.archivedRecords() == 0 {
		t.Fatal("nothing was archived")
	}
	w.ok(w.Close())
	w.ok(w.fs.RemoveAll(w.fs.PathJoin(w.cfg.Dir, "views")))
	w.Engine = open(t, w.fs, func(c *Config) { c.Clock = w.clock })
	w.c = w.campaigns.Default()
	f(2, 1500, 500, 7, 3)
	giveBack(one.ID)
	f(1, 1000, 1000, 7, 4)
}
