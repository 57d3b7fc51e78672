package orders

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Shared cells describe an order rather than one of its lines. Any of its rows may have them, and
// those that do must agree: otherwise the file may have per-line totals, or reuse order numbers.

var (
	// identifierFields identify the customer, strongest first.
	identifierFields = []field{sourceID, email, phone}
	moneyFields      = []field{total, gross, discount, refunded, goods, shipping, tax, fee}
	otherFields      = []field{code, status, placed, timeOfDay, cancelled, currency, couponList, refundList, lineList}
)

type sharedColumn struct {
	field field
	index int
	// zeroIsAbsent is set for the amounts that Etsy, for one, writes in one row and as 0 in the rest.
	zeroIsAbsent bool
}

func (f *File) sharedColumns() (columns []sharedColumn) {
	fields := slices.Concat(moneyFields, otherFields, identifierFields)
	if f.has(object) { // each redemption has its own code, amounts and time
		fields = identifierFields
	}

	for _, fld := range fields {
		if f.isPerLine(fld) {
			continue
		}

		for _, at := range f.indexes[fld] {
			columns = append(columns, sharedColumn{fld, at, f.options.Carts && slices.Contains(moneyFields, fld)})
		}
	}

	return columns
}

// isAbsent reports whether a cell is empty or a placeholder.
func (c sharedColumn) isAbsent(cell string) bool {
	if c.zeroIsAbsent && !strings.ContainsAny(spelling.ASCII(cell), "123456789") {
		return true
	}

	return codefile.CellValue(cell) == "" || c.field == sourceID && wire.Unnamed(cell)
}

// differs reports whether a later row has a value that the first row does not have verbatim.
func (c sharedColumn) differs(first, later *row) bool {
	return later.rawCell(c.index) != first.rawCell(c.index) && !c.isAbsent(later.cell(c.index))
}

// complete copies the shared cells that r lacks from a later row, and reports whether there were any.
func (r *row) complete(later *row) (changed bool) {
	for _, c := range r.shared {
		if c.differs(r, later) && c.isAbsent(r.cell(c.index)) {
			r.cells[c.index] = later.cells[c.index]
			changed = true
		}
	}

	return changed
}

// checkShared rejects the order if r contradicts its first row.
func (r *row) checkShared(o *Order, first *row) {
	for _, c := range r.shared {
		if c.differs(first, r) && !r.agrees(o, first, c) {
			o.fail(r.line, fmt.Sprintf("%s is %q, but %q in the order's first row, which applies to all its rows",
				r.header[c.index], r.cell(c.index), first.cell(c.index)))
		}
	}
}

// agrees reports whether two spellings of a shared cell mean the same.
func (r *row) agrees(o *Order, first *row, c sharedColumn) bool {
	own, other := r.cell(c.index), first.cell(c.index)

	switch {
	case strings.EqualFold(own, other):
		return true
	case c.field == placed, c.field == timeOfDay:
		date, clock := cmp.Or(r.get(placed), first.get(placed)), cmp.Or(r.get(timeOfDay), first.get(timeOfDay))
		return o.addTime(r.dateAndTime(o, date, clock), r.options.Zone)
	case slices.Contains(moneyFields, c.field):
		return r.money(o, c.field, own) == r.money(o, c.field, other)
	case c.field == email: // only the strongest identifier is used (H3)
		return o.Customer.SourceID != ""
	case c.field == phone:
		return o.Customer.SourceID != "" || o.Customer.Email != ""
	}

	return false
}
