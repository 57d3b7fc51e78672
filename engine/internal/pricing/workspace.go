package pricing

import (
	"cmp"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Pool holds the memory that requests reuse. It is safe for concurrent use.
type Pool struct{ results, carts sync.Pool }

// Workspace is the memory of one request. Its results are valid until it is released.
type Workspace struct {
	Pool *Pool

	// Products is the index of the last catalog version that needed one.
	Products *productindex.Index

	// UnansweredRules counts the rules that declined an offer because they could not be evaluated.
	UnansweredRules int

	latest *resolvedCart
	first  *resolvedCart // returns to the pool
}

// resolvedCart is a list of order lines with their products. The search for offers and all results of a
// request share it.
type resolvedCart struct {
	productindex.Cart

	requested *wire.Order // what completed was made from; nil before completeOrder
	completed wire.Order
}

// pooledLinesMax bounds the lines that a pooled cart has room for.
const pooledLinesMax = wire.PricesMax

// PooledCodesMax bounds the per-code state that is kept between requests. It covers the promotions
// that a large cart matches.
const PooledCodesMax = 256

// PooledBytesMax bounds the encoded data that is kept between requests. It covers a cart of 100 lines
// with the catalog's names and metadata.
const PooledBytesMax = 96 << 10

// Release invalidates the resolved lines, and the results that use them.
func (ws *Workspace) Release() {
	cart := ws.first
	ws.latest, ws.first = nil, nil

	if cart == nil || len(cart.Lines) > pooledLinesMax {
		return
	}

	cart.Reset()
	cart.requested, cart.completed = nil, wire.Order{Items: cart.completed.Items[:0]}
	ws.Pool.carts.Put(cart)
}

func (ws *Workspace) productsOf(c *Catalog) *productindex.Index {
	if ws.Products == nil || ws.Products.View() != c.View {
		ws.Products = c.Decoded.ProductsAt(c.View, c.Project.Ordinal)
	}

	return ws.Products
}

// hasCatalog reports whether a line can have a product, or match a collection by its own fields.
func (ws *Workspace) hasCatalog(c *Catalog) bool {
	if !c.View.HasDocuments() {
		return false
	}

	index := ws.productsOf(c)

	return index.HasProducts() || index.HasCollections()
}

// Lines returns items with their products, for a search of offers at a time.
func (ws *Workspace) Lines(c Catalog, items []wire.OrderItem, now int64) []productindex.Line {
	cart := ws.resolve(&c, items)
	cart.SetTime(now)

	return cart.Lines
}

// resolve looks up the products of items, unless it has just done so.
func (ws *Workspace) resolve(c *Catalog, items []wire.OrderItem) *resolvedCart {
	index := ws.productsOf(c)
	if ws.latest != nil && ws.latest.Holds(index, items) {
		return ws.latest
	}

	cart, isReused := ws.Pool.carts.Get().(*resolvedCart)
	if !isReused {
		cart = new(resolvedCart)
	}

	cart.resolve(c, index, items)
	ws.latest, ws.first = cart, cmp.Or(ws.first, cart)

	return cart
}

func (cart *resolvedCart) resolve(c *Catalog, index *productindex.Index, items []wire.OrderItem) {
	cart.Resolve(index, items, c.Decoded.ZoneOfProject(c.Project))

	if !index.HasCollections() {
		return
	}

	for i := range cart.Lines {
		line := &cart.Lines[i]
		line.IsMerchandise = orderlines.IsMerchandise(c.Project, &line.Item, line.Requested)
	}
}

// completeOrder returns an order with the catalog's data for its lines, which cart has resolved. It
// leaves the request as it is, because that is fingerprinted.
func completeOrder(in *Input, order *wire.Order, cart *resolvedCart) *wire.Order {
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
	fitsRecord := added <= coupon.KeptBytesMax && (in.Record == nil || in.Record.HasRoomFor(added))

	for i := range items {
		cart.Lines[i].FillPrice(in.Project, &items[i], currency)

		if fitsRecord {
			cart.Lines[i].Fill(&items[i])
		}
	}

	return completed
}
