package wire

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
)

// Checks of a file as a whole: whether it is a CSV file, in which unit its money is, and
// whether an open quote made one cell of several rows.

// headBytes are enough for the first line, or to see what the file is.
const headBytes = 4 << 10

// Header reads the first row, whatever parts its cells: commas, semicolons or tabs. The error
// is a *CSVError, or the input's.
func (r *CSVReader) Header() ([]string, error) {
	if other := r.recognise(); other != "" {
		return nil, &CSVError{Line: 1, Message: other}
	}
	header, err := r.Read()
	if errors.Is(err, io.EOF) {
		return nil, &CSVError{Line: r.Line(), Message: "the file is empty"}
	}
	return header, err
}

// ColumnName is what a column is called, whatever the case and whatever stands between the words.
func ColumnName(header string) string { return foldName(header) }

// recognise looks at the first bytes. It sets what parts the cells, and returns what the
// file is if it is none of text.
func (r *CSVReader) recognise() string {
	head, _ := r.in.Peek(headBytes) // an error comes again when the rows are read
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
		_, _ = r.in.Discard(len(line)) // it is in the buffer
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

// separator reads a line like sep=; with which some programs tell a spreadsheet what parts
// the cells.
func separator(line string) (comma byte, ok bool) {
	line = strings.Trim(line, "\"\r")
	const begin = "sep="
	if len(line) <= len(begin) || !strings.EqualFold(line[:len(begin)], begin) {
		return 0, false
	}
	said := line[len(begin):]
	return said[0], strings.ContainsAny(said[:1], ",;\t|") && strings.Trim(said, said[:1]) == ""
}

// Count reads to the end and returns how many rows there are. The error is the input's, or
// a *CSVError for which the whole file is refused: where an amount is written with a fraction,
// nobody can say in which unit the others are.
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
				return k < len(cells) && strings.EqualFold(strings.TrimSpace(cells[k]), DiscountPercent)
			})) {
				return rows, v.bad(fmt.Sprintf("%s is %q: amounts must be whole numbers in minor units, "+
					"1250 for 12.50. Convert the whole column; nothing was imported", v.columns[i].header, shown(cells[i])))
			}
		}
		v.weigh(cells)
	}
}

// fractional reports an amount that is written with a point or a comma.
func fractional(cell string) bool {
	return strings.ContainsAny(cell, ".,") && strings.ContainsAny(cell, digits)
}
