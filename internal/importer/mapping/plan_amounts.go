package mapping

import (
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// A plan's amounts are in major units of the project's currency, unless its headers or its mapping state otherwise.

// withUnit adds the currency of a header such as "Sale price (GBP)" to a plain number, so that it is
// checked against the project's.
func withUnit(cell, header string) string {
	_, unit, _ := codefile.ColumnUnit(header)
	if unit == "" || cell == "" || strings.Trim(cell, spelling.Digits+"., ") != "" {
		return cell
	}

	return cell + " " + unit
}

// currencyProblem returns "" if the cell of a currency column is empty, or has the project's code or symbol.
func (p *planReader) currencyProblem(cell string) string {
	if _, problem := codefile.MajorAmount("1 "+cell, p.currency.String()); problem == "" && !strings.ContainsAny(cell, spelling.Digits) {
		return ""
	}

	return "The currency is " + planfile.Quote(cell) + ", but a plan's amounts must be in the project's, " + p.currency.String()
}

// hasMinorUnits reports whether any amounts in a column are whole numbers such as cents.
func (t *Talk) hasMinorUnits(header string) bool {
	_, _, isInCents := codefile.ColumnUnit(header)

	return isInCents || t.Setting(wire.QuestionAmounts) == wire.AmountsMinor
}

// inMajorUnits converts the cell of a column in minor units, if it holds an amount in a row of that type.
func (p *planReader) inMajorUnits(cell, field, rowType string) (converted, problem string) {
	if field == planfile.Value && rowType == "" && cell != "" {
		return "", "A value in minor units needs a type"
	}

	if !planfile.HoldsAmount(field, rowType) || codefile.CellValue(cell) == "" || isDash(cell) {
		return cell, ""
	}

	minor, err := strconv.ParseUint(cell, 10, 53)
	if err != nil {
		return "", field + " is " + planfile.Quote(cell) + ", which is not a whole number of minor units"
	}

	return p.currency.Decimal(int64(minor)), ""
}
