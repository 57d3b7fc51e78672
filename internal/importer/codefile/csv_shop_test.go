package codefile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a code of a printed card is not found as its owner types it, or is another one than the shop's.
func TestCodesAreStoredAsTheyAreTyped(t *testing.T) {
	code := func(v *wire.VoucherImport) string { return fmt.Sprintf("%+q", v.Code) }
	got := understood(t, "code,discount\n\u200bA-1\u00a0,10%\nA\u20112,10%\n6012 3456 7890 1234,10%\n6012\u00a03456\u00a07890,10%\n12 34,10%\nＡ-5,10%\nA B C,10%\nMAR-12,10%\n12-Mar,10%\n\"60,001\",10%\n", euros(), code)
	want := `"A-1" "A-2" "6012345678901234" "601234567890" "1234" "A-5" "A B C" "MAR-12" (has the code 12-Mar, probably converted by a spreadsheet from a value like MAR-12: ` +
		"format the column as text and re-enter the original. If the code is correct, write it in uppercase) (has the code 60,001, formatted as a number: remove the thousands separators)"
	if got != want {
		t.Errorf("got %s\nwant %s", got, want)
	}
	for cell, want := range map[string]string{"10012345.0": "remove the .0", "TEA&amp;CUP": "which contains HTML", "<b>A-1</b>": "which contains HTML", "A&B": `"A&B"`, "1.0": `"1.0"`, "<3": `"<3"`} {
		if got := understood(t, "code,discount\n"+cell+",10%\n", euros(), code); !strings.Contains(got, want) {
			t.Errorf("%s: %s, want %s", cell, got, want)
		}
	}
	if got := codeAsTyped("A-6\nA-7"); got != "A-6\nA-7" {
		t.Errorf("two codes in a cell of a workbook are one: %q", got)
	}
	const export = "code,redeemed_quantity,gift_balance,created_at\n"
	if got := understood(t, export+"A\u20112,0,500,\n12-Mar,0,500,\n", euros(), code); got != `"A\u20112" "12-Mar"` {
		t.Errorf("an export of ours is read as %s", got)
	}
}

// Without this a code that was used in part is new again.
func TestPartiallyUsedCodes(t *testing.T) {
	is := func(file, want string) {
		t.Helper()
		if got := understood(t, file, euros(), func(v *wire.VoucherImport) string {
			return fmt.Sprintf("%s:%d", v.Code, v.Redemption.RedeemedQuantity.Or(0))
		}); got != want {
			t.Errorf("%q:\n got %s\nwant %s", file, got, want)
		}
	}
	bad := func(tokens string) string {
		return fmt.Sprintf("(is marked as used (%q), but the remainder is unknown: set gift_balance or redeemed_quantity)", tokens)
	}
	is("Code,Discount,Limit,Status\nA,10%,100,partially redeemed\nB,10%,1,partly used\nC,10%,100,unused\n", bad("partially redeemed")+" "+bad("partly used")+" C:0")
	is("Code,Discount,Limit,Used,Status\nA,10%,100,40,partially redeemed\n", "A:40")
	is("Code,Discount,Once per customer,Used\nA,10%,yes,2\n", "A:2")
	is("Code,Balance,Status\nA,12.50,partially redeemed\n", "A:0")
	is("Code,Discount,Redeemed at\nA,10%,2026-11-01\nB,10%,\n", "A:1 B:0")
	is("Code,Discount,Limit,Redeemed at\nA,10%,5,01.11.2026\nB,10%,5,\n", bad("01.11.2026")+" B:0")
	is("Code,Balance,Redeemed at\nA,12.50,2026-11-01\n", "A:0")
	for _, name := range []string{"Eingelöst am", "Verwendet am", "Last used", "Felhasználás dátuma", "Dernière utilisation"} {
		is("Code,Discount,"+name+"\nA,10%,01.11.2026\nB,10%,\nC,10%,-\n", "A:1 B:0 C:0")
		is("Code,Discount,Limit,"+name+"\nA,10%,unlimited,01.11.2026\n", "A:0")
		is("Code,Gift amount,"+name+"\nA,€25.00,01.11.2026\nB,€25.00,\n", bad("01.11.2026")+" B:0")
		is("Code,Balance,"+name+"\nA,12.50,01.11.2026\n", "A:0")
	}
}

