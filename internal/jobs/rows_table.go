package jobs

import (
	"errors"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/products"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// tableRows visits the mapped rows of a text file or workbook.
func (s *source) tableRows(yield func(*Row, *csvrows.Error) error) (notes []string, err error) {
	options := spreadsheet.Options{IsHeader: func(cells []string) bool { return s.key(cells) >= 0 }}

	err = s.withTable(options, func(open func() (*spreadsheet.Table, error)) error {
		table, err := s.mapTable(open)
		if rejected, ok := errors.AsType[*spreadsheet.FileError](err); ok {
			return failf(wire.KeyInvalidPayload, "%s", rejected.Message)
		}
		if err != nil {
			return err
		}

		err = eachCells(table.header, table.read, func(row *Row, bad *csvrows.Error) error {
			row.Numeric = table.numeric()
			if s.reading != nil {
				row.Dates = s.reading.Dates
			}

			return yield(row, bad)
		})
		notes = table.notes()

		return err
	})

	return notes, err
}

// mappedTable is a file with its mapping applied.
type mappedTable struct {
	header  []string
	read    func() ([]string, error)
	notes   func() []string
	numeric func() []int
}

func (s *source) mapTable(open products.Opener) (*mappedTable, error) {
	params := ImportParams{Reading: s.reading}
	openWithKey := func() (*spreadsheet.Table, error) {
		table, err := open()
		if err != nil {
			return nil, err
		}

		if key := s.key(params.Meant(table.Header())); key >= 0 {
			table.Key(key)
		}

		return table, nil
	}

	table, err := openWithKey()
	if err != nil {
		return nil, err
	}

	var rewrites []string
	if s.reading != nil {
		rewrites = s.reading.Map
	}
	header, rewrite := params.Meant(table.Header()), mapping.Rewriter(table.Header(), rewrites)

	if !s.variants || !products.HasVariants(table.Header()) {
		table.Rewrite(rewrite)
		return &mappedTable{header, wholeVariants(header, table.Read), table.Notes, table.Numeric}, nil
	}

	reader, err := products.Open(openWithKey, products.Mapping{Header: header, Rewrite: rewrite})
	if err != nil {
		return nil, err
	}

	return &mappedTable{header, reader.Read, reader.Notes, reader.Numeric}, nil
}
