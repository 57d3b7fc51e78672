package orders

import (
	"regexp"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/wire"
)

// A cart's errors are stored and shown to users who cannot read customers. Any cell may hold
// personal data, since a missing cell shifts the rest of its row.

var quotedCell = regexp.MustCompile(`"(?:[^"\\]|\\.)*"?`)

// WithoutCells removes the quoted cells from an error message, even if it is truncated.
func WithoutCells(message string) string {
	return quotedCell.ReplaceAllLiteralString(message, "…")
}

// describeBadCell completes a sentence that begins with the column's name.
func describeBadCell(fld field, cell string) string {
	if cell == "" {
		return " is empty"
	}

	switch fld {
	case number:
		return " is not a valid order number"
	case placed:
		return " is not a date like 2026-03-01 09:00:00"
	case timeOfDay:
		return " is not a time like 14:30"
	case status:
		return " is not a known status: map its values"
	case currency:
		return " is not an ISO 4217 currency code"
	case quantity:
		return " is not a quantity"
	}

	if codefile.FormOf(cell).Number && !isNegative(cell) {
		return " is not a valid amount: check its currency, or set @decimal"
	}

	return " is not a valid amount"
}

// cartFileError restates the error of an ambiguous file in terms of its mapping.
func (f *File) cartFileError(err error) error {
	if err == nil || len(f.ambiguities) == 0 {
		return err
	}

	first := f.ambiguities[0]
	if first.Kind == wire.QuestionAmounts {
		return fileErrorf("The unit of %s is ambiguous: set @amounts=major or @amounts=minor", first.Column)
	}

	return fileErrorf("The date format of %s is ambiguous: set @dates=dmy or @dates=mdy", first.Column)
}
