package ledger

import (
	"bytes"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// A shop's write may split, merge or reorder the lines that it redeemed. Each sold unit is then
// assigned to one listed unit of the same product, and no unit is assigned twice.

// lot holds the units of a line that are not assigned yet.
type lot struct {
	discount.Item
	metadata wire.Raw
	units    int64
}

func newLot(line *wire.OrderItem, units int64) lot {
	return lot{Item: orderlines.ToItem(line), metadata: line.Metadata, units: units}
}

// lotsOf returns all units of some lines.
func lotsOf(lines []wire.OrderItem) []lot {
	lots := make([]lot, len(lines))
	for i := range lines {
		lots[i] = newLot(&lines[i], max(lines[i].Portions(), 1))
	}

	return lots
}

// keptLots returns the purchased units that are not returned.
func (l *Ledger) keptLots() []lot {
	lots := lotsOf(l.Items)
	for i := range lots {
		lots[i].units = l.Lines[i].Kept()
	}

	return lots
}

func sameProduct(a, b *lot) bool { return a.IsSame(&b.Item) && (a.Quantity == 0) == (b.Quantity == 0) }

func samePrice(a, b *lot) bool {
	return sameProduct(a, b) && (a.IsAtPriceOf(&b.Item) || a.IsRemeasured(&b.Item))
}

func sameArticle(a, b *lot) bool { return samePrice(a, b) && bytes.Equal(a.metadata, b.metadata) }

func sameLine(a, b *lot) bool { return a.Portions() == b.Portions() && sameArticle(a, b) }

// assign pairs the units of two lists and consumes them. Unchanged lines are paired first, so a line
// whose metadata or price the shop has edited gets only the units that no other line accounts for.
func assign(from, to []lot, pair func(from, to int, units int64)) {
	take := func(i, k int, equal func(a, b *lot) bool) {
		units := min(from[i].units, to[k].units)
		if units <= 0 || !equal(&from[i], &to[k]) {
			return
		}

		from[i].units -= units
		to[k].units -= units
		pair(i, k, units)
	}

	for i := range min(len(from), len(to)) {
		take(i, i, sameLine)
	}

	for _, equal := range [...]func(a, b *lot) bool{sameLine, sameArticle, samePrice, sameProduct} {
		for i := range from {
			for k := 0; k < len(to) && from[i].units > 0; k++ {
				take(i, k, equal)
			}
		}
	}
}

// assignPositions sets the origins of the lines, and the lines of listed gifts.
func (l *Ledger) assignPositions() {
	if l.reference == nil || len(l.Items) == 0 {
		return
	}

	sold := l.reference.Items
	if areUnchanged(sold, l.Items) {
		l.numberLines()
		return
	}

	listed := lotsOf(l.Items)

	assign(lotsOf(sold), listed, func(position, line int, units int64) { l.Lines[line].addOrigin(position, units) })

	for i := range l.Gifts {
		gift := &l.Gifts[i]
		if gift.Placement != Listed || gift.Position == None {
			continue
		}

		item := gift.AsItem(gift.Units, gift.Cost)
		free := newLot(&item, gift.Units)

		if line := &listed[gift.Line].Item; renames(line, &free.Item) {
			free.SourceID, free.ProductID, free.SKUID = line.SourceID, line.ProductID, line.SKUID
		}

		assign([]lot{free}, listed, func(_, line int, units int64) {
			gift.Line = line
			l.Lines[line].addOrigin(gift.Position, units)
		})
	}
}

// areUnchanged reports whether an order lists exactly the sold lines, of which there is at least one.
func areUnchanged(sold, listed []wire.OrderItem) bool {
	if len(sold) != len(listed) {
		return false
	}
	if isShared := &sold[0] == &listed[0]; isShared {
		return true
	}

	for i := range sold {
		if a, b := newLot(&sold[i], 0), newLot(&listed[i], 0); !sameLine(&a, &b) {
			return false
		}
	}

	return true
}

// numberLines is assignPositions for an order that has the sale's own lines.
func (l *Ledger) numberLines() {
	origins := make([]Origin, len(l.Lines))

	for i := range l.Lines {
		origins[i] = Origin{Position: i, Units: l.Lines[i].Kept()}
		l.Lines[i].Origins = origins[i : i+1 : i+1]
	}
}

func (line *Line) addOrigin(position int, units int64) {
	line.Origins = append(line.Origins, Origin{Position: position, Units: units})
}
