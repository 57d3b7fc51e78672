package spreadsheet

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
)

// Options help to read a file. The zero value is for one of which nothing is known.
type Options struct {
	// IsHeader reports a row that can be the header, since it has a column that the caller needs.
	// Without it, or where no row is one, the header is found by its shape.
	IsHeader func(cells []string) bool
}

// Table is a file that was opened. It is for one goroutine.
type Table struct {
	rows    source
	header  []string
	notes   []string
	rewrite func(cells []string) []string
	again   int // rows that repeat the header, so far
	key     int // the column that tells the rows apart; -1 for none
	in      *textEncoding
	spaced  bool // a blank stands behind each separator
	full    int  // rows so far with as many cells as the header; -1 once one had fewer
}

// source is what a kind of file has for its rows.
type source interface {
	Read() ([]string, error)
	Line() int
	Key(column int)
}

// RowError concerns one row. Reading goes on after it.
type RowError = csvrows.Error

// FileError says why a file cannot be read as a table, and what to do.
type FileError struct{ Message string }

func (e *FileError) Error() string { return e.Message }

func refuse(format string, args ...any) error { return &FileError{fmt.Sprintf(format, args...)} }

// Open finds out how a file is written, and reads its header. The error is a *FileError, or the
// file's. The file is used until the last Read, and is the caller's to close.
func Open(file io.ReaderAt, size int64, o Options) (*Table, error) {
	head := make([]byte, min(size, headBytes))
	if _, err := file.ReadAt(head, 0); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if bytes.HasPrefix(head, []byte(zipBegin)) {
		return openWorkbook(file, size, &o)
	}
	if other := otherKind(head); other != "" {
		return nil, refuse("%s", other)
	}
	return openText(file, size, head, &o)
}

// Header returns the names of the columns as they were written. One without a name is "".
func (t *Table) Header() []string { return t.header }

// Line returns the line, from 1, on which the row that was read last begins.
func (t *Table) Line() int { return t.rows.Line() }

// Key names the column that tells the rows apart, counted from 0. With it a RowError has its
// code, and rows are found that a quote which nobody closed has swallowed.
func (t *Table) Key(column int) {
	t.key = column
	t.rows.Key(column)
}

// Rewrite passes every subsequent row through f. Rows for which f returns nil are skipped.
func (t *Table) Rewrite(f func(cells []string) []string) { t.rewrite = f }

// Notes says how the file was read, where that is not plain. After the last row it is whole.
func (t *Table) Notes() []string {
	notes := slices.Clone(t.notes)
	if t.again > 0 {
		notes = append(notes, counted(t.again, "row that repeats the header", "rows that repeat the header")+" skipped")
	}
	if s, ok := t.rows.(*sheet); ok && s.hid > 0 {
		notes = append(notes, counted(s.hid, "hidden row", "hidden rows")+" included")
	}
	return notes
}

func counted(n int, one, more string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, more)
}

// Read returns the next row that has something in it, valid until the next call. It may have fewer
// cells than the header; it has more only if something stands in them. At the end the error is
// io.EOF; a *RowError concerns this row alone; any other error is the file's.
func (t *Table) Read() ([]string, error) {
	for {
		cells, err := t.rows.Read()
		if err != nil {
			return nil, err
		}
		cells[0] = strings.TrimPrefix(cells[0], mark) // files were put one after the other
		n := len(cells)
		for n > len(t.header) && blank(cells[n-1]) {
			n--
		}
		for i := 1; t.spaced && i < n; i++ {
			cells[i] = strings.TrimPrefix(cells[i], " ")
		}
		switch {
		case blank(cells[0]) && filled(cells) == 0:
		case t.repeats(cells[:n]):
			t.again++
		default:
			if err := t.unsure(cells[:n]); err != nil {
				return nil, err
			}
			if err := t.cutOff(cells); err != nil {
				return nil, err
			}
			cells = cells[:n]
			if t.rewrite != nil {
				cells = t.rewrite(cells)
			}
			if cells != nil {
				return cells, nil
			}
		}
	}
}

// unsure refuses a row whose key has a letter that was guessed: nobody could type a code that comes out as
// ŒWIÊTA for ŚWIĘTA.
func (t *Table) unsure(cells []string) error {
	if t.in == nil || t.key < 0 || t.key >= len(cells) {
		return nil
	}
	key := cells[t.key]
	if other := t.in.unsure(key); other != "" {
		return &RowError{Line: t.Line(), Code: key, Message: fmt.Sprintf("may be %q or %q, because the file's encoding is ambiguous: save it as CSV UTF-8", key, other)}
	}
	return nil
}

// cutOff refuses the last row of a text that ends in the midst of it: of 125.00 there may be 12 left.
func (t *Table) cutOff(cells []string) error {
	switch in, isText := t.rows.(*csvrows.Reader); {
	case len(cells) < len(t.header) && t.full > 0 && isText && in.CutOff():
		code := ""
		if t.key >= 0 && t.key < len(cells) {
			code = cells[t.key]
		}
		return &RowError{Line: t.Line(), Code: code, Message: "the file ends in the middle of this row and may be truncated: export it again, or add an empty line if it is complete"}
	case len(cells) < len(t.header):
		t.full = -1
	case t.full >= 0:
		t.full++
	}
	return nil
}

// repeats reports the header in the midst of the rows.
func (t *Table) repeats(cells []string) bool {
	if strings.TrimSpace(cells[0]) != strings.TrimSpace(t.header[0]) || len(cells) > len(t.header) {
		return false
	}
	for i, name := range t.header {
		cell := ""
		if i < len(cells) {
			cell = cells[i]
		}
		if strings.TrimSpace(cell) != strings.TrimSpace(name) {
			return false
		}
	}
	return true
}

// mark is the byte order mark, with which some programs begin a text.
const mark = "\ufeff"

// blank reports a cell in which nothing can be seen.
func blank(cell string) bool {
	if cell == "" || cell[0] > ' ' && cell[0] < unicode.MaxASCII {
		return cell == ""
	}
	return strings.TrimFunc(cell, func(c rune) bool { return unicode.IsSpace(c) || unicode.IsControl(c) || unicode.Is(unicode.Cf, c) }) == ""
}

func visible(cell string) bool { return !blank(cell) }

// filled counts the cells in which something stands.
func filled(cells []string) (n int) {
	for _, cell := range cells {
		if !blank(cell) {
			n++
		}
	}
	return n
}
