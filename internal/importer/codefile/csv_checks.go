package codefile

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Whole-file checks: format, delimiter and unit of amounts.

// headBytes is enough to read the first line or detect the file type.
const headBytes = 4 << 10

// Header detects the delimiter (comma, semicolon or tab) and reads the first row. An error is a
// *CSVError or comes from the underlying reader.
func (r *CSVReader) Header() ([]string, error) {
	if other := r.detectFormat(); other != "" {
		return nil, &CSVError{Line: 1, Message: other}
	}
	header, err := r.Read()
	if errors.Is(err, io.EOF) {
		return nil, &CSVError{Line: r.Line(), Message: "the file is empty"}
	}
	return header, err
}

// ColumnName normalizes a header, ignoring case and word separators.
func ColumnName(header string) string { return spelling.Fold(header) }

// detectFormat sets the delimiter from the first bytes. It returns a message if the format is
// unsupported.
func (r *CSVReader) detectFormat() string {
	head, _ := r.in.Peek(headBytes) // a read error recurs when rows are read
	text := string(head)
	switch {
	case strings.HasPrefix(text, "PK\x03\x04"):
		return "this is a workbook, not a text file: save it as CSV UTF-8"
	case strings.HasPrefix(text, "\xff\xfe"), strings.HasPrefix(text, "\xfe\xff"):
		return "this is text in UTF-16: save it as CSV UTF-8"
	}
	line, _, more := strings.Cut(text, "\n")
	if comma, ok := separator(line); ok {
		if more {
			line += "\n"
		}
		_, _ = r.in.Discard(len(line)) // already buffered
		r.rows = csvrows.New(r.in, csvrows.Options{Comma: comma, Line: 2})
		return ""
	}
	if !strings.Contains(line, ",") {
		if i := strings.IndexAny(line, ";\t"); i >= 0 {
			r.rows = csvrows.New(r.in, csvrows.Options{Comma: line[i]})
		}
	}
	return ""
}

// separator parses a spreadsheet delimiter hint such as "sep=;".
func separator(line string) (comma byte, ok bool) {
	line = strings.Trim(line, "\"\r")
	const begin = "sep="
	if len(line) <= len(begin) || !strings.EqualFold(line[:len(begin)], begin) {
		return 0, false
	}
	value := line[len(begin):]
	return value[0], strings.ContainsAny(value[:1], ",;\t|") && strings.Trim(value, value[:1]) == ""
}

// Count reads to the end and returns the row count. An error comes from the underlying reader, or
// is a *CSVError that rejects the file: one fractional amount makes the unit of the others
// ambiguous.
func (v *VoucherCSV) Count() (rows int64, err error) {
	var money, kinds []int
	for i, c := range v.columns {
		switch c.name {
		case "value", "discount_amount_limit", "gift_amount", "gift_balance":
			money = append(money, i)
		case "discount_type", "type":
			kinds = append(kinds, i)
		}
	}
	for ; ; rows++ {
		cells, err := v.read()
		var bad *CSVError
		switch {
		case errors.Is(err, io.EOF):
			return rows, nil
		case errors.As(err, &bad):
			continue
		case err != nil:
			return rows, err
		}
		for _, i := range money {
			if i < len(cells) && fractional(cells[i]) && !(v.columns[i].name == "value" && slices.ContainsFunc(kinds, func(k int) bool {
				return k < len(cells) && strings.EqualFold(strings.TrimSpace(cells[k]), wire.DiscountPercent)
			})) {
				return rows, v.rowError(fmt.Sprintf("%s is %q: amounts must be whole numbers in minor units, "+
					"1250 for 12.50. Convert the whole column; nothing was imported", v.columns[i].header, spelling.Truncate(cells[i])))
			}
		}
		v.observeColumns(cells)
	}
}

// fractional reports whether cell has digits and a point or comma.
func fractional(cell string) bool {
	return strings.ContainsAny(cell, ".,") && strings.ContainsAny(cell, digits)
}
