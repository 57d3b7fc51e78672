package codefile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// worthOf reads a file, and returns each code with what it is worth.
func worthOf(t *testing.T, kind, file string) string {
	opts := euros()
	opts.Type = kind
	return understood(t, file, opts, func(v *wire.VoucherImport) string {
		text := v.Code
		switch {
		case v.Gift != nil:
			text += fmt.Sprintf("=%d%s", v.Gift.Balance.Or(v.Gift.Amount.Value), v.Gift.Currency)
		case v.Discount != nil && v.Discount.AmountOff.Set:
			text += fmt.Sprintf("-%d", v.Discount.AmountOff.Value)
		case v.Discount != nil:
			text += fmt.Sprintf("-%d%%", v.Discount.PercentOff.Value)
		}
		if !v.Active.Or(true) {
			text += " off"
		}
		return text
	})
}

// Without this a shop's own list is refused for the names that people give to columns, or the way out takes the
// money from its codes.
func TestInformalHeaders(t *testing.T) {
	is := func(kind, file, want string) {
		t.Helper()
		if got := worthOf(t, kind, file); got != want && (!strings.HasSuffix(want, "…") || !strings.HasPrefix(got, strings.TrimSuffix(want, "…")) || strings.Contains(got, "--drop")) {
			t.Errorf("%q:\n got %s\nwant %s", file, got, want)
		}
	}
	is("", "Code,Discount\nA,10%\nB,€5.00\n", "A-1000% B-500")
	is("", "Code,Discount %\nA,10\nB,7.5\n", "A-1000% B-750%")
	is("", "Gutschein,Rabatt in %\nA,10\n", "A-1000%")
	is("", "Code,Type,Amount\nA,percent,10\nB,fixed amount,5.50\n", "A-1000% B-550")
	is("", "Code,Type,Amount\nA,fixed,5.50\n", `(Type is "fixed": use AMOUNT for an amount off, or FIXED for a fixed order total)`)
	is("", "Card number,Balance (EUR),Valid until (dd.mm.yyyy)*\nA,50,31.12.2027\n", "A=5000")
	is(wire.VoucherGift, "Code,Balance (USD)\nA,50\n", "A=5000USD")
	for _, unit := range []string{"(Ft)", "(ft)", "(huf)", "(Huf)", "Ft", "in Ft", "[HUF]", "(forint)"} {
		is(wire.VoucherGift, "Code,Balance "+unit+"\nA,5000\n", "A=500000HUF")
	}
	is(wire.VoucherGift, "Code,Balance (Kč),Valid until\nA,50,\n", "A=5000CZK")
	is(wire.VoucherGift, "Code,Balance (zł)\nA,50\n", "A=5000PLN")
	is(wire.VoucherGift, "Code,Balance (lei)\nA,50\n", "A=5000RON")
	is(wire.VoucherGift, "Code,Balance (kr),Currency\nA,50,DKK\nB,50,SEK\n", "A=5000DKK B=5000SEK")
	is(wire.VoucherGift, "Code,Balance (kr)\nA,50\n", "(Balance (kr) is \"50\", which is not in EUR: convert it to EUR, or set the card's currency in the column currency)")
	is(wire.VoucherGift, "Code,Balance (€)\nA,50\n", "A=5000")
	is(wire.VoucherGift, "Code,Balance (TRY)\nA,50\n", "A=5000TRY")
	is(wire.VoucherGift, "Code,Balance (all)\nA,50\n", "refused: …")
	is("", "Code,Amount,Balance\nA,50.00,12.50\nB,50.00,0.00\n", "A=1250 B=0")
	is(wire.VoucherGift, "Code,Amount\nA,50.00\nB,12.50\n", "A=5000 B=1250")
	is(wire.VoucherGift, "Code,Value,Amount\nA,50.01,12.50\n", "refused: Amount is…")
	is("", "Code,Coupon,Balance\nA,x,12.50\n", "A=1250")
	is("", "Code,Balance,Blocked\nA,12.50,yes\nB,12.50,no\nC,12.50,\n", "A=1250 off B=1250 C=1250")
	is("", "Code,Discount,Uses,Max uses\nA,10%,3,100\n", "A-1000%")
	is("", "Code,Balance,Status\nA,12.50,partly used\nB,0.00,redeemed\nC,5.00,Eingelöst\nD,7.50,Unused\n", `A=1250 B=0 (is marked as used ("Eingelöst"), but the remainder is unknown: set gift_balance or redeemed_quantity) D=750`)
	is(wire.VoucherGift, "Code,Balance\nA,\"50,--\"\nB,\"12,50\"\nC,\"50,– €\"\nD,50.-\nE,7.50\n", "A=5000 B=1250 C=5000 D=5000 E=750")
	const dated = " is a date, probably converted by a spreadsheet from a value like 12.50: enter the original number)"
	is(wire.VoucherGift, "Code,Balance\nA,Dez 50\nB,12. Mai\nC,7.50\n", `(Balance is "Dez 50", which`+dated+` (Balance is "12. Mai", which`+dated+" C=750")
	is(wire.VoucherGift, "Code,Balance,Currency\nA,5.125,KWD\n", "A=5125KWD")
	is(wire.VoucherDiscount, "Code,Amount\nA,100\n", "refused: Amount is…")
	is("", "Gift card,Serial no,Balance\nSmall,A-1,12.50\n", "line 1: the header row has no column named code; it has Gift card, Serial no, Balance. Rename the column that contains the codes")
	is("", "Code,Value,Balance\nA,10%,5.50\n", "(has both a percentage discount and a card balance: set voucher_type)")
	is("", "Kod,Rabat\nA,10%\n", "A-1000%")
	is("", "Code promo,Remise\nA,\"5,50 €\"\n", "A-550")
	is("", "Card,Balance,Currency\nA,12.50,Euro\nB,7.50,$\n", "A=1250EUR (Currency must be a currency code like EUR)")
	is("", "Card,Balance\nA,US$12.50\nB,7.50\n", "A=1250USD B=750")
	is("", "XMAS-01,10%\nXMAS-02,10%\n", "line 1: the first row is not a header: it contains XMAS-01, 10%. Add a header row, and name the column of codes code")
	is("", "Name,Price\nA,5\n", "line 1: the header row has no column named code; it has Name, Price. Rename the column that contains the codes")
}

