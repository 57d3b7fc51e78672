package datetext

import (
	"fmt"
	"strings"
)

// Birthdate normalizes a birthdate such as 31.12.1990 to 1990-12-31, the form used by rules and
// segments. order is the name of an Order, or "" if unknown. A placeholder yields "". The second
// result describes invalid or ambiguous input.
func Birthdate(cell, order string) (date, problem string) {
	const write = ": write it like 1990-12-31"
	w, none, reason := Parse(cell)
	if o := OrderOf(order); w.Orders&o != 0 {
		w.Orders = o
	}
	switch {
	case none:
		return "", ""
	case reason != "":
		return "", "is not a recognized date" + write
	case !w.Instant.IsZero():
		return w.Instant.Format("2006-01-02"), ""
	case w.Ambiguous():
		return "", "is an ambiguous date" + write
	}
	d := w.In(w.Orders & -w.Orders)
	if !strings.Contains(cell, fmt.Sprint(d.Year)) {
		return "", "has a two-digit year" + write
	}
	return fmt.Sprintf("%04d-%02d-%02d", d.Year, d.Month, d.Day), ""
}
