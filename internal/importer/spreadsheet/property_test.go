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
var samples = []struct {
	name string
	page *charmap.Charmap
	text string
}{
	{"Windows-1252", charmap.Windows1252, "Gutschein für Größe 38, Straßenbahn, Käse und Öl"},
	{"Windows-1252", charmap.Windows1252, "Chèque cadeau de Noël, réservé aux élèves français, à gagner – 20 €"},
	{"Windows-1252", charmap.Windows1252, "Código de España para el año, más envío gratis, piso 3º"},
	{"Windows-1252", charmap.Windows1252, "Smørrebrød på Østerbro, kun for kunder i København"},
	{"Windows-1250", charmap.Windows1250, "Święta w Łodzi: bon upominkowy, żółta książka i ćwiczenia"},
	{"Windows-1250", charmap.Windows1250, "Dárkový poukaz pro věrné zákazníky, Žižkov, příští středa"},
	{"Windows-1250", charmap.Windows1250, "Ajándékutalvány hűséges vásárlóknak, Győr, őszi akció"},
	{"Windows-1251", charmap.Windows1251, "Подарочная карта для новых покупателей, Москва"},
	{"Windows-1253", charmap.Windows1253, "Δωροκάρτα για νέους πελάτες, Θεσσαλονίκη"},
	{"Windows-1254", charmap.Windows1254, "İndirim kodu, yalnızca yeni müşteriler için, Kadıköy, Beşiktaş, ağustos"},
	{"Mac OS Roman", charmap.Macintosh, "Gutschein für Größe 38, Straßenbahn, Käse und Öl"},
	{"code page 850 (MS-DOS)", charmap.CodePage850, "Chèque cadeau de Noël, réservé aux élèves français"},
}

// Without this somebody's ř becomes an ø, and nobody notices until a letter is sent.
func TestOlderEncodings(t *testing.T) {
	for _, sample := range samples {
		file, err := sample.page.NewEncoder().String("Code;Note\nA1;" + sample.text + "\n")
		if err != nil {
			t.Fatal(err)
		}
		rows, notes := read(t, file, Options{})
		if want := []string{"Code|Note", "A1|" + sample.text}; !slices.Equal(rows, want) || !slices.Equal(notes, []string{"read as " + sample.name}) {
			t.Errorf("%s: %q, %q", sample.name, rows, notes)
		}
	}
	if rows, _ := read(t, "Code,Note\nA,\x90\x56\x82\xb5\x82\xa2\x82\xa8\x8b\x71\x97\x6c\x82\xcc\x82\xbd\x82\xdf\x82\xcc\x83\x4e\x81\x5b\x83\x7c\x83\x93\x81\x41\x93\x8c\x8b\x9e\n", Options{}); len(rows) != 1 || !strings.Contains(rows[0], "encoding is not recognized") {
		t.Errorf("Shift JIS is read as %q", rows)
	}
	if rows, notes := read(t, "Code,Note\nA,é\nB,\xe9\nC,ü\n", Options{}); len(rows) != 4 || !strings.HasPrefix(rows[2], "line 3: not valid UTF-8") || len(notes) > 0 {
		t.Errorf("one broken character in UTF-8: %q, %q", rows, notes)
	}
}

// writing is how a table becomes a file.
type writing struct {
	comma, end string
	quoted     bool // all cells
	above      string
	mark       bool
	in         encoding.Encoding
}

func drawWriting(t *rapid.T, sample int) writing {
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
		w.in = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case 1:
		w.in = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	case 2:
		w.in, w.mark = samples[sample].page, false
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
		sample := rapid.IntRange(0, len(samples)-1).Draw(t, "sample")
		words := strings.Fields(samples[sample].text)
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
		rows[len(rows)-1][1] = samples[sample].text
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
