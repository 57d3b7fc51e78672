package domain

import (
	"encoding/json"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// ReadContent decodes a document body, which is empty for a new one.
func ReadContent(body []byte, into any) error {
	if len(body) == 0 {
		return nil
	}
	return json.Unmarshal(body, into)
}

// ChangedAt returns a document's update time, or zero if it was never updated.
func ChangedAt(d *catalog.Document) wire.Time {
	if d.Updated == d.Created {
		return 0
	}
	return wire.Time(d.Updated)
}

func (svc *Service) HasProducts(v catalog.View, project uint32) bool {
	return v.HasDocuments() && v.CountDocuments(project, catalog.DocumentProduct) > 0
}

// PricedItems fills in missing prices from the catalog.
func (svc *Service) PricedItems(p *catalog.Project, items []wire.OrderItem, currency string) []wire.OrderItem {
	v := svc.core.Catalog.View()
	if !svc.HasProducts(v, p.Ordinal) {
		return items
	}
	items = slices.Clone(svc.WithIDs(p, items)) // do not modify the request
	for i := range items {
		g := svc.LineProduct(v, p.Ordinal, &items[i])
		g.FillPrice(p, &items[i], currency)
	}
	return items
}

// WithIDs sets the IDs of lines that name a catalog product only in product or sku, so that they
// match a redemption's lines.
func (svc *Service) WithIDs(p *catalog.Project, items []wire.OrderItem) []wire.OrderItem {
	v := svc.core.Catalog.View()
	if !svc.HasProducts(v, p.Ordinal) {
		return items
	}
	items = slices.Clone(items)
	for i := range items {
		g := svc.LineProduct(v, p.Ordinal, &items[i])
		if it := orderlines.ToItem(&items[i]); it.SourceID == "" && it.SKUID == "" && (it.ProductID == "" || g.Sku != nil) {
			g.FillIDs(&items[i])
		}
	}
	return items
}

// AtPricesOf gives unpriced lines their previous price, so that resending a sale does not reprice
// it. Before the sale this applies only to gift cards, whose price is their value.
func (svc *Service) AtPricesOf(p *catalog.Project, items, before []wire.OrderItem, isSold bool) []wire.OrderItem {
	v := svc.core.Catalog.View()
	if len(before) == 0 || !svc.HasProducts(v, p.Ordinal) {
		return items
	}
	items = slices.Clone(items) // do not modify the request
	for i := range items {
		g, it := svc.LineProduct(v, p.Ordinal, &items[i]), orderlines.ToItem(&items[i])
		if it.HasPrice || it.HasAmount || g.Product == nil || !g.IsCard() && !isSold {
			continue
		}
		for k := range before { // try the same position first
			had := &before[(i+k)%len(before)]
			if previous, resolved := orderlines.ToItem(had), svc.LineProduct(v, p.Ordinal, had); previous.HasPrice && resolved.Product == g.Product && resolved.Sku == g.Sku {
				items[i].Price = wire.Some(previous.Price)
				break
			}
		}
	}
	return items
}

// CheckPriced rejects a line whose product has a price, but not in the order's currency. It would
// otherwise be free.
func (svc *Service) CheckPriced(c *core.Call, p *catalog.Project, items []wire.OrderItem, currency string) error {
	for i := range items {
		it := orderlines.ToItem(&items[i])
		if it.HasAmount || it.HasPrice || it.Quantity == 0 {
			continue
		}
		g := svc.LineProduct(svc.core.Catalog.View(), p.Ordinal, &items[i])
		if price, ok := g.Price(p, currency); price != 0 && !ok {
			return core.Field(c, wire.KeyMissingAmount, "items["+strconv.Itoa(i)+"].price",
				"is missing, and the product has no price in "+currency+". Send the price or the order amount")
		}
	}
	return nil
}

// LineProduct looks up the product and SKU of an order line.
func (svc *Service) LineProduct(v catalog.View, project uint32, requested *wire.OrderItem) productindex.Item {
	return svc.ProductIndexes.At(v, project).FindLine(requested)
}

// FindProduct looks up a product and SKU; see productindex.Index.Find.
func (svc *Service) FindProduct(v catalog.View, project uint32, product, sku, source, object string) productindex.Item {
	return svc.ProductIndexes.At(v, project).Find(product, sku, source, object)
}

func (svc *Service) readCollection(v catalog.View, d *catalog.Document) (productindex.Definition, bool) {
	set, ok := svc.Sets.Of(v, d)
	if !ok {
		return productindex.Definition{}, false
	}

	return productindex.Definition{Filter: set.Filter, Members: set.Members}, true
}

// ProductsAt returns a project's product index for a catalog version.
func (svc *Service) ProductsAt(v catalog.View, project uint32) *productindex.Index {
	return svc.ProductIndexes.At(v, project)
}
