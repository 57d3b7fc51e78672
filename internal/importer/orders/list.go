package orders

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/importer/headers"
	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Generic files, such as POS exports, use package headers for column detection.

func listPlaces(header []string) map[field][]int {
	names := make([]string, len(header))
	for i, cell := range header {
		if name, unit, _ := wire.ColumnUnit(cell); unit != "%" {
			names[i] = name
		}
	}
	places := map[field][]int{}
	for at, column := range headers.Orders.Of(names) {
		what := field(column.Member)
		if what == total && header[at] == "amount" && slices.Contains(header, "source_id") { // as in Scrip's exports
			what = gross
		}
		if what != "" {
			places[what] = []int{at}
		}
	}
	return places
}

func lacks(places map[field][]int) (names []string) {
	if places[number] == nil {
		names = append(names, "Order number")
	}
	if places[placed] == nil {
		names = append(names, "Date")
	}
	if places[sourceID] == nil && places[email] == nil && places[phone] == nil {
		names = append(names, "Email or Customer number")
	}
	return names
}

func (f *File) beList() error {
	f.format, f.places = &format{title: "a list of orders", list: true}, listPlaces(f.header)
	f.format.minor = f.options.Amounts == wire.AmountsMinor
	f.applyMeanings()
	if missing := lacks(f.places); missing != nil {
		var known []string
		for i := range formats {
			known = append(known, fmt.Sprintf("%s (%s)", formats[i].title, strings.Join(formats[i].proof, ", ")))
		}
		return refuse("The header matches no known export format. For a generic order file, add or map the columns %s. Known formats and their columns: %s",
			strings.Join(missing, ", "), strings.Join(known, "; "))
	}
	for _, at := range slices.Concat(f.places[total], f.places[gross]) {
		_, unit, cents := wire.ColumnUnit(f.header[at])
		f.format.minor, f.unitTold = cents || f.options.Amounts == wire.AmountsMinor, cents || unit != "" || f.options.Amounts != ""
		if _, err := coupon.ParseCurrency(wire.CurrencyOf(unit)); err == nil {
			f.options.Currency = wire.CurrencyOf(unit)
		} else if _, wrong := wire.MajorAmount("1 "+unit, f.options.Currency); wrong != "" {
			return refuse("%s is not in %s and its currency is ambiguous: use a currency code, such as USD", f.header[at], f.options.Currency)
		}
	}
	return nil
}

// noteUnit looks for evidence of the amount unit. Misreading 1250 cents would refund 100 times too
// much.
func (r *row) noteUnit() {
	if !r.format.list || r.unitTold {
		return
	}
	for _, what := range [...]field{total, gross} {
		cell := r.get(what)
		// invalid currencies are reported per order
		switch in, _ := coupon.ParseCurrency(r.currency()); {
		case wire.FormOf(cell).Fraction:
			r.unitTold, r.unitOpen, r.doubts = true, "", nil
		case r.unitOpen == "" && in.Exponent() > 0 && strings.Trim(cell, "0") != "" && strings.Trim(cell, spelling.Digits) == "":
			name := r.header[r.places[what][0]]
			r.unitOpen = fmt.Sprintf("%s is %q in line %d, and the unit of amounts is ambiguous: rename the column to %q or %q",
				name, cell, r.line, name+" ("+in.String()+")", name+" (cents)")
			if major, wrong := wire.MajorAmount(cell, in.String()); wrong == "" {
				minor, _ := strconv.ParseInt(cell, 10, 64) // validated above
				r.doubts = []wire.Doubt{{Kind: wire.QuestionAmounts, Column: name, Cell: cell, Line: r.line,
					Ways: []wire.ImportChoice{{Means: wire.AmountsMajor, Value: wire.Money(major, in.String())}, {Means: wire.AmountsMinor, Value: wire.Money(minor, in.String())}}}}
			}
		}
	}
}

// agrees rejects an order whose rows disagree, since the file may have per-line totals or codes.
func (r *row) agrees(o *Order) {
	for i, what := range [...]field{total, discount, refunded, code, status} {
		switch cell := r.get(what); {
		case r.line == o.Line:
			o.said[i] = cell
		case cell != "" && cell != o.said[i]:
			r.wrong(o, what, cell, fmt.Sprintf(", but %q in the order's first row, which applies to all its rows", o.said[i]))
		}
	}
}

func (f *File) listNotes() (notes []string) {
	if !f.has(status) {
		notes = append(notes, "the file has no status: its orders count as paid")
	}
	if !f.has(total, gross) && !f.sumsLines() {
		notes = append(notes, "the file has no total: a return refunds nothing")
	}
	unread := slices.Clone(f.header)
	for _, places := range f.places {
		unread[places[0]] = ""
	}
	if unread = slices.DeleteFunc(unread, func(name string) bool { return name == "" }); len(unread) > 0 {
		notes = append(notes, "ignored columns: "+strings.Join(unread, ", "))
	}
	return notes
}
