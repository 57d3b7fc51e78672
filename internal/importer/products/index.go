package products

import (
	"cmp"
	"errors"
	"io"
	"strings"
	"unique"

	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

const (
	// indexBytesMax admits 500,000 products with about 700 bytes of inherited cells each.
	indexBytesMax = 512 << 20
	// Estimated overheads.
	rowBytes, productBytes, cellBytes = 32, 112, 8

	idPrefix = "id:" // marks a reference to the ID column, not to a SKU
)

// product holds what its variants inherit.
type product struct {
	name string
	// cells parallels layout.inherited, and is nil if the product has no row. Brands and categories
	// repeat, so they are interned.
	cells []unique.Handle[string]
}

func (p *product) cell(i int) string {
	if p.cells == nil || p.cells[i] == (unique.Handle[string]{}) {
		return ""
	}

	return p.cells[i].Value()
}

// index holds a file's products by handle, or by the references to them.
type index struct {
	layout
	header   []string
	products map[string]*product
	bytes    int
}

func buildIndex(open Opener, header []string) (*index, error) {
	x := &index{layout: layoutOf(header), header: header, products: map[string]*product{}}

	if x.handle >= 0 {
		return x, x.scan(open, func(cells []string) { x.merge(x.register(x.handleKey(cells)), cells) })
	}

	// A parent can follow its variants, and most rows are not parents.
	err := x.scan(open, func(cells []string) {
		for _, key := range x.parentKeys(cells) {
			x.register(key)
		}
	})
	if err != nil {
		return nil, err
	}

	return x, x.scan(open, func(cells []string) {
		x.merge(x.products[identifierAt(cells, x.sku)], cells)
		x.merge(x.products[idPrefix+identifierAt(cells, x.id)], cells)
	})
}

// scan visits the well-formed rows. The Reader reports the others.
func (x *index) scan(open Opener, visit func(cells []string)) error {
	table, err := open()
	if err != nil {
		return err
	}

	for ; x.bytes <= indexBytesMax; x.bytes += rowBytes {
		cells, err := table.Read()
		_, isMalformed := errors.AsType[*spreadsheet.RowError](err)

		switch {
		case errors.Is(err, io.EOF):
			return nil
		case isMalformed, len(cells) > len(x.header):
		case err != nil:
			return err
		default:
			visit(cells)
		}
	}

	return &spreadsheet.FileError{Message: "The file has too many products with variants: split it, keeping each product with its variants"}
}

// register returns the product with a key, or nil for an empty key.
func (x *index) register(key string) *product {
	if key != "" && x.products[key] == nil {
		x.products[strings.Clone(key)] = new(product)
		x.bytes += productBytes + len(key)
	}

	return x.products[key]
}

// merge adds the cells that a product still lacks.
func (x *index) merge(p *product, cells []string) {
	if p == nil {
		return
	}

	if p.cells == nil {
		p.cells = make([]unique.Handle[string], len(x.inherited))
		x.bytes += cellBytes * len(p.cells)
	}

	if p.name == "" {
		p.name = strings.Clone(cellAt(cells, x.name))
		x.bytes += len(p.name)
	}

	for i, at := range x.inherited {
		if p.cell(i) == "" && cellAt(cells, at) != "" {
			p.cells[i] = unique.Make(cells[at])
			x.bytes += len(cells[at])
		}
	}
}

// parentKeys returns the keys that a row's parent may have, the likelier first, or nil if it has none.
func (x *index) parentKeys(cells []string) []string {
	reference := identifierAt(cells, x.parent)

	switch {
	case cmp.Or(reference, "0") == "0":
		return nil
	case strings.HasPrefix(reference, idPrefix):
		return []string{reference}
	case strings.HasSuffix(spelling.Fold(x.header[x.parent]), "id"):
		return []string{idPrefix + reference, reference}
	}

	return []string{reference, idPrefix + reference}
}

func identifierAt(cells []string, at int) string {
	return spelling.Whole(fieldnames.Cell(cellAt(cells, at)))
}
