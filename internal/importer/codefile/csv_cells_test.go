package codefile

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
	"github.com/scrip-engine/scrip/internal/text/datetext"
	"github.com/scrip-engine/scrip/wire"
)

// understood reads a file as an import does: studied, and again if its rows mean something else. Each
// code is told with what field says, a row that is refused by its reason.
func understood(t *testing.T, file string, opts wire.ImportReading, field func(*wire.VoucherImport) string) string {
	t.Helper()
	var tokens []string
	for study := true; ; study = false {
		rows := csvrows.New(strings.NewReader(file), csvrows.Options{})
		header, err := rows.Read()
		if err != nil {
			t.Fatal(err)
		}
		v, err := ReadVouchers(append([]string{}, header...), rows, opts, study)
		if err != nil {
			return err.Error()
		}
		tokens = nil
		for {
			row, err := v.Read()
			var bad *CSVError
			if errors.Is(err, io.EOF) {
				break
			}
			if errors.As(err, &bad) {
				tokens = append(tokens, "("+bad.Message+")")
				continue
			}
			tokens = append(tokens, field(row))
		}
		if !study {
			return strings.Join(tokens, " ")
		}
		again, problems := false, []string(nil)
		if opts, again, problems = v.Understood(); len(problems) > 0 {
			return "refused: " + strings.Join(problems, ". ")
		}
		if !again {
			return strings.Join(tokens, " ")
		}
	}
}

func euros() wire.ImportReading { return wire.ImportReading{Currency: "EUR", Zone: "Europe/Berlin"} }

// Without this 50.00 becomes 0.50, or 5000 becomes five thousand.
func TestMoneyHasOneMeaningInAFile(t *testing.T) {
	amount := func(v *wire.VoucherImport) string { return fmt.Sprint(v.Gift.Amount.Or(-1)) }
	is := func(cells, want string) {
		t.Helper()
		file := "code,gift amount\n"
		for i, cell := range strings.Split(cells, "|") {
			file += fmt.Sprintf("C%d,\"%s\"\n", i+1, cell)
		}
		if got := understood(t, file, euros(), amount); got != want && (want == "" || !strings.Contains(got, want) || !strings.HasPrefix(got, "refused")) {
			t.Errorf("%s: %s, want %s", cells, got, want)
		}
	}
	is("5000|2500", "5000 2500")
	is("50|12.50", "5000 1250")
	is("50,00|12,5", "5000 1250")
	is("1.250,00|3,5", "125000 350")
	is("1 250,50|1.000", "125050 100000")
	is("$10", "(gift amount is \"$10\", which is not in EUR: convert it to EUR, or set the card's currency in the column currency)")
	is("10 €|2,50€|EUR 3", "1000 250 300")
	is("1'250.50|0", "125050 0")
	is("50.00|25.00", "--amounts major for 50.00 EUR, or --amounts minor for 0.50 EUR")
	is("5000.0", "--amounts major for 5000.00 EUR, or --amounts minor for 50.00 EUR")
	is("1,250", "has an ambiguous separator")
	is("12.5051|1", `(gift amount is "12.5051", which has more decimals than EUR allows, or is too large) 100`)
	is("0.00|0", "0 0")
	is("4.4E+11", `(gift amount is "4.4E+11", which was truncated by a spreadsheet: format the column as a number without decimals and save again)`)
	is("1.250E+01|3", "1250 300")
	is("1,250e+01|1.25E1|3.0E2", "1250 1250 30000")
	is("1.250000e+01|5.000E-01", "1250 50")
	is("12.50|1.25E+01", `1250 (gift amount is "1.25E+01", which was truncated by a spreadsheet: format the column as a number without decimals and save again)`)
	is("１２５０|５００", "1250 500")
	is("１２．５０|３|￥５", `1250 300 (gift amount is "￥５", which is not in EUR: convert it to EUR, or set the card's currency in the column currency)`)
	is("١٢٫٥٠|١٬٢٥٠|٣", "1250 125000 300")
	is("१२.५०|３　€", "1250 300")
	is("-5|5", `(gift amount is "-5", which must not be negative) 5`)

	yen := euros()
	yen.Currency = "JPY"
	if got := understood(t, "code,gift amount\nA,5000.0\nB,5000\n", yen, amount); got != "5000 5000" {
		t.Error(got)
	}
	dinar := euros()
	dinar.Currency = "BHD"
	if got := understood(t, "code,gift amount\nA,12.5\nB,3\n", dinar, amount); got != "12500 3000" {
		t.Error(got)
	}
	if got := understood(t, "code,balance\nA,5000\n", euros(), amount); !strings.Contains(got, "--amounts") {
		t.Errorf("a file of unknown origin: %s", got)
	}
	minor := euros()
	minor.Amounts = wire.AmountsMinor
	if got := understood(t, "code,gift amount\nA,5000.0\nB,12.5\n", minor, amount); !strings.HasPrefix(got, "5000 (gift amount") {
		t.Error(got)
	}
}

