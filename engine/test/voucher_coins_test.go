package test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it: support writes 50 for fifty forints, and the customer gets half of one.
func TestFractionalAmountsAreReported(t *testing.T) {
	w := newWorld(t, 1)
	for amount, told := range map[string]bool{"50": true, "123456": true, "500000": false} {
		card := w.shop().Create("NEW"+amount, `{"type":"GIFT_VOUCHER","gift":{"amount":`+amount+`,"currency":"HUF"}}`)
		if got := strings.Contains(strings.Join(card.Notices, " "), "minor units: "+amount+" is "); got != told {
			t.Errorf("a card with %s: %q", amount, card.Notices)
		}
	}
	w.shop().Create("EURO", `{"type":"GIFT_VOUCHER","gift":{"amount":1000,"currency":"EUR"}}`)
	for _, c := range []struct {
		card   string
		amount int64
		notice string
	}{
		{"NEW500000", 50, "Amounts are in minor units: 50 is 0.50 HUF, and the smallest payable amount is 1.00."},
		{"NEW500000", 5000, ""},
		{"EURO", 50, ""},
	} {
		out, err := w.vouchers.ChangeBalance(t.Context(), w.c, c.card, &wire.BalanceChange{Amount: wire.Some(c.amount)})
		if w.ok(err); out.Notice != c.notice {
			t.Errorf("%d for %s: %q, want %q", c.amount, c.card, out.Notice, c.notice)
		}
	}
}