// Without this a column that a spreadsheet wrote as numbers is no date.
func TestDaysOfASpreadsheet(t *testing.T) {
	end := func(v *wire.VoucherImport) string { return v.ExpirationDate.String() }
	if got := understood(t, "Code,Balance,Valid until\nA,12.50,46752\nB,12.50,unbefristet\nC,12.50,2027\n", euros(), end); !strings.HasPrefix(got, "2027-12-31T23:00:00.000Z  (Valid until") {
		t.Error(got)
	}
}

// Without this the sum of one shop becomes a card with its money, and 100 % a discount of 1 %.
func TestSumsOfParts(t *testing.T) {
	const sum = "(is the total of the rows above, not a code)"
	if got := codesOf(t, "", "Code,Balance\nA,12.50\nB,50.00\nSubtotal North,62.50\nC,10.00\nSubtotal South,10.00\nTotal,72.50\n"); got != "A=1250 B=5000 "+sum+" C=1000 "+sum+" "+sum {
		t.Error(got)
	}
	if got := codesOf(t, "", "Code,Balance\nGV 1,12.50\nGV 2,50.00\nTotal Care 7,5.00\nTotal outstanding,419.90\n"); got != "GV 1=1250 GV 2=5000 Total Care 7=500 "+sum {
		t.Error(got)
	}
	if got := codesOf(t, "", "Code,Balance\nA,12.50\nB,50.00\n2 cards,62.50\n"); got != "A=1250 B=5000 (is the count and total of the rows above, not a code)" {
		t.Error(got)
	}
	if got := worthOf(t, "", "Code,Discount type,Value\nA,PERCENT,0.15\nB,PERCENT,1\n"); !strings.HasPrefix(got, `refused: Value is "0.15"`) {
		t.Error(got)
	}
	if got := codesOf(t, wire.VoucherDiscount, "Code\n'A-1'\n“A-2”\nA-3\n"); strings.Count(got, "extra quotes around the code") != 2 || !strings.HasSuffix(got, " A-3") {
		t.Error(got)
	}
}

