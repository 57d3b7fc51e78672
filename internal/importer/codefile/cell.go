package codefile

import (
	"time"

	"github.com/scrip-engine/scrip/internal/text/datetext"
	"github.com/scrip-engine/scrip/wire"
)

// CellTime parses a date or time in any form that imports accept, or returns why it is invalid. order
// is DatesDMY, DatesMDY, DatesYMD or empty. If end is set, a day yields the start of the next.
func CellTime(cell, order string, zone *time.Location, end bool) (at wire.Time, problem string) {
	date, isPlaceholder, problem := datetext.Parse(cell)
	if o := datetext.OrderOf(order); date.Orders&o != 0 {
		date.Orders = o
	}

	switch {
	case problem != "":
		return 0, problem
	case isPlaceholder:
		return 0, "is not a date: leave the cell empty for none"
	case date.Instant.IsZero() && (date.Orders == 0 || date.Ambiguous()):
		return 0, "is an ambiguous date: write it like 2026-11-23"
	}

	return wire.Time(date.At(datetext.OrderOf(order), zone, end)), ""
}

// CellPercent parses a percentage such as 20, 12,5 or 10%, or returns why it is invalid.
func CellPercent(cell string) (percent wire.Percent, problem string) {
	const places = 2

	number, problem := parseNumeral(cell)
	if problem != "" {
		return 0, problem
	}

	value := number.point
	if !value.ok {
		value = number.comma
	}

	hundredths, isExact := value.scaled(places)
	if number.currency != "" || !isExact || hundredths < 1 || hundredths > 100*pow10(places) {
		return 0, "is not a percentage from 0.01 to 100"
	}

	return wire.Percent(hundredths), ""
}