// Without this a shop's own columns are refused, or what to write instead loses the uses or the currency.
func TestFilesWithShopVocabulary(t *testing.T) {
	is := func(file, want string) {
		t.Helper()
		got := understood(t, file, euros(), func(v *wire.VoucherImport) string {
			text := v.Code
			if d := v.Discount; d != nil && d.AmountOff.Set {
				text += fmt.Sprintf("-%d%s", d.AmountOff.Value, d.Currency)
			} else if d != nil {
				text += fmt.Sprintf("-%d%%", d.PercentOff.Value)
			}
			return text + fmt.Sprintf(" %d/%d", v.Redemption.RedeemedQuantity.Or(0), v.Redemption.Quantity.Or(0))
		})
		if got != want && (!strings.HasSuffix(want, "…") || !strings.HasPrefix(got, strings.TrimSuffix(want, "…"))) {
			t.Errorf("%q:\n got %s\nwant %s", file, got, want)
		}
	}
	for _, names := range []string{"Kod rabatowy,Rabat,Limit użyć,Wykorzystano", "Code promo,Remise,Utilisations max,Utilisé", "Código,Descuento,Límite de usos,Usos", "Codice,Sconto,Utilizzi massimi,Utilizzato", "Kortingscode,Korting,Maximaal gebruik,Gebruikt"} {
		is(names+"\nA,10%,100,40\n", "A-1000% 40/100")
	}
	is("Code,Discount\nA,\"1.250,00 TL\"\nB,10% off\nC,5 € Rabatt\n", "A-125000TRY 0/0 B-1000% 0/0 C-500 0/0")
	is("Code,Discount\nA,5 taler\n", `(Discount is "5 taler", which has an unrecognized currency: use a currency code, such as EUR)`)
	is("Code,Percent off,Amount off\nA,10,\nB,,5.50\nC,0,7.50\nD,10,5.50\n", `A-1000% 0/0 B-550 0/0 C-750 0/0 (Amount off is "5.50", but another column has "10": a code can have only one discount)`)
	is("Code,Discount\nA,€12.50\nB,€1.250\n", `refused: Discount is "€1.250" in line 3, which has an ambiguous separator…`)
	is("Code,Discount\nA,€12.50\nB,\"€1,250\"\n", "A-1250 0/0 B-125000 0/0")
	is("Name,Email\nAnn,ann@shop.example\n", "line 1: the header row has no column named code; it has Name, Email. Rename the column that contains the codes. To import customers, use scrip customers import")
}

// Without it a code with a blank in its name is left behind when a shop moves, if those above it are cards.
func TestExportedCodeIsNotANote(t *testing.T) {
	const file = "code,voucher_type,discount,gift_amount,gift_balance,currency,redeemed_quantity,created_at,holder_only,additional_info\n" +
		"C-1,GIFT_VOUCHER,,500,500,EUR,0,2026-01-01T00:00:00Z,,\nC-2,GIFT_VOUCHER,,700,700,EUR,0,2026-01-01T00:00:00Z,,\n"
	of := func(v *wire.VoucherImport) string { return v.Code }
	got := understood(t, file+`"a, ""b",DISCOUNT_VOUCHER,"{""type"":""PERCENT"",""percent_off"":10}",,,,0,2026-01-01T00:00:00Z,,`+"\n", euros(), of)
	if want := `C-1 C-2 a, "b`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got := understood(t, file+"two cards,,,,,,,,,\n", euros(), of); !strings.Contains(got, "below the table") {
		t.Errorf("a note is a code: %s", got)
	}
}
