package orders

import (
	"errors"
	"io"
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// Detection is the meaning of a file's columns before any mapping.
type Detection struct {
	Fields []string // by column; "" if unknown
	Format string   // the title of the export format, if any
	// ItemSales is set for a sales report by item, whose orders can only be the sums of their lines.
	ItemSales bool

	format *format
	names  []string // the header, without the names that their cells disprove
}

// Detect determines the format and the field of each column. It uses the options Generic and Carts.
func Detect(open func() (*spreadsheet.Table, error), o Options) (*Detection, error) {
	table, err := open()
	if err != nil {
		return nil, err
	}

	d := &Detection{format: formatOf(table.Header()), names: slices.Clone(table.Header())}
	if d.format == nil || o.Generic {
		d.format = &format{generic: true}
		if err := d.dropDisproved(table); err != nil {
			return nil, err
		}
	}

	indexes := d.format.detectColumns(d.names, o.Carts)
	d.Format, d.ItemSales = d.format.title, isItemSales(d.names, indexes)

	d.Fields = make([]string, len(d.names))
	for fld, columns := range indexes {
		for _, at := range columns {
			d.Fields[at] = string(fld)
		}
	}

	return d, nil
}

// dropDisproved removes the names of the doubtful columns that no cell confirms. It usually reads
// one row.
func (d *Detection) dropDisproved(table *spreadsheet.Table) error {
	doubtful := doubtfulColumns(d.names)

	for len(doubtful) > 0 {
		cells, err := table.Read()
		if errors.Is(err, io.EOF) {
			break
		}
		if _, isMalformed := errors.AsType[*spreadsheet.RowError](err); err != nil && !isMalformed {
			return err
		}

		r := row{cells: cells}
		maps.DeleteFunc(doubtful, func(at int, confirms func(string) bool) bool {
			return codefile.CellValue(r.cell(at)) != "" && confirms(r.cell(at))
		})
	}

	for at := range doubtful {
		d.names[at] = ""
	}

	return nil
}

// doubtfulColumns returns a test for the filled cells of each column whose name is not proof enough:
// Status may be empty, State part of an address, and Time a duration.
func doubtfulColumns(header []string) map[int]func(cell string) bool {
	hasAddress := slices.ContainsFunc(header, func(name string) bool {
		return slices.ContainsFunc(vocabulary.Words(name), func(word string) bool { return vocabulary.IsName(vocabulary.PostalWords, word) })
	})

	tests := map[int]func(string) bool{}
	for at, name := range header {
		switch alone := genericIndexes([]string{name}); {
		case alone[timeOfDay] != nil:
			tests[at] = isTimeOfDay
		case alone[status] == nil:
		case vocabulary.Has(vocabulary.PaymentNames, spelling.Fold(name)): // an empty Paid column means unpaid
		case hasAddress && vocabulary.IsName(vocabulary.ProvinceNames, spelling.Fold(name)):
			tests[at] = isStatusWord
		default:
			tests[at] = func(string) bool { return true }
		}
	}

	return tests
}

func isStatusWord(cell string) bool {
	if len(cell) <= len("OK") { // Oklahoma
		return false
	}

	_, known := new(format).stateOf(cell)

	return known
}
