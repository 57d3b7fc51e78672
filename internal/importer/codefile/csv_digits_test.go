package codefile

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a file of a system that counts two decimals for krónur is worth a hundred times as much here.
func TestSourceCurrencyExponents(t *testing.T) {
	f := func(currency, cell, amounts string, want int64, asked string) {
		t.Helper()
		rows := csvrows.New(strings.NewReader("code,gift_balance,currency\nTEN,"+cell+","+currency+"\n"), csvrows.Options{})
		header, err := rows.Read()
		if err != nil {
			t.Fatal(err)
		}
		opts := wire.ImportReading{ImportHints: wire.ImportHints{Amounts: amounts}, Currency: currency, Type: wire.VoucherGift}
		v, err := ReadVouchers(slices.Clone(header), rows, opts, true)
		if err != nil {
			t.Fatal(err)
		}
		v.Digits(map[string]int{"ISK": 2, "MGA": 0})
		row, err := v.Read()
		if want < 0 {
			if err == nil {
				t.Errorf("%s %s is %d", cell, currency, row.Gift.Balance.Value)
			}
			return
		}
		if err != nil || row.Gift.Balance.Value != want {
			t.Errorf("%s %s: %v, want %d", cell, currency, err, want)
			return
		}
		v.Understood()
		if notes := strings.Join(v.Notes(), "; "); !strings.Contains(notes, asked) {
			t.Errorf("%s %s: %q does not say %q", cell, currency, notes, asked)
		}
	}
	f("ISK", "50000", wire.AmountsMinor, 500, "1250 is 12.50 ISK")
	f("ISK", "50050", wire.AmountsMinor, -1, "") // half a króna
	f("ISK", "500", wire.AmountsMajor, 500, "")
	f("MGA", "500", wire.AmountsMinor, 50000, "1250 is 1250.00 MGA")
	f("EUR", "500", wire.AmountsMinor, 500, "1250 is 12.50 EUR")
	f("JPY", "500", wire.AmountsMinor, 500, "")
}

// Without this a list of cards with 5000 forints each makes cards with 50, and nobody reads that before a customer pays.
func TestAssumedUnitIsReported(t *testing.T) {
	f := func(file string, opts wire.ImportReading, want string) {
		t.Helper()
		rows := csvrows.New(strings.NewReader(file), csvrows.Options{})
		header, err := rows.Read()
		if err != nil {
			t.Fatal(err)
		}
		v, err := ReadVouchers(slices.Clone(header), rows, opts, true)
		if err != nil {
			t.Fatal(err)
		}
		for bad := (*CSVError)(nil); err == nil || errors.As(err, &bad); { // 12.50 is an amount after all rows were read
			_, err = v.Read()
		}
		v.Understood()
		if got := strings.Join(v.Notes(), "; "); !errors.Is(err, io.EOF) || got != want {
			t.Errorf("%q:\n got %s, %v\nwant %s", file, got, err, want)
		}
	}
	in := func(currency, amounts string) wire.ImportReading {
		return wire.ImportReading{ImportHints: wire.ImportHints{Amounts: amounts}, Currency: currency, Type: wire.VoucherGift}
	}
	const asked = " in line 2, and is read as 50.00 HUF: the unit of amounts is ambiguous. Use --amounts major for 5000.00 HUF, or --amounts minor for 50.00 HUF"
	f("Code,Gift balance\nA,5000\nB,12000\n", in("HUF", ""), `Gift balance is "5000"`+asked)
	f("Code,Gift amount,Currency\nA,5000,HUF\n", in("EUR", ""), `Gift amount is "5000"`+asked)
	f("Code,Discount type,Value\nA,AMOUNT,5000\n", wire.ImportReading{Currency: "HUF"}, `Value is "5000"`+asked)
	f("Code,Discount type,Value,Discount amount limit\nA,PERCENT,10,5000\n", wire.ImportReading{Currency: "HUF"}, `Discount amount limit is "5000"`+asked)
	// And where it is certain, nobody is asked.
	const minor = "amounts are read in minor units: 1250 is 12.50 HUF"
	f("Code,Gift balance\nA,5000\n", in("HUF", wire.AmountsMinor), minor)
	f("Code,Gift balance (cents)\nA,5000\n", in("HUF", ""), minor)
	f("Code,Gift balance\nA,0\n", in("HUF", ""), minor)
	f("Code,Gift balance\nA,5000\nB,12.50\n", in("HUF", ""), "amounts are read in major units: 12.50 is 12.50 HUF")
	f("Code,Gift balance\nA,5000\n", in("JPY", ""), "")
	f("code,gift_balance,redeemed_quantity,created_at\nA,5000,0,2026-01-01T00:00:00Z\n", in("HUF", ""), minor)
	f("Code,Gift balance\nA,900000000000000\n", in("HUF", ""), minor) // nobody has so much
}
