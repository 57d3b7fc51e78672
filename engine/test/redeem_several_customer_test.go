package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it an order that may leave codes out asks the log again and again for one that
// its customer has used meanwhile, and is told that the node is unavailable.
func TestAnOrderLeavesOutWhatItsNewCustomerUsedMeanwhile(t *testing.T) {
	w := newWorld(t, 1)
	w.once(1, "ONCE")
	w.shop().Create("OTHER", `{"discount":{"type":"AMOUNT","amount_off":10},"redemption":{"quantity":null}}`)
	const ann = `,"customer":{"source_id":"ann"}`
	o := w.inFlight("k", "ONCE OTHER", someOf+ann)
	w.shop().Redeem("ONCE", ann)
	reply, err := o.Run(context.Background())
	w.ok(err)
	var out wire.RedeemResponse
	w.ok(o.Answer(&reply, &out))
	if len(out.Redemptions) != 1 || len(out.Inapplicable) != 1 || out.Inapplicable[0].ID != "ONCE" {
		t.Errorf("%s", out.AppendJSON(nil))
	}
}

// Without it a validation of several codes, or of one that its campaign limits, promises
// to an account what the same customer has used as a guest.
func TestGuestsCountInOrders(t *testing.T) {
	w := newWorld(t, 1)
	w.once(1, "A", "B")
	w.shop().Add(w.limited("Campaign", `{"scope":"per_customer_per_campaign","redemptions":1}`, ""), "C", `{}`)
	guest, account := customer(`"email":"ann@x.de"`), customer(`"source_id":"ann","email":"ann@x.de"`)
	w.shop().Redeem("A", customer(`"source_id":"ann"`))
	w.shop().Redeem("B", guest)
	w.shop().Redeem("C", guest+`,"order":{"amount":1000}`)
	w.shop().Create("FREE", `{"discount":{"type":"AMOUNT","amount_off":10},"redemption":{"quantity":null}}`)
	for _, code := range []string{"A", "B", "C"} {
		v := w.validateStack("FREE "+code, `,"order":{"amount":1000}`+account)
		if e := v.Redeemables[1].Result.Error; v.Valid || e == nil || e.Key != wire.KeyQuantityExceeded {
			t.Errorf("%s: %s", code, v.AppendJSON(nil))
		}
	}
	w.shop().Declined("C", account+`,"order":{"amount":1000}`, wire.KeyQuantityExceeded)
}
