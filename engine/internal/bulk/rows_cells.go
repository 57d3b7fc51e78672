package bulk

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/productkeys"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// cleanProductCells trims the cells of a product or SKU, rounds a computed price and drops a damaged
// barcode. It leaves other rows and Scrip's own exports as they are.
func (b *Bulk) cleanProductCells(c *core.Call, k *rowKind, row *jobs.Row, currency string) []string {
	if !k.isProduct() || isDefaultExport(row.Header) || len(row.Cells) > len(row.Header) {
		return row.Cells
	}

	cells, columns := make([]string, len(row.Cells)), k.columnsOf(row.Header)
	v := b.core.Catalog.View()

	for i, written := range row.Cells {
		cell := strings.TrimSpace(written)

		switch {
		case cell != written && strings.HasSuffix(columns[i].Member, "_id") && hasItem(v, c.Caller.Project, written):
			cell = written // an earlier import stored this ID with its spaces
		case columns[i].As == fieldnames.Money && slices.Contains(row.Numeric, i):
			cell, _ = roundPrice(cell, currency)
		case productkeys.IsDamaged(cell) && isBarcodeColumn(row.Header[i]):
			cell = ""
		}

		cells[i] = cell
	}

	return cells
}

func hasItem(v catalog.View, project uint32, id string) bool {
	_, isProduct := v.DocumentByRef(project, catalog.DocumentProduct, id)
	_, isSKU := v.DocumentByRef(project, catalog.DocumentSKU, id)

	return isProduct || isSKU
}

func isBarcodeColumn(header string) bool { return productkeys.IsBarcodeKey(metadataName(header)) }

func roundPrice(cell, currency string) (text string, changed bool) {
	unit, err := money.ParseCurrency(currency)
	if err != nil {
		return cell, false // valueOf rejects the row
	}

	return spelling.Round(cell, unit.Exponent())
}

// cellSurvey examines all columns of a file, because their fields are known only after its last row.
type cellSurvey struct {
	currency string

	// By column.
	filled           map[int]bool
	rounded, damaged map[int]int
}

func newCellSurvey(currency string) *cellSurvey {
	return &cellSurvey{currency: currency, filled: map[int]bool{}, rounded: map[int]int{}, damaged: map[int]int{}}
}

func (s *cellSurvey) add(cells []string, numeric []int) {
	for i, cell := range cells {
		cell = strings.TrimSpace(cell)
		if cell != "" {
			s.filled[i] = true
		}

		if productkeys.IsDamaged(cell) {
			s.damaged[i]++
		}

		if !slices.Contains(numeric, i) {
			continue
		}

		if _, changed := roundPrice(cell, s.currency); changed {
			s.rounded[i]++
		}
	}
}

// notes describes the changes that cleanProductCells will make. The header has the mapping applied.
func (s *cellSurvey) notes(k *rowKind, header []string) (notes []string) {
	if !k.isProduct() || isDefaultExport(header) {
		return nil
	}

	for i, column := range k.columns.Of(header) {
		if s.rounded[i] > 0 && column.As == fieldnames.Money {
			notes = append(notes, fmt.Sprintf("prices rounded to the precision of the currency: %d", s.rounded[i]))
		}

		if s.damaged[i] > 0 && isBarcodeColumn(header[i]) {
			const format = "barcodes skipped because a spreadsheet replaced them with values like 4.00638E+12: %d. Format the column %q as text and enter them again"

			notes = append(notes, fmt.Sprintf(format, s.damaged[i], header[i]))
		}
	}

	return notes
}
