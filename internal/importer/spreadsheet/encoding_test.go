package spreadsheet

import (
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

func encode(t *testing.T, in encoding.Encoding, text string) string {
	t.Helper()

	file, err := in.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}

	return file
}

func TestSupportedEncodings(t *testing.T) {
	t.Parallel()

	// The first letter outside ASCII comes after any sample of the file's start.
	text := "Code;Note\r\n" + strings.Repeat("A;plain\r\n", probeBytes/8) + "GRÜN;Café 5 €"

	for name, tc := range map[string]struct {
		in   encoding.Encoding
		note string
	}{
		"UTF-8":           {unicode.UTF8, ""},
		"UTF-8 with mark": {unicode.UTF8BOM, ""},
		"UTF-16LE":        {unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), "read as UTF-16"},
		"UTF-16BE":        {unicode.UTF16(unicode.BigEndian, unicode.UseBOM), "read as UTF-16"},
		"Windows-1252":    {charmap.Windows1252, "read as Windows-1252"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			file := encode(t, tc.in, text)

			rows, notes := read(t, file, Options{})
			if rows[0] != "Code|Note" || rows[len(rows)-1] != "GRÜN|Café 5 €" || strings.Join(notes, "; ") != tc.note {
				t.Errorf("header = %q, last row = %q, notes = %q", rows[0], rows[len(rows)-1], notes)
			}

			if got, err := UTF8([]byte(file)); err != nil || string(got) != text {
				t.Errorf("UTF8 = %.20q, error %v", got, err)
			}
		})
	}
}

func TestWesternTextLoads(t *testing.T) {
	t.Parallel()

	words := strings.Fields(`GRÜN10 CAFÉ5 NOËL ÉTÉ ESPAÑA NIÑO CRÈME MÈRE KØBENHAVN KÆRLIGHED PROMOÇÃO CŒUR WEIHNACHTSGRÜSSE
		promoções Lunedì più où l’été d’Évry ¿Qué? Muñoz Peñíscola Hämeenpää Þórður Šimon m³ £5 ••••1234 –––––– Acme® „Größe“`)

	for _, text := range slices.Concat(words, samples, []string{"12,50 €", "«\u00a0café\u00a0»"}) {
		rows, _ := readBy(t, encode(t, charmap.Windows1252, "Code;Balance\r\n"+text+";5\r\n"), Options{}, 1)
		if want := []string{"Code|Balance", text + "|5"}; !slices.Equal(rows, want) {
			t.Errorf("rows = %q, want %q", rows, want)
		}
	}

	for _, code := range words {
		if rows, _ := readBy(t, encode(t, charmap.Windows1252, "Code\n"+code+"\n"), Options{}, 0); rows[len(rows)-1] != code {
			t.Errorf("rows = %q, want the code %s", rows, code)
		}
	}
}

func TestOtherEncodingsAreRejected(t *testing.T) {
	t.Parallel()

	for _, tc := range []struct {
		in   encoding.Encoding
		text string
		line int
	}{
		{charmap.Windows1250, "Święta w Łodzi: bon upominkowy, żółta książka i ćwiczenia", 2},
		{charmap.Windows1250, "Dárkový poukaz pro věrné zákazníky, Žižkov, příští středa", 2},
		{charmap.Windows1250, "Dvořák", 2},
		{charmap.Windows1250, "Ajándékutalvány hűséges vásárlóknak, Győr, őszi akció", 2},
		{charmap.Windows1251, "Подарочная карта для новых покупателей, Москва", 2},
		{charmap.Windows1253, "Δωροκάρτα για νέους πελάτες, Θεσσαλονίκη", 2},
		{charmap.Windows1254, "İndirim kodu, yalnızca yeni müşteriler için, Kadıköy, Beşiktaş, ağustos", 2},
		{charmap.Macintosh, "Gutschein für Größe 38, Straßenbahn, Käse und Öl", 2},
		{charmap.CodePage850, "Chèque cadeau de Noël, réservé aux élèves français", 2},
		{japanese.ShiftJIS, "新しいお客様のためのクーポン、東京", 2},
		{encoding.Nop, "é\rB;\xe9", 2},
		{encoding.Nop, "\xe9\rB;x\nC;5 €", 4},
		{unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), "unmarked", 1},
		{unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), "unmarked", 1},
		{utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), "wide", 1},
		{utf32.UTF32(utf32.BigEndian, utf32.UseBOM), "wide", 1},
	} {
		rows, _ := read(t, encode(t, tc.in, "Code;Note\r\nA1;"+tc.text), Options{})
		if want := []string{unknownEncoding(tc.line).Error()}; !slices.Equal(rows, want) {
			t.Errorf("%v: rows = %q, want %q", tc.in, rows, want)
		}
	}
}

// No customer could type MIÊTA for MIĘTA. Either the row or the file is rejected.
func TestCentralEuropeanCodesAreRejected(t *testing.T) {
	t.Parallel()

	for code := range strings.FieldsSeq("ŚWIĘTA MIKOŁAJ KOŃCÓWKA MIŁOŚĆ ŁÓDŹ TYDZIEŃ RĘKA MIĘTA ČTENÍ KVĚTEN DOBŘE ŘÍJEN ŻÓŁW10 ŁAP20 ŻAR ŚLUB łap") {
		rows, _ := readBy(t, encode(t, charmap.Windows1250, "Code;Balance\r\n"+code+";5\r\n"), Options{}, 0)
		if last := rows[len(rows)-1]; !strings.HasPrefix(last, "line 2: ") || !strings.HasSuffix(last, "save it as CSV UTF-8") {
			t.Errorf("%s: rows = %q, want a rejection", code, rows)
		}
	}
}

func TestInvalidByteInMarkedUTF8RejectsItsRow(t *testing.T) {
	t.Parallel()

	rows, notes := read(t, bom+"Code,Note\nA,é\nB,\xe9\nC,ü\n", Options{})
	if len(rows) != 4 || !strings.HasPrefix(rows[2], "line 3: not valid UTF-8") || len(notes) > 0 {
		t.Errorf("rows = %q, notes = %q", rows, notes)
	}
}