// Without this a code that was used is new again, or one for a single use can be used for ever.
func TestUsagePhrases(t *testing.T) {
	is := func(file, want string) {
		t.Helper()
		got := understood(t, file, euros(), func(v *wire.VoucherImport) string {
			r := &v.Redemption
			text := fmt.Sprintf("%s:%d/", v.Code, r.RedeemedQuantity.Or(0))
			if limit, limited := r.Quantity.Get(); limited {
				text += fmt.Sprint(limit)
			} else if r.Quantity.Set {
				text += "∞"
			}
			if r.PerCustomer.Set {
				text += fmt.Sprintf("(%d each)", r.PerCustomer.Value)
			}
			return text
		})
		if got != want {
			t.Errorf("%q:\n got %s\nwant %s", file, got, want)
		}
	}
	is("Code,Discount,Single use\nA,10%,yes\nB,10%,no\nC,10%,\n", "A:0/1 B:0/∞ C:0/")
	is("Code,Discount,One use per customer\nA,10%,TRUE\nB,10%,FALSE\n", "A:0/(1 each) B:0/")
	is("Code,Discount,Single use,Max uses\nA,10%,yes,5\nB,10%,no,5\nC,10%,yes,1\n", "(is single-use in one column, but has a higher limit in another) B:0/5 C:0/1")
	is("Code,Discount,Uses left\nA,10%,3\nB,10%,0\nC,10%,unlimited\n", "A:0/3 B:1/1 C:0/∞")
	is("Code,Discount,Max uses,Uses left\nA,10%,5,3\nB,10%,5,0\nC,10%,2,3\n", "A:2/5 B:5/5 (has 3 uses left, which conflicts with its usage limit and count)")
	is("Code,Discount,Used\nA,10%,yes\nB,10%,no\n", "A:1/ B:0/")
	is("Code,Discount,Limit,Used\nA,10%,1,yes\nB,10%,5,ja\nC,10%,5,2\n", `A:1/1 (is marked as used ("ja"), but the remainder is unknown: set gift_balance or redeemed_quantity) C:2/5`)
	is("Code,Balance,Used\nA,12.50,yes\nB,0.00,yes\n", `(is marked as used ("yes"), but the remainder is unknown: set gift_balance or redeemed_quantity) B:0/`)
	is("Code,Balance,Value,Max uses,Used\nA,12.50,,,37.50\nB,,10%,20,20\nC,,10%,5,0\n", "A:0/ B:20/20 C:0/5")
	is("Code,Discount,Max uses\nA,10%,0\n", "(Max uses is 0, which may mean unlimited or no uses left: write unlimited, or the usage limit)")
	is("Code,Discount,Limit per customer,Used by\nA,10%,1,ann@shop.example\n", "A:0/(1 each)")
}

// Without this a list that the API answers, or one without its brackets, cannot be imported as it is.
func TestJSONImportShapes(t *testing.T) {
	for body, want := range map[string]string{
		`[{"code":"A"},{"code":"B"}]`: "A B",
		`{"object":"list","data_ref":"vouchers","vouchers":[{"code":"A"},{"code":"B"}],"total":2}`: "A B",
		`{"data_ref":"vouchers","vouchers":[]} {"data_ref":"vouchers","vouchers":[{"code":"B"}]}`:  "B",
		"{\"code\":\"A\"}\n{\"code\":\"B\"}\n":                                                     "A B",
		`{"code":"A"}`:                                                                             "A",
		`{"code":"A"} x`:                                                                           "must be a list, not an object",
		`{"vouchers":[]}`:                                                                          "must be a list, not an object",
		`{"data_ref":"vouchers"}`:                                                                  "must be a list, not an object",
	} {
		var codes []string
		err := DecodeVouchers([]byte(body), func(_ int, item *wire.VoucherImport, bad *wire.FieldError) bool {
			codes = append(codes, item.Code)
			return bad == nil
		})
		if got := strings.Join(codes, " "); err == nil && got != want || err != nil && err.Error() != want {
			t.Errorf("%s: %q, %v", body, got, err)
		}
	}
}

