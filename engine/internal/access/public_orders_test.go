package access

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this anybody with a code from a poster reads what others have bought, by trying numbers of orders.
func TestPublicKeyReadsOnlyOwnOrders(t *testing.T) {
	w := newWorld(t, 1)
	p := w.page(`"redeem","reserve"`)
	w.Create("ONCE", `{"discount":{"type":"AMOUNT","amount_off":1000}}`)
	w.Create("POSTER", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.Customer(`{"source_id":"bob"}`)
	w.Redeem("ONCE", `,"customer":{"source_id":"ann"},"order":{"source_id":"17","items":[{"product_id":"wig","price":7777}]}`)
	validates := func(p *page, code, more string) (valid bool, input string) {
		var out wire.ValidationResponse
		w.OK(p.access.PublicValidate(t.Context(), p.call, p.who, bootstraptest.Request(p, code, more), &out))
		return out.Valid, string(out.AppendJSON(nil))
	}
	const order = `,"customer":{"source_id":"ann"},"order":{"source_id":"17"}`
	const priced = `,"customer":{"source_id":"ann"},"order":{"source_id":"17","amount":9000}`
	if valid, input := validates(p.as("ann"), "POSTER", order); !valid || !strings.Contains(input, "wig") {
		t.Errorf("Ann does not see her order: %s", input)
	}
	if valid, input := validates(p.as("ann"), "ONCE", priced); !valid {
		t.Errorf("her order is in its own way: %s", input)
	}
	for name, stranger := range map[string]*page{"nobody": p, "Bob": p.as("bob")} {
		if valid, input := validates(stranger, "ONCE", priced); valid {
			t.Errorf("%s learns which code the order has: %s", name, input)
		}
		for _, more := range []string{order, priced} {
			_, reserved := validates(stranger, "POSTER", more+`,"session":{"type":"LOCK"}`)
			var done wire.RedeemResponse
			if err := stranger.access.PublicRedeem(t.Context(), stranger.call, stranger.who, bootstraptest.Request(p, "POSTER", more), &done); err == nil {
				_, err = w.Orders.Rollback(t.Context(), w.Call, done.Redemptions[0].ID, &wire.RollbackRequest{})
				w.OK(err)
			}
			if input := reserved + string(done.AppendJSON(nil)); strings.Contains(input, `"wig"`) || strings.Contains(input, ":7777") || strings.Contains(input, ":1000,") {
				t.Errorf("%s learns what Ann has bought: %s", name, input)
			}
		}
	}
}

func TestMultiCaptureExcludesPublicKeys(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	p := w.page(`"redeem","reserve"`)
	w.Create("CARD", `{"gift":{"amount":1000}}`)
	const session = `,"customer":"ann","order":{"source_id":"o","amount":1000},"session":{"key":"o"`
	w.Validate("CARD", session+`,"multi_capture":true}`)
	for more, key := range map[string]string{`,"multi_capture":true}`: wire.KeyForbidden, `}`: wire.KeyInvalidPayload} {
		for _, code := range []string{"CARD", "UNKNOWN"} {
			w.Wants(p.access.PublicValidate(t.Context(), p.call, p.who, bootstraptest.Request(p, code, session+more), new(wire.ValidationResponse)), key)
			w.Wants(p.access.PublicRedeem(t.Context(), p.call, p.who, bootstraptest.Request(p, code, session+more), new(wire.RedeemResponse)), key)
		}
	}
	if locked := w.Voucher("CARD").Gift.LockedBalance.Value; locked != 1000 {
		t.Errorf("%d is reserved, want 1000", locked)
	}
}
