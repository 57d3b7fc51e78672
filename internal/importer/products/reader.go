package products

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
)

// Opener opens a file from its beginning.
type Opener func() (*spreadsheet.Table, error)

// Mapping is a file's column mapping. It applies to completed rows, so that skipping a vendor skips
// every variant.
type Mapping struct {
	Header  []string                      // with mapped columns renamed
	Rewrite func(cells []string) []string // returns nil for a skipped row
}

// Reader reads the completed rows of a catalog. It is not safe for concurrent use.
type Reader struct {
	*index
	table   *spreadsheet.Table
	rewrite func(cells []string) []string

	key           int  // the column of source_id
	extendsTitles bool // even a row with a title is named after its options

	lines                       map[[16]byte]int // by hash of the ID
	orphans, overrides, repeats finding
}

// finding counts the rows that a note is about.
type finding struct{ rows, firstLine int }

func (f *finding) add(line int) {
	f.rows++
	f.firstLine = cmp.Or(f.firstLine, line)
}

// Open indexes a file for which HasVariants is true.
func Open(open Opener, m Mapping) (*Reader, error) {
	table, err := open()
	if err != nil {
		return nil, err
	}

	products, err := buildIndex(open, table.Header())
	if err != nil {
		return nil, err
	}

	return &Reader{
		index:         products,
		table:         table,
		rewrite:       m.Rewrite,
		key:           findField(m.Header, "source_id"),
		extendsTitles: isShopifyExport(m.Header),
		lines:         map[[16]byte]int{},
	}, nil
}

// Read returns the next row, with the errors of spreadsheet.Table.Read.
func (r *Reader) Read() ([]string, error) {
	for {
		written, err := r.table.Read()
		if err != nil {
			return nil, err
		}
		if r.isImageRow(written) {
			continue
		}

		p := r.productOf(written)
		cells := r.rewrite(r.complete(written, p))
		if cells == nil {
			continue
		}

		if err := r.checkInherited(cells, p); err != nil {
			return nil, err
		}

		return cells, r.checkID(cellAt(cells, r.key), cellAt(written, r.key) == "")
	}
}

// Numeric is spreadsheet.Table.Numeric for the last row.
func (r *Reader) Numeric() []int { return r.table.Numeric() }

// isImageRow recognizes the rows in which Shopify lists a product's further images.
func (r *Reader) isImageRow(cells []string) bool {
	hasID := r.key != r.handle && cellAt(cells, r.key) != ""
	hasContent := cmp.Or(cellAt(cells, r.name), cellAt(cells, r.sku), cellAt(cells, r.price)) != "" || r.optionsOf(cells) != nil

	return cellAt(cells, r.handle) != "" && !hasID && !hasContent
}

// productOf returns an empty product if a row has nothing to inherit.
func (r *Reader) productOf(cells []string) *product {
	if r.handle >= 0 {
		p := cmp.Or(r.products[r.handleKey(cells)], new(product))
		if r.name >= 0 && p.cells != nil && p.name == "" {
			r.orphans.add(r.table.Line())
		}

		return p
	}

	keys := r.parentKeys(cells)
	for _, key := range keys {
		if p := r.products[key]; p != nil && p.cells != nil {
			return p
		}
	}

	if keys != nil {
		r.orphans.add(r.table.Line())
	}

	return new(product)
}

func (r *Reader) complete(written []string, p *product) []string {
	cells := make([]string, max(len(written), len(r.header)))
	copy(cells, written)

	for i, at := range r.inherited {
		if cellAt(cells, at) == "" {
			cells[at] = p.cell(i)
		}
	}

	// If the handle is the ID, all rows update one product.
	if r.handle < 0 || r.key != r.handle {
		r.identify(cells, p)
	}

	return cells
}

// identify gives a variant a name such as "Apron, Sand, M" and an ID such as "apron:Sand:M".
func (r *Reader) identify(cells []string, p *product) {
	options := r.optionsOf(cells)

	own := cellAt(cells, r.name)
	if name := cmp.Or(own, p.name); name != "" && (own == "" || r.extendsTitles && options != nil) {
		cells[r.name] = strings.Join(append([]string{name}, options...), ", ")
	}

	lacksSKU := r.sku >= 0 && r.key == r.sku && cellAt(cells, r.sku) == ""
	isProduct := p.name != "" || options != nil // not a row of totals
	if handle := cellAt(cells, r.handle); handle != "" && lacksSKU && isProduct {
		cells[r.sku] = strings.Join(append([]string{handle}, options...), ":")
	}
}

// checkInherited rejects a row that contradicts another with its handle, since both describe one
// product. A variant with a parent row is a record of its own, and may differ.
func (r *Reader) checkInherited(cells []string, p *product) error {
	for i, at := range r.inherited {
		own, shared := cellAt(cells, at), strings.TrimSpace(p.cell(i))
		if own == "" || shared == "" || strings.EqualFold(own, shared) {
			continue
		}

		if r.handle < 0 {
			r.overrides.add(r.table.Line())
			return nil
		}

		return r.reject(cellAt(cells, r.key), "%s is %q, but %q in an earlier row of the same product: correct one of them", r.header[at], own, shared)
	}

	return nil
}

// checkID notes a repeated ID. A derived ID must not overwrite another row, since nobody chose it.
func (r *Reader) checkID(id string, isDerived bool) error {
	if id == "" {
		return nil
	}

	sum := sha256.Sum256([]byte(id))
	hash := [16]byte(sum[:16])

	switch earlier, repeats := r.lines[hash]; {
	case !repeats:
		r.lines[hash] = r.table.Line()
	case isDerived:
		return r.reject(id, "the variant cannot be told apart from line %d: give it a SKU", earlier)
	default:
		r.repeats.add(r.table.Line())
	}

	return nil
}

func (r *Reader) reject(id, format string, args ...any) error {
	return &spreadsheet.RowError{Line: r.table.Line(), Code: id, Message: fmt.Sprintf(format, args...)}
}

// Notes describes anything unusual about the file. It is complete after the last row.
func (r *Reader) Notes() []string {
	notes := r.table.Notes()
	add := func(f finding, subject string) {
		if f.rows > 0 {
			notes = append(notes, fmt.Sprintf("%s: %d, the first in line %d", subject, f.rows, f.firstLine))
		}
	}

	add(r.orphans, "variants whose product is not in the file")
	add(r.overrides, "variants that differ from their parent and keep their own values")
	add(r.repeats, "rows that repeat an ID and overwrite an earlier row")

	return notes
}
