package spreadsheet

import (
	"fmt"
	"strings"
	"testing"
)

// Without this the rows of a plugin that does not double its quotes are lost, and a file that a spreadsheet
// coloured to its last column is refused.
func TestLenientParsing(t *testing.T) {
	is := func(file string, want ...string) {
		t.Helper()
		rows, _ := readBy(t, file, Options{IsHeader: knownHeader}, 0)
		if got := strings.Join(rows, "\n"); got != strings.Join(want, "\n") {
			t.Errorf("%q:\n got %q\nwant %q", file, rows, want)
		}
	}
	const open = ": a quote inside a quoted cell is not doubled"
	is("Code,Note,End\n\"A\",\"say \"hi\" to\",\"c\"\n\"B\",\"say \\\"hi\\\"\",\"\"\n", `Code|Note|End`, `A|say "hi" to|c`, `B|say "hi"|`)
	is("Code;Note;End\nA;TV 42\" wide;c\nB;\"5\" x 7\"\";c\n", "Code|Note|End", `A|TV 42" wide|c`, `B|5" x 7"|c`)
	is("\"Code\", \"Note\"\n\"A\", \"b, c\"\n", "Code|Note", "A|b, c")
	is("Code, Note, End\nA, b, \nB,c,  d\n", "Code| Note| End", "A|b|", "B|c| d")
	is("Code,Note,End\n\"A,\"\"b, c\"\",d\"\nB,c,d\n", "Code|Note|End", "A|b, c|d", "B|c|d")
	// What may be two things stays refused: a quote that may have ended the cell, or a code.
	is("Code,Note,End\n\"A\",\"5\" wide\",\"c\"\n\"B\",\"say \"a\", b\",\"c\"\n\"C\"D\"\",b,c\nE,f,g\n", "Code|Note|End", "line 2"+open, "line 3"+open, "line 4"+open, "E|f|g")
	is("Code,Note,End\nA,\"b,c\nB,5\",d\nC,\"x \"y\" z\",d\n", "Code|Note|End", "line 2: a quote is not closed and spans other rows; resumed at the next line",
		"line 3: a quote in an unquoted cell", "line 4"+open)

	wide := strings.Repeat(",", 16_000)
	is("Code,Note"+wide+"\nA,b"+wide+"\n", "Code|Note"+strings.Repeat("|", 254), "A|b"+strings.Repeat("|", 254))
	is("Code"+strings.Repeat(",x", 256)+"\n", "the header row cannot be read: line 1: more than 256 columns: delete those that are not needed")
}

// Without this a card with 125.00 has 12.00, since the end of the file did not arrive.
func TestTruncatedFiles(t *testing.T) {
	is := func(file, last string) {
		t.Helper()
		rows, _ := read(t, file, Options{})
		if got := rows[len(rows)-1]; !strings.HasPrefix(got, last) {
			t.Errorf("%q ends with %q, want %q", file, got, last)
		}
	}
	is("Code,Balance,End\nA,50.00,x\nB,12", "line 3: the file ends in the middle of this row")
	is("Code,Balance,End\nA,50.00,x\nB,12\n", "B|12")
	is("Code,Balance,End\nA,50.00,x\nB,12,", "B|12|")
	is("Code,Balance,End\nA,50.00\nB,12", "B|12") // this program leaves out empty cells
	is("Code,Balance,End\nB,12", "B|12")
}

// Without this the names of one row are taken for those of the columns, and what stands below for a code.
func TestNamesInTwoRows(t *testing.T) {
	const refused = "the header spans two rows"
	is := func(text string, isRefused bool) {
		t.Helper()
		cells := ""
		for i, line := range strings.Split(text, "\n") {
			cells += fmt.Sprintf(`<row r="%d">`, i+1)
			for at, cell := range strings.Split(line, ",") {
				cells += fmt.Sprintf(`<c r="%s" t="inlineStr"><is><t>%s</t></is></c>`, cellName(at, i+1), cell)
			}
			cells += `</row>`
		}
		for _, file := range []string{text, book(t, cells, nil)} {
			if rows, _ := read(t, file, Options{IsHeader: knownHeader}); strings.HasPrefix(rows[0], refused) != isRefused {
				t.Errorf("%q: %q", text, rows)
			}
		}
	}
	is("Code,Card,,Dates,\n,First,Left,From,Until\nA,50,12,x,y", true)
	is(",Card,,Dates,\nCode,First,Left,From,Until\nA,50,12,x,y", false)
	is("Code,Note,,Shop\n,12,c,\nA,b,,d", false)
	is("Code,Note,Shop\n,b,c\nA,b,d", false)
}

// Without this the code MAR-12 becomes 2026-03-12, which no customer has.
func TestDatesInPlaceOfCodes(t *testing.T) {
	styles := map[string]string{"xl/styles.xml": `<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>`}
	file := book(t, header+`<row r="2"><c r="A2" s="1"><v>46093</v></c><c r="B2" s="1"><v>46093</v></c></row><row r="3"><c r="A3"><v>46093</v></c><c r="B3" s="1"><v>46093</v></c></row>`, styles)
	table, err := Open(strings.NewReader(file), int64(len(file)), Options{})
	if err != nil {
		t.Fatal(err)
	}
	table.Key(0)
	if cells, err := table.Read(); err == nil || !strings.Contains(err.Error(), "the cell A2 is a date") {
		t.Errorf("a date in place of a code: %q, %v", cells, err)
	}
	if cells, err := table.Read(); err != nil || strings.Join(cells, "|") != "46093|2026-03-12" {
		t.Errorf("a number as a code: %q, %v", cells, err)
	}
}

func TestDistantDate(t *testing.T) {
	if got := (&cellFormat{date: true}).time(2958465, 0); got != "9999-12-31" {
		t.Errorf("got %s, want 9999-12-31", got)
	}
}
