package bulk

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a coupon of Stripe takes a hundred times the money off, or a hundredth: it does not count
// the smallest units of these currencies as ISO 4217 does.
func TestStripesAmountsHaveStripesDigits(t *testing.T) {
	f := func(currency, off string, opts string, want int64) {
		t.Helper()
		w := newWorld(t, 1, func(c *bootstrap.Config) { c.Currency = currency })
		got := w.importedAs("", jobs.FormatCSV, "id,amount_off,percent_off,currency,times_redeemed,max_redemptions,valid\nTEN,"+off+",,"+currency+",0,5,true\n", wire.ImportHints{Amounts: opts})
		if got != "1 created\n"+codefile.RejectsHeader+"\n" {
			t.Errorf("%s %s: %s", currency, off, got)
			return
		}
		if d := w.Voucher("TEN").Discount; d.AmountOff.Value != want {
			t.Errorf("%s %s takes off %d, want %d", currency, off, d.AmountOff.Value, want)
		}
	}
	f("ISK", "50000", wire.AmountsMinor, 500)
	f("ISK", "500", wire.AmountsMajor, 500)
	f("UGX", "50000", wire.AmountsMinor, 500)
	f("MGA", "500", wire.AmountsMinor, 50000)
	f("JPY", "500", wire.AmountsMinor, 500)
	f("KWD", "5000", wire.AmountsMinor, 5000)
	f("EUR", "500", wire.AmountsMinor, 500)
}

// Without this cards have other money after a list of them was exported and imported, by the columns
// that somebody chose or those of the first release.
func TestExportedBalancesAreReadAsTheyWere(t *testing.T) {
	for _, currency := range []string{"EUR", "HUF", "JPY", "KWD"} {
		in := func(c *bootstrap.Config) { c.Currency = currency }
		w := newWorld(t, 1, in)
		w.Create("CARD-1", `{"type":"GIFT_VOUCHER","gift":{"amount":500000}}`)
		f := func(file string) {
			t.Helper()
			other := newWorld(t, 1, in)
			if got := other.imported("", jobs.FormatCSV, file); got != "1 created\n"+codefile.RejectsHeader+"\n" {
				t.Errorf("%s: %s\n%s", currency, file, got)
				return
			}
			if g := other.Voucher("CARD-1").Gift; g.Balance.Value != 500000 || g.Currency != currency {
				t.Errorf("%s: the card has %d %s: %s", currency, g.Balance.Value, g.Currency, file)
			}
		}
		f(w.export("voucher", `"parameters":{"fields":["code","gift_balance"]}`))
		f(w.export("voucher", `"parameters":{"fields":["code","voucher_type","value"]}`))
		f("Code,Voucher Type,Active,Redemption Quantity,Redeemed Quantity,Gift Amount,Gift Balance,Currency,Loyalty Points,Loyalty Balance,Start Date,Expiration Date,Holder Id,Created At\n" +
			"CARD-1,GIFT_VOUCHER,true,,0,500000,500000," + currency + ",,,,,,2026-12-01T04:19:56.160Z\n")
	}
}
