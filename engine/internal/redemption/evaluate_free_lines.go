package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// A shop may include a free item in its request: either echoed from a response, with
// initial_quantity, or as a line with only a price while its other lines have quantities. That item
// was not bought, so the code must not add a second one. Shipping always counts as bought.

func onlyPriced(it *wire.OrderItem) bool { return it.Price.Set && !it.Quantity.Set && !it.Amount.Set }

// normalizeFreeItemLines reduces such lines to their purchased quantity.
func (ev *Evaluation) normalizeFreeItemLines() {
	if ev.Order == nil || ev.req.Sold { // an offline sale's lines are final
		return
	}
	requested, cart := ev.effectiveOrder().Items, &ev.Cart.Order
	var items []wire.OrderItem
	var given int64 // cost of the units that an earlier response added
	for i := range requested {
		line, bought := &cart.Items[i], int64(0)
		sentBack := !onlyPriced(&requested[i]) || line.IsShipping() || !hasQuantities(requested) || !ev.isFreeItemLine(i, false)
		if sentBack {
			// The promotion that added the units may have ended, and is then not among the candidates.
			if !hasAddedUnits(&requested[i]) || !ev.automatic.enabled && !ev.isFreeItemLine(i, true) {
				continue
			}
			bought = requested[i].InitialQuantity.Value
		}
		if items == nil {
			items = slices.Clone(ev.Order.Items) // do not modify the request
		}
		if sentBack {
			given += ledger.CostOf(line)
			if line.HasAmount {
				line.Amount, _ = coupon.MulDivHalfUp(line.Amount, bought, line.Quantity)
				items[i].Amount = wire.Some(line.Amount)
			}
		}
		items[i].Quantity, line.Quantity = wire.Some(bought), bought
		if sentBack {
			given -= ledger.CostOf(line)
		}
	}
	if items == nil {
		return
	}
	order := *ev.Order
	order.Items = items
	ev.Order = &order
	if given > 0 && cart.HasAmount {
		cart.Amount = amountWithoutFreeUnits(cart, given)
		if ledger.IncludesAdded(&order, given) {
			cart.Amount = order.InitialAmount.Value
		}
		order.Amount = wire.Some(cart.Amount)
	}

	// The amount of an order without lines is merchandise. Beside an empty line it would count as tax.
	hadNoLines := cart.Amount > 0 && len(ledger.WithoutAdded(requested)) == 0
	if hadNoLines && ev.pricesByUnit() {
		order.Items, cart.Items, ev.lines = nil, cart.Items[:0], ev.lines[:0]
	}
}

// hasAddedUnits reports whether a line is echoed from a response that added free units to it.
func hasAddedUnits(it *wire.OrderItem) bool {
	initial, ok := it.InitialQuantity.Get()

	return ok && initial >= 0 && initial < it.Quantity.Or(1)
}

// amountWithoutFreeUnits returns the order amount excluding free units, which o.Amount may or may not
// include.
func amountWithoutFreeUnits(o *promo.Order, given int64) int64 {
	var lines int64
	for i := range o.Items {
		lines += ledger.CostOf(&o.Items[i])
	}
	if o.Amount >= lines+given {
		return o.Amount - given
	}
	return min(o.Amount, lines)
}

// hasQuantities reports whether any line has a quantity. If none does, each line is one item.
func hasQuantities(items []wire.OrderItem) bool {
	for i := range items {
		if items[i].Quantity.Set {
			return true
		}
	}
	return false
}

// isFreeItemLine reports whether any code gives away a line's product, optionally counting only discounts
// on purchased items.
func (ev *Evaluation) isFreeItemLine(line int, ofGoods bool) bool {
	for i := range ev.Parts {
		if p := &ev.Parts[i]; p.exists && (ofGoods || !p.automatic) { // a candidate may not be selected
			if d, ok := ev.discountOf(p); ok && (d.OfGoods || !ofGoods) && d.Gives(&ev.Cart.Order.Items[line]) {
				return true
			}
		}
	}
	return false
}
