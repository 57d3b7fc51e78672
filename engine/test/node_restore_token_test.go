package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestTokenOutlastsARestoreFromBeforeItsQuote(t *testing.T) {
	plain := newWorld(t, 1)
	w := plain.keepIn(plain.place("kept"))
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)

	before := w.round()
	w.advance(60_000)

	const sale = `{"name":%q,"campaign_type":"PROMOTION","automatic":true,"promotion":{"tiers":[{"name":"Sale",
		"action":{"discount":{"type":"PERCENT","percent_off":%d,"effect":"APPLY_TO_ITEMS"}}}]}}`

	w.shop().Campaign(fmt.Sprintf(sale, "lost", 50))

	quote := func(customer, number string) string {
		return w.shop().Validate("TEN", fmt.Sprintf(`,"options":{"automatic_promotions":true},"session":{"paying":true},
			"customer":{"source_id":%q},"order":{"source_id":%q,"items":[{"source_id":"cap","price":1000,"quantity":2}]}`, customer, number)).QuoteToken
	}

	first, second := quote("ann", "first"), quote("ann", "second")

	// Another promotion takes the positions of the lost one.
	restored := w.restored("kept", "restored", before)
	restored.shop().Campaign(fmt.Sprintf(sale, "other", 20))

	pay := func(token string) {
		t.Helper()

		var out wire.RedeemResponse

		restored.ok(restored.redemption.Redeem(t.Context(), restored.c, &wire.RedeemRequest{QuoteToken: token}, &out))

		if !out.Paid || out.Order.TotalAmount != 900 || len(out.BeyondLimit) != 1 {
			t.Errorf("paid = %t with a total of %d and %d entries beyond a limit, want 900 and 1", out.Paid, out.Order.TotalAmount, len(out.BeyondLimit))
		}
	}

	pay(first)

	refund, err := restored.orders.ReturnFromOrder(t.Context(), restored.c, "first", bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"source_id":"cap"}]}`))
	if restored.ok(err); refund.Amount != 450 {
		t.Errorf("refund = %d, want 450", refund.Amount)
	}

	// The first payment has created the lost customer again, with another ID.
	_, err = restored.customers.DeleteCustomerPermanently(t.Context(), restored.c, "ann")
	restored.ok(err)

	pay(second)

	_, err = restored.customers.Customer(t.Context(), restored.c, "ann")
	restored.shop().Wants(err, wire.KeyNotFound)
}
