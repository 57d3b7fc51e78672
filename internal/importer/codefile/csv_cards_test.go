package codefile

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func forints() wire.ImportReading {
	return wire.ImportReading{Currency: "HUF", Zone: "Europe/Budapest"}
}

// Without this the rest of a gift card is lost with the first order, since its list calls it a card and not a gift.
func TestCardColumnsImplyGiftCards(t *testing.T) {
	for _, name := range []string{"Card number", "Card no.", "card_code", "Certificate no", "Kartennummer", "Kártyaszám", "Numéro de carte", "Número de tarjeta", "Numero carta", "Kaartnummer", "Numer karty", "Číslo karty", "Kart numarası", "Número do cartão"} {
		shopList(t, name+",Value,Expires\nA,€50,2028-12-31\nB,10%,\n", "A=5000/5000 2029-01-01 B-10%")
		shopList(t, name+",Value (€),Used (€)\nA,50,12.50\n", "A=3750/5000")
		shopList(t, name+",Value,Unit\nA,50,EUR\nB,10,%\n", "A=5000/5000 B-10%")
		shopList(t, name+",Value\nA,50\n", `(Value is "50", without a unit…`)
	}
	shopList(t, "Gift card code,Value,Unit\nA,50,EUR\n", "A=5000/5000")
	shopList(t, "Card number,Type,Value\nA,AMOUNT,500\n", "A-500") // as docs/reference/import-formats.md has it
	shopList(t, "Coupon code,Value\nA,€50\n", "A-5000")
}

// Without this the list of a shop in Budapest is refused for the point between thousands, or two thousand forints are two.
func TestThousandsOfMoneyWithoutCents(t *testing.T) {
	is := func(amounts, cells, want string) {
		t.Helper()
		opts := forints()
		opts.Amounts = amounts
		if got := understood(t, "Gift card code,Value\n"+cells, opts, saidOf); got != want {
			t.Errorf("%q:\n got %s\nwant %s", cells, got, want)
		}
	}
	const thousand = "A=200000/200000"
	for _, cell := range []string{"2.000 Ft", `"2.000,- Ft"`, `"2,000 Ft"`, "2 000 Ft", "HUF 2.000", "2000 Ft"} {
		is("", "A,"+cell+"\n", thousand)
		is(wire.AmountsMajor, "A,"+cell+"\n", thousand)
	}
	is(wire.AmountsMajor, "A,2.000\nB,500\n", thousand+" B=50000/50000")
	is("", "A,2.000\nB,3.500 Ft\n", thousand+" B=350000/350000")
	is(wire.AmountsMajor, "A,2000.000\nB,500.000\n", thousand+" B=50000/50000") // of a database
	is("", "A,2.000\nB,500\n", `refused: Value is "2.000" in line 2, and the unit of amounts is ambiguous. Use --amounts major for 2000.00 HUF, or --amounts minor for 20.00 HUF`)
	is("", "A,2.000 Ft\nB,\"3,000 Ft\"\n", `refused: Value is "2.000 Ft" in line 2, which has an ambiguous separator. Remove thousands separators from the column and use a decimal point`)
	shopList(t, "Gift card code,Value\nA,€2.000\n", `refused: Value is "€2.000" in line 2, which has an ambiguous separator…`)
	shopList(t, "Gift card code,Value\nA,\"1.250,-\"\nB,\"50,-\"\n", "A=125000/125000 B=5000/5000")
	shopList(t, "code,discount_type,value\nA,AMOUNT,\"50,-\"\n", "A-5000")
}

// Without this a code that ends in January 2027 works until 2031, or ended in 2010.
func TestYearsOfTwoDigits(t *testing.T) {
	is := func(opts wire.ImportReading, header, cells, want string) {
		t.Helper()
		opts.Zone = "UTC"
		if got := understood(t, "Code,Discount,"+header+"\n"+cells, opts, saidOf); got != want {
			t.Errorf("%s, %q:\n got %s\nwant %s", header, cells, got, want)
		}
	}
	dates := func(order string) wire.ImportReading {
		opts := utcEuros()
		opts.Dates = order
		return opts
	}
	const first, last = "A-10% 2027-02-01", "A-10% 2031-01-28"
	ask := func(header, cell, dmy, ymd string) string {
		return "refused: " + header + ` is "` + cell + `" in line 2, and the date format is ambiguous. Use --dates dmy for ` + dmy + " or --dates ymd for " + ymd
	}
	for _, cell := range []string{"27.01.31.", "27.01.31"} {
		is(dates(wire.DatesYMD), "Lejárat", "A,10%,"+cell+"\n", first)
		is(dates(wire.DatesDMY), "Lejárat", "A,10%,"+cell+"\n", last)
	}
	is(utcEuros(), "Lejárat", "A,10%,27.01.31.\n", first)
	is(forints(), "Expires", "A,10%,27.01.31.\n", first)
	is(utcEuros(), "Expires", "A,10%,27.01.31.\n", ask("Expires", "27.01.31.", "2031-01-27", "2027-01-31"))
	is(utcEuros(), "Lejárat", "A,10%,27.01.31\n", ask("Lejárat", "27.01.31", "2031-01-27", "2027-01-31"))
	is(forints(), "Expires", "A,10%,31.12.26\n", ask("Expires", "31.12.26", "2026-12-31", "2031-12-26"))
	is(utcEuros(), "Expires", "A,10%,27.01.10.\n", "A-10% 2027-01-11") // and not 2010
	is(utcEuros(), "Lejárat", "A,10%,27.01.10\n", "A-10% 2027-01-11")
	is(utcEuros(), "Expires", "A,10%,27.01.31.\nB,10%,2028.02.29.\n", first+" B-10% 2028-03-01")
	is(utcEuros(), "Expires", "A,10%,27.01.31.\nB,10%,29.02.2028.\n", last+" B-10% 2028-03-01")
	is(utcEuros(), "Start,Expires", "A,10%,2027.01.01.,27.01.31.\n", "A-10% 2027-01-01 2027-02-01")
	is(utcEuros(), "Gültig bis", "A,10%,31.12.26\nB,10%,10.01.10\nC,10%,31.02.26\n", `A-10% 2027-01-01 B-10% 2010-01-11 (Gültig bis is "31.02.26", which is not a valid calendar date)`)
}

// Without this 10 is a number of nothing where the column beside it says per cent in another language.
func TestTypesOfDiscountsInOtherLanguages(t *testing.T) {
	for _, names := range [][3]string{
		{"Típus", "százalék", "összeg"}, {"Típus", "százalékos", "fix összegű"}, {"Tipo", "porcentaje", "importe"}, {"Tipo", "percentuale", "importo"}, {"Rodzaj", "procentowy", "kwota"}, {"Soort", "percentage", "bedrag"},
		{"Typ", "Prozent", "Betrag"}, {"Type", "pourcentage", "montant"}, {"Typ", "procento", "částka"}, {"Typ", "procent", "belopp"}, {"Tür", "yüzde", "tutar"},
	} {
		shopList(t, "Code,"+names[0]+",Value\nA,"+names[1]+",10\nB,"+names[2]+",€5.50\n", "A-10% B-550")
	}
	shopList(t, "Code,Discount,Típus\nA,10%,Karácsonyi\n", `A-10%{"Típus":"Karácsonyi"}`)
}
