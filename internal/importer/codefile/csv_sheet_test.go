package codefile

import (
	"bytes"
	"encoding/csv"
	"os"
	"strings"
	"testing"
)

// Without this a spreadsheet runs what a customer has written, or the code 000123 comes back as 123.
func TestSheetText(t *testing.T) {
	for _, text := range []string{"=1+1", "+49 151 555", "+5", "-2+3", "-5 %", "-.5", "-007", "1,234.56", "@SUM(A1)", "'s Heerenberg", "000123", "1234567890123456", "1E5737", "MAR-12", "Sept2", "März 3",
		"3-4", "1/2", "12.5.", "12,5", "10:30", "10 %", "€5", "2026-11-23", "10 am"} {
		if got := SheetText(text); got != "'"+text || FromSheet(got) != text {
			t.Errorf("%s is written as %s, and read as %s", text, got, FromSheet(got))
		}
	}
	for _, text := range []string{"", "0", "7", "123456789012345", "SAVE10", "A-1", "X1E5", "true", "2027-01-01T10:00:00.000Z", `{"a":1}`, "a 1 b", "ann@example.com", "10 and 20", "-", "Ä",
		"-300000", "-5", "12.5", "-12.50", "0.05", "-0"} {
		if got := SheetText(text); got != text && text != "-" {
			t.Errorf("%s is written as %s", text, got)
		}
	}
}

// Without this the sum of a ledger leaves out what was spent, or a program's file runs what a customer has written. The
// console's tests read the same cells.
func TestGuardedText(t *testing.T) {
	cells, err := os.ReadFile("testdata/cells.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(cells)) {
		text, want, _ := strings.Cut(strings.TrimSpace(line), "|")
		if got := GuardedText(text); got != want || FromSheet(got) != text {
			t.Errorf("%s is written as %s, and read as %s", text, got, FromSheet(got))
		}
	}
	if got := FromSheet("'-5"); got != "-5" {
		t.Errorf("the cell '-5 of an earlier release is read as %s", got)
	}
}

// Without this a cell with a quote or a line end ends the row, where the file comes in pieces.
func TestSheetWriter(t *testing.T) {
	rows := [][]string{{"Code", "Note"}, {"007", "a \"b\", c\nd"}, {"'=x", ""}, {"A-1", "1,5"}, {"12.50", "-12.50"}, {"-5", "-2+3"}}
	want := [][]string{{"Code", "Note"}, {"'007", "a \"b\", c\nd"}, {"'=x", ""}, {"A-1", "'1,5"}, {"'12.50", "-12.50"}, {"'-5", "'-2+3"}}
	var plain, got bytes.Buffer
	w := csv.NewWriter(&plain)
	if err := w.WriteAll(rows); err != nil {
		t.Fatal(err)
	}
	to := NewSheetWriter(&got)
	for _, b := range plain.Bytes() {
		if _, err := to.Write([]byte{b}); err != nil {
			t.Fatal(err)
		}
	}
	text, marked := strings.CutPrefix(got.String(), byteOrderMark)
	back, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil || !marked {
		t.Fatalf("%v: %q", err, got.String())
	}
	for i := range want {
		if strings.Join(back[i], "|") != strings.Join(want[i], "|") {
			t.Errorf("%q, want %q", back[i], want[i])
		}
	}
}

// Without this a row that has no code has an apostrophe as its code.
func TestAnEmptyCodeStaysEmpty(t *testing.T) {
	const file = "row,code,reason\n1,,none\n"
	var out strings.Builder
	if _, err := NewSheetWriter(&out).Write([]byte(file)); err != nil || out.String() != byteOrderMark+file {
		t.Errorf("%q, %v", out.String(), err)
	}
}
