package codefile

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// csvBlocked parses the inverse of "active", as a flag or a date such as "Deleted at".
func csvBlocked(row *csvRow, cell string) *wire.FieldError {
	if row.analyzer != nil && row.isDay(cell) {
		if name := spelling.Fold(row.column.plain); !vocabulary.Has(vocabulary.EndedNames, name) {
			row.disabled = true
			return nil
		}
		return row.date(cell, true, func(r *csvRow) *wire.Time { return &r.out.ExpirationDate })
	}
	blocked := wire.Opt[bool]{}
	if bad := row.flag(cell, func(*csvRow) *wire.Opt[bool] { return &blocked }); bad != nil {
		return bad
	}
	row.disabled = row.disabled || blocked.Or(false)
	return nil
}

// csvValid parses an active flag, an expiration date or a date range.
func csvValid(row *csvRow, cell string) *wire.FieldError {
	if works, ok := spelling.YesNo(cell); ok {
		row.disabled = row.disabled || !works
		return nil
	}
	if row.isDay(cell) {
		return row.date(cell, true, func(r *csvRow) *wire.Time { return &r.out.ExpirationDate })
	}
	if spelling.IsPlaceholder(cell) {
		return nil
	}
	if read, bad := row.parseExpiryPhrase(cell); read {
		return bad
	}
	return csvUnknown(false)(row, cell)
}

// isDay reports whether cell is a date other than plain digits.
func (row *csvRow) isDay(cell string) bool {
	if strings.Trim(cell, digits) == "" {
		return false
	}
	when := row.analyzer.readDate(cell)
	return !when.none && when.problem == ""
}
