package spreadsheet

import (
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
)

// Without this a price list with € is read as Russian, and the code ŚWIĘTA becomes ŒWIÊTA, which no
// customer can type.
func TestCodesInOlderEncodings(t *testing.T) {
	raw := func(file string, want ...string) {
		t.Helper()
		table, err := Open(strings.NewReader(file), int64(len(file)), Options{})
		if err != nil {
			t.Errorf("%q: %v", file, err)
			return
		}
		table.Key(0)
		var got []string
		for {
			cells, err := table.Read()
			if bad, ok := err.(*RowError); ok {
				got = append(got, "unsure")
				if !strings.Contains(bad.Message, "UTF-8") {
					t.Error(bad)
				}
			} else if err != nil {
				break
			} else {
				got = append(got, strings.Join(cells, ";"))
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%q\n got %q\nwant %q", file, got, want)
		}
	}
	is := func(page *charmap.Charmap, lines string, want ...string) {
		t.Helper()
		file, err := page.NewEncoder().String("Code;Balance;Name\r\n" + strings.ReplaceAll(lines, "|", "\r\n") + "\r\n")
		if err != nil {
			t.Fatal(err)
		}
		if want == nil {
			want = strings.Split(lines, "|")
		}
		raw(file, want...)
	}
	west, middle := charmap.Windows1252, charmap.Windows1250
	is(west, "EU-1;12,50 €;|EU-2;25,00 €;")
	is(west, strings.TrimSuffix(strings.Repeat("EU-1;12,50 €;Müller|", 40), "|"))
	is(middle, strings.TrimSuffix(strings.Repeat("EU-1;12,50 €;Dvořák|EU-2;12,50 €;Łucja Żółć|", 20), "|"))
	is(middle, "GC-1;1.250,00 €;Zażółć gęślą|GC-2;12,50 €;Łucja – VIP|GC-3;0,00 €;|GC-4;0,00 €;|GC-5;0,00 €;|GC-6;0,00 €;")
	for _, code := range strings.Fields("GRÜN10 CAFÉ5 NOËL ÉTÉ ESPAÑA NIÑO CRÈME MÈRE KØBENHAVN KÆRLIGHED PROMOÇÃO CŒUR WEIHNACHTSGRÜSSE") {
		is(west, code+";5;")
	}
	for _, code := range strings.Fields("ŚWIĘTA MIKOŁAJ KOŃCÓWKA MIŁOŚĆ ŁÓDŹ TYDZIEŃ WIOSNA") {
		is(middle, code+";5;")
	}
	for _, code := range strings.Fields("RĘKA MIĘTA ČTENÍ KVĚTEN DOBŘE ŘÍJEN ŻÓŁW10") { // a program cannot tell MIÊTA from FÊTE
		is(middle, "A-1;5;|"+code+";5;", "A-1;5;", "unsure")
	}
	raw("Code;Note\nA-1;x\n\x97\xe2\x8a\xda\x95\x5c\x83\x4f\x83\x42\x83\x51\x83\x54;x\n", "A-1;x", "unsure") // Japanese
}

func TestASCIIIsNoEvidenceOfUTF8(t *testing.T) {
	if good, bad, _ := countRunes([]byte("code,name é€"), true); good != 2 || bad != 0 {
		t.Errorf("%d valid and %d invalid characters, want 2 and 0", good, bad)
	}
}
