package domain

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// Size bounds the JSON bytes that fill adds to a line.
func (g *CatalogItem) Size() (n int) {
	if g.Product != nil {
		n += productOverheadBytes + len(g.Content.Metadata) + jsonBytesMax*(len(g.Content.Name)+len(g.Product.Key))
	}
	if g.Sku != nil {
		n += productOverheadBytes + len(g.SKU.Metadata) + jsonBytesMax*(len(g.SKU.SKU)+len(g.Sku.Key))
	}
	return n
}

const (
	// productOverheadBytes allows for IDs and field names.
	productOverheadBytes = 160
	// jsonBytesMax is the longest form of one byte in a JSON string: \u0000.
	jsonBytesMax = 6
)

func (g *CatalogItem) FillPrice(p *catalog.Project, it *wire.OrderItem, currency string) {
	requested := ToItem(it)
	if price, ok := g.Price(p, currency); ok && !requested.HasPrice && !requested.HasAmount {
		it.Price = wire.Some(price)
	}
}

func (g *CatalogItem) Fill(it *wire.OrderItem) {
	g.FillIDs(it)
	if g.Product != nil {
		it.Product.Name = cmp.Or(it.Product.Name, g.Content.Name)
		fillProduct(&it.Product, g.Product, g.Content.Metadata)
	}
	if g.Sku != nil {
		it.SKU.SKU = cmp.Or(it.SKU.SKU, g.SKU.SKU)
		fillProduct(&it.SKU, g.Sku, g.SKU.Metadata)
	}
}

func (g *CatalogItem) FillIDs(it *wire.OrderItem) {
	if g.Product != nil {
		it.ProductID = cmp.Or(it.ProductID, it.Product.ID, g.Product.ID)
	}
	if g.Sku != nil {
		it.SKUID = cmp.Or(it.SKUID, it.SKU.ID, g.Sku.ID)
	}
}

func fillProduct(to *wire.ItemProduct, d *catalog.Document, metadata wire.Raw) {
	to.ID, to.SourceID = cmp.Or(to.ID, d.ID), cmp.Or(to.SourceID, d.Key)
	if len(to.Metadata) == 0 {
		to.Metadata = metadata
	}
}

// ResolveUnits completes a unit discount with IDs, names and prices from the catalog. Its own values
// take precedence.
func (svc *Service) ResolveUnits(v catalog.View, project uint32, d *promo.Discount) *promo.Discount {
	products := svc.HasProducts(v, project)
	full := *d
	if full.UnitType != "" {
		svc.fillUnits(v, project, products, full.UnitType, &full.Product, &full.SKU)
	}
	full.Units = slices.Clone(full.Units)
	for i := range full.Units {
		u := &full.Units[i]
		svc.fillUnits(v, project, products, u.UnitType, &u.Product, &u.SKU)
	}
	return &full
}

func (svc *Service) fillUnits(v catalog.View, project uint32, products bool, unit string, product, sku *promo.Ref) {
	if unit == promo.ShippingUnit || unit == promo.ShippingSource {
		fillRef(product, promo.ShippingUnit, promo.ShippingSource, promo.ShippingName, nil)
	}
	if !products {
		return
	}
	g := CatalogItem{}
	if !sku.Empty() {
		g = svc.FindProduct(v, project, product.ID, cmp.Or(sku.ID, sku.SourceID, unit), "", wire.ObjectSKU)
	} else {
		g = svc.FindProduct(v, project, cmp.Or(product.ID, product.SourceID, unit), "", unit, "")
	}
	if g.Product != nil {
		fillRef(product, g.Product.ID, g.Product.Key, g.Content.Name, g.Content.Price)
	}
	if g.Sku != nil {
		fillRef(sku, g.Sku.ID, g.Sku.Key, g.SKU.SKU, g.SKU.Price)
	}
}

func fillRef(to *promo.Ref, id, source, name string, price *int64) {
	to.ID, to.SourceID, to.Name = cmp.Or(to.ID, id), cmp.Or(to.SourceID, source), cmp.Or(to.Name, name)
	if price != nil && !to.HasPrice {
		to.Price, to.HasPrice = *price, true
	}
}
