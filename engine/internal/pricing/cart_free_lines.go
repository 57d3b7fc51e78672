package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// A shop may include a free item in its request: either echoed from a response, with
// initial_quantity, or as a line with only a price while its other lines have quantities. That item
// was not bought, so the code must not add a second one. Shipping always counts as bought.

func OnlyPriced(it *wire.OrderItem) bool { return it.Price.Set && !it.Quantity.Set && !it.Amount.Set }

// normalizeFreeItemLines reduces such lines to their purchased quantity.
func (c *Cart) normalizeFreeItemLines() {
	if c.Completed == nil || c.in.isReport() { // an offline sale's lines are final
		return
	}

	var (
		items []wire.OrderItem
		given int64 // cost of the units that an earlier response added
	)

	requested := c.in.Order.Items

	for i := range requested {
		if isPurchase := requested[i].Quantity.Set && !requested[i].InitialQuantity.Set; isPurchase {
			continue
		}

		bought, isEchoed, hasFree := c.purchasedQuantity(i)
		if !hasFree {
			continue
		}

		if items == nil {
			items = slices.Clone(c.Completed.Items) // do not modify the request
		}

		line := &c.Order.Items[i]
		cost := ledger.CostOf(line)

		if isEchoed && line.HasAmount {
			line.Amount, _ = money.MulDivHalfUp(line.Amount, bought, line.Quantity) // at most line.Amount
			items[i].Amount = wire.Some(line.Amount)
		}

		items[i].Quantity, line.Quantity = wire.Some(bought), bought

		if isEchoed {
			given += cost - ledger.CostOf(line)
		}
	}

	if items != nil {
		c.setPurchasedLines(items, given)
	}
}

// purchasedQuantity returns the units that were bought of a line with free ones.
func (c *Cart) purchasedQuantity(line int) (bought int64, isEchoed, hasFree bool) {
	requested := c.in.Order.Items

	mayGivePrice := OnlyPriced(&requested[line]) && !c.Order.Items[line].IsShipping() && HasQuantities(requested)
	if mayGivePrice && c.isFreeItemLine(line, false) {
		return 0, false, true
	}

	// The promotion that added the units may have ended, and is then not among the candidates.
	isEchoed = ledger.HasAddedUnits(&requested[line]) && (c.in.hasPromotions() || c.isFreeItemLine(line, true))

	return requested[line].InitialQuantity.Value, isEchoed, isEchoed
}

// setPurchasedLines replaces the lines with ones that cost given less.
func (c *Cart) setPurchasedLines(items []wire.OrderItem, given int64) {
	order := *c.Completed
	order.Items = items
	c.Completed = &order

	if given > 0 && c.Order.HasAmount {
		c.Order.Amount = amountWithoutFreeUnits(&c.Order, given)
		if ledger.IncludesAdded(&order, given) {
			c.Order.Amount = order.InitialAmount.Value
		}

		order.Amount = wire.Some(c.Order.Amount)
	}

	// The amount of an order without lines is merchandise. Beside an empty line it would count as tax.
	hadNoLines := c.Order.Amount > 0 && len(ledger.WithoutAdded(c.in.Order.Items)) == 0
	if hadNoLines {
		order.Items, c.Order.Items, c.lines = nil, c.Order.Items[:0], c.lines[:0]
	}
}

// amountWithoutFreeUnits returns the order amount excluding free units, which o.Amount may or may not
// include.
func amountWithoutFreeUnits(o *discount.Order, given int64) int64 {
	var lines int64
	for i := range o.Items {
		lines += ledger.CostOf(&o.Items[i])
	}
	if o.Amount >= lines+given {
		return o.Amount - given
	}
	return min(o.Amount, lines)
}

// HasQuantities reports whether any line has a quantity. If none does, each line is one item.
func HasQuantities(items []wire.OrderItem) bool {
	for i := range items {
		if items[i].Quantity.Set {
			return true
		}
	}
	return false
}

// isFreeItemLine reports whether any offer gives away a line's product. Automatic promotions may yet lose,
// so they count only on request.
func (c *Cart) isFreeItemLine(line int, countsAutomatic bool) bool {
	return slices.ContainsFunc(c.in.Offers, func(p *Offer) bool {
		counts := p.Exists && p.Discount != nil && (countsAutomatic || !p.IsAutomatic())

		return counts && p.Discount.Gives(&c.Order.Items[line])
	})
}
