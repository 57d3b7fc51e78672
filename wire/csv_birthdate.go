package wire

import (
	"cmp"
	"fmt"
	"strings"
)

// BirthdateOf normalizes a birthdate such as 31.12.1990 to 1990-12-31, the form used by rules and
// segments. A placeholder yields "". The second result describes invalid or ambiguous input.
func BirthdateOf(cell string) (date, problem string) { return BirthdateIn(cell, "") }

// BirthdateIn is like BirthdateOf with a date order such as DatesDMY, or "" if unknown.
func BirthdateIn(cell, order string) (date, problem string) {
	const write = ": write it like 1990-12-31"
	w, none, reason := parseDate(cell)
	if o := orderOf(order); w.orders&o != 0 {
		w.orders = o
	}
	switch {
	case none:
		return "", ""
	case reason != "":
		return "", "is not a recognized date" + write
	case !w.instant.IsZero():
		return w.instant.Format("2006-01-02"), ""
	case w.ambiguous():
		return "", "is an ambiguous date" + write
	}
	d := w.in(w.orders & -w.orders)
	if !strings.Contains(cell, fmt.Sprint(d.year)) {
		return "", "has a two-digit year" + write
	}
	return fmt.Sprintf("%04d-%02d-%02d", d.year, d.month, d.day), ""
}

// Born returns Birthdate or Birthday, normalized for rules and segments.
func (c *Customer) Born() string {
	text := cmp.Or(c.Birthdate, c.Birthday)
	if len(text) > 4 && text[4] == '-' {
		return text // a date, or a timestamp to read in the project's time zone
	}
	if day, problem := BirthdateOf(text); problem == "" {
		return day
	}
	return text
}
