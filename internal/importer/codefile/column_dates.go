package codefile

import (
	"fmt"
	"math/bits"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/text/datetext"
	"github.com/scrip-engine/scrip/wire"
)

// ParseDates parses a column of dates in any common format, such as 2026-11-23T10:00:00Z or
// 23/11/2026 10:00. Invalid cells yield 0, and times without an offset are in zone. If the
// day/month order is ambiguous, all times are 0 and the string names an ambiguous date.
func ParseDates(cells []string, zone *time.Location) (times []wire.Time, problems string) {
	orders := datetext.YearMonthDay | datetext.DayMonthYear | datetext.MonthDayYear // orders valid for every date
	open := ""
	for _, cell := range cells {
		w, none, problem := datetext.Parse(cell)
		if cell == "" || none || problem != "" || !w.Instant.IsZero() {
			continue
		}
		if orders &= w.Orders; open == "" && w.Ambiguous() {
			open = cell
		}
	}
	times = make([]wire.Time, len(cells))
	if open != "" && bits.OnesCount(uint(orders)) != 1 {
		return times, fmt.Sprintf("%q is an ambiguous date", open)
	}
	for i, cell := range cells {
		if w, none, problem := datetext.Parse(cell); cell != "" && !none && problem == "" {
			fit := orders & w.Orders // all matching orders give the same day
			times[i] = wire.Time(w.At(fit&-fit, zone, false))
		}
	}
	return times, ""
}

// OrderOfDays infers a column's date order, such as DatesDMY, if any cell needs one. It returns a
// Doubt if the order is ambiguous.
func OrderOfDays(column string, cells []string) (order string, doubt *Doubt) {
	u := &analyzer{zone: time.UTC, analyzing: true, dates: make(map[dateKey]*dateStats), dateCache: make(map[string]*cachedDate)}
	for i, cell := range cells {
		u.date(column, cell, i+1, false) // errors are reported when the row is read
	}
	u.resolveDates()
	switch {
	case len(u.questions) > 0:
		first := slices.MinFunc(u.questions, func(a, b Doubt) int { return a.Line - b.Line })
		first.Line = 0 // a cell index, not a file line
		return "", &first
	case len(u.Forms) == 1:
		return u.Forms[0].Order, nil
	}
	return "", nil
}
