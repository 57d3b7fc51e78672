package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// A return refunds a line's tax in proportion to all of its units, gifts included. If two caps have
// 3.78 of tax and an offer adds a third, returning that one refunds 1.26, and the others keep 2.52.

// lessReturned removes returned units from item, which is or repeats one of the order's lines.
func (l *Ledger) lessReturned(item wire.OrderItem, line *Line, returned int64) (wire.OrderItem, bool) {
	kept, some := LessUnits(item, returned)

	var purchased, gifts, returnedGifts int64

	for i := range l.Gifts {
		gift := &l.Gifts[i]

		isCovered := gift.coveredBy != nil && gift.Position < len(gift.coveredBy.Items)
		if isCovered && gift.Placement != Listed && line.hasPosition(gift.Position) {
			purchased = max(gift.coveredBy.lines()[gift.Position].Quantity, line.Purchased)
			gifts += gift.Units
			returnedGifts += gift.Returned
		}
	}

	tax := &kept.ExclusiveTaxAmount.Value

	switch whole := item.ExclusiveTaxAmount.Value; {
	case returnedGifts == 0:
	case purchased == line.Purchased:
		*tax = whole - prorate(whole, returned+returnedGifts, purchased+gifts)
	default: // the shop has split the line
		*tax -= prorate(*tax, returnedGifts, purchased+gifts)
	}

	return kept, some
}

func (line *Line) hasPosition(position int) bool {
	return slices.ContainsFunc(line.Origins, func(origin Origin) bool { return origin.Position == position })
}

// WithoutReturned subtracts the returned_quantity of a request's items. An item that repeats a line's
// quantity and tax gets the tax that the line has left, unless the request states an amount that
// includes its own.
func (l *Ledger) WithoutReturned(requested *wire.Order) []wire.OrderItem {
	copied, repeated := requested.Items, make([]Line, len(requested.Items))
	if !requested.Amount.Set {
		copied = l.withoutLaterGifts(copied)
		repeated = l.repeatedLines(copied)
	}

	items := make([]wire.OrderItem, 0, len(requested.Items))

	for i, item := range copied {
		if item, some := l.lessReturned(item, &repeated[i], item.ReturnedQuantity.Or(0)); some {
			items = append(items, item)
		}
	}

	if !requested.Amount.Set {
		kept := l.Kept()
		kept.correctTax(items)
	}

	return items
}

// repeatedLines returns the line whose purchased units and tax each item has, or else the zero value.
// An item that takes the place of a line, such as another size, repeats it too.
func (l *Ledger) repeatedLines(items []wire.OrderItem) []Line {
	repeated := make([]Line, len(items))
	requested, listed := lotsOf(items), lotsOf(l.Items)

	pair := func(item, line int, _ int64) {
		if requested[item].Portions() == listed[line].Portions() && items[item].ExclusiveTaxAmount == l.Items[line].ExclusiveTaxAmount {
			repeated[item] = l.Lines[line]
		}
	}

	assign(requested, listed, pair)

	for i := range min(len(requested), len(listed)) {
		if requested[i].units > 0 && listed[i].units > 0 {
			pair(i, i, 0)
		}
	}

	return repeated
}
