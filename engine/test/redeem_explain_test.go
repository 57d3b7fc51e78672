package test

import (
	"context"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it support could not say which of several codes, and which of several limits,
// keeps an order out; or asking would take something.
func TestExplainNamesTheLimit(t *testing.T) {
	w := newWorld(t, 1)
	w.limited("Sale", `{"scope":"per_campaign","period":"day","discount_amount":250},{"scope":"per_customer_per_campaign","redemptions":2}`, "")
	w.shop().Add("Sale", "A", `{}`)
	w.shop().Add("Sale", "B", `{}`)
	ann := anOrder + `,"customer":{"source_id":"ann"}`
	w.shop().Redeem("A", ann)
	out, err := w.redemption.Explain(context.Background(), w.c, stack(t, "A B", ann))
	w.ok(err)
	if out.Valid || out.Code != "B" || len(out.Redeemables) != 2 || !out.Redeemables[0].Valid {
		t.Fatalf("%+v", out)
	}
	consents := ""
	for _, c := range out.Redeemables[1].Checks {
		if !c.Passed.Value {
			consents += fmt.Sprint(c.Name, ": ", c.Actual, ", ", c.Wanted, "; ")
		}
	}
	const want = "budget_exceeded_per_campaign_day: 200 taken, at most 250 with 100 more; " +
		"quantity_exceeded_per_customer_per_campaign: 2 used, fewer than 2; "
	if consents != want || out.Key != wire.KeyQuantityExceeded {
		t.Errorf("%s: %s\nwant %s", out.Key, consents, want)
	}
	// Tomorrow there is another budget, and still only one use for her.
	tomorrow := fmt.Sprintf(`,"now":%q`, instant(epoch+day))
	if v := w.validateStack("A", ann+tomorrow); !v.Valid {
		t.Errorf("%s", v.AppendJSON(nil))
	}
	if v := w.validateStack("A B", ann+tomorrow); v.Valid || v.Redeemables[1].Result.Error.LimitScope != wire.ScopePerCustomerPerCampaign {
		t.Errorf("%s", v.AppendJSON(nil))
	}
	if w.used("A") != 1 || w.used("B") != 0 {
		t.Error("asking took something")
	}
}
