package vouchers_test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this an answer promises a code that nobody can redeem: its year was mistyped, or its campaign
// is over, which a later end of the code does not change.
func TestUnredeemableCodeNotices(t *testing.T) {
	w := newWorld(t, 1)
	says := func(what string, got []string, want ...string) {
		t.Helper()
		all := strings.Join(got, " ")
		if len(got) != len(want) {
			t.Errorf("%s: %q", what, got)
		}
		for _, part := range want {
			if !strings.Contains(all, part) {
				t.Errorf("%s: %q, want %q", what, got, part)
			}
		}
	}
	const percent = `{"discount":{"type":"PERCENT","percent_off":5}`
	says("made with an end that is past", w.Create("OLD", percent+`,"expiration_date":"2001-01-01T00:00:00Z"}`).Notices, "The code expired at 2001-01-01T00:00:00.000Z")
	says("made as usual", w.Create("NEW", percent+`,"expiration_date":"2098-01-01T00:00:00Z"}`).Notices)
	w.TenPercent("Sale", "", "")
	w.Add("Sale", "OF", `{}`)
	change := func(body string) []string {
		t.Helper()
		out, err := w.Campaigns.UpdateCampaign(t.Context(), w.Call, "Sale", bootstraptest.Decode[wire.CampaignUpdate](t, body))
		w.OK(err)
		return out.Notices
	}
	update := func(code, body string) []string {
		t.Helper()
		out, err := w.update(code, body)
		w.OK(err)
		return out.Notices
	}
	says("a campaign that goes on", change(`{"expiration_date":"2097-01-01T00:00:00Z"}`))
	says("a code that outlives its campaign", update("OF", `{"expiration_date":"2098-01-01T00:00:00Z"}`), "The campaign ends at 2097-01-01T00:00:00.000Z, and this code expires with it")
	says("a campaign that is over", change(`{"expiration_date":"2001-01-01T00:00:00Z"}`), "The campaign ended at 2001-01-01")
	says("a campaign that is over is described", change(`{"description":"x"}`))
	says("more uses of a campaign that is over", update("OF", `{"redemption":{"quantity":7}}`), "The campaign ended at 2001-01-01")
	says("metadata", update("OF", `{"metadata":{"a":1}}`))
	_, err := w.Campaigns.SetCampaignEnabled(t.Context(), w.Call, "Sale", false)
	w.OK(err)
	off, err := w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, "OF", false)
	w.OK(err)
	says("switched off", off.Notices)
	on, err := w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, "OF", true)
	w.OK(err)
	says("switched on in a campaign that is off", on.Notices, "The campaign ended at", "The campaign is disabled")
	on, err = w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, "OLD", true)
	w.OK(err)
	says("enabled after it expired", on.Notices, "The code expired at")
	says("a later end", update("OLD", `{"expiration_date":null}`))
	w.Redeem("OLD", `,"order":{"amount":1000}`)
	const taken = "The code was redeemed once and can be redeemed only once"
	says("a later end of a code that is used up", update("OLD", `{"expiration_date":"2098-01-01T00:00:00Z"}`), taken)
	on, err = w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, "OLD", true)
	w.OK(err)
	says("switched on when it is used up", on.Notices, taken)
	says("switched off with a limit that is reached", update("OLD", `{"active":false,"redemption":{"quantity":1}}`))
}

// Without this money goes onto cards that nobody can spend from, and the till says nothing.
func TestMoneyThatCannotBeSpent(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":500},"holder_only":true}}`)
	w.Add("Cards", "ITS-CAMPAIGN", `{}`)
	w.Create("ONCE", `{"type":"GIFT_VOUCHER","gift":{"amount":500},"redemption":{"quantity":1}}`)
	w.Create("NOBODYS", `{"type":"GIFT_VOUCHER","gift":{"amount":500},"holder_only":true}`)
	w.Create("ANNS", `{"type":"GIFT_VOUCHER","gift":{"amount":500},"holder_only":true,"holder_id":"ann"}`)
	for _, step := range [...]struct{ code, want string }{
		{"ONCE", ""},
		{"NOBODYS", "it is restricted to its owner but has none. It becomes available once it is assigned to a customer"},
		{"ITS-CAMPAIGN", "it is restricted to its owner but has none. It becomes available once it is assigned to a customer"},
		{"ANNS", ""},
	} {
		got, err := w.Vouchers.ChangeBalance(t.Context(), w.Call, step.code, &wire.BalanceChange{Amount: wire.Some[int64](100)})
		if w.OK(err); !strings.Contains(got.Notice, step.want) || (got.Notice == "") != (step.want == "") {
			t.Errorf("%s: %q", step.code, got.Notice)
		}
	}
	w.Redeem("ONCE", `,"order":{"amount":100}`)
	got, err := w.Vouchers.ChangeBalance(t.Context(), w.Call, "ONCE", &wire.BalanceChange{Amount: wire.Some[int64](100)})
	if w.OK(err); !strings.Contains(got.Notice, "it was redeemed once and can be redeemed only once. It becomes available once its limit is raised") {
		t.Errorf("%q", got.Notice)
	}
}

// Without this somebody who takes too much off a card is told that the amount is not valid, and not
// what is there; or money that is put on a card seems to be free although its campaign is over.
func TestBalanceMessages(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":500}},"expiration_date":"2001-01-01T00:00:00Z"}`)
	w.Add("Cards", "CARD", `{}`)
	change := func(amount int64) (*wire.BalanceResponse, error) {
		return w.Vouchers.ChangeBalance(t.Context(), w.Call, "CARD", &wire.BalanceChange{Amount: wire.Some(amount)})
	}
	_, err := change(-501)
	w.Wants(err, wire.KeyInvalidAmount)
	if !strings.Contains(err.Error(), "The card has 5.00 ") {
		t.Error(err)
	}
	got, err := change(100)
	if w.OK(err); !strings.Contains(got.Notice, "its campaign ended at 2001-01-01T00:00:00.000Z. It becomes available once the campaign is extended") {
		t.Errorf("%q", got.Notice)
	}
}
