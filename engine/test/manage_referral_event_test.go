package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this who signs up because of a friend counts for nobody, for the friend each time, or for
// himself.
func TestReferralsByEvent(t *testing.T) {
	w := newWorld(t, 1)
	code := w.referral(`"conversion_event_type":"custom_event","custom_event":{"name":"signed_up"},`)
	track := func(event, identity, referral string) error {
		_, err := w.events.TrackEvent(t.Context(), w.c, bootstraptest.Decode[wire.CustomEvent](t, `{"event":"`+event+`","customer":{"source_id":"`+identity+`"},"referral":`+referral+`}`))
		return err
	}
	by := `{"code":"` + code + `"}`
	w.shop().Redeem(code, `,"customer":{"source_id":"bob"},"order":{"amount":1000}`) // the discount alone
	w.ok(track("visited", "bob", by))
	w.ok(track("signed_up", "bob", by))
	w.rewards(1, "bob", 500)
	w.ok(track("signed_up", "bob", by))
	w.ok(track("signed_up", "cat", `{"referrer_id":"ann"}`)) // when she has hers, nothing of before is to come
	w.rewards(2, "cat", 500)
	w.rewards(2, "bob", 500)

	w.wants(track("signed_up", "ann", by), wire.KeyReferrerNotPermittedToRedeem)
	w.wants(track("signed_up", "dan", `{"code":"NONE"}`), wire.KeyResourceNotFound)
	w.wants(track("signed_up", "dan", `{"referrer_id":"bob"}`), wire.KeyInvalidPayload)
	w.shop().Create("PLAIN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.wants(track("signed_up", "dan", `{"code":"PLAIN"}`), wire.KeyInvalidPayload)
	_, err := w.vouchers.SetVoucherEnabled(t.Context(), w.c, code, false)
	w.ok(err)
	w.wants(track("signed_up", "dan", by), wire.KeyVoucherDisabled)
	_, err = w.vouchers.SetVoucherEnabled(t.Context(), w.c, code, true)
	w.ok(err)
	w.ok(track("signed_up", "eve", `{"referrer_id":"ann"}`))
	w.rewards(3, "eve", 500)
	w.rewards(3, "dan")
}
