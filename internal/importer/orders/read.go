package orders

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/headers"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// Options supplies settings that a file omits.
type Options struct {
	Currency string         // default currency
	Zone     *time.Location // default time zone
	Dates    string         // wire.DatesDMY, wire.DatesMDY, or empty to detect
	// Amounts and Meanings come from the mapping and answers.
	Amounts  string
	Meanings []wire.ColumnMeaning
	Generic  bool // do not detect export formats
	SumLines bool // in a file without totals, an order's amount is the sum of its lines
	// ReuseOrders lets Each overwrite an order and its items once yield has returned.
	ReuseOrders bool
}

// File is an order file with resolved columns.
type File struct {
	open    func() (*spreadsheet.Table, error)
	options Options
	format  *format
	header  []string
	indexes map[field][]int
	// referenceDate is an unambiguous date that fixes the field order, if any.
	referenceDate string
	// unitKnown is set once the amount unit is known. Until then unitError holds any ambiguity error.
	unitKnown   bool
	unitError   string
	rollbacks   rollbacks
	creditNotes int
	notes       []string
	ambiguities []wire.Doubt

	centsCurrency string // the last currency for which hasCents was true
}

// IsHeader reports whether cells is a supported header.
func IsHeader(cells []string) bool {
	return formatOf(cells) != nil || missingColumns(genericIndexes(cells)) == nil
}

func fileErrorf(format string, args ...any) error {
	return &spreadsheet.FileError{Message: fmt.Sprintf(format, args...)}
}

// Open detects the format and analyzes the file in one pass. Each call to open must start from the
// beginning. Invalid input yields a *spreadsheet.FileError; File.Ambiguities lists any questions that
// would resolve it.
func Open(open func() (*spreadsheet.Table, error), o Options) (*File, error) {
	t, err := open()
	if err != nil {
		return nil, err
	}
	f := &File{open: open, options: o, header: slices.Clone(t.Header()), indexes: map[field][]int{}}
	if f.format = formatOf(f.header); f.format == nil || o.Generic {
		err = f.initGeneric()
	} else {
		err = f.initExport()
	}
	if err != nil {
		return nil, err
	}
	return f, f.analyze()
}

func (f *File) initExport() error {
	if f.format.utc {
		f.options.Zone = time.UTC
	}
	f.indexes = f.format.columnIndexes(f.header)
	f.applyMeanings()
	return f.checkHeader()
}

func (f *File) has(some ...field) bool {
	return slices.ContainsFunc(some, func(fld field) bool { return len(f.indexes[fld]) > 0 })
}

// checkHeader requires the columns that identify and date each order and its customer.
func (f *File) checkHeader() error {
	for _, fld := range [...]field{number, placed, status, object} {
		if names := f.format.columns[fld]; len(names) > 0 && !f.has(fld) {
			return fileErrorf("The file has %s, but no column %s: include it in the export", f.format.title, names[0])
		}
	}
	if f.has(sourceID, email, phone) {
		return nil
	}
	if names := f.format.columns[email]; len(names) > 0 {
		return fileErrorf("The file has %s, but no customers: include %s in the export, or add a column customer_source_id", f.format.title, names[0])
	}
	return fileErrorf("The file has %s, but no column customer_source_id, and Voucherify's internal customer IDs cannot "+
		"be matched. For redemptions, include it in the export. For orders, use `scrip history import --customers`", f.format.title)
}

type row struct {
	*File
	cells []string
	line  int
}

// get returns the field's first non-empty cell.
func (r *row) get(fld field) string {
	for _, at := range r.indexes[fld] {
		if cell := r.cell(at); cell != "" {
			return cell
		}
	}
	return ""
}

func (r *row) cell(at int) string {
	if at >= len(r.cells) {
		return ""
	}
	cell := strings.TrimSpace(headers.Cell(r.cells[at]))
	if cell == "NULL" || cell == `\N` { // SQL null
		return ""
	}
	return cell
}

// eachRow visits each row or row error and returns the reader's notes.
func (f *File) eachRow(yield func(*row, *spreadsheet.RowError) error) (notes []string, err error) {
	t, err := f.open()
	if err != nil {
		return nil, err
	}
	t.Key(f.indexes[number][0])
	r := &row{File: f}
	for {
		cells, err := t.Read()
		bad, isRowError := errors.AsType[*spreadsheet.RowError](err)
		switch {
		case errors.Is(err, io.EOF):
			return t.Notes(), nil
		case err != nil && !isRowError:
			return nil, err
		case len(cells) > len(f.header):
			bad = &spreadsheet.RowError{Line: t.Line(), Code: (&row{File: f, cells: cells}).get(number), Message: "has more cells than the header"}
		}
		r.cells, r.line = cells, t.Line()
		if err := yield(r, bad); err != nil {
			return nil, err
		}
	}
}

