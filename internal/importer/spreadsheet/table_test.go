package spreadsheet

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
)

// known finds a header that has the column code.
func knownHeader(cells []string) bool {
	return slices.ContainsFunc(cells, func(cell string) bool { return strings.EqualFold(strings.TrimSpace(cell), "code") })
}

type fataler interface {
	Helper()
	Fatal(...any)
}

// read returns the header, the rows and the notes of a file, each row joined by "|", and bad
// rows as their error.
func read(t fataler, file string, o Options) (rows, notes []string) {
	t.Helper()
	return readBy(t, file, o, -1)
}

// readBy is read with a column that tells the rows apart.
func readBy(t fataler, file string, o Options, key int) (rows, notes []string) {
	t.Helper()
	table, err := Open(strings.NewReader(file), int64(len(file)), o)
	var refused *FileError
	if errors.As(err, &refused) {
		return []string{refused.Message}, nil
	}
	if err != nil {
		t.Fatal(err)
	}
	table.Key(key)
	rows = []string{strings.Join(table.Header(), "|")}
	for {
		cells, err := table.Read()
		var bad *RowError
		switch {
		case errors.Is(err, io.EOF):
			return rows, table.Notes()
		case errors.As(err, &bad):
			rows = append(rows, bad.Error())
		case err != nil:
			t.Fatal(err)
		default:
			rows = append(rows, strings.Join(cells, "|"))
		}
	}
}

// Without this a file is refused, or its rows are cut elsewhere, since a program or a country
// writes it in another way.
func TestTexts(t *testing.T) {
	is := func(file string, want ...string) {
		t.Helper()
		for _, o := range []Options{{}, {IsHeader: knownHeader}} {
			if rows, _ := read(t, file, o); !slices.Equal(rows, want) {
				t.Errorf("%q:\n got %q\nwant %q", file, rows, want)
			}
		}
	}
	is("Code,Note\nA,b\n", "Code|Note", "A|b")
	is("Code;Note\nA;1,5\nB;2,5\n", "Code|Note", "A|1,5", "B|2,5")
	is("Code;Name, first;City\nA;Li, Wei;Rome\nB;Ash, Kim;Bonn\n", "Code|Name, first|City", "A|Li, Wei|Rome", "B|Ash, Kim|Bonn")
	is("Code\tNote\r\nA\tx, y; z\r\n", "Code|Note", "A|x, y; z")
	is("Code|Note\nA|b\n", "Code|Note", "A|b")
	is("Code,Tags\nA,a;b\nB,c;d\n", "Code|Tags", "A|a;b", "B|c;d")
	is("Code\nA\nB\n", "Code", "A", "B")
	is("sep=;\r\nCode;Note\r\nA;b,c\r\n", "Code|Note", "A|b,c")
	is("\"sep=|\"\nCode|Note,x\nA|b\n", "Code|Note,x", "A|b")
	is("\ufeffCode,Note\nA,b", "Code|Note", "A|b")
	is("Code,Note\rA,b\rB,\"c\rd\"\r", "Code|Note", "A|b", "B|c\rd")
	is("Code,Note\rA,b\r\nB,c\nC,d\r\r\n\nD,e", "Code|Note", "A|b", "B|c", "C|d", "D|e")
	is("Code,Note,,\nA,b,,\n,,,\n  ,\u00a0,,\nB,,,c\n", "Code|Note||", "A|b||", "B|||c")
	is("Code,Note\nA,b,,,\nB,c,d\n", "Code|Note", "A|b", "B|c|d")
	is("Code,Note\nA,b\n\nCode,Note\n\ufeffCode , Note,\nB,c\n\x1a", "Code|Note", "A|b", "B|c")
	is("Coupons 2026\n\nCode,Note,End\nA,b,\nB,c,d\n", "Code|Note|End", "A|b|", "B|c|d")
	is("Coupons 2026,,\nExported:,2026-11-23,\n,,\nCode,Note,End\nA,b,c\nB,c,d\nC,d,e\nD,e,f\n", "Code|Note|End", "A|b|c", "B|c|d", "C|d|e", "D|e|f")
	is("Our \"best\" coupons\nCode;Note;End\nA;b;c\nB;c;d\n", "Code|Note|End", "A|b|c", "B|c|d")
	is("Title,Status,Method,Used\nA,Active,Code,12\nB,Active,Code,\n", "Title|Status|Method|Used", "A|Active|Code|12", "B|Active|Code|")
	is("Code,Note\nA,\"b\nB,c\n", "Code|Note", "line 2: a quote is not closed, or one inside a quoted cell is not doubled; resumed at the next line", "B|c")
	is("", "the file is empty")
	is("\n\r\n,,\n", "the file is empty")
}

// Without this a person does not learn that something was left out, or lines are numbered wrongly.
func TestNotesAndLines(t *testing.T) {
	file := "Our coupons\n\"of two\nlines\"\nCode,Note\nCode,Note\nA,b\nCode,Note\nB,\"c\n"
	rows, notes := read(t, file, Options{IsHeader: knownHeader})
	if want := []string{"2 rows above the header skipped", "2 rows that repeat the header skipped"}; !slices.Equal(notes, want) {
		t.Errorf("notes are %q, want %q", notes, want)
	}
	if last := rows[len(rows)-1]; !strings.HasPrefix(last, "line 8: ") {
		t.Errorf("the last line is told as %q", last)
	}
}

// Without this somebody gets "no column named code" for a file that is no text at all.
func TestOtherFiles(t *testing.T) {
	is := func(file, about string) {
		t.Helper()
		if rows, _ := read(t, file, Options{}); len(rows) != 1 || !strings.Contains(rows[0], about) {
			t.Errorf("%q: %q, want %q", file, rows, about)
		}
	}
	is("%PDF-1.7\n", "PDF")
	is("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1rest", ".xls")
	is("\r\n <HTML>\n<table>", "web page")
	is("\x1f\x8b\x08", "gzip")
	is("[ {\"code\":\"A\"}]", "JSON")
	is("<?xml version=\"1.0\"?>", "XML")
	is("\xff\xfe<\x00h\x00t\x00m\x00l\x00>\x00", "web page")
}
