package wire

import (
	"fmt"
	"math/bits"
	"slices"
	"time"
)

// ParseDates parses a column of dates in any common format, such as 2026-11-23T10:00:00Z or
// 23/11/2026 10:00. Invalid cells yield 0, and times without an offset are in zone. If the
// day/month order is ambiguous, all times are 0 and the string names an ambiguous date.
func ParseDates(cells []string, zone *time.Location) (times []Time, unclear string) {
	orders := yearMonthDay | dayMonthYear | monthDayYear // orders valid for every date
	open := ""
	for _, cell := range cells {
		w, none, wrong := parseDate(cell)
		if cell == "" || none || wrong != "" || !w.instant.IsZero() {
			continue
		}
		if orders &= w.orders; open == "" && w.several() {
			open = cell
		}
	}
	times = make([]Time, len(cells))
	if open != "" && bits.OnesCount(uint(orders)) != 1 {
		return times, fmt.Sprintf("%q is an ambiguous date", open)
	}
	for i, cell := range cells {
		if w, none, wrong := parseDate(cell); cell != "" && !none && wrong == "" {
			fit := orders & w.orders // all matching orders give the same day
			times[i] = w.at(fit&-fit, zone, false)
		}
	}
	return times, ""
}

// OrderOfDays infers a column's date order, such as DatesDMY, if any cell needs one. It returns a
// Doubt if the order is ambiguous.
func OrderOfDays(column string, cells []string) (order string, doubt *Doubt) {
	u := &understanding{zone: time.UTC, studying: true, dates: make(map[dateKey]*datesSeen), read: make(map[string]*readDate)}
	for i, cell := range cells {
		u.date(column, cell, i+1, false) // errors are reported when the row is read
	}
	u.settleDates()
	switch {
	case len(u.doubts) > 0:
		first := slices.MinFunc(u.doubts, func(a, b Doubt) int { return a.Line - b.Line })
		first.Line = 0 // a cell index, not a file line
		return "", &first
	case len(u.Forms) == 1:
		return u.Forms[0].Order, nil
	}
	return "", nil
}
