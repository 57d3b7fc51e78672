package bulk

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
)

// Without this a list as people write it gives back what was spent, takes off where a card should pay, or opens to
// everybody what was meant for some.
func TestShopFileFormats(t *testing.T) {
	w := newWorld(t, 1)
	for _, c := range [][2]string{
		{"code,discount,redeemed_amount\nRA-1,$50,$50\n", "an amount spent"},
		{"code,discount,applies to\nAP-1,10%,shoes\n", "may affect the code's limits"},
		{"code,discount,conditions\nCO-1,10%,from 100 EUR\n", "may affect the code's limits"},
		{"code,discount,limit\nQU-1,10%,?\n", "limit is"},
		{"code,discount,minimum_order_amount\nEU-1,5 EUR,20 EUR\n", "USD, the currency of order conditions"},
		{"code,discount\n\"=HYPERLINK(\"\"http://x\"\",\"\"y\"\")\",10%\n", "formula"},
	} {
		if got := w.imported("", jobs.FormatCSV, c[0]); !strings.Contains(got, c[1]) || strings.HasPrefix(got, "1 created") {
			t.Errorf("%q: %s, want %q", c[0], got, c[1])
		}
	}
	for _, file := range []string{
		"code,discount\nPC-1,10 percent\nPC-2,10 Prozent\nPC-3,10 pour cent\nPC-4,10 pct\n",
		"Gift card,Value,Expires\nGE-100,$50,2199-01-02\nGE-101,$50,2199-01-02\nGE-102,$50,\nGE-103,$12.50,\n",
		"Geschenkkarte;Guthaben;gültig von;eingelöst am\nGK-1;50,00 €;;\nGK-2;50,00 €;01.02.2026;\nGK-3;20,00 €;;02.02.2026\nGK-4;20,00 €;;\n",
	} {
		if got := w.imported("", jobs.FormatCSV, file); !strings.HasPrefix(got, "4 created") {
			t.Errorf("%q: %s", file, got)
		}
	}
	if got := w.imported("", jobs.FormatCSV, "code,discount,paused\nPA-1,10%,x\n"); !strings.HasPrefix(got, "1 created") || w.Voucher("PA-1").Active {
		t.Errorf("a code that is paused works, or: %s", got)
	}
	if got := w.imported("", jobs.FormatCSV, "code,gift_amount\nwxyz wxyz wxyz 9k2p,$20\nFREE SHIP CODE,$20\n"); !strings.HasPrefix(got, "2 created") {
		t.Error(got)
	}
	for _, typed := range []string{"wxyzwxyzwxyz9k2p", "WXYZ WXYZ WXYZ 9K2P", "free ship code"} {
		w.Voucher(typed)
	}
	if got := w.imported("", jobs.FormatCSV, "code,discount,used,left\nLE-1,10%,3,7\n"); !strings.HasPrefix(got, "1 created") || w.Voucher("LE-1").Redemption.RedeemedQuantity != 3 || w.Voucher("LE-1").Redemption.Quantity.Or(0) != 10 {
		t.Error(got)
	}
	if v := w.Voucher("PC-3"); v.Discount == nil || v.Discount.PercentOff.Or(0) != 1000 {
		t.Errorf("%+v", v.Discount)
	}
	if v := w.Voucher("GE-103"); v.Gift == nil || v.Gift.Balance.Or(0) != 1250 {
		t.Errorf("%+v %+v", v.Gift, v.Discount)
	}
}
