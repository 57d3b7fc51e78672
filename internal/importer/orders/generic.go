package orders

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Generic files, such as POS exports, use package fieldnames for column detection.

func genericIndexes(header []string) map[field][]int {
	names := make([]string, len(header))
	for i, cell := range header {
		if name, unit, _ := codefile.ColumnUnit(cell); unit != "%" {
			names[i] = name
		}
	}
	indexes := map[field][]int{}
	for at, column := range fieldnames.Orders.Of(names) {
		fld := field(column.Member)
		if fld == total && header[at] == "amount" && slices.Contains(header, "source_id") { // as in Scrip's exports
			fld = gross
		}
		if fld != "" {
			indexes[fld] = []int{at}
		}
	}
	detectItemSales(header, indexes)
	return indexes
}

func missingColumns(indexes map[field][]int, allowsGuests bool) (names []string) {
	if indexes[number] == nil {
		names = append(names, "Order number")
	}
	if indexes[placed] == nil {
		names = append(names, "Date")
	}
	if !allowsGuests && indexes[sourceID] == nil && indexes[email] == nil && indexes[phone] == nil {
		names = append(names, "Email or Customer number")
	}
	return names
}

func (f *File) initGeneric() error {
	f.format = &format{title: "a list of orders", generic: true}
	f.indexes = f.format.detectColumns(f.options.Detection.names, f.options.Carts)
	f.format.minor = f.options.Amounts == wire.AmountsMinor
	f.applyMeanings()
	if missing := missingColumns(f.indexes, f.options.Carts); missing != nil {
		var known []string
		for i := range formats {
			known = append(known, fmt.Sprintf("%s (%s)", formats[i].title, strings.Join(formats[i].signature, ", ")))
		}
		return fileErrorf("The header matches no known export format. For a generic order file, add or map the columns %s. Known formats and their columns: %s",
			strings.Join(missing, ", "), strings.Join(known, "; "))
	}
	for _, at := range f.unitColumns() {
		_, unit, cents := codefile.ColumnUnit(f.header[at])
		f.format.minor, f.unitKnown = cents || f.options.Amounts == wire.AmountsMinor, cents || unit != "" || f.options.Amounts != ""
		if _, err := money.ParseCurrency(codefile.CurrencyOf(unit)); err == nil {
			f.options.Currency = codefile.CurrencyOf(unit)
		} else if _, problem := codefile.MajorAmount("1 "+unit, f.options.Currency); problem != "" {
			return fileErrorf("%s is not in %s and its currency is ambiguous: use a currency code, such as USD", f.header[at], f.options.Currency)
		}
	}
	return nil
}

// inferUnit looks for evidence of the amount unit. Misreading 1250 cents would refund 100 times too
// much.
func (r *row) inferUnit() {
	if !r.format.generic || r.unitKnown {
		return
	}
	for _, fld := range [...]field{total, gross, goods} {
		cell := r.get(fld)
		// invalid currencies are reported per order
		switch in, _ := money.ParseCurrency(r.currency()); {
		case codefile.FormOf(cell).Fraction:
			r.unitKnown, r.unitError, r.ambiguities = true, "", nil
		case r.unitError == "" && in.Exponent() > 0 && strings.Trim(cell, "0") != "" && strings.Trim(cell, spelling.Digits) == "":
			name := r.header[r.indexes[fld][0]]
			r.unitError = fmt.Sprintf("%s is %q in line %d, and the unit of amounts is ambiguous: rename the column to %q or %q",
				name, cell, r.line, name+" ("+in.String()+")", name+" (cents)")
			if major, problem := codefile.MajorAmount(cell, in.String()); problem == "" {
				minor, _ := strconv.ParseInt(cell, 10, 64) // validated above
				r.ambiguities = []codefile.Doubt{{Kind: wire.QuestionAmounts, Column: name, Cell: cell, Line: r.line,
					Ways: []wire.ImportChoice{{Means: wire.AmountsMajor, Value: wire.Money(major, in.String())}, {Means: wire.AmountsMinor, Value: wire.Money(minor, in.String())}}}}
			}
		}
	}
}

func (f *File) genericNotes() (notes []string) {
	if !f.has(status) {
		notes = append(notes, "the file has no status: its orders count as paid")
	}
	if !f.has(total, gross) && !f.sumsLines() {
		notes = append(notes, "the file has no total: a return refunds nothing")
	}
	unread := slices.Clone(f.header)
	for _, indexes := range f.indexes {
		unread[indexes[0]] = ""
	}
	if unread = slices.DeleteFunc(unread, func(name string) bool { return name == "" }); len(unread) > 0 {
		notes = append(notes, "ignored columns: "+strings.Join(unread, ", "))
	}
	return notes
}
