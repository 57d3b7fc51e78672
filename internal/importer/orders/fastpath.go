package orders

import (
	"strings"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// The functions here parse the most common cells without allocating. They return false for anything
// else, which the general parsers then handle.

// plainInteger parses 1 to 12 digits.
func plainInteger(text string) (n int64, ok bool) {
	for i := range len(text) {
		if text[i] < '0' || text[i] > '9' {
			return 0, false
		}
		n = n*10 + int64(text[i]-'0')
	}
	return n, len(text) > 0 && len(text) <= 12
}

// plainCents parses an amount with up to two decimals as hundredths.
func plainCents(text string) (int64, bool) {
	whole, fraction, hasFraction := strings.Cut(text, ".")
	units, ok := plainInteger(whole)
	if !ok || !hasFraction {
		return units * 100, ok
	}
	cents, ok := plainInteger(fraction)
	if len(fraction) == 1 {
		cents *= 10
	}
	return units*100 + cents, ok && len(fraction) <= 2
}

// isISODate reports whether a cell starts like 2026-03-01, in which the day and month are unambiguous.
func isISODate(cell string) bool {
	if len(cell) < len(time.DateOnly) || cell[4] != '-' || cell[7] != '-' {
		return false
	}
	year, ok := plainInteger(cell[:4])
	return ok && year >= 2000 && year < 2100
}

// plainTime parses 2026-03-01 09:00:00 and RFC 3339.
func plainTime(cell string, zone *time.Location) (wire.Time, bool) {
	if !isISODate(cell) || len(cell) < len(time.DateTime) {
		return 0, false
	}
	layout := time.RFC3339
	if cell[len(time.DateOnly)] != 'T' {
		layout = time.DateTime
		if len(cell) != len(layout) {
			return 0, false
		}
	}
	at, err := time.ParseInLocation(layout, cell, zone)
	return wire.Time(at.UnixMilli()), err == nil
}