// Without this a list in a language that the table does not have, or without its accents, is not read, and without a
// limit or an end.
func TestHeadersInOtherLanguages(t *testing.T) {
	is := func(file, want string) {
		t.Helper()
		got := understood(t, file, euros(), func(v *wire.VoucherImport) string {
			text := fmt.Sprintf("%s %d/%d %v", v.Code, v.Redemption.RedeemedQuantity.Or(0), v.Redemption.Quantity.Or(0), v.ExpirationDate)
			if v.Discount != nil {
				text += fmt.Sprintf(" %d%%", v.Discount.PercentOff.Value)
			}
			if v.Gift != nil {
				text += fmt.Sprintf(" %d", v.Gift.Balance.Value)
			}
			return text + string(v.Metadata)
		})
		if got != want {
			t.Errorf("%q:\n got %s\nwant %s", file, got, want)
		}
	}
	for _, names := range []string{
		"Kupon Kodu,İndirim,Kullanım Limiti,Kullanım Sayısı,Bitiş Tarihi", "KUPON KODU,INDIRIM,KULLANIM LIMITI,KULLANIM SAYISI,BITIS TARIHI", "Kod,Sleva,Limit použití,Použito,Platnost do",
		"Código do cupom,Desconto,Limite de uso,Número de usos,Validade", "Código,Descuento,Limite de usos,Numero de usos,Valido hasta", "Rabattkod,Rabatt,Max användningar,Använt,Giltig till",
		"Gutscheincode,Rabatt,Maximale Einloesungen,Eingeloest,Gueltig bis", "Kod,Rabat,Limit uzyc,Liczba uzyc,Wazny do", "Code promo,Reduction,Utilisations max,Nombre d'utilisations,Date d'expiration",
		"Kuponkód,Kedvezmény,Felhasználási limit,Felhasználások száma,Lejárat", "KÓD,KEDVEZMENY,FELHASZNALASI LIMIT,FELHASZNALASOK SZAMA,ERVENYESSEG VEGE",
	} {
		is(names+"\nA-1,10%,100,40,2031-12-30\n", "A-1 40/100 2031-12-30T23:00:00.000Z 1000%")
	}
	is("Kart Numarası,Bakiye,Son Kullanma Tarihi,Aktif\nA-1,\"12,50\",31 Aralık 2031,Evet\n", "A-1 0/0 2031-12-31T23:00:00.000Z 1250")
	is("Kártyaszám,Egyenleg (Ft),Érvényesség,Aktív\nA-1,12000,2031.12.31.,igen\n", "A-1 0/0 2031-12-31T23:00:00.000Z 1200000")
	is("Kód,Összeg,Maradék,Név,Lejárat\nA-1,\"15000,00\",\"12000,50\",Anna,2031. december 31.\nÖsszesen,,\"12000,50\",,\n", "A-1 0/0 2031-12-31T23:00:00.000Z 1200050{\"Név\":\"Anna\"} (is the total of the rows above, not a code)")
	is("Code,Discount,Until,Caducidad,Nombre d'utilisations max\nA-1,10%,2031-12-30,,100\n", "A-1 0/100 2031-12-30T23:00:00.000Z 1000%")
	is("Code,Discount,From,To\nA-1,10%,2031-06-01,2031-12-30\n", "refused: the unrecognized column From, To may contain amounts, limits, expiration dates or statuses. "+
		"Rename it to a supported name, such as gift_balance, redemption_quantity, redeemed_quantity, expiration_date or active, or keep it as metadata with the name metadata.From")
	is("Code,Discount,From,To\nA-1,10%,Ann,Bert\n", `A-1 0/0  1000%{"From":"Ann","To":"Bert"}`)
	is("Code,Discount,Expires\nA-1,10%,31/12/26\nA-2,10%,1/2/27\n", "A-1 0/0 2026-12-31T23:00:00.000Z 1000% A-2 0/0 2027-02-01T23:00:00.000Z 1000%")
}
