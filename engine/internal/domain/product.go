package domain

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// ProductContent is a stored product or SKU. Its source ID is the document key.
type ProductContent struct {
	Name       string                `json:"name,omitempty"`
	SKU        string                `json:"sku,omitempty"`
	Price      *int64                `json:"price,omitempty"`
	Currency   string                `json:"currency,omitempty"`
	Attributes json.RawMessage       `json:"attributes,omitempty"` // names for a product, values for a SKU
	ImageURL   string                `json:"image_url,omitempty"`
	Metadata   wire.Raw              `json:"metadata,omitempty"`
	GiftCard   *wire.ProductGiftCard `json:"gift_card,omitempty"`
}

func (g *ProductContent) price() []byte {
	if g.Price == nil {
		return nil
	}
	return strconv.AppendInt(nil, *g.Price, 10)
}

// Price returns the SKU's unit price, or else the product's. It returns false for another currency.
func (g *CatalogItem) Price(p *catalog.Project, currency string) (int64, bool) {
	if g.Sku != nil && g.SKU.Price != nil {
		return *g.SKU.Price, cmp.Or(g.SKU.Currency, p.Currency) == currency
	}
	if g.Product != nil && g.Content.Price != nil {
		return *g.Content.Price, p.Currency == currency
	}
	return 0, false
}

// Metadata overlays the SKU's metadata on the product's.
func (g *CatalogItem) Metadata() wire.Raw {
	switch {
	case g.Product == nil && g.Sku == nil:
		return nil
	case g.Sku == nil:
		return g.Content.Metadata
	case g.Product == nil || len(g.Content.Metadata) == 0:
		return g.SKU.Metadata
	}
	return g.Content.Metadata.Fill(g.SKU.Metadata)
}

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
		if it := ToItem(&items[i]); it.SourceID == "" && it.SKUID == "" && (it.ProductID == "" || g.Sku != nil) {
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
		g, it := svc.LineProduct(v, p.Ordinal, &items[i]), ToItem(&items[i])
		if it.HasPrice || it.HasAmount || g.Product == nil || !g.IsCard() && (!isSold || EvaluationOf(p) < wire.EvaluationOfGoods) {
			continue
		}
		for k := range before { // try the same position first
			had := &before[(i+k)%len(before)]
			if previous, resolved := ToItem(had), svc.LineProduct(v, p.Ordinal, had); previous.HasPrice && resolved.Product == g.Product && resolved.Sku == g.Sku {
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
		it := ToItem(&items[i])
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

func (svc *Service) LineProduct(v catalog.View, project uint32, requested *wire.OrderItem) CatalogItem {
	it := ToItem(requested)
	g := svc.FindProduct(v, project, it.ProductID, it.SKUID, requested.SourceID, requested.RelatedObject)
	if g.Product == nil && requested.Product.SourceID+requested.SKU.SourceID != "" && EvaluationOf(v.Project(project)) >= wire.EvaluationOfGoods {
		return svc.FindProduct(v, project, requested.Product.SourceID, requested.SKU.SourceID, "", "")
	}
	return g
}

// FindProduct looks up a line's product and SKU.
func (svc *Service) FindProduct(v catalog.View, project uint32, product, sku, source, object string) (g CatalogItem) {
	find := func(kind catalog.DocumentKind, ref string) *catalog.Document {
		if ref == "" {
			return nil
		}
		d, _ := v.DocumentByRef(project, kind, ref)
		return d
	}
	g.Sku, g.Product = find(catalog.DocumentSKU, sku), find(catalog.DocumentProduct, product)
	if g.Sku == nil && g.Product == nil && object != wire.ObjectSKU {
		g.Product = find(catalog.DocumentProduct, source)
	}
	if g.Sku == nil && g.Product == nil {
		g.Sku = find(catalog.DocumentSKU, source)
	}
	if g.Sku != nil {
		g.Product = v.Document(g.Sku.Parent)
	}
	return svc.DecodeProduct(g)
}

// DecodeProduct decodes g's documents, treating unreadable ones as absent.
func (svc *Service) DecodeProduct(g CatalogItem) CatalogItem {
	var ok bool
	if g.Content, ok = svc.Products.Of(g.Product); !ok {
		g.Product = nil
	}
	if g.SKU, ok = svc.Products.Of(g.Sku); !ok {
		g.Sku = nil
	}
	return g
}

// Card returns a copy of the gift card settings, or nil.
func (g *ProductContent) Card() *wire.ProductGiftCard {
	if g.GiftCard == nil {
		return nil
	}
	card := *g.GiftCard
	return &card
}

func (g *CatalogItem) IsCard() bool { return g.Product != nil && g.Content.GiftCard != nil }
