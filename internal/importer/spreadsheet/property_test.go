package spreadsheet

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// samples are what shops in some countries write in their lists.
var samples = []string{
	"Gutschein für Größe 38, Straßenbahn, Käse und Öl",
	"Chèque cadeau de Noël, réservé aux élèves français, à gagner – 20 €",
	"Código de España para el año, más envío gratis, piso 3º",
	"Smørrebrød på Østerbro, kun for kunder i København",
}

// unicodeSamples do not fit Windows-1252.
var unicodeSamples = []string{
	"Święta w Łodzi: bon upominkowy, żółta książka i ćwiczenia",
	"Dárkový poukaz pro věrné zákazníky, Žižkov, příští středa",
	"Ajándékutalvány hűséges vásárlóknak, Győr, őszi akció",
	"Подарочная карта для новых покупателей, Москва",
	"Δωροκάρτα για νέους πελάτες, Θεσσαλονίκη",
	"İndirim kodu, yalnızca yeni müşteriler için, Kadıköy, Beşiktaş, ağustos",
}

// writing is how a table becomes a file.
type writing struct {
	comma, end string
	quoted     bool // all cells
	above      string
	mark       bool
	in         encoding.Encoding
}

func drawWriting(t *rapid.T, sample string) writing {
	w := writing{
		comma:  rapid.SampledFrom([]string{",", ";", "\t", "|"}).Draw(t, "comma"),
		end:    rapid.SampledFrom([]string{"\n", "\r\n", "\r"}).Draw(t, "end"),
		quoted: rapid.Bool().Draw(t, "quoted"),
		above:  rapid.SampledFrom([]string{"", "Our list, 2026", "\n\n", "List|of today\n\"with a note, too\""}).Draw(t, "above"),
		mark:   rapid.Bool().Draw(t, "mark"),
		in:     unicode.UTF8,
	}
	switch rapid.IntRange(0, 3).Draw(t, "encoding") {
	case 0:
		w.in, w.mark = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), true
	case 1:
		w.in, w.mark = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), true
	case 2:
		if slices.Contains(samples, sample) {
			w.in, w.mark = charmap.Windows1252, false
		}
	}
	return w
}

func (w *writing) file(t *rapid.T, rows [][]string) string {
	var out strings.Builder
	if w.mark {
		out.WriteString(bom)
	}
	if w.above != "" {
		out.WriteString(strings.ReplaceAll(w.above, "\n", w.end) + w.end)
	}
	for _, row := range rows {
		for i, cell := range row {
			if i > 0 {
				out.WriteString(w.comma)
			}
			if w.quoted || strings.ContainsAny(cell, "\r\n\"\t;|,") {
				cell = `"` + strings.ReplaceAll(cell, `"`, `""`) + `"`
			}
			out.WriteString(cell)
		}
		out.WriteString(w.end)
	}
	file, err := w.in.NewEncoder().String(out.String())
	if err != nil {
		t.Fatal(err)
	}
	return file
}

// Without this some mixture of country, program and habit moves a cell into another column.
func TestTableRoundTrip(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		sample := rapid.SampledFrom(slices.Concat(samples, unicodeSamples)).Draw(t, "sample")
		words := strings.Fields(sample)
		cell := rapid.Custom(func(t *rapid.T) string {
			text := rapid.SampledFrom(append(words, "12,50", "0", "2026-11-23", "")).Draw(t, "word")
			if text == "" {
				return ""
			}
			return text + rapid.SampledFrom([]string{"", "", ", a; b|c", "\nx", "\ty", ` "quoted"`, "  "}).Draw(t, "more")
		})
		columns := rapid.IntRange(2, 7).Draw(t, "columns")
		rows := [][]string{{"Code"}}
		for i := 1; i < columns; i++ {
			rows[0] = append(rows[0], "Column "+string(rune('A'+i)))
		}
		for i := range rapid.IntRange(1, 12).Draw(t, "rows") {
			row := []string{"QX-" + string(rune('A'+i)) + "7"}
			for len(row) < columns {
				row = append(row, cell.Draw(t, "cell"))
			}
			rows = append(rows, row)
		}
		rows[len(rows)-1][1] = sample
		w := drawWriting(t, sample)
		file := w.file(t, rows)
		table, err := Open(strings.NewReader(file), int64(len(file)), Options{IsHeader: knownHeader})
		if err != nil {
			t.Fatal(err)
		}
		table.Key(0)
		if !slices.Equal(table.Header(), rows[0]) {
			t.Fatalf("%+v: the header is %q\n%s", w, table.Header(), file)
		}
		for _, want := range rows[1:] {
			if got, err := table.Read(); err != nil || !slices.Equal(got, want) {
				t.Fatalf("%+v: %q, %v\nwant %q\n%s", w, got, err, want, file)
			}
		}
		if _, err := table.Read(); !errors.Is(err, io.EOF) {
			t.Fatalf("%+v: another row: %v", w, err)
		}
	})
}

// FuzzTable: whatever a file is, it is refused with a reason or read to its end, the same way each
// time, and no row is longer than it may be.
func FuzzTable(f *testing.F) {
	for _, seed := range []string{
		"Code,Note\nA,\"b\nB,c\n", "sep=;\r\nCode;Note\r\nA;\"\r\"\r", "Our list\n\nCode\tNote\nA\tb\n", "\xff\xfeC\x00;\x00D\x00\n\x00", "Code;Wert\nA;Stra\xdfe\n",
		"a\"b,c\n\"d\"e\n\r\r\n\"", "PK\x03\x04", "\xef\xbb\xbf\xef\xbb\xbf\n",
		book(f, header+`<row r="3"><c r="A3" s="1"><v>46349</v></c><c t="s"><v>1</v></c></row>`, map[string]string{"xl/sharedStrings.xml": `<sst><si><t>a</t></si><si/></sst>`}),
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		first, notes := read(t, string(file), Options{IsHeader: knownHeader})
		again, _ := read(t, string(file), Options{IsHeader: knownHeader})
		if !slices.Equal(first, again) {
			t.Fatalf("%q is read as %q, and then as %q", file, first, again)
		}
		for _, text := range slices.Concat(first, notes) {
			if strings.TrimSpace(text) == "" {
				t.Fatalf("%q has an empty row: %q, %q", file, first, notes)
			}
		}
	})
}
