package wire

import (
	"fmt"
	"math/bits"
	"slices"
	"time"
)

// ParseDates reads a column of dates in any form that is in use, such as 2026-11-23T10:00:00Z or 23/11/2026 10:00. What is no
// date is 0. Times without a zone are in the one that is given. If nothing tells which number is the month, unclear names a
// date of which that holds, and all are 0.
func ParseDates(cells []string, zone *time.Location) (times []Time, unclear string) {
	orders := yearMonthDay | dayMonthYear | monthDayYear // that all dates allow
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
			fit := orders & w.orders // if there are several, they give the same day
			times[i] = w.at(fit&-fit, zone, false)
		}
	}
	return times, ""
}

// OrderOfDays finds the order of the numbers in a column of days, such as DatesDMY, where some cell needs one. If the
// others do not tell it, there is a doubt.
func OrderOfDays(column string, cells []string) (order string, doubt *Doubt) {
	u := &understanding{zone: time.UTC, studying: true, dates: make(map[dateKey]*datesSeen), read: make(map[string]*readDate)}
	for i, cell := range cells {
		u.date(column, cell, i+1, false) // what is wrong with a cell is told where its row is read
	}
	u.settleDates()
	switch {
	case len(u.doubts) > 0:
		first := slices.MinFunc(u.doubts, func(a, b Doubt) int { return a.Line - b.Line })
		first.Line = 0 // of the cells, not of the file
		return "", &first
	case len(u.Forms) == 1:
		return u.Forms[0].Order, nil
	}
	return "", nil
}
