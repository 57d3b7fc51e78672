package spreadsheet

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/csvrows"
)

type sheet struct {
	*partReader

	book       *workbook
	part       *sheetPart
	line       int
	key        int // key column, or -1
	cells      []string
	bytes      int
	hiddenRows int    // non-empty hidden rows
	bad        string // the row's first error

	numeric      []int    // see Table.Numeric
	badColumns   []int    // the row's invalid cells
	header       int      // header line until merges are loaded, then 0
	merged       []merged // upcoming merges, in row order
	activeMerges []merged // merges covering this row
}

func (w *workbook) rows(part *sheetPart) (*sheet, error) {
	in, err := w.part(part.part, sheetBytesMax)
	return &sheet{partReader: in, book: w, part: part, key: -1}, err
}

// Line returns the row number.
func (s *sheet) Line() int { return s.line }

// Key selects the column for RowError.Code.
func (s *sheet) Key(column int) { s.key = column }

// Read returns the next row, even if empty.
func (s *sheet) Read() ([]string, error) {
	if header := s.header; header > 0 {
		s.header = 0
		if err := s.readMerged(header); err != nil {
			return nil, err
		}
	}
	for {
		e, err := s.next()
		switch {
		case errors.Is(err, io.EOF):
			return nil, damaged(fmt.Errorf("%s ends after row %d", s.name, s.line))
		case err != nil:
			return nil, damaged(err)
		}
		switch e.kind {
		case nodeBegin:
			if string(e.name) == "row" {
				return s.row(&e)
			}
		case nodeEnd:
			if string(e.name) == "sheetData" {
				if err := s.finish(); err != nil {
					return nil, err
				}
				return nil, io.EOF
			}
		}
	}
}

func (s *sheet) row(start *node) ([]string, error) {
	s.line++
	s.numeric = nil
	if declared, err := strconv.Atoi(start.attr("r")); err == nil && declared >= s.line {
		s.line = declared
	}
	hidden, _ := strconv.ParseBool(start.attr("hidden"))
	s.cells, s.bytes, s.bad, s.badColumns = s.cells[:0], 0, "", s.badColumns[:0]
	for at := 0; ; at++ {
		e, err := s.next()
		if err != nil {
			return nil, damaged(unexpectedEOF(err))
		}
		switch e.kind {
		case nodeBegin:
			if at, err = s.cell(&e, at); err != nil {
				return nil, damaged(err)
			}
		case nodeEnd: // of the row
			if s.fillMerged(); s.bad == "" {
				if len(s.cells) == 0 {
					s.cells = append(s.cells, "")
				} else if hidden {
					s.hiddenRows++
				}
				return s.cells, nil
			}
			code := ""
			if s.key >= 0 && s.key < len(s.cells) {
				code = s.cells[s.key]
			}
			return nil, &RowError{Line: s.line, Message: s.bad, Code: code}
		default:
			at--
		}
	}
}

// cell reads a cell into its referenced column, which defaults to at.
func (s *sheet) cell(start *node, at int) (column int, err error) {
	kind, name, style, element := start.attr("t"), start.attr("r"), start.attr("s"), string(start.name)
	if name != "" {
		if at, err = columnOf(name); err != nil {
			return at, err
		}
	}
	value, formula, err := s.value(element)
	if err != nil || value == "" && !formula {
		return at, err
	}
	text, bad := s.displayText(kind, style, value)
	if value == "" && kind != "str" {
		bad = "has a formula without a result: open the workbook in a spreadsheet and save it again"
	}
	if (kind == "" || kind == "n") && at == s.key && bad == "" && s.format(style).date {
		bad = "is a date, probably converted by a spreadsheet from a value like MAR-12: format the column as text and re-enter the original value"
	}
	switch s.bytes += len(text); {
	case at >= csvrows.ColumnsMax:
		bad = fmt.Sprintf("is beyond the limit of %d columns", csvrows.ColumnsMax)
	case s.bytes > coupon.CSVLineBytesMax:
		bad = fmt.Sprintf("makes the row longer than %d bytes", coupon.CSVLineBytesMax)
	default:
		for len(s.cells) <= at {
			s.cells = append(s.cells, "")
		}
		s.cells[at] = text
		s.markNumeric(at, kind, style)
	}
	if bad != "" && len(s.badColumns) < csvrows.ColumnsMax {
		s.badColumns = append(s.badColumns, at)
	}
	if bad != "" && s.bad == "" {
		s.bad = "the cell " + cellName(at, s.line) + " " + bad
	}
	return at, nil
}

func (s *sheet) markNumeric(at int, kind, style string) {
	isNumber := kind == "" || kind == "n"
	if !isNumber || !strings.Contains(s.cells[at], ".") {
		return
	}

	if f := s.format(style); !f.date && !f.clock && !f.mask {
		s.numeric = append(s.numeric, at)
	}
}

// value consumes a cell and returns its <v> or <is> content.
func (s *sheet) value(cell string) (value string, formula bool, err error) {
	var held []byte
	inside := false
	for {
		e, err := s.next()
		if err != nil {
			return "", false, unexpectedEOF(err)
		}
		switch e.kind {
		case nodeBegin:
			switch string(e.name) {
			case "v":
				inside = true
			case "f":
				formula = true
			case "is":
				if held, err = s.text(held, "is"); err != nil {
					return "", false, err
				}
			}
		case nodeText:
			if inside {
				held = append(held, e.text...)
			}
		case nodeEnd:
			if inside = false; string(e.name) == cell {
				return string(held), formula, nil
			}
		}
	}
}

// displayText returns the displayed text, or why it is invalid.
func (s *sheet) displayText(kind, style, value string) (text, bad string) {
	switch kind {
	case "s":
		i, err := strconv.Atoi(value)
		text, ok := s.book.texts.at(i)
		if err != nil || !ok {
			return "", "refers to a string that is missing from the workbook"
		}
		return text, ""
	case "b":
		return strconv.FormatBool(value == "1" || value == "true"), ""
	case "", "n":
		return s.format(style).number(value, s.book.days)
	case "str":
		return unescape(value), ""
	}
	return value, "" // inline string, ISO date, or error such as #N/A
}

func (s *sheet) format(style string) *cellFormat {
	if i, err := strconv.Atoi(style); err == nil && i >= 0 && i < len(s.book.formats) {
		return &s.book.formats[i]
	}
	return new(cellFormat)
}

func cellName(column, line int) string {
	name := ""
	for column++; column > 0; column = (column - 1) / 26 {
		name = string(rune('A'+(column-1)%26)) + name
	}
	return name + strconv.Itoa(line)
}