// Without this the rows that an import rejected become codes when the wrong file is chosen.
func TestRejectedRowsFileIsNotImported(t *testing.T) {
	got := understood(t, RejectsHeader+"\n3,Total,invalid_payload,is the total\n", euros(), func(v *wire.VoucherImport) string { return v.Code })
	if !strings.Contains(got, "not a file of codes") {
		t.Error(got)
	}
}

// Without this the per cents of a file say in which unit its money is, or 0.1 takes off a thousandth.
func TestPerCentIsNoMoney(t *testing.T) {
	discount := func(v *wire.VoucherImport) string {
		if v.Discount == nil {
			return "none"
		}
		return fmt.Sprint(v.Discount.Type, v.Discount.PercentOff.Value, v.Discount.AmountOff.Value)
	}
	is := func(rows, want string) {
		t.Helper()
		opts := euros()
		opts.Type, opts.Discount = wire.VoucherDiscount, wire.DiscountPercent
		if got := understood(t, "code,discount type,value\n"+rows, opts, discount); !strings.Contains(got, want) {
			t.Errorf("%s: %s, want %s", rows, got, want)
		}
	}
	is("A,PERCENT,12.5\nB,AMOUNT,500\n", "PERCENT1250 0 AMOUNT0 500")
	is("A,PERCENT,\"12,5\"\nB,,10 %\nC,percentage,10%\n", "PERCENT1250 0 PERCENT1000 0 PERCENT1000 0")
	is("A,,15\n", "PERCENT1500 0")
	is("A,,5 €\n", "AMOUNT0 500")
	is("A,PERCENT,0.1\nB,PERCENT,0.25\n", "refused: value is \"0.1\" in line 2, and no percentage in the file")
	is("A,PERCENT,0.5\nB,PERCENT,5\n", "PERCENT50 0 PERCENT500 0")
}

// Without this the second of January is the first of February.
func TestDatesHaveOneFormInAColumn(t *testing.T) {
	end := func(v *wire.VoucherImport) string { return v.ExpirationDate.String() }
	is := func(cells, want string) {
		t.Helper()
		file := "code,expiration date\n"
		for i, cell := range strings.Split(cells, "|") {
			file += fmt.Sprintf("C%d,\"%s\"\n", i+1, cell)
		}
		if got := understood(t, file, euros(), end); got != want && (!strings.Contains(got, want) || !strings.HasPrefix(got, "refused")) {
			t.Errorf("%s: %s, want %s", cells, got, want)
		}
	}
	const last, second = "2026-12-31T23:00:00.000Z", "2026-02-01T23:00:00.000Z"
	for _, cell := range strings.Split("2026-12-31|31.12.2026|31/12/2026|12/31/2026|2026/12/31|31-12-2026|20261231|31 Dec 2026|December 31, 2026|31. Dezember 2026|31 décembre 2026|31 de diciembre de 2026|"+
		"31 grudnia 2026|31-Dec-26|31.12.26|Thursday, December 31, 2026|２０２６－１２－３１|2026年12月31日|2026년 12월 31일", "|") {
		is(cell, last)
	}
	is("01/02/2026|31/12/2026", second+" "+last)
	is("02/01/2026|12/31/2026", second+" "+last)
	is("05/05/2026", "2026-05-05T22:00:00.000Z")
	is("01/02/2026|03/04/2026", `expiration date is "01/02/2026" in line 2, and the date format is ambiguous. Use --dates dmy for 2026-02-01 or --dates mdy for 2026-01-02`)
	is("31/12/2026|12/31/2026|01/02/2026", "--dates")
	is("2026-12-31 23:59:59|2026-12-31T23:59:59|2026-12-31 11:59:59 PM|2026-12-31T23:59:59+01:00|2026-12-31 17:59:59 -0500|1798757999", strings.TrimSpace(strings.Repeat("2026-12-31T22:59:59.000Z ", 6)))
	is("31/02/2026", `(expiration date is "31/02/2026", which is not a valid calendar date)`)
	is("soon", `(expiration date is "soon", which is not a recognized date: write it like 2026-11-23, or 2026-11-23T10:00:00Z)`)
	is("0000-00-00 00:00:00|never|00/00/0000|00.00.00|0", "    ")
	is("01.01.1970 01:00:00|31.12.2026", "(expiration date is \"01.01.1970 01:00:00\", which is a placeholder date: leave the cell empty for a code that never expires) "+last)
	is("1970-01-01T12:00:00.000Z", "1970-01-01T12:00:00.000Z")
	is("1970-01-01T00:00:00Z", `(expiration date is "1970-01-01T00:00:00Z", which is a placeholder date: leave the cell empty for a code that never expires)`)
	is("46387|46387,9166666667|46387.99999|46387.92", last+" 2026-12-31T21:00:00.000Z 2026-12-31T22:59:59.000Z (expiration date is \"46387.92\", which is not a recognized date: write it like 2026-11-23, or 2026-11-23T10:00:00Z)")
	if got := understood(t, "code,start,end\nA,01/02/2026,31/12/2026\n", euros(), func(v *wire.VoucherImport) string { return v.StartDate.String() }); got != "2026-01-31T23:00:00.000Z" {
		t.Errorf("the end settles the start: %s", got)
	}
}

