package wire

import (
	"cmp"
	"fmt"
	"strings"
)

// BirthdateOf reads a birthdate as files have it, such as 31.12.1990, and returns it as rules and
// segments read it: 1990-12-31; "" where the cell says that there is none. wrong is what to say of a
// cell that is no date, or could be two.
func BirthdateOf(cell string) (date, wrong string) { return BirthdateIn(cell, "") }

// BirthdateIn is BirthdateOf in a list whose days have an order, such as DatesDMY; "" for none that is known.
func BirthdateIn(cell, order string) (date, wrong string) {
	const write = ": write it like 1990-12-31"
	w, none, no := parseDate(cell)
	if o := orderOf(order); w.orders&o != 0 {
		w.orders = o
	}
	switch {
	case none:
		return "", ""
	case no != "":
		return "", "is not a recognized date" + write
	case !w.instant.IsZero():
		return w.instant.Format("2006-01-02"), ""
	case w.several():
		return "", "is an ambiguous date" + write
	}
	d := w.in(w.orders & -w.orders)
	if !strings.Contains(cell, fmt.Sprint(d.year)) {
		return "", "has a two-digit year" + write
	}
	return fmt.Sprintf("%04d-%02d-%02d", d.year, d.month, d.day), ""
}

// Born is the date of birth as rules and segments read it: clients use two names for it, and write days as their country does.
func (c *Customer) Born() string {
	text := cmp.Or(c.Birthdate, c.Birthday)
	if len(text) > 4 && text[4] == '-' {
		return text // a day, or an instant that is a day by the project's clocks
	}
	if day, wrong := BirthdateOf(text); wrong == "" {
		return day
	}
	return text
}
