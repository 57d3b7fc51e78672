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

	// Sheet names the sheet of a workbook to read, ignoring case. By default, it is the first with a
	// recognized header.
	Sheet string

	// OffersSheets is set if the user can select a sheet, which changes the advice in the notes.
	OffersSheets bool
}

// Table is an open file. It is not safe for concurrent use.
type Table struct {
	rows            source
	header          []string
	notes           []string
	rewrite         func(cells []string) []string
	repeatedHeaders int
	key             int    // key column, or -1
	encoding        string // of a text file; "" for UTF-8
	spaced          bool   // each delimiter is followed by a space
	full            int    // full-width rows; -1 after a short one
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

func fileErrorf(format string, args ...any) error { return &FileError{fmt.Sprintf(format, args...)} }

// Open detects the format and reads the header. Errors are *FileError or I/O errors. The caller
// must keep file open until the last Read.
func Open(file io.ReaderAt, size int64, o Options) (*Table, error) {
	head := make([]byte, min(size, headBytes))
	if _, err := file.ReadAt(head, 0); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if bytes.HasPrefix(head, []byte(zipMagic)) {
		return openWorkbook(file, size, &o)
	}
	if other := otherKind(head); other != "" {
		return nil, fileErrorf("%s", other)
	}
	if o.Sheet != "" {
		return nil, fileErrorf("a text file has no sheets: remove @sheet from the mapping")
	}
	return openText(file, size, head, &o)
}

// Header returns the column names as written, with "" for unnamed columns.
func (t *Table) Header() []string { return t.header }

// Line returns the 1-based line where the last row began.
func (t *Table) Line() int { return t.rows.Line() }

// Numeric returns the columns in which the last row has a workbook's number with decimals. Unlike in
// text, their point is never a thousands separator. The caller may keep the result.
func (t *Table) Numeric() []int {
	if s, ok := t.rows.(*sheet); ok {
		return s.numeric
	}

	return nil
}

// Sheets returns the name of the open sheet, and those of all visible ones. A text file has none.
func (t *Table) Sheets() (open string, all []string) {
	if s, ok := t.rows.(*sheet); ok {
		return s.part.name, s.book.sheetNames()
	}

	return "", nil
}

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
	if t.repeatedHeaders > 0 {
		notes = append(notes, pluralize(t.repeatedHeaders, "row that repeats the header", "rows that repeat the header")+" skipped")
	}
	if s, ok := t.rows.(*sheet); ok && s.hiddenRows > 0 {
		notes = append(notes, pluralize(s.hiddenRows, "hidden row", "hidden rows")+" included")
	}
	return notes
}

func pluralize(n int, singular, plural string) string {
	if n == 1 {
		return "1 " + singular
	}
	return fmt.Sprintf("%d %s", n, plural)
}

// Read returns the next non-empty row, valid until the next call, or io.EOF. Rows may be shorter
// than the header, and longer only if extra cells have content. A *RowError affects only that row.
func (t *Table) Read() ([]string, error) {
	for {
		cells, err := t.rows.Read()
		if err != nil {
			return nil, err
		}
		cells[0] = strings.TrimPrefix(cells[0], bom) // concatenated files
		n := len(cells)
		for n > len(t.header) && blank(cells[n-1]) {
			n--
		}
		for i := 1; t.spaced && i < n; i++ {
			cells[i] = strings.TrimPrefix(cells[i], " ")
		}
		switch {
		case blank(cells[0]) && countFilled(cells) == 0:
		case t.repeatsHeader(cells[:n]):
			t.repeatedHeaders++
		default:
			if err := t.checkKeyEncoding(cells[:n]); err != nil {
				return nil, err
			}
			if err := t.checkTruncated(cells); err != nil {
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

// checkTruncated rejects a truncated last row, where 125.00 could read as 12.
func (t *Table) checkTruncated(cells []string) error {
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

func (t *Table) repeatsHeader(cells []string) bool {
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

const bom = "\ufeff"

// blank reports whether cell has no visible characters.
func blank(cell string) bool {
	if cell == "" || cell[0] > ' ' && cell[0] < unicode.MaxASCII {
		return cell == ""
	}
	return strings.TrimFunc(cell, func(c rune) bool { return unicode.IsSpace(c) || unicode.IsControl(c) || unicode.Is(unicode.Cf, c) }) == ""
}

func visible(cell string) bool { return !blank(cell) }

func countFilled(cells []string) (n int) {
	for _, cell := range cells {
		if !blank(cell) {
			n++
		}
	}
	return n
}
