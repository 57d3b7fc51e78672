package spreadsheet

import (
	"archive/zip"
	"bytes"
	"compress/flate"
	"hash/crc32"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// book packs a workbook of one sheet, with other parts in place of its own or beside them.
func book(t testing.TB, rows string, parts map[string]string) string {
	t.Helper()
	const head = `<?xml version="1.0" encoding="UTF-8"?>` + "\n"
	all := map[string]string{
		"[Content_Types].xml": `<Types/>`,
		"xl/workbook.xml":     `<workbook><workbookPr/><sheets><sheet name="Codes" sheetId="1" r:id="r1"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="r1" Type="x/worksheet" Target="worksheets/sheet1.xml"/>` +
			`<Relationship Id="r2" Type="x/worksheet" Target="/xl/worksheets/Sheet2.xml"/>` +
			`<Relationship Id="r3" Type="x/styles" Target="styles.xml"/><Relationship Id="r4" Type="x/sharedStrings" Target="sharedStrings.xml"/></Relationships>`,
		"xl/worksheets/sheet1.xml": `<worksheet><sheetData>` + rows + `</sheetData><pageMargins/></worksheet>`,
	}
	for name, text := range parts {
		all[name] = text
	}
	var file bytes.Buffer
	out := zip.NewWriter(&file)
	for name, text := range all {
		w, err := out.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write([]byte(head + text)); err != nil {
			t.Fatal(err)
		}
	}
	if err := out.Close(); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

const header = `<row r="1"><c r="A1" t="inlineStr"><is><t>Code</t></is></c><c r="B1" t="inlineStr"><is><t>Note</t></is></c></row>`

// Without this a cell of a workbook becomes another text than the one that people see in it: 46349
// for a day, 12 for 00012, 0.1 for 10 %.
func TestCells(t *testing.T) {
	formats := []string{"yyyy-mm-dd hh:mm",
		"General", "0.00", "00000", "0%", "yyyy-mm-dd", `d\.m\.yyyy\ h:mm`, "h:mm", "[h]:mm:ss", `"$"#,##0.00`, `#,##0.00\ [$€-407]`, `_-* #,##0.00\ _€_-;-* #,##0.00\ _€_-`,
		`"GC-"0000`, "0000-0000", "0.00E+00", "@", `[Red]mmm\-yy`, "# ?/?", `0.0%`, `#,##0 "uses"`,
	}
	styles := `<styleSheet><numFmts>`
	cells := `<cellXfs>`
	for i, code := range formats {
		id := "9" + string(rune('a'+i))
		styles += `<numFmt numFmtId="` + id + `" formatCode="` + strings.ReplaceAll(code, `"`, "&quot;") + `"/>`
		cells += `<xf numFmtId="` + id + `"/>`
	}
	builtIn := len(formats)
	styles += `</numFmts><cellStyleXfs><xf numFmtId="14"/></cellStyleXfs>` + cells + `<xf numFmtId="14"/><xf numFmtId="10"/></cellXfs></styleSheet>`
	is := func(format, value, want string) {
		t.Helper()
		style := slices.Index(formats, format)
		if style < 0 {
			style = builtIn + strings.Index("14 10", format)/3
		}
		rows := header + `<row r="2"><c r="B2" s="` + string([]byte{byte('0' + style/10), byte('0' + style%10)}) + `"><v>` + value + `</v></c></row>`
		if got, _ := read(t, book(t, rows, map[string]string{"xl/styles.xml": styles}), Options{}); len(got) != 2 || strings.TrimPrefix(got[1], "|") != want {
			t.Errorf("%s as %s: %q, want %q", value, format, got, want)
		}
	}
	is("General", "12.5", "12.5")
	is("General", "0.30000000000000004", "0.3")
	is("General", "4.4E+11", "440000000000")
	is("General", "1E-3", "0.001")
	is("General", "-7", "-7")
	is("General", "123456789012345", "123456789012345")
	is("General", "1234567890123450", "line 2: the cell B2 is a number with more than 15 digits, which spreadsheets truncate: format the column as text and re-enter the original value")
	is("0.00", "12.5", "12.50")
	is("0.00", "1.005", "1.005")
	is("00000", "12", "00012")
	is("0%", "7.0000000000000007E-2", "7%")
	is("0.0%", "0.125", "12.5%")
	is("10", "0.125", "12.50%")
	is("14", "46349", "2026-11-23")
	is("yyyy-mm-dd", "46349.4375", "2026-11-23T10:30:00")
	is("yyyy-mm-dd", "0", "0")
	is("yyyy-mm-dd", "1", "1900-01-01")
	is(`d\.m\.yyyy\ h:mm`, "46349.999988425923", "2026-11-23T23:59:59")
	is("h:mm", "0.5", "12:00:00")
	is("yyyy-mm-dd hh:mm", "46387", "2026-12-31T00:00:00")
	is("yyyy-mm-dd", "46387", "2026-12-31")
	is("[h]:mm:ss", "1.5", "36:00:00")
	is(`[Red]mmm\-yy`, "46349", "2026-11-23")
	is(`"$"#,##0.00`, "1250", "$1250.00")
	is(`"$"#,##0.00`, "-1250", "-$1250.00")
	is(`#,##0.00\ [$€-407]`, "12.5", "12.50 €")
	is(`_-* #,##0.00\ _€_-;-* #,##0.00\ _€_-`, "12.5", "12.50")
	is(`"GC-"0000`, "12", "GC-0012")
	is("0000-0000", "1234567", "0123-4567")
	is("0.00E+00", "1250", "1250")
	is("# ?/?", "1.5", "1.5")
	is("@", "12", "12")
	is(`#,##0 "uses"`, "5", "5 uses")
}

// Without this a sheet as other programs write it loses cells, or a cell without a result is empty.
func TestSheets(t *testing.T) {
	is := func(rows string, want ...string) {
		t.Helper()
		texts := `<sst count="99999999999"><si><t xml:space="preserve"> a </t></si><si><r><t>b</t></r><rPh><t>x</t></rPh><r><t>c_x000A_d_x005F_x0041_</t></r></si><si/></sst>`
		file := book(t, header+rows+`<row r="900"/>`, map[string]string{"xl/sharedStrings.xml": texts})
		if got, _ := read(t, file, Options{}); !slices.Equal(got[1:], want) {
			t.Errorf("%s:\n got %q\nwant %q", rows, got, want)
		}
	}
	is(`<row><c t="s"><v>0</v></c><c t="s"><v>1</v></c></row>`, " a |bc\nd_x0041_")
	is(`<row r="5"><c r="B5" t="b"><v>1</v></c><c r="C5" s="4"/></row><row r="7"><c r="A7" t="e"><v>#N/A</v></c></row>`, "|true", "#N/A")
	is(`<x:row r="2"><x:c r="A2" t="str"><x:f>B1</x:f><x:v>G</x:v></x:c><x:c r="B2"><x:f>1+1</x:f><x:v>2</x:v></x:c></x:row>`, "G|2")
	is(`<row r="2"><c r="A2"><f>B1</f></c></row>`, "line 2: the cell A2 has a formula without a result: open the workbook in a spreadsheet and save it again")
	is(`<row r="2"><c r="A2" t="s"><v>3</v></c></row>`, "line 2: the cell A2 refers to a string that is missing from the workbook")
	is(`<row r="2"><c r="IV2"><v>3</v></c></row><row r="3"><c r="IW3"><v>3</v></c></row>`, strings.Repeat("|", 255)+"3",
		"line 3: the cell IW3 is beyond the limit of 256 columns")
}

// Without this the wrong sheet is read, or half of one without a word.
func TestWorkbooks(t *testing.T) {
	is := func(file string, o Options, about, note string) {
		t.Helper()
		rows, notes := read(t, file, o)
		if !strings.Contains(strings.Join(rows, "\n"), about) || !strings.Contains(strings.Join(notes, "\n"), note) {
			t.Errorf("%q, %q; want %q and %q", rows, notes, about, note)
		}
	}
	two := map[string]string{
		"xl/workbook.xml":          `<workbook><sheets><sheet name="Notes" r:id="r1"/><sheet name="List" r:id="r2"/><sheet name="Old" state="hidden" r:id="r1"/></sheets></workbook>`,
		"xl/worksheets/Sheet2.xml": `<worksheet><sheetData>` + header + `<row hidden="1"><c><v>77</v></c></row></sheetData></worksheet>`,
	}
	other := `<row><c t="inlineStr"><is><t>Read me</t></is></c></row>`
	is(book(t, other, two), Options{IsHeader: knownHeader}, "Code|Note\n77", `read the sheet "List", one of 3`+"\n1 hidden row included")
	is(book(t, other, two), Options{}, "Read me", `read the sheet "Notes", one of 3`)
	is(book(t, header, two), Options{IsHeader: knownHeader}, "Code|Note", `read the sheet "Notes", one of 3. Similar tables are in "List":`)
	is(book(t, "<row/>", two), Options{}, "77", `"List"`)
	is(book(t, "", nil), Options{}, "the workbook is empty", "")
	is(book(t, other+header, nil), Options{}, "Code|Note", "1 row above the header skipped")
	is(book(t, header, map[string]string{"xl/worksheets/sheet1.xml": `<worksheet><sheetData>` + header}), Options{}, "damaged", "")
	whole := book(t, header, nil)
	is(book(t, header+`<<row r="2"><c><v>1</v></c></row>`, nil), Options{}, "damaged", "")
	is(whole[:len(whole)-30], Options{}, "damaged", "")
	is(book(t, "", map[string]string{"xl/workbook.bin": ""}), Options{}, ".xlsb", "")
}

// Without this a small file fills the memory of a server, or keeps it busy for an hour.
func TestWorkbookDecompressionLimit(t *testing.T) {
	is := func(name, text string, unpacked uint64, about string) {
		t.Helper()
		var file bytes.Buffer
		out := zip.NewWriter(&file)
		for part, text := range map[string]string{
			"[Content_Types].xml": "<Types/>", "xl/workbook.xml": `<workbook><sheets><sheet name="A" r:id="r1"/></sheets></workbook>`,
			"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="r1" Type="x/worksheet" Target="sheet.xml"/><Relationship Type="x/sharedStrings" Target="texts.xml"/></Relationships>`,
		} {
			w, err := out.Create(part)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := w.Write([]byte(text)); err != nil {
				t.Fatal(err)
			}
		}
		var packed bytes.Buffer
		deflate, err := flate.NewWriter(&packed, flate.BestSpeed)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := deflate.Write([]byte(text)); err != nil {
			t.Fatal(err)
		}
		if err := deflate.Close(); err != nil {
			t.Fatal(err)
		}
		w, err := out.CreateRaw(&zip.FileHeader{
			Name: name, Method: zip.Deflate, CRC32: crc32.ChecksumIEEE([]byte(text)), UncompressedSize64: unpacked, CompressedSize64: uint64(packed.Len()),
		})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write(packed.Bytes()); err != nil {
			t.Fatal(err)
		}
		if err := out.Close(); err != nil {
			t.Fatal(err)
		}
		if rows, _ := read(t, file.String(), Options{}); len(rows) != 1 || !strings.Contains(rows[0], about) {
			t.Errorf("%s: %.200q, want %q", name, rows, about)
		}
	}
	is("xl/sheet.xml", "<worksheet>", 3<<30, "sheet.xml of the workbook has 3072 MB, above 1024: save the sheet as CSV UTF-8")
	long := "<sst><si><t>" + strings.Repeat("a", 1<<20) + "</t></si></sst>"
	is("xl/texts.xml", long, uint64(len(long)), "a cell exceeds the maximum row length")

	file := book(t, "", map[string]string{"texts": "<sst><si><t>a</t></si></sst>"})
	archive, err := zip.NewReader(strings.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	for _, full := range []sharedStrings{{all: make([]byte, sharedStringsBytesMax)}, {ends: make([]uint32, sharedStringsBytesMax/4)}} {
		w := workbook{parts: map[string]*zip.File{"texts": archive.File[slices.IndexFunc(archive.File, func(f *zip.File) bool { return f.Name == "texts" })]}, texts: full}
		if err := w.texts.read(&w, "texts"); err == nil || !strings.Contains(err.Error(), "the workbook has more than 64 MB of text") {
			t.Errorf("one text beyond the bound: %v", err)
		}
		w.read = unpackedBytesMax
		if err := w.texts.read(&w, "texts"); err == nil || !strings.Contains(err.Error(), "the workbook has more than 3072 MB") {
			t.Errorf("a part that is read again and again: %v", err)
		}
	}
	deep := map[string]string{"xl/styles.xml": strings.Repeat("<a>", depthMax)}
	if rows, _ := read(t, book(t, "", deep), Options{}); !strings.Contains(rows[0], "an element is nested more than 100 levels deep") {
		t.Errorf("%q", rows)
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	slow := `<row note="` + strings.Repeat(">", 1<<19) + `"><c><v>1</v></c></row>`
	rows, _ := read(t, book(t, header+slow, nil), Options{})
	runtime.ReadMemStats(&after)
	if asked := after.TotalAlloc - before.TotalAlloc; len(rows) != 2 || asked > 1<<30 { // copied for each >, it would be over 100 GB
		t.Errorf("%d rows, for which %d bytes were asked", len(rows), asked)
	}
}
