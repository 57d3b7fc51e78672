package pricing

import (
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/sys/idfilter"
	"github.com/scrip-engine/scrip/wire"
)

// resolvedLine is an order line as one cart sees it.
type resolvedLine struct {
	*productindex.Line
	cart *Cart
	sold *saleterms.Line // overrides the catalog; nil unless a change keeps the line
}

var _ discount.Known = (*resolvedLine)(nil)

// In satisfies discount.Known.
func (k *resolvedLine) In(name string) discount.Answer {
	if k.sold != nil {
		return k.sold.InCollection(name)
	}

	k.cart.resolved.SetTime(k.cart.in.Now)

	return k.Line.In(name)
}

// AddNames lets package discount rule out most lines without calling In or Is.
func (k *resolvedLine) AddNames(to *idfilter.Filter, collections bool) {
	if k.sold != nil {
		*to = idfilter.Full()
		return
	}

	k.cart.resolved.SetTime(k.cart.in.Now)
	k.Line.AddNames(to, collections)
}

// Is satisfies discount.Known.
func (k *resolvedLine) Is(sku bool, id string) bool {
	return k.Line.Is(sku, id) || k.sold != nil && k.sold.Is(sku, id)
}

// Family lets package discount count the variants of a product together. An order that is priced as in
// v1.5.0 keeps them apart; see chooseTies.
func (k *resolvedLine) Family() string {
	switch {
	case !k.cart.TiesBySource:
		return ""
	case k.sold != nil:
		return k.sold.RecordedFamily()
	}

	return k.Line.Family()
}

// Attributes returns the line's fields that a collection's filter can read, besides its IDs and price.
func (k *resolvedLine) Attributes() string {
	it := k.Requested

	return strings.Join([]string{string(it.Metadata), string(it.SKU.Metadata), string(it.Product.Metadata), it.SKU.SKU, it.Product.Name}, "\x00")
}

// resolveLines looks up the order's products and fills in missing names, prices, metadata and IDs.
func (c *Cart) resolveLines(ws *Workspace) {
	c.Completed, c.lines, c.freeUnits = c.in.Order, c.lines[:0], c.freeUnits[:0]
	if c.Completed == nil {
		return
	}

	if c.in.Change != nil {
		c.soldCart = c.in.Change.Terms.Cart(c.Completed, c.in.Now)
	}

	hadCatalog := c.soldCart != nil && c.soldCart.HadCatalog()
	if len(c.Completed.Items) == 0 || !hadCatalog && !ws.hasCatalog(&c.in.Catalog) {
		return
	}

	c.resolved = ws.resolve(&c.in.Catalog, c.Completed.Items)
	for i := range c.resolved.Lines {
		c.lines = append(c.lines, resolvedLine{&c.resolved.Lines[i], c, c.soldLine(i)})
	}

	c.Completed = completeOrder(c.in, c.Completed, c.resolved)
	if hadCatalog {
		c.Completed = c.soldCart.Restore(c.Completed)
	}
}

// AttachProducts exposes the resolved products to rules and discounts. Gift cards do not count as
// merchandise.
func (c *Cart) AttachProducts() {
	c.isStarted = false

	for i := range c.lines {
		it := &c.Order.Items[i]
		it.Known, it.Role = &c.lines[i], orderlines.RoleOfProduct(c.in.Project, &c.lines[i].Item, it.Role)

		if c.lines[i].HasMinPrice() {
			c.setFloor(i, c.lines[i].MinPrice(c.in.Project, c.Currency.String()))
		}
	}

	if c.soldCart != nil {
		c.restoreSoldFacts()
	}
}

func (c *Cart) setFloor(line int, price int64) {
	if c.Order.Floors == nil {
		if price == 0 {
			return
		}

		c.Order.Floors = make([]int64, len(c.Order.Items))
	}

	c.Order.Floors[line] = price
}

// InCollection tests a line against a collection, named by ID or name. known is false if that does
// not exist.
func (c *Cart) InCollection(collection string, line int) (in, known bool) {
	it := &c.Order.Items[line]
	if it.Known == nil {
		_, known = c.in.View.DocumentByRef(c.in.Project.Ordinal, catalog.DocumentCollection, collection)
		return false, known
	}
	a := it.Known.In(collection)
	return a == discount.Yes, a != discount.Unknown
}

func (c *Cart) ProductOf(line int) (metadata wire.Raw, price int64, priced bool) {
	if len(c.lines) == 0 {
		return nil, 0, false
	}
	k := &c.lines[line]
	price, priced = k.Price(c.in.Project, c.Currency.String())
	return k.Metadata(), price, priced
}

// soldLine returns the line of a changed order if it was sold with recorded terms, or else nil.
func (c *Cart) soldLine(i int) *saleterms.Line {
	if c.soldCart == nil || !c.soldCart.Lines[i].WasSold() {
		return nil
	}

	return &c.soldCart.Lines[i]
}

// restoreSoldFacts keeps sold lines the merchandise, shipping or fees that they were, with their minimum prices.
func (c *Cart) restoreSoldFacts() {
	for i := range c.Order.Items {
		if facts, wasSold := c.soldCart.Lines[i].Facts(); wasSold {
			c.Order.Items[i].Role = facts.Role
			c.setFloor(i, facts.MinPrice)
		}
	}
}

// NewItemList returns a cart that only matches items against the catalog at a time. They have no roles
// until AttachProducts is called.
func NewItemList(source Catalog, items []wire.OrderItem, at int64) *Cart {
	c := new(Cart)
	c.in = &Input{Catalog: source, Circumstances: Circumstances{Now: at}}

	c.resolved = new(resolvedCart)
	c.resolved.resolve(&source, source.Decoded.ProductsAt(source.View, source.Project.Ordinal), items)

	c.Order.Items = orderlines.AppendItems(nil, items)
	c.lines = make([]resolvedLine, len(items))

	for i := range items {
		c.lines[i] = resolvedLine{Line: &c.resolved.Lines[i], cart: c}
		c.Order.Items[i].Known = &c.lines[i]
	}

	return c
}

// HasProducts reports whether the lines were looked up in the catalog.
func (c *Cart) HasProducts() bool { return len(c.lines) > 0 }
