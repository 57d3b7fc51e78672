package backtest

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/wire"
)

// orderOf returns the order that a checkout would send for a cart: lines for the goods, a line for
// shipping, and the tax as the rest of the amount. Its items are valid until the next call.
func (f *fileSource) orderOf(c *orders.Cart) wire.Order {
	o := wire.Order{SourceID: c.Number, Status: c.Status, Currency: c.Currency, Amount: wire.Some(c.Amount), Items: withUnitPrices(c.Items)}

	// Without priced lines, everything but shipping counts as goods, so the tax must be left out.
	if len(o.Items) == 0 {
		o.Amount = wire.Some(c.Goods + c.Shipping.Value)
	}

	if !c.Shipping.Set || len(o.Items) == coupon.OrderItemsMax || dataOf(f.project, o.Items).shipping {
		return o
	}

	one := wire.Some[int64](1)
	f.items = append(f.items[:0], o.Items...)
	if len(f.items) == 0 {
		f.items = append(f.items, wire.OrderItem{Quantity: one}) // the goods
	}
	f.items = append(f.items, wire.OrderItem{ProductID: discount.ShippingUnit, SourceID: discount.ShippingSource, Quantity: one, Price: c.Shipping, Amount: c.Shipping})
	o.Items = f.items

	return o
}