// Without this some way to write an amount or a day is read as another one. Whatever is not refused must be
// what was meant.
func TestParsedValuesMatchIntended(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	marks := [...][2]string{{".", ""}, {",", ""}, {".", ","}, {",", "."}, {",", " "}, {",", "\u00a0"}, {".", "'"}}
	orders := [...]string{"2006-01-02", "02.01.2006", "02/01/2006", "01/02/2006", "2006/1/2", "2.1.2006", "1/2/2006", "2 Jan 2006", "Jan 2, 2006", "2006-01-02 00:00"}
	read := 0
	for range 2000 {
		mark, order := marks[r.IntN(len(marks))], orders[r.IntN(len(orders))]
		file, want := "code,gift amount,start date\n", ""
		for i := range 1 + r.IntN(4) {
			cents := r.Int64N(10_000_000) >> r.IntN(20)
			on := time.Date(2026, 1, 1+r.IntN(700), 0, 0, 0, 0, time.UTC)
			whole := fmt.Sprint(cents / 100)
			for at := len(whole) - 3; at > 0 && mark[1] != ""; at -= 3 {
				whole = whole[:at] + mark[1] + whole[at:]
			}
			file += fmt.Sprintf("C%d,\"%s%s%02d\",\"%s\"\n", i+1, whole, mark[0], cents%100, on.Format(order))
			want += fmt.Sprintf("%d %s,", cents, wire.Time(on.UnixMilli()))
		}
		got := understood(t, file, wire.ImportReading{Currency: "EUR"}, func(v *wire.VoucherImport) string { return fmt.Sprint(v.Gift.Amount.Value, " ", v.StartDate, ",") })
		if strings.HasPrefix(got, "refused") {
			continue
		}
		if read++; strings.ReplaceAll(got, ", ", ",") != want {
			t.Fatalf("%s\nis read as %s\nwant       %s", file, got, want)
		}
	}
	if read < 1000 {
		t.Errorf("only %d of 2000 files were read", read)
	}
}

// FuzzCells holds that no cell ends the program, and that one number has one meaning.
func FuzzCells(f *testing.F) {
	for _, s := range []string{"1.250,00", "$1,000.00", "31/12/2026 23:59 +01:00", "1er mai 2027", "(5)", "10,-", "٣", "1.2E7"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, cell string) {
		if n, problem := parseNumeral(cell); problem == "" {
			for _, d := range [...]decimal{n.point, n.comma} {
				if v, whole := d.scaled(2); d.ok && whole && v < 0 {
					t.Errorf("%q is %d", cell, v)
				}
			}
		}
		if w, none, problem := datetext.Parse(cell); problem == "" && !none {
			w.At(0, time.UTC, true)
		}
	})
}

// Without this whoever obeys the message makes the money of a card that was moved to another one twice.
func TestTransferredCards(t *testing.T) {
	const file = "code,gift_balance,status\nA,1250,active\nB,1250,Transferred\n"
	if got := understood(t, file, euros(), func(v *wire.VoucherImport) string { return v.Code }); !strings.HasPrefix(got, "A (") || !strings.Contains(got, "remove the row") {
		t.Error(got)
	}
}
