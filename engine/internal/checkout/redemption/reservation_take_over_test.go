package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// inCart is the rest of a request of a customer, for an order of 60.00. more are fields of the session.
func inCart(customer, key, more string) string {
	return `,"customer":{"source_id":"` + customer + `"},"order":{"amount":6000},"session":{"type":"LOCK","key":"` + key + `"` + more + `}`
}

const paying = `,"paying":true`

// reserves validates with a session, and wants a refusal, or none.
func (w *world) reserves(code, cart, want string) *wire.ValidationResponse {
	w.Helper()
	v, got := w.Validate(code, cart), ""
	if reason := v.Redeemables[0].Result.Error; reason != nil {
		got = reason.Key
	}
	if got != want {
		w.Errorf("%s%s: %q, want %q", code, cart, got, want)
	}
	return v
}

// Without this her phone locks her laptop out, or a cart loses its code while she pays for it.
func TestANewerCartTakesTheReservationOver(t *testing.T) {
	w := newWorld(t, 1)
	const locked = wire.KeyLockedBySession
	w.Create("ONCE", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.Create("OTHER", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	if v := w.validateAll(naming("ONCE", "OTHER"), inCart("ann", "phone", "")[1:]); !v.Valid {
		t.Fatal(jsonOf(t, v))
	}
	w.reserves("ONCE", inCart("bob", "bob", ""), locked)
	if v := w.validateAll(naming("ONCE", "NONE"), inCart("ann", "refused", "")[1:]); v.Valid {
		t.Fatal(jsonOf(t, v))
	}
	w.OK(w.Redemption.EndSession(t.Context(), w.Call, "refused"))
	w.reserves("ONCE", inCart("bob", "bob", ""), locked) // a cart that is refused has taken nothing

	w.reserves("ONCE", inCart("ann", "laptop", paying), "")
	w.reserves("OTHER", inCart("bob", "bob", ""), locked) // the phone keeps what was in nobody's way
	w.reserves("ONCE", inCart("ann", "phone", ""), locked)
	_, err := w.Core.Shards[0].Log.Snapshot(t.Context())
	w.OK(err)
	w.reopen()
	w.reserves("ONCE", inCart("ann", "phone", ""), locked)
	_, err = w.Try("", "ONCE", inCart("ann", "phone", ""))
	w.Wants(err, locked)

	w.reserves("ONCE", inCart("ann", "laptop", ""), "") // the payment has failed
	w.Redeem("ONCE", inCart("ann", "phone", ""))
	w.reserves("ONCE", inCart("ann", "laptop", ""), wire.KeyQuantityExceeded)
	if n := w.Voucher("ONCE").Redemption; n.RedeemedQuantity != 1 || n.LockedQuantity.Or(0) != 0 {
		t.Errorf("%s", jsonOf(t, n))
	}
}

// Without this her card pays only what her other cart has left, and a second code of a campaign for one use is locked.
func TestCardsAndLimitsAreTakenOver(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	w.reserves("CARD", inCart("ann", "phone", "")+paidBy(3000), "")
	w.reserves("CARD", inCart("bob", "bob", "")+paidBy(500), "")
	w.reserves("CARD", inCart("ann", "laptop", "")+paidBy(1000), "")
	if v := w.reserves("CARD", inCart("ann", "laptop", ""), ""); v.Order.TotalAmount != 1500 || w.Voucher("CARD").Gift.LockedBalance.Value != 5000 {
		t.Errorf("%s", jsonOf(t, v))
	}

	w.TenPercent("each", `,"limits":[{"scope":"per_customer_per_campaign","redemptions":1}]`, "")
	w.Add("each", "ONE", `{}`)
	w.Add("each", "TWO", `{}`)
	w.reserves("ONE", inCart("cem", "cem-phone", ""), "")
	w.reserves("TWO", inCart("cem", "cem-laptop", ""), "")
	w.reserves("ONE", inCart("dan", "dan", ""), "")
}

// Without this whoever knows her address takes her reservation, and checkouts of older projects lose theirs while they pay.
func TestTakeoverRestrictions(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("open", `,"public_codes":true`, "")
	w.Add("open", "ONCE", `{}`)
	server := w.Call
	page := func(proven coupon.ID) {
		w.Call = server
		core.CallerState(&w.Call.Caller).Shopper = &core.CheckedShopper{Customer: proven}
	}
	page(coupon.ID{})
	w.reserves("ONCE", inCart("ann", "claimed", paying), "")
	w.Call = server
	w.reserves("ONCE", inCart("ann", "phone", ""), "")
	ann, _ := w.Core.Secret.ParseID(coupon.PrefixCustomer, w.Customer(`{"source_id":"ann"}`).ID)
	page(coupon.ID{})
	w.reserves("ONCE", inCart("ann", "claimed", ""), wire.KeyLockedBySession)
	page(ann)
	w.reserves("ONCE", inCart("ann", "signed in", ""), "")
}

// Without this a cart that was deleted keeps the last use of a promotion, which no code names.
func TestEndSessionReleasesEverything(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("ONCE", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	sale := w.Campaign(`{"name":"sale","campaign_type":"PROMOTION","limits":[{"scope":"per_campaign","redemptions":1}]}`)
	tier, err := w.Campaigns.CreatePromotionTier(t.Context(), w.Call, sale.ID, bootstraptest.Decode[wire.PromotionTierCreate](w, `{"name":"one","action":{"discount":{"type":"AMOUNT","amount_off":100}}}`))
	w.OK(err)
	both := `"redeemables":[{"object":"voucher","id":"ONCE"},{"object":"promotion_tier","id":"` + tier.ID + `"}]`
	if !w.validateAll(both, inCart("ann", "ann", paying)[1:]).Valid || w.validateAll(both, inCart("bob", "bob", "")[1:]).Valid {
		t.Fatal("nothing is reserved")
	}
	for range 2 {
		w.OK(w.Redemption.EndSession(t.Context(), w.Call, "ann"))
	}
	if v := w.validateAll(both, inCart("bob", "bob", "")[1:]); !v.Valid {
		t.Errorf("%s", jsonOf(t, v))
	}
}
