package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

const (
	tenOff  = `{"discount":{"type":"PERCENT","percent_off":10}}`
	partial = `,"options":{"application_mode":"PARTIAL"}`
)

func (w *world) uses(code string, want int64) {
	w.t.Helper()
	if got := w.shop().Voucher(code).Redemption.RedeemedQuantity; got != want {
		w.t.Errorf("%s is used %d times, want %d", code, got, want)
	}
}

// Without this a customer loses the only use of a code that made nothing cheaper.
func TestZeroDiscountIsNotConsumed(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":50000}}`)
	w.shop().Create("ALL", `{"discount":{"type":"PERCENT","percent_off":100},"redemption":{"quantity":null}}`)
	w.shop().Create("MINE", tenOff)
	for _, mode := range []string{"", partial} {
		out, err := w.tryStack("k"+mode, "ALL MINE", order100+mode)
		w.ok(err)
		for range 2 {
			if len(out.Redemptions) != 1 || len(out.Inapplicable) != 0 || len(out.Skipped) != 1 || out.Skipped[0].ID != "MINE" || out.Skipped[0].Result.Details.Key != wire.SkipNoEffect {
				t.Fatalf("%s", out.AppendJSON(nil))
			}
			out, err = w.tryStack("k"+mode, "ALL MINE", order100+mode) // the retry
			w.ok(err)
		}
		if v := w.validateStack("ALL MINE", order100+mode); !v.Valid || len(v.Skipped) != 1 || v.Order.TotalAmount != 0 {
			t.Errorf("%s", v.AppendJSON(nil))
		}
	}
	w.uses("MINE", 0)
	e := w.shop().Declined("MINE", `,"order":{"amount":0}`, wire.KeyNoEffect)
	if e.ResourceID != "MINE" || e.Details == "" {
		t.Errorf("%+v", e)
	}
	w.shop().Declined("CARD", `,"order":{"amount":0}`, wire.KeyNoEffect)
	w.shop().Create("FIXED", `{"discount":{"type":"FIXED","fixed_amount":10000}}`)
	w.shop().Declined("FIXED", order100, wire.KeyNoEffect)
	w.shop().Create("SMALL", `{"type":"GIFT_VOUCHER","gift":{"amount":50}}`)
	both := new(wire.RedeemRequest) // a card that is not needed may have less than was asked for
	w.ok(both.Decode([]byte(`{"redeemables":[{"object":"voucher","id":"CARD"},{"object":"voucher","id":"SMALL","gift":{"credits":100}}],"order":{"amount":100}}`)))
	paid := new(wire.RedeemResponse)
	if w.ok(w.Redeem(t.Context(), w.c, both, paid)); len(paid.Skipped) != 1 || paid.Skipped[0].ID != "SMALL" {
		t.Errorf("%s", paid.AppendJSON(nil))
	}
	explained, err := w.redemption.Explain(t.Context(), w.c, bootstraptest.Request(t, "MINE", `,"order":{"amount":0}`))
	w.ok(err)
	if explained.Valid || explained.Key != wire.KeyNoEffect || len(explained.Checks) == 0 {
		t.Errorf("explained as %+v", explained)
	}
	w.shop().Redeem("MINE", "") // without an order it is a promise that the shop carries out
	w.uses("MINE", 1)
	w.shop().Create("GIFT", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"sample","effect":"ADD_NEW_ITEMS"}}`)
	w.shop().Create("POINTS", `{"type":"LOYALTY_CARD","loyalty_card":{"points":100}}`)
	w.shop().Redeem("GIFT", order100)
	out := new(wire.RedeemResponse)
	req := bootstraptest.Request(t, "POINTS", order100)
	req.Redeemables[0].Reward.Points = wire.Some[int64](10)
	w.ok(w.Redeem(t.Context(), w.c, req, out))
}

// Without this a code is called useless because of money that a card no longer has.
func TestNoEffectRuleAppliesAtRedemptionTime(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	w.shop().Create("MINE", tenOff)
	late := w.inFlight("late", "CARD MINE", order100)
	w.shop().Redeem("CARD", `,"order":{"amount":4000}`)
	reply := w.land(late)
	if done, err := late.Settle(t.Context(), &reply); done || reply.Outcome != coupon.Reevaluate {
		t.Fatalf("%+v, %v", reply, err)
	}
	if _, err := late.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	w.uses("MINE", 1)
}

// Without this a project of an earlier release refuses redemptions that its shop counts on.
func TestOlderProjectsConsumeZeroDiscounts(t *testing.T) {
	w := newWorld(t, 1)
	rule := func(body string) string {
		t.Helper()
		p, err := w.access.UpdateProject(t.Context(), w.c, bootstraptest.Decode[wire.ProjectUpdate](t, body))
		w.ok(err)
		return p.StackingRules.NoEffectRule
	}
	if got := rule(`{"stacking_rules":{"redeemables_limit":5}}`); got != wire.NoEffectSkip {
		t.Errorf("a new project has %s", got)
	}
	_, err := w.core.Change(t.Context(), catalog.Header{NotAfter: w.core.NotAfter()}, // as the earlier release made it
		&catalog.UpdateProject{Project: 1, Stacking: catalog.StackingPatch{NoEffect: catalog.Clear[string]()}})
	w.ok(err)
	for _, same := range []string{`{"stacking_rules":null}`, `{"stacking_rules":{"redeemables_limit":null}}`} {
		if got := rule(same); got != wire.NoEffectRedeem {
			t.Errorf("%s makes it %s", same, got)
		}
	}
	w.shop().Create("MINE", tenOff)
	w.shop().Redeem("MINE", `,"order":{"amount":0}`)
	w.uses("MINE", 1)
	for body, want := range map[string]string{`{"stacking_rules":{"redeemables_no_effect_rule":"SKIP"}}`: wire.NoEffectSkip,
		`{"stacking_rules":{"redeemables_no_effect_rule":null}}`: wire.NoEffectSkip} {
		if got := rule(body); got != want {
			t.Errorf("%s makes it %s", body, got)
		}
	}
}

// Without this one of two equal requests, sent at the same instant, is refused while the other is
// redeemed: the log accepts what was evaluated before others used up a code that is not needed.
func TestExhaustedZeroDiscountDeclinesNothing(t *testing.T) {
	w := newWorld(t, 1)
	w.stackingRules(`{"exclusive_categories":["alone"],"joint_categories":["with all"]}`)
	const all = `"discount":{"type":"AMOUNT","amount_off":10000}`
	w.shop().Create("PLAIN", `{`+all+`,"redemption":{"quantity":null}}`)
	w.shop().Create("JOINT", `{`+all+`,"category":"with all","redemption":{"quantity":1}}`)
	w.shop().Create("ALONE", `{`+all+`,"category":"alone"}`)
	// JOINT leaves nothing to ALONE. Without that one PLAIN goes together with JOINT, and leaves nothing to it.
	only := func(key string) {
		t.Helper()
		out, err := w.tryStack(key, "PLAIN JOINT ALONE", order100)
		if w.ok(err); len(out.Redemptions) != 1 || out.Redemptions[0].Voucher.Code != "PLAIN" || len(out.Skipped) != 2 {
			t.Errorf("%s", out.AppendJSON(nil))
		}
	}
	only("before")
	w.shop().Redeem("JOINT", order100)
	only("after")
	_, err := w.tryStack("needed", "JOINT ALONE", order100)
	w.wants(err, wire.KeyQuantityExceeded)
}
