package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// A shop may send a free item back: with the lines of an answer, which say how many of each line were bought
// (initial_quantity), or to say what it costs there: as a line with a price, but without the quantity and the amount
// that its other lines have. Nobody bought this item, so a code that gives it away must not give a second one. Shipping
// is no such item: it is bought once, whether its line says so or not.

// onlyPriced reports such a line.
func onlyPriced(it *wire.OrderItem) bool { return it.Price.Set && !it.Quantity.Set && !it.Amount.Set }

// countGiftLines leaves the units that were bought in lines that one of the codes gives something of.
func (ev *Evaluation) countGiftLines() {
	if ev.order == nil || ev.req.Sold { // a sale has the lines that the shop says
		return
	}
	said, cart := ev.orderSaid().Items, &ev.cart.order
	var items []wire.OrderItem
	var given int64 // what the units cost that an answer had added
	for i := range said {
		line, bought := &cart.Items[i], int64(0)
		sentBack := !onlyPriced(&said[i]) || line.IsShipping() || !saysQuantity(said) || !ev.isGiven(i, false)
		if sentBack {
			initial, ok := said[i].InitialQuantity.Get()
			if !ok || initial < 0 || initial >= line.Quantity || !ev.isGiven(i, true) {
				continue
			}
			bought = initial
		}
		if items == nil {
			items = slices.Clone(ev.order.Items) // the caller's stay as they are
		}
		if sentBack {
			given += costOf(line)
			if line.HasAmount {
				line.Amount, _ = coupon.MulDivHalfUp(line.Amount, bought, line.Quantity)
				items[i].Amount = wire.Some(line.Amount)
			}
		}
		items[i].Quantity, line.Quantity = wire.Some(bought), bought
		if sentBack {
			given -= costOf(line)
		}
	}
	if items == nil {
		return
	}
	order := *ev.order
	order.Items = items
	ev.order = &order
	if given > 0 && cart.HasAmount {
		cart.Amount = withoutGiven(cart, given)
	}
}

// costOf is what a line costs, as far as it says that.
func costOf(it *promo.Item) int64 {
	if it.HasAmount {
		return it.Amount
	}
	cost, _ := coupon.MulAmount(it.Price, it.Quantity)
	return cost
}

// withoutGiven is the amount of an order without units of its lines that were given. Its own amount may have them, as an
// answer does, or not.
func withoutGiven(o *promo.Order, given int64) int64 {
	var lines int64
	for i := range o.Items {
		lines += costOf(&o.Items[i])
	}
	if o.Amount >= lines+given {
		return o.Amount - given
	}
	return min(o.Amount, lines)
}

// saysQuantity reports an order whose client writes quantities: where none has one, each line is one item.
func saysQuantity(items []wire.OrderItem) bool {
	for i := range items {
		if items[i].Quantity.Set {
			return true
		}
	}
	return false
}

// isGiven reports a line of the order that has what one of the codes gives away; ofGoods asks only discounts of goods.
func (ev *Evaluation) isGiven(line int, ofGoods bool) bool {
	for i := range ev.Parts {
		if p := &ev.Parts[i]; p.there {
			if d, ok := ev.discountOf(p); ok && (d.OfGoods || !ofGoods) && d.Gives(&ev.cart.order.Items[line]) {
				return true
			}
		}
	}
	return false
}
