package offers

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// size bounds the JSON bytes that fill adds to a line.
func (g *goods) size() (n int) {
	if g.Product != nil {
		n += goodsBytes + len(g.of.Metadata) + jsonBytesMax*(len(g.of.Name)+len(g.Product.Key))
	}
	if g.Sku != nil {
		n += goodsBytes + len(g.own.Metadata) + jsonBytesMax*(len(g.own.SKU)+len(g.Sku.Key))
	}
	return n
}

const (
	// goodsBytes allows for IDs and field names.
	goodsBytes = 160
	// jsonBytesMax is the longest form of one byte in a JSON string: \u0000.
	jsonBytesMax = 6
)

func (g *goods) fillPrice(p *catalog.Project, it *wire.OrderItem, currency string) {
	said := toItem(it)
	if price, ok := g.price(p, currency); ok && !said.HasPrice && !said.HasAmount {
		it.Price = wire.Some(price)
	}
}

func (g *goods) fill(it *wire.OrderItem) {
	g.fillIDs(it)
	if g.Product != nil {
		it.Product.Name = cmp.Or(it.Product.Name, g.of.Name)
		fillGoods(&it.Product, g.Product, g.of.Metadata)
	}
	if g.Sku != nil {
		it.SKU.SKU = cmp.Or(it.SKU.SKU, g.own.SKU)
		fillGoods(&it.SKU, g.Sku, g.own.Metadata)
	}
}

func (g *goods) fillIDs(it *wire.OrderItem) {
	if g.Product != nil {
		it.ProductID = cmp.Or(it.ProductID, it.Product.ID, g.Product.ID)
	}
	if g.Sku != nil {
		it.SKUID = cmp.Or(it.SKUID, it.SKU.ID, g.Sku.ID)
	}
}

func fillGoods(to *wire.ItemProduct, d *catalog.Document, metadata wire.Raw) {
	to.ID, to.SourceID = cmp.Or(to.ID, d.ID), cmp.Or(to.SourceID, d.Key)
	if len(to.Metadata) == 0 {
		to.Metadata = metadata
	}
}

// knownUnits completes a unit discount with IDs, names and prices from the catalog. Its own values
// take precedence.
func (e *Offers) knownUnits(v catalog.View, project uint32, d *promo.Discount) *promo.Discount {
	products := e.hasProducts(v, project)
	full := *d
	if full.UnitType != "" {
		e.fillUnits(v, project, products, full.UnitType, &full.Product, &full.SKU)
	}
	full.Units = slices.Clone(full.Units)
	for i := range full.Units {
		u := &full.Units[i]
		e.fillUnits(v, project, products, u.UnitType, &u.Product, &u.SKU)
	}
	return &full
}

func (e *Offers) fillUnits(v catalog.View, project uint32, products bool, unit string, product, sku *promo.Ref) {
	if unit == promo.ShippingUnit || unit == promo.ShippingSource {
		fillRef(product, promo.ShippingUnit, promo.ShippingSource, promo.ShippingName, nil)
	}
	if !products {
		return
	}
	g := goods{}
	if !sku.Empty() {
		g = e.FindGoods(v, project, product.ID, cmp.Or(sku.ID, sku.SourceID, unit), "", wire.ObjectSKU)
	} else {
		g = e.FindGoods(v, project, cmp.Or(product.ID, product.SourceID, unit), "", unit, "")
	}
	if g.Product != nil {
		fillRef(product, g.Product.ID, g.Product.Key, g.of.Name, g.of.Price)
	}
	if g.Sku != nil {
		fillRef(sku, g.Sku.ID, g.Sku.Key, g.own.SKU, g.own.Price)
	}
}

func fillRef(to *promo.Ref, id, source, name string, price *int64) {
	to.ID, to.SourceID, to.Name = cmp.Or(to.ID, id), cmp.Or(to.SourceID, source), cmp.Or(to.Name, name)
	if price != nil && !to.HasPrice {
		to.Price, to.HasPrice = *price, true
	}
}
