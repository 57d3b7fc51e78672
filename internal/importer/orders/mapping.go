package orders

import (
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

func (f *format) columnIndexes(header []string) map[field][]int {
	indexes := map[field][]int{}
	for _, columns := range [...]map[field][]string{added, f.columns} {
		for fld, names := range columns {
			for _, name := range names {
				indexes[fld] = append(indexes[fld], find(header, name)...)
			}
		}
	}
	if indexes[refundList] != nil { // it itemizes the same refunds
		delete(indexes, refunded)
	}
	return indexes
}

// applyMeanings overrides the detected columns.
func (f *File) applyMeanings() {
	for _, m := range f.options.Meanings {
		at := slices.IndexFunc(f.header, func(name string) bool { return strings.TrimSpace(name) == m.Column })
		for fld, columns := range f.indexes {
			f.indexes[fld] = slices.DeleteFunc(columns, func(column int) bool { return column == at })
		}
		if at >= 0 && m.Means != wire.MeansNote {
			f.indexes[field(m.Means)] = []int{at}
		}
	}
	if f.options.Carts {
		dropRefunds(f.indexes)
	}
	maps.DeleteFunc(f.indexes, func(_ field, columns []int) bool { return len(columns) == 0 })
}

// StatusOf returns the meaning of a status value in mapping terms, or "" if it is unknown. f is nil
// if the header was rejected.
func (f *File) StatusOf(cell string) string {
	s, known := new(format).stateOf(cell)
	if f != nil {
		s, known = (&row{File: f, cells: slices.Repeat([]string{cell}, len(f.header))}).state()
	}
	switch {
	case !known:
		return ""
	case s.refunded:
		return "refunded"
	}
	return map[string]string{"": wire.MeansSkip, wire.OrderPaid: "paid", wire.OrderFulfilled: "fulfilled", wire.OrderCreated: "pending", wire.OrderCanceled: "cancelled"}[s.status]
}

// Settings returns the mapping settings that matter for this file, with their values.
func (f *File) Settings() map[string]string {
	if f == nil {
		return map[string]string{}
	}
	all := map[string]string{wire.QuestionDates: f.options.Dates}
	if f.options.Carts && !f.format.minor {
		all["decimal"] = f.options.Decimal
	}
	if !f.format.generic {
		return all
	}
	all[wire.QuestionAmounts] = wire.AmountsMajor
	if f.format.minor {
		all[wire.QuestionAmounts] = wire.AmountsMinor
	}
	if f.hasOnlyLines() && !f.options.Carts {
		all["total"] = "zero"
		if f.options.SumLines {
			all["total"] = "lines"
		}
	}
	return all
}

// hasOnlyLines reports whether the file has line amounts but no order totals.
func (f *File) hasOnlyLines() bool {
	return !f.has(total, gross) && f.has(quantity) && f.has(price, lineTotal)
}

func (f *File) sumsLines() bool { return f.options.SumLines && f.hasOnlyLines() }
