package access

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a page says that it has scanned a card, learns which cards there are, or tries three PINs on each of them.
func TestPublicKeyWrongPINsCountAsGuesses(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD", `{"gift":{"amount":5000},"pin":"4711"}`)
	w.Campaign(`{"name":"open","public_codes":true,"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1}}}`)
	p := w.page("")
	ask := func(from, code, more string) string {
		t.Helper()
		p, out := p.from(from), new(wire.ValidationResponse)
		if err := p.access.PublicValidate(t.Context(), p.call, p.who, bootstraptest.Request(t, code, `,"order":{"amount":1}`+more), out); err != nil {
			return bootstraptest.KeyOf(err)
		}
		if result := out.Redeemables[0].Result; result.Error != nil {
			return result.Error.Key
		}
		return fmt.Sprint(out.Redeemables[0].Result.Gift.Balance.Value)
	}
	f := func(from, code, more, want string) {
		t.Helper()
		if got := ask(from, code, more); got != want {
			t.Fatalf("%s%s from %s: %s, want %s", code, more, from, got, want)
		}
	}
	f("192.0.2.1", "CARD", `,"scanned":true`, wire.KeyNotApplicable)
	f("192.0.2.1", "CARD", `,"pin":"4711"`, "5000")
	for i := range domain.WrongGuessesMax {
		pin := fmt.Sprintf(`,"pin":"%d"`, 1000+i)
		f("192.0.2.2", "CARD", pin, wire.KeyNotApplicable)
		f("192.0.2.3", "NO-CARD", pin, wire.KeyNotApplicable)
		f("192.0.2.4", w.Add("open", "", `{"pin":"4711"}`).Code, pin, wire.KeyWrongPIN)
	}
	for _, from := range []string{"192.0.2.2", "192.0.2.3", "192.0.2.4"} {
		f(from, "CARD", "", wire.KeyTooManyRequests)
	}
}

// Without it a customer finds her own card refused among what she can use.
func TestOwnCardIsOfferedWithoutPIN(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD", `{"gift":{"amount":5000},"pin":"4711","holder_id":"ann"}`)
	w.OK(w.Customers.AwaitViews(t.Context()))
	var req wire.QualificationRequest
	w.OK(req.Decode([]byte(`{"customer":{"source_id":"ann"},"order":{"amount":100}}`)))
	out, err := w.Qualification.Qualify(t.Context(), w.Call, &req)
	if w.OK(err); len(out.Redeemables.Data) != 1 {
		t.Errorf("%+v", out.Redeemables)
	}
}
