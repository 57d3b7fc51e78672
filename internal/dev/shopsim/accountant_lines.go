package shopsim

import "fmt"

// goods describes interchangeable units.
type goods struct {
	product, sku string
	price, motif int
}

func (l pricedLine) goods() goods { return goods{l.ProductID, l.SKU, l.Price, l.Metadata.Motif} }

// addedUnits returns the number of units that offers added to the line.
func (l pricedLine) addedUnits() int {
	if l.InitialQuantity == nil {
		return 0
	}

	return l.Quantity - *l.InitialQuantity
}

// tally counts units as the books have them and as the order shows them.
type tally struct {
	sold, returned       int
	shown, shownReturned int
}

// require allows for free units, which an order that the shop has written does not show.
func (t tally) require(evidence *trail, name string) {
	hidden := max(t.sold-t.shown, 0)
	least, most := max(t.returned-hidden, 0), min(t.returned, t.shown)

	evidence.require(returnsAddUp, least <= t.shownReturned && t.shownReturned <= most,
		"returned_quantity of %s = %d, want %d to %d", name, t.shownReturned, least, most)
}

// checkReturnedQuantities compares the order's items with the returns in the books.
func (p *probe) checkReturnedQuantities() {
	if p.book.units == nil {
		return
	}

	evidence := p.evidence(returnsAddUp, p)

	for position, sold := range p.book.lines {
		p.tallyGoods(sold.goods()).require(evidence, fmt.Sprint(sold.goods()))

		own := tally{sold: sold.Quantity, returned: sold.Quantity - p.book.units[position]}
		for i, item := range p.lines {
			if line, known := p.soldLine(i); known && line == position {
				evidence.require(returnsAddUp, item.goods() == sold.goods(), "item %d is not of line %d", i, line)
				own.shown += item.Quantity
				own.shownReturned += item.Returned
			}
		}

		// A rearranged item can span several equal lines.
		if !p.book.isRearranged {
			own.require(evidence, fmt.Sprint("line ", position))
		}
	}
}

func (p *probe) tallyGoods(g goods) (t tally) {
	for i, sold := range p.book.lines {
		if sold.goods() == g {
			t.sold += sold.Quantity
			t.returned += sold.Quantity - p.book.units[i]
		}
	}

	for _, item := range p.lines {
		if item.goods() == g {
			t.shown += item.Quantity
			t.shownReturned += item.Returned
		}
	}

	return t
}

// soldLine returns the position by which a return names the order's ith item.
func (p *probe) soldLine(i int) (line int, known bool) {
	if line := p.lines[i].Line; line != nil {
		return *line, true
	}

	return i, !p.book.isRearranged
}

// keptUnits returns the number of units that the customer has, including free ones.
func (b *orderBook) keptUnits() int {
	total := 0
	for _, units := range b.units {
		total += units
	}

	return total
}

func (o pricedOrder) keptUnits() int {
	total := 0
	for _, item := range o.Items {
		total += item.Quantity - item.Returned
	}

	return total
}
