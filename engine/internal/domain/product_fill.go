package domain

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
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

	g := productindex.Item{}

	switch {
	case !products:
	case !sku.Empty():
		g = svc.FindProduct(v, project, product.ID, cmp.Or(sku.ID, sku.SourceID, unit), "", wire.ObjectSKU)
	default:
		g = svc.FindProduct(v, project, cmp.Or(product.ID, product.SourceID, unit), "", unit, "")
	}

	if g.Product != nil {
		fillRef(product, g.Product.ID, g.Product.Key, g.Content.Name, g.Content.Price)
	}
	if g.Sku != nil {
		fillRef(sku, g.Sku.ID, g.Sku.Key, g.SKU.SKU, g.SKU.Price)
	}

	product.IsNeverFree = g.HasMinPrice() || g.Product == nil && svc.isDeletedGift(unit, product, sku)
}

// GivesDeletedProduct reports whether a gift of a resolved discount is no longer in the catalog.
func (svc *Service) GivesDeletedProduct(d *discount.Discount) bool {
	isDeleted := func(u discount.FreeUnits) bool {
		return u.Product.IsNeverFree && svc.isDeletedGift(u.UnitType, &u.Product, &u.SKU)
	}

	return isDeleted(discount.FreeUnits{UnitType: d.UnitType, Product: d.Product, SKU: d.SKU}) || slices.ContainsFunc(d.Units, isDeleted)
}

// isDeletedGift reports whether a resolved gift has nothing but an ID that this cluster generated. A shop
// can supply one with a source ID or a name without the catalog.
func (svc *Service) isDeletedGift(unit string, product, sku *discount.Ref) bool {
	if product.SourceID != "" || sku.SourceID != "" || product.Name != "" {
		return false
	}

	id := cmp.Or(sku.ID, product.ID, unit)
	_, isProduct := svc.core.Secret.ParseCatalogID(coupon.PrefixProduct, id)
	_, isSKU := svc.core.Secret.ParseCatalogID(coupon.PrefixSKU, id)

	return isProduct || isSKU
}

func fillRef(to *discount.Ref, id, source, name string, price *int64) {
	to.ID, to.SourceID, to.Name = cmp.Or(to.ID, id), cmp.Or(to.SourceID, source), cmp.Or(to.Name, name)
	if price != nil && !to.HasPrice {
		to.Price, to.HasPrice = *price, true
	}
}
