package codefile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// codesOf reads a file for a campaign of a type, and returns each code with what it has, or why it is none.
func codesOf(t *testing.T, kind, file string) string {
	opts := euros()
	opts.Type = kind
	return understood(t, file, opts, func(v *wire.VoucherImport) string {
		if v.Gift != nil {
			return fmt.Sprint(v.Code, "=", v.Gift.Balance.Or(v.Gift.Amount.Value))
		}
		return v.Code
	})
}

// Without this a card whose balance nobody wrote down is as full as a new one.
func TestAnEmptyBalanceIsNoFullCard(t *testing.T) {
	is := func(kind, file, want string) {
		t.Helper()
		if got := codesOf(t, kind, file); got != want {
			t.Errorf("%q:\n got %s\nwant %s", file, got, want)
		}
	}
	const empty = "(Balance is empty: enter the remaining balance, or 0 for an empty card)"
	is(wire.VoucherGift, "Code,Balance\nA,12.50\nB,\nC,0\n", "A=1250 "+empty+" C=0")
	is("", "Code,Balance\nA,12.50\nB,\n", "A=1250 "+empty)
	is("", "Code,Gift amount,Balance\nA,50.00,12.50\nB,50.00,\n", "A=1250 "+empty)
	is(wire.VoucherGift, "Code,Balance\nA,12.50\nB,-\n", `A=1250 (Balance is "-": enter the remaining balance, or 0 for an empty card)`)
	is(wire.VoucherDiscount, "Code,Balance\nA,\n", "A")
	is("", "Code,Discount type,Value,Balance\nA,PERCENT,10,\nB,,,12.50\n", "A B=1250")
	is("", "Code,Limit,Balance\nA,5,\n", "A")
	is(wire.VoucherLoyalty, "Code,Loyalty balance\nA,5\nB,\n", "A (Loyalty balance is empty: enter the remaining balance, or 0 for an empty card)")
}

// Without this the last line of a spreadsheet is a code that everybody guesses, with the uses of all others.
func TestASumOfLimitsIsNoCode(t *testing.T) {
	is := func(kind, file, want string) {
		t.Helper()
		if got := codesOf(t, kind, file); got != want {
			t.Errorf("%q:\n got %s\nwant %s", file, got, want)
		}
	}
	const sum = "(is the total of the rows above, not a code)"
	for _, word := range strings.Fields("Total Summe Razem Totals: TOTAL") {
		is(wire.VoucherDiscount, "Code,Limit\nA,100\nB,50\n"+word+",150\n", "A B "+sum)
		is(wire.VoucherDiscount, "Code,Limit,Redeemed quantity\nA,,3\nB,,4\n"+word+",,7\n", "A B "+sum)
	}
	is(wire.VoucherDiscount, "Code,Limit,Valid until\nA,100,soon\nB,50,\nTotal,150,\n", `(Valid until is "soon", which is not a recognized date: write it like 2026-11-23, or 2026-11-23T10:00:00Z) B `+sum)
	is("", "Code,Discount type,Value,Limit\nA,PERCENT,10,100\nB,PERCENT,10,50\nTOTAL,PERCENT,20,500\n", "A B TOTAL")
	is(wire.VoucherDiscount, "Code,Limit\nRELAX,50\nBALANCE,100\n", "RELAX BALANCE")
	for _, row := range []string{"Saldo,37.50", "Open balance,37.50", "Average,18.75"} {
		is(wire.VoucherGift, "Code,Balance\nA,12.50\nB,25.00\n"+row+"\n", "A=1250 B=2500 "+sum)
	}
}

// Without this the way out of a refusal fills spent cards again, or runs what stands in a header.
func TestSuggestedFixesNeverRefillCards(t *testing.T) {
	result := func(file string, way string, want ...string) {
		t.Helper()
		got := codesOf(t, wire.VoucherGift, file)
		if !strings.HasPrefix(got, "refused") || strings.Contains(got, "--drop") != (way != "") || !strings.Contains(got, way) {
			t.Errorf("%q: %s, want the way %q", file, got, way)
		}
		for _, name := range want {
			if !strings.Contains(got, name) {
				t.Errorf("%q: %s, want %q", file, got, name)
			}
		}
	}
	result("Code,Value,Left over\nA,50.00,12.50\n", "", "gift_balance")
	result("Code,Value,Redeemed at\nA,50.00,2026-11-01\n", "", "redeemed_quantity")
	result("Code,Value,Used\nA,50.00,1\n", "", "redeemed_quantity")
	result("Code,Value,Uses left\nA,50.00,1\n", "", "redemption_quantity")
	for _, name := range []string{"Discount", "Percent off", "Amount off", "Rabatt"} {
		result("Code,"+name+"\nA,10%\n", "", "rename the column to value")
	}
	result("Code,Value,Valid over $50\nA,50.00,yes\n", "--drop 'Valid over $50'")
	result("Code,Value,Only Ann's\nA,50.00,yes\n", `--drop 'Only Ann'\''s'`)
}
