package mapping

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// Shops write a dash, or a discount of 0, for a product that is not reduced.

// zeroPrice is the setting for what a price of 0 means in a price list.
const (
	zeroPrice     = "zero_price"
	zeroIsFree    = "free"
	zeroIsRegular = "regular"
)

// Both allow for the unit that a spreadsheet's number format adds.
var (
	dashCell = regexp.MustCompile(`^\p{Sc}?\p{Zs}*[-–—−]\p{Zs}*(\p{Sc}|%)?$`)
	zeroCell = regexp.MustCompile(`^\p{Sc}?\p{Zs}*0+([.,]0+)?\p{Zs}*(\p{Sc}|%|[A-Z]{3})?$`)
)

func isDash(cell string) bool { return dashCell.MatchString(cell) }

func isZero(cell string) bool { return zeroCell.MatchString(cell) }

func isReductionField(field string) bool {
	return field == planfile.PercentOff || field == planfile.AmountOff
}

// typeIn returns the type that a value column has in a row.
func typeIn(cells planfile.Cells, column string) string {
	if column == planfile.Value {
		return cells[planfile.Type]
	}

	return column
}

func isZeroPrice(cells planfile.Cells, column string) bool {
	kind := typeIn(cells, column)

	return (kind == planfile.SalePrice || kind == planfile.UnitPrice) && isZero(cells[column])
}

// isNonValue reports whether a filled cell of a value column means that there is no reduction.
func (p *planReader) isNonValue(cells planfile.Cells, column string) bool {
	if isZeroPrice(cells, column) {
		return p.talk.Setting(zeroPrice) == zeroIsRegular
	}

	return isDash(cells[column]) || isReductionField(typeIn(cells, column)) && isZero(cells[column])
}

// clearNonValues empties the cells that only state that there is no value or date.
func (p *planReader) clearNonValues(r *wire.ImportReport) {
	var (
		freeLines          []int
		hasValue, isErased bool
	)

	for _, row := range p.Rows {
		hasZeroPrice := func() bool {
			return slices.ContainsFunc(planfile.ValueColumns(), func(column string) bool { return isZeroPrice(row.Cells, column) })
		}

		p.hasZeroPrice = p.hasZeroPrice || p.IsPriceList && hasZeroPrice()
		isErased = p.clearRow(row.Cells) || isErased
		hasValue = hasValue || row.Cells.HasValue()

		if p.IsPriceList && hasZeroPrice() {
			freeLines = append(freeLines, int(row.Line))
		}
	}

	switch {
	case p.talk.Setting(zeroPrice) == zeroIsFree: // perhaps as saved for an earlier file
		noteLines(r, "prices of 0, which a workbook may display as a dash: %d, the first in line %d. If they mean the regular price, select that in the mapping", freeLines)
	case len(freeLines) > 0:
		r.Refused = append(r.Refused, fmt.Sprintf("The price of 0 in line %d may mean free or not reduced: select which in the mapping", freeLines[0]))
	}

	if isErased && !hasValue {
		r.Refused = append(r.Refused, noValues)
	}
}

// clearRow reports whether it has left a row without a value. With an ID, such a row keeps its cells, so
// that its error can quote them.
func (p *planReader) clearRow(cells planfile.Cells) (isErased bool) {
	filled := slices.DeleteFunc(planfile.ValueColumns(), func(column string) bool { return cells[column] == "" })
	nonValues := slices.DeleteFunc(slices.Clone(filled), func(column string) bool { return !p.isNonValue(cells, column) })

	isErased = len(filled) > 0 && len(nonValues) == len(filled)
	if isErased && !p.IsPriceList {
		return false
	}

	for _, column := range nonValues {
		cells[column] = ""
	}

	if isErased {
		delete(cells, planfile.Type)
	}

	for _, column := range [...]string{planfile.Type, planfile.Start, planfile.End} {
		if p.IsPriceList && isDash(cells[column]) {
			cells[column] = ""
		}
	}

	return isErased
}
