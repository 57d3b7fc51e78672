package orderlines

import (
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// IsMerchandise excludes shipping, fees and gift cards.
func IsMerchandise(p *catalog.Project, product *productindex.Item, line *wire.OrderItem) bool {
	it := discount.Item{SourceID: line.SourceID}
	it.ProductID, it.SKUID = productindex.IDsOf(line)
	it.Role = RoleOfProduct(p, product, RoleOf(p, &it))

	return it.IsGoods()
}

// RoleOfProduct refines a line's role by its product, since a register may send Scrip's ID where the project
// lists the source ID.
func RoleOfProduct(p *catalog.Project, product *productindex.Item, requested discount.Role) discount.Role {
	switch {
	case product.IsCard():
		return discount.RoleFee
	case requested != discount.RoleGoods:
		return requested
	}

	var known discount.Item
	if product.Product != nil {
		known.ProductID = product.Product.Key
	}

	if product.Sku != nil {
		known.SKUID = product.Sku.Key
	}

	return RoleOf(p, &known)
}

// IsCollection reports whether text names a current or former collection. Products and SKUs take
// precedence.
func IsCollection(v catalog.View, project uint32, text string) bool {
	is := func(kind catalog.DocumentKind) bool {
		_, ok := v.DocumentByRef(project, kind, text)
		return ok
	}

	if !v.HasDocuments() || !is(catalog.DocumentCollection) && !is(catalog.DocumentFormer) {
		return false
	}

	return !is(catalog.DocumentProduct) && !is(catalog.DocumentSKU)
}
