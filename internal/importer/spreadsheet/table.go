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

// Options configures Open. The zero value is valid.
type Options struct {
	// IsHeader recognizes the header row. If it is nil or matches nothing, the header is inferred
	// from row shapes.
	IsHeader func(cells []string) bool
}

// Table is an open file. It is not safe for concurrent use.
type Table struct {
	rows    source
	header  []string
	notes   []string
	rewrite func(cells []string) []string
	again   int
	key     int // key column, or -1
	in      *textEncoding
	spaced  bool // each delimiter is followed by a space
	full    int  // full-width rows; -1 after a short one
}

type source interface {
	Read() ([]string, error)
	Line() int
	Key(column int)
}

// RowError affects one row. Reading can continue.
type RowError = csvrows.Error

// FileError explains why a file is unreadable and how to fix it.
type FileError struct{ Message string }

func (e *FileError) Error() string { return e.Message }

func refuse(format string, args ...any) error { return &FileError{fmt.Sprintf(format, args...)} }

// Open detects the format and reads the header. Errors are *FileError or I/O errors. The caller
// must keep file open until the last Read.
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

// Header returns the column names as written, with "" for unnamed columns.
func (t *Table) Header() []string { return t.header }

// Line returns the 1-based line where the last row began.
func (t *Table) Line() int { return t.rows.Line() }

// Key sets the zero-based key column, used for RowError.Code and to detect rows swallowed by an
// unclosed quote.
func (t *Table) Key(column int) {
	t.key = column
	t.rows.Key(column)
}

// Rewrite passes every subsequent row through f. Rows for which f returns nil are skipped.
func (t *Table) Rewrite(f func(cells []string) []string) { t.rewrite = f }

// Notes describes anything unusual about the file. It is complete after the last row.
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

// Read returns the next non-empty row, valid until the next call, or io.EOF. Rows may be shorter
// than the header, and longer only if extra cells have content. A *RowError affects only that row.
func (t *Table) Read() ([]string, error) {
	for {
		cells, err := t.rows.Read()
		if err != nil {
			return nil, err
		}
		cells[0] = strings.TrimPrefix(cells[0], mark) // concatenated files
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

// unsure rejects keys with an ambiguous encoding, such as ŒWIÊTA for ŚWIĘTA.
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

// cutOff rejects a truncated last row, where 125.00 could read as 12.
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

const mark = "\ufeff"

// blank reports whether cell has no visible characters.
func blank(cell string) bool {
	if cell == "" || cell[0] > ' ' && cell[0] < unicode.MaxASCII {
		return cell == ""
	}
	return strings.TrimFunc(cell, func(c rune) bool { return unicode.IsSpace(c) || unicode.IsControl(c) || unicode.Is(unicode.Cf, c) }) == ""
}

func visible(cell string) bool { return !blank(cell) }

func filled(cells []string) (n int) {
	for _, cell := range cells {
		if !blank(cell) {
			n++
		}
	}
	return n
}
