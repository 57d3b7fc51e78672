package orders

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/extsort"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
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
	// Carts opens the file for EachCart instead of Each.
	Carts bool
	// Decimal is the decimal separator in a file of carts: "point", "comma", or empty to detect it.
	Decimal string
	// Detection is the result of Detect. If it is nil, Open calls Detect.
	Detection *Detection
	// Sort provides the temporary files in which the rows of a large file are grouped by order.
	Sort extsort.Config
}

// File is an order file with resolved columns.
type File struct {
	open      func() (*spreadsheet.Table, error)
	options   Options
	format    *format
	header    []string
	indexes   map[field][]int
	mapped    []int
	shared    []sharedColumn
	grouped   bool // see groupCheck
	itemSales bool // see isItemSales
	// referenceDate is an unambiguous date that fixes the field order, if any.
	referenceDate string
	// unitKnown is set once the amount unit is known. Until then unitError holds any ambiguity error.
	unitKnown   bool
	unitError   string
	rollbacks   rollbacks
	notes       []string
	ambiguities []codefile.Doubt

	// Counts for the notes.
	skipped, creditNotes, anonymous, repeated int

	states        map[string]state // caches the known status cells
	centsCurrency string           // the last currency for which hasCents was true
}

// IsHeader reports whether cells is a supported header.
func IsHeader(cells []string) bool {
	return formatOf(cells) != nil || missingColumns(genericIndexes(cells), false) == nil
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
	if o.Detection == nil {
		if o.Detection, err = Detect(open, o); err != nil {
			return nil, err
		}
	}
	f := &File{open: open, options: o, header: slices.Clone(t.Header()), indexes: map[field][]int{}, states: map[string]state{}}
	if f.format = o.Detection.format; f.format.generic {
		err = f.initGeneric()
	} else {
		err = f.initExport()
	}
	if err != nil {
		return nil, err
	}
	f.itemSales = isItemSales(f.header, f.indexes)
	f.mapped, f.shared = f.mappedIndexes(), f.sharedColumns()
	if !o.Carts {
		return f, f.analyze()
	}

	err = f.cartFileError(f.analyze())

	return f, cmp.Or(f.checkCartAmounts(), err)
}

func (f *File) initExport() error {
	if f.format.utc {
		f.options.Zone = time.UTC
	}
	f.indexes = f.format.detectColumns(f.header, f.options.Carts)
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
	if f.has(sourceID, email, phone) || f.options.Carts {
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
	cells   []string
	line    int
	number  string // of the order
	problem string // why the row is malformed, or ""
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

func (r *row) rawCell(at int) string {
	if at >= len(r.cells) {
		return ""
	}
	return r.cells[at]
}

func (r *row) cell(at int) string {
	cell := strings.TrimSpace(fieldnames.Cell(r.rawCell(at)))
	if cell == "NULL" || cell == `\N` { // SQL null
		return ""
	}
	return cell
}

// eachRow visits each row in file order, including malformed ones, and keeps the reader's notes.
func (f *File) eachRow(yield func(*row) error) error {
	t, err := f.open()
	if err != nil {
		return err
	}
	t.Key(f.indexes[number][0])

	r := new(row)
	for {
		cells, err := t.Read()
		*r = row{File: f, cells: cells, line: t.Line()}
		r.number = r.get(number)

		switch bad, isRowError := errors.AsType[*spreadsheet.RowError](err); {
		case errors.Is(err, io.EOF):
			f.notes = t.Notes()
			return nil
		case isRowError:
			r.line, r.number, r.problem = bad.Line, strings.TrimSpace(fieldnames.Cell(bad.Code)), bad.Message
		case err != nil:
			return err
		case len(cells) > len(f.header):
			r.problem = "has more cells than the header"
		}

		if err := yield(r); err != nil {
			return err
		}
	}
}

// eachIncludedRow is eachRow without the rows that belong to no order. It consumes the rollbacks.
func (f *File) eachIncludedRow(yield func(*row) error) error {
	isRedemptions := f.has(object)

	return f.eachRow(func(r *row) error {
		if r.problem == "" && (r.isExcluded() || isRedemptions && f.rollbacks.undoes(r)) {
			f.skipped++
			return nil
		}

		return yield(r)
	})
}

// survey visits each well-formed row, and determines whether the file is grouped.
func (f *File) survey(yield func(*row) error) (err error) {
	check := groupCheck{firstRows: extsort.New(f.options.Sort)}
	defer func() { err = errors.Join(err, check.firstRows.Close()) }()

	err = f.eachRow(func(r *row) error {
		if err := check.add(r); err != nil || r.problem != "" {
			return err
		}

		return yield(r)
	})
	if err != nil {
		return err
	}

	f.grouped, err = check.isGrouped()

	return err
}

// analyze infers the date order and amount unit, and collects rollbacks.
func (f *File) analyze() error {
	f.referenceDate = referenceDates[f.options.Dates]
	unclear := ""
	var days *codefile.Doubt
	var decimals separators
	amounts := slices.Concat(f.indexes[total], f.indexes[gross], f.indexes[goods], f.indexes[price], f.indexes[lineTotal])
	err := f.survey(func(r *row) error {
		switch cell := r.get(placed); {
		case f.referenceDate != "", cell == "", isISODate(cell):
		case isUnambiguousDate(cell):
			f.referenceDate = cell
		case unclear == "":
			_, unclear = codefile.ParseDates([]string{cell}, time.UTC)
			_, days = codefile.OrderOfDays(f.header[f.indexes[placed][0]], []string{cell})
		}
		r.inferUnit()
		for _, at := range amounts {
			decimals.observe(r.cell(at))
		}
		return f.rollbacks.record(r)
	})
	f.options.Decimal = cmp.Or(f.options.Decimal, decimals.only())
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

// Each visits the orders, which yield may retain. Call it only once.
func (f *File) Each(yield func(*Order) error) error {
	orders := assembler{File: f, yield: yield}
	err := f.eachGroupedRow(orders.add)
	if err == nil {
		err = orders.finishOrder()
	}
	f.notes = append(f.notes, f.summaryNotes()...)

	return explainSortError(err)
}

func explainSortError(err error) error {
	if errors.Is(err, extsort.ErrTooLarge) {
		return fileErrorf("The file is too large to group by order: sort it by order number, or split it by date")
	}

	return err
}

func (f *File) summaryNotes() []string {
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
	if f.skipped > 0 {
		notes = append(notes, fmt.Sprintf("rows skipped (failed, draft, rolled back or without a code): %d", f.skipped))
	}
	if f.creditNotes > 0 {
		notes = append(notes, fmt.Sprintf("credit notes, which are not imported: %d", f.creditNotes))
	}
	if f.repeated > 0 {
		notes = append(notes, fmt.Sprintf("orders in which every line is repeated (check for overlapping exports): %d", f.repeated))
	}
	if f.anonymous > 0 {
		notes = append(notes, fmt.Sprintf("orders without a customer: %d", f.anonymous))
	}
	return notes
}

// Ambiguities returns the ambiguities for which Open rejected the file.
func (f *File) Ambiguities() []codefile.Doubt {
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
