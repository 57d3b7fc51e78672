package redemption

import (
	"cmp"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/productindex"
	"github.com/scrip-engine/scrip/wire"
)

// resolvedCart is a list of order lines with their products. The search for offers and all evaluations
// of a request share it.
type resolvedCart struct {
	productindex.Cart
	search offerindex.Search

	requested *wire.Order // what completed was made from; nil before completeOrder
	completed wire.Order
}

// pooledLinesMax bounds the lines that a pooled cart has room for.
const pooledLinesMax = wire.PricesMax

// cartState holds the carts of a request.
type cartState struct {
	products *productindex.Index // of the last view that needed it
	latest   *resolvedCart
	pooled   *resolvedCart // the first; it is released with the request
}

// releaseCarts invalidates all resolved carts, and the evaluations that use them.
func (in *Input) releaseCarts() {
	cart := in.carts.pooled
	in.carts.latest, in.carts.pooled = nil, nil

	if cart == nil || len(cart.Lines) > pooledLinesMax {
		return
	}

	cart.Reset()
	cart.search.Reset()
	cart.requested, cart.completed = nil, wire.Order{Items: cart.completed.Items[:0]}
	in.Service.carts.Put(cart)
}

func (in *Input) products() *productindex.Index {
	if known := in.carts.products; known == nil || known.View() != in.View {
		in.carts.products = in.Service.domain.ProductIndexes.At(in.View, in.Project.Ordinal)
	}

	return in.carts.products
}

// hasCatalog reports whether a line can have a product, or match a collection by its own fields.
func (in *Input) hasCatalog() bool {
	if !in.View.HasDocuments() {
		return false
	}

	index := in.products()

	return index.HasProducts() || index.HasCollections() && domain.EvaluationOf(in.Project) >= wire.EvaluationOfGoods
}

// resolveCart looks up the products of items, unless it has just done so.
func (in *Input) resolveCart(items []wire.OrderItem) *resolvedCart {
	index := in.products()
	if latest := in.carts.latest; latest != nil && latest.Holds(index, items) {
		return latest
	}

	cart := fromPool[resolvedCart](&in.Service.carts)
	cart.Resolve(index, items, in.Service.domain.CalendarOf(in.Project))

	if index.HasCollections() {
		for i := range cart.Lines {
			line := &cart.Lines[i]
			line.IsMerchandise = orderlines.IsMerchandise(in.Project, &line.Item, line.Requested)
		}
	}

	in.carts.latest, in.carts.pooled = cart, cmp.Or(in.carts.pooled, cart)

	return cart
}

// completeOrder returns an order with the catalog's data for its lines, which cart has resolved. It
// leaves the request as it is, because that is fingerprinted.
func (in *Input) completeOrder(order *wire.Order, cart *resolvedCart) *wire.Order {
	if cart.requested == order {
		return &cart.completed
	}

	added := 0
	for i := range cart.Lines {
		added += cart.Lines[i].Size()
	}

	if added == 0 {
		return order
	}

	completed := &cart.completed
	if cart.requested == nil {
		cart.requested = order
	} else {
		completed = new(wire.Order) // an evaluation may still use the first
	}

	items := append(completed.Items[:0], order.Items...)
	*completed = *order
	completed.Items = items

	currency := cmp.Or(order.Currency, in.Project.Currency)
	fitsRecord := added+in.orderBytes+len(in.req.Metadata)+len(in.req.TrackingID) <= coupon.KeptBytesMax

	for i := range items {
		cart.Lines[i].FillPrice(in.Project, &items[i], currency)

		if fitsRecord {
			cart.Lines[i].Fill(&items[i])
		}
	}

	return completed
}