// analyze infers the date order and amount unit, and collects rollbacks.
func (f *File) analyze() error {
	f.referenceDate = referenceDates[f.options.Dates]
	unclear := ""
	var days *wire.Doubt
	_, err := f.eachRow(func(r *row, bad *spreadsheet.RowError) error {
		if bad != nil {
			return nil
		}
		switch cell := r.get(placed); {
		case f.referenceDate != "", cell == "", isISODate(cell):
		case isUnambiguousDate(cell):
			f.referenceDate = cell
		case unclear == "":
			_, unclear = wire.ParseDates([]string{cell}, time.UTC)
			_, days = wire.OrderOfDays(f.header[f.indexes[placed][0]], []string{cell})
		}
		r.inferUnit()
		return f.rollbacks.record(r)
	})
	if err == nil && f.referenceDate == "" && unclear != "" {
		if days != nil {
			days.Ways = slices.DeleteFunc(days.Ways, func(way wire.ImportChoice) bool { return referenceDates[way.Means] == "" })
			f.ambiguities = append(f.ambiguities, *days)
		}
		return fileErrorf("%s, and the date format is ambiguous: set dates=dmy or dates=mdy", unclear)
	}
	if err == nil && f.unitError != "" {
		return fileErrorf("%s", f.unitError)
	}
	return err
}

// Each visits the orders, which yield may retain unless Options.ReuseOrders is set.
// Call it only once.
func (f *File) Each(yield func(*Order) error) error {
	var o, spare *Order // an order's rows are adjacent
	var skipped, anonymous int
	flush := func() error {
		if o == nil {
			return nil
		}
		if o.Bad == "" && o.Customer == (wire.Person{}) {
			anonymous++
		}
		if f.sumsLines() {
			o.Amount = max(o.Amount, o.lineSum)
		}
		whole := o
		o = nil
		return yield(whole)
	}
	notes, err := f.eachRow(func(r *row, bad *spreadsheet.RowError) error {
		name := r.get(number)
		if bad != nil {
			name = bad.Code
		}
		first := o == nil || name == "" || name != o.Number
		if first {
			if err := flush(); err != nil {
				return err
			}
			if spare == nil || !f.options.ReuseOrders {
				spare = new(Order)
			}
			o = spare
			*o = Order{Number: name, Line: r.line, Items: o.Items[:0]}
		}
		switch {
		case bad != nil:
			o.fail(bad.Line, bad.Message)
		case first && !r.begin(o):
			o, skipped = nil, skipped+1
		default:
			if f.format.generic {
				r.checkConsistent(o)
			}
			r.addLine(o)
		}
		return nil
	})
	if err == nil {
		err = flush()
	}
	f.notes = append(notes, f.summaryNotes(skipped, anonymous)...)
	return err
}

func (f *File) summaryNotes(skipped, anonymous int) []string {
	notes := []string{"read as " + f.format.title}
	if f.format.caveat != "" {
		notes = append(notes, f.format.caveat)
	}
	if f.format.generic {
		notes = append(notes, f.genericNotes()...)
	}
	if !f.has(code, couponList) {
		notes = append(notes, "the file has no codes: its orders count only toward customer history")
	}
	if skipped > 0 {
		notes = append(notes, fmt.Sprintf("rows skipped (failed, draft, rolled back or without a code): %d", skipped))
	}
	if f.creditNotes > 0 {
		notes = append(notes, fmt.Sprintf("credit notes, which are not imported: %d", f.creditNotes))
	}
	if anonymous > 0 {
		notes = append(notes, fmt.Sprintf("orders without a customer: %d", anonymous))
	}
	return notes
}

// Ambiguities returns the ambiguities for which Open rejected the file.
func (f *File) Ambiguities() []wire.Doubt {
	if f == nil {
		return nil
	}
	return f.ambiguities
}

// Notes describes how the file was read. Call it after Each.
func (f *File) Notes() []string { return f.notes }

// Columns returns the mapped columns in file order.
func (f *File) Columns() (out []wire.ImportColumn) {
	fields := map[int]field{}
	for fld, indexes := range f.indexes {
		for _, at := range indexes {
			fields[at] = fld
		}
	}
	for _, at := range slices.Sorted(maps.Keys(fields)) {
		out = append(out, wire.ImportColumn{Name: f.header[at], Field: string(fields[at])})
	}
	return out
}
