package domain

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// ResolveUnits completes a unit discount with IDs, names and prices from the catalog. Its own values
// take precedence.
func (svc *Service) ResolveUnits(v catalog.View, project uint32, d *discount.Discount) *discount.Discount {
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

func (svc *Service) fillUnits(v catalog.View, project uint32, products bool, unit string, product, sku *discount.Ref) {
	if unit == discount.ShippingUnit || unit == discount.ShippingSource {
		fillRef(product, discount.ShippingUnit, discount.ShippingSource, discount.ShippingName, nil)
	}
	if !products {
		return
	}
	g := productindex.Item{}
	if !sku.Empty() {
		g = svc.FindProduct(v, project, product.ID, cmp.Or(sku.ID, sku.SourceID, unit), "", wire.ObjectSKU)
	} else {
		g = svc.FindProduct(v, project, cmp.Or(product.ID, product.SourceID, unit), "", unit, "")
	}
	product.HasFloor = g.HasMinPrice()
	if g.Product != nil {
		fillRef(product, g.Product.ID, g.Product.Key, g.Content.Name, g.Content.Price)
	}
	if g.Sku != nil {
		fillRef(sku, g.Sku.ID, g.Sku.Key, g.SKU.SKU, g.SKU.Price)
	}
}

func fillRef(to *discount.Ref, id, source, name string, price *int64) {
	to.ID, to.SourceID, to.Name = cmp.Or(to.ID, id), cmp.Or(to.SourceID, source), cmp.Or(to.Name, name)
	if price != nil && !to.HasPrice {
		to.Price, to.HasPrice = *price, true
	}
}
