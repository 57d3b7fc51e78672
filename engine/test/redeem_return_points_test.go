package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Points paid nothing for the goods, so none come back with them; and the refund is in the
// currency of the order, which the card does not have.
func TestReturnsOfOrdersWithPoints(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("P", `{"type":"LOYALTY_CARD","loyalty_card":{"points":500}}`)
	w.shop().Create("Q", `{"type":"LOYALTY_CARD","loyalty_card":{"points":500}}`)
	for _, codes := range []string{"P 100", "P 100 Q 50"} {
		sold := w.spend(codes, wardrobe[:len(wardrobe)-1]+`,"currency":"EUR"}`)
		for i, policy := range []string{wire.PolicyKeep, wire.PolicyRecompute} {
			out, err := w.orders.Return(ctx, w.c, sold.Redemptions[0].ID, goodsOf("shirt", 1, policy))
			w.ok(err)
			if out.Currency != "EUR" || out.Amount != 2000 || out.RefundableAmount != 8000-2000*int64(i) || len(out.Redemptions) != 0 {
				t.Errorf("%s, %s: %+v", codes, policy, out)
			}
		}
	}
	w.ledger("P", 300)
	w.ledger("Q", 450)
}
