package wire

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// csvBlocked is for a column that says what active denies, or since when: Deleted at.
func csvBlocked(row *csvRow, cell string) *FieldError {
	if row.how != nil && row.isDay(cell) {
		if name := foldName(row.column.plain); !hasWord(vocabulary.EndedNames, name) {
			row.off = true
			return nil
		}
		return row.date(cell, true, func(r *csvRow) *Time { return &r.out.ExpirationDate })
	}
	blocked := Opt[bool]{}
	if bad := row.flag(cell, func(*csvRow) *Opt[bool] { return &blocked }); bad != nil {
		return bad
	}
	row.off = row.off || blocked.Or(false)
	return nil
}

// csvValid is for a column that says whether a code works, until when, or from when to when.
func csvValid(row *csvRow, cell string) *FieldError {
	if works, said := spelling.YesNo(cell); said {
		row.off = row.off || !works
		return nil
	}
	if row.isDay(cell) {
		return row.date(cell, true, func(r *csvRow) *Time { return &r.out.ExpirationDate })
	}
	if isPlaceholder(cell) {
		return nil
	}
	if read, bad := row.endInWords(cell); read {
		return bad
	}
	return csvUnknown(false)(row, cell)
}

// isDay reports a date that is more than a number.
func (row *csvRow) isDay(cell string) bool {
	if strings.Trim(cell, digits) == "" {
		return false
	}
	when := row.how.readDate(cell)
	return !when.none && when.wrong == ""
}
