package codefile

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// readCodes returns the codes of a file, those of the rows that are refused, and what is
// said of these.
func readCodes(t testing.TB, file string) (good, bad, reason []string) {
	t.Helper()
	v, err := NewVoucherCSV(NewCSVReader(strings.NewReader(file)))
	if err != nil {
		t.Fatal(err)
	}
	for {
		row, err := v.Read()
		var rejected *CSVError
		switch {
		case err == io.EOF:
			return good, bad, reason
		case errors.As(err, &rejected):
			bad, reason = append(bad, rejected.Code), append(reason, rejected.Error())
		case err != nil:
			t.Fatal(err)
		default:
			good = append(good, row.Code)
		}
	}
}

// Without this one quote that nobody closed takes half of a file with it, and the answer
// says "Rejected 1".
func TestOneQuoteTakesOneRow(t *testing.T) {
	is := func(rows string, bad ...string) {
		t.Helper()
		file := "Code,Note\n" + rows
		good, rejected, reason := readCodes(t, file)
		if !slices.Equal(rejected, bad) {
			t.Errorf("%q: refused %q, want %q", rows, reason, bad)
		}
		for i := 1; strings.Contains(rows, fmt.Sprintf("QA-%d,", i)); i++ {
			code := fmt.Sprintf("QA-%d", i)
			if !slices.Contains(good, code) && !slices.Contains(rejected, code) && !slices.Contains(rejected, code+",a") {
				t.Errorf("%q: %s was neither read nor named", rows, code)
			}
		}
		v, err := NewVoucherCSV(NewCSVReader(strings.NewReader(file)))
		if err != nil {
			t.Fatal(err)
		}
		if n, err := v.Count(); err != nil || n != int64(len(good)+len(rejected)) {
			t.Errorf("%q: %d rows are counted, %v, and %d read", rows, n, err, len(good)+len(rejected))
		}
	}
	is("QA-1,a\nQA-2,\"b\nQA-3,c\nQA-4,d\n", "QA-2")
	is("QA-1,\"a\nQA-2,\"b\nQA-3,c\nQA-4,\"d", "QA-1", "QA-2", "QA-4")
	is("QA-1,\"a\r\nQA-2,b\r\nQA-3,5\"\r\nQA-4,d\r\n", "QA-1", "QA-3")
	is("QA-1,\"a\nQA-2,5\"\nQA-3,c\n", "QA-1", "QA-2")
	is("QA-1,\"a\nQA-2,\"\"\nQA-3,\"c\"\n", "QA-1")
	is("QA-1,\"12 High St\nBerlin, Germany\"\nQA-2,\"a\n\nb,c\n\"\nQA-3,\"say \"\"hi\"\"\n\"\n")
	is("QA-1,\"he said \"hi\"\nand left\"\nQA-2,b\n", "QA-1", "and left")
	is("QA-1,a\"b,\"c\nsome words\nQA-2,b\n", "QA-1", "some words")
	is("\"QA-1,a\nQA-2,b\nQA-3,c\n", "QA-1,a")
	is("\"QA-1,a\",\"b\nQA-2,c\nQA-3,d\"\n", "QA-1,a", "QA-3")
}

// A file as programs write it comes back as it was, whatever is in its cells, and a stray quote
// in it costs rows that are named. Without this the search for rows that a quote has
// swallowed would tear sound cells apart.
func TestFilesWithStrayQuotes(t *testing.T) {
	rng := suite.Rand(t)
	parts := []string{"a", "B7", " ", ",", "\n", "\r\n", "\"", "é", ", ", "x,y", ""}
	for round := range 300 {
		var file bytes.Buffer
		out := csv.NewWriter(&file)
		out.UseCRLF = round%2 == 0
		lines := [][]string{{"Code", "Note", "Shop"}}
		for i := range 1 + rng.IntN(20) {
			note := ""
			for range rng.IntN(8) {
				note += parts[rng.IntN(len(parts))]
			}
			lines = append(lines, []string{fmt.Sprintf("CODE-%03d", i), note, "s"})
		}
		if err := out.WriteAll(lines); err != nil {
			t.Fatal(err)
		}
		good, _, reason := readCodes(t, file.String())
		if len(good) != len(lines)-1 {
			t.Fatalf("%d of %d rows of a sound file are read: %q\n%s", len(good), len(lines)-1, reason, &file)
		}
		text := file.String()
		for range 1 + rng.IntN(3) {
			at := len("Code,Note,Shop\n") + 1 + rng.IntN(len(text)-len("Code,Note,Shop\n")-1)
			text = text[:at] + "\"" + text[at:]
		}
		good, bad, reason := readCodes(t, text)
		if len(reason) == 0 && len(good) < len(lines)-1 {
			t.Fatalf("%d of %d rows are read and nothing is said: %q, %q\n%s", len(good), len(lines)-1, good, bad, text)
		}
	}
}

// FuzzVoucherCSV: whatever a file is, no row is lost between the count and the reading,
// and every refusal names a line.
func FuzzVoucherCSV(f *testing.F) {
	for _, s := range []string{
		"code,value,discount type\nA,10,PERCENT\n", "Code;Wert;Typ\nA;10;PERCENT\n", "code\tx\nA\t\"b\nB\tc\"\n", "PK\x03\x04", "\xff\xfeC\x00",
		"Code,Gift Amount\nA,50.00\n", "Code,Gift Amount\nA,5\nB,6\nTotal,11\n", "Code,Usage Limit,Status,,\nA,5,off,,x\n", "code,\"a\nA,b\n",
	} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, in string) {
		open := func() *VoucherCSV {
			v, err := NewVoucherCSV(NewCSVReader(strings.NewReader(in)))
			var bad *CSVError
			if err != nil && !errors.As(err, &bad) {
				t.Fatalf("%q: %v", in, err)
			}
			return v
		}
		v := open()
		if v == nil {
			return
		}
		counted, err := v.Count()
		if err != nil {
			return // refused as a whole
		}
		read := int64(0)
		for v = open(); ; read++ {
			row, err := v.Read()
			var bad *CSVError
			if err == io.EOF {
				break
			}
			if err != nil && (!errors.As(err, &bad) || bad.Line < 2) || err == nil && row.Code == "" {
				t.Fatalf("%q: %v, %v", in, row, err)
			}
		}
		if read != counted {
			t.Fatalf("%q: %d rows are counted and %d read", in, counted, read)
		}
	})
}
