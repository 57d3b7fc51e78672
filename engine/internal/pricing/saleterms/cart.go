package saleterms

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// Cart is a list of order lines as the terms of a sale see them. A line that was sold has the
// collections and product data of that time, as far as the terms mention them. Everything else comes
// from today's catalog. It is not safe for concurrent use.
type Cart struct {
	Lines []Line

	terms  *Terms
	order  *wire.Order // as requested
	asSold wire.Order  // without the catalog's metadata on sold lines
	priced orderlines.Cart
	today  productindex.Cart
}

// Line is a line of a Cart.
type Line struct {
	cart  *Cart
	today *productindex.Line
	sold  []soldLine // empty for a new line
	facts LineFacts  // see Facts
}

// Cart matches the lines of an order with those that were sold. now is the time at which today's
// collections are evaluated, in Unix milliseconds.
func (t *Terms) Cart(order *wire.Order, now int64) *Cart {
	decoded, project := t.catalog.Decoded, t.catalog.Project

	c := &Cart{Lines: make([]Line, len(order.Items)), terms: t, order: order, asSold: *order}
	c.asSold.Items = slices.Clone(order.Items)
	c.priced.Fill(project, order)

	items := slices.Clone(order.Items)
	c.today.Resolve(decoded.ProductsAt(t.catalog.View, project.Ordinal), items, decoded.ZoneOfProject(project))
	c.today.SetTime(now)

	for i := range c.Lines {
		today := &c.today.Lines[i]
		today.IsMerchandise = orderlines.IsMerchandise(project, &today.Item, &items[i])
		today.FillPrice(project, &items[i], c.priced.Currency.String())

		c.Lines[i] = Line{cart: c, today: today, sold: t.match(today, i)}
		c.Lines[i].inheritFacts()
		c.Lines[i].dropCopiedMetadata(&c.asSold.Items[i])
	}

	return c
}

// Attach exposes the cart's products to discounts and rules. items are parallel to its lines.
func (c *Cart) Attach(items []discount.Item) {
	for i := range min(len(items), len(c.Lines)) {
		items[i].Known = &c.Lines[i]
	}
}

// HadCatalog reports whether any line is known by more than its own IDs.
func (c *Cart) HadCatalog() bool {
	hadProduct := func(l Line) bool { return l.facts.Product.ID != "" }

	return len(c.terms.mentions.Collections) > 0 || slices.ContainsFunc(c.Lines, hadProduct)
}

// Restore returns a copy of the cart's order, as completed from today's catalog, in which the sold lines
// have the IDs that they got from the catalog of the sale. Stored discounts refer to those.
func (c *Cart) Restore(completed *wire.Order) *wire.Order {
	order := *completed
	order.Items = slices.Clone(order.Items)

	for i := range order.Items {
		line, item := &c.Lines[i], &order.Items[i]

		facts, _ := line.Facts()
		productID, skuID := productindex.IDsOf(line.today.Requested)

		if facts.Product.ID != "" && facts.Product.ID != IdentityOf(line.today.Product).ID {
			item.ProductID = cmp.Or(productID, facts.Product.ID)
			item.Product.SourceID = cmp.Or(item.Product.SourceID, facts.Product.SourceID)
		}

		if facts.SKU.ID != "" && facts.SKU.ID != IdentityOf(line.today.Sku).ID {
			item.SKUID = cmp.Or(skuID, facts.SKU.ID)
			item.SKU.SourceID = cmp.Or(item.SKU.SourceID, facts.SKU.SourceID)
		}
	}

	return &order
}

// WasSold reports whether the line continues one with recorded facts.
func (l *Line) WasSold() bool { return len(l.sold) > 0 }

// Facts returns what the catalog contributed to the line when it was sold. ok is false for a new line.
// The result has no Metadata and Price; see Product.
func (l *Line) Facts() (facts LineFacts, ok bool) { return l.facts, l.WasSold() }

// inheritFacts sets l.facts.
func (l *Line) inheritFacts() {
	if l.WasSold() {
		l.facts = *l.sold[0].facts()
		l.facts.Metadata, l.facts.Price = nil, wire.Opt[int64]{}
	}
}

func (l *Line) dropCopiedMetadata(item *wire.OrderItem) {
	facts, wasSold := l.Facts()

	if wasSold && !facts.OwnsProductMetadata {
		item.Product.Metadata = nil
	}

	if wasSold && !facts.OwnsSKUMetadata {
		item.SKU.Metadata = nil
	}
}

// Is satisfies discount.Known.
func (l *Line) Is(sku bool, id string) bool {
	facts, wasSold := l.Facts()

	switch {
	case !wasSold:
		return l.today.Is(sku, id)
	case sku:
		return facts.SKU.is(id)
	}

	return facts.Product.is(id)
}

// RecordedFamily is productindex.Item.Family as of the sale, or today's if no offer depended on it.
func (l *Line) RecordedFamily() string {
	for _, sold := range l.sold {
		if sold.HasFamilies {
			return sold.facts().Family
		}
	}

	return l.today.Family()
}

// In satisfies discount.Known, for discounts on purchased goods.
func (l *Line) In(collection string) discount.Answer { return l.InCollection(collection) }

// InCollection is productindex.Line.In as of the sale.
func (l *Line) InCollection(name string) discount.Answer {
	return l.inCollection(name, nil)
}

// inCollection prefers the answer of one request, since the catalog can change between two.
func (l *Line) inCollection(name string, preferred *request) discount.Answer {
	var answer discount.Answer

	isRecorded := false

	for _, sold := range l.sold {
		m := sold.membership(name)
		if m != nil && (!isRecorded || sold.request == preferred) {
			answer, isRecorded = m.Lines[sold.position], true
		}
	}

	if !isRecorded {
		return l.today.In(name)
	}

	return answer
}

// membership returns a collection that r mentions, or nil.
func (r *Record) membership(name string) *Membership {
	for i := range r.Collections {
		if m := &r.Collections[i]; m.Name == name {
			return m
		}
	}

	return nil
}

// IsOpenTo reports whether the line was sold with no newer price list above a confined row.
func (l *Line) IsOpenTo(tier uint32) bool {
	for _, sold := range l.sold {
		if row := sold.confinedRow(tier); row != nil {
			return row.Open[sold.position] == discount.Yes
		}
	}

	return false
}

// confinedRow returns nil unless r has confined a tier.
func (r *Record) confinedRow(tier uint32) *ConfinedRow {
	for i := range r.ConfinedRows {
		if row := &r.ConfinedRows[i]; row.Tier == tier {
			return row
		}
	}

	return nil
}

// Product returns some fields of the metadata of the line's product, and its unit price.
func (l *Line) Product(fields []string) (metadata wire.Raw, price int64, priced bool) {
	metadata = objectOf(fields, func(key string) wire.Raw {
		for _, sold := range l.sold {
			if slices.Contains(sold.Fields, key) {
				return sold.facts().Metadata
			}
		}

		return l.today.Metadata()
	})

	if len(l.sold) > 0 && l.sold[0].facts().Price.Set {
		return metadata, l.sold[0].facts().Price.Value, true
	}

	price, priced = l.today.Price(l.cart.terms.catalog.Project, l.cart.priced.Currency.String())

	return metadata, price, priced
}
