package test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a checkout is promised a code for longer than anybody can redeem it.
func TestReservationExpiresWithCode(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("SOON", `{"discount":{"type":"AMOUNT","amount_off":100},"expiration_date":"2027-01-15T08:00:30Z"}`)
	w.shop().Create("LONG", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.shop().TenPercent("Soon", `,"expiration_date":"2027-01-15T08:00:20Z"`, "")
	w.shop().Add("Soon", "SOONER", `{}`)
	for codes, seconds := range map[string]int64{"LONG": 60, "SOON": 30, "LONG SOON": 30, "LONG SOONER SOON": 20} {
		v := w.validateStack(codes, lock("cart", 60))
		if !v.Valid || v.Session == nil || v.Session.TTL != seconds || int64(v.Session.ExpiresAt) != epoch+seconds*1000 {
			t.Errorf("%s: %s", codes, v.AppendJSON(nil))
		}
	}
}

// Without this a customer pays for money that nobody can spend.
func TestMoneyOnACardThatCannotBeSpent(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500},"expiration_date":"2027-01-15T08:00:10Z"}`)
	f := func(amount, says string) {
		t.Helper()
		out, err := w.vouchers.ChangeBalance(t.Context(), w.c, "CARD", bootstraptest.Decode[wire.BalanceChange](t, `{"amount":`+amount+`}`))
		w.ok(err)
		if got := out.Notice; (says == "") != (got == "") || !strings.Contains(got, says) {
			t.Errorf("%s: %q, want %q", amount, got, says)
		}
	}
	f("100", "")
	w.advance(10_000)
	f("100", "expired at 2027-01-15T08:00:10")
	f("-100", "")
	_, err := w.vouchers.SetVoucherEnabled(t.Context(), w.c, "CARD", false)
	w.ok(err)
	f("100", "disabled")
}
