package productindex

import (
	"github.com/scrip-engine/scrip/engine/internal/pricing/viewcache"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Index holds the products and collections of a project in one view. It is safe for concurrent use.
type Index struct {
	view    catalog.View
	project uint32
	read    CollectionReader

	names       *names // nil if the project has no products
	collections *collections
}

// Cache holds the newest index of each project.
type Cache = viewcache.Cache[Index, *Index]

// NewCache returns an empty cache.
func NewCache(read CollectionReader) *Cache {
	return &Cache{Empty: func(project uint32) *Index {
		return &Index{project: project, read: read, collections: newCollections()}
	}}
}

// View satisfies viewcache.Index.
func (ix *Index) View() catalog.View { return ix.view }

// IsCurrentIn satisfies viewcache.Index.
func (ix *Index) IsCurrentIn(v catalog.View) bool {
	return len(ix.changed(v, catalog.DocumentProduct, catalog.DocumentSKU, catalog.DocumentCollection)) == 0
}

// UpdatedTo satisfies viewcache.Index.
func (ix *Index) UpdatedTo(v catalog.View) *Index {
	return &Index{view: v, project: ix.project, read: ix.read, names: ix.namesIn(v), collections: ix.collectionsIn(v)}
}

func (ix *Index) changed(v catalog.View, kinds ...catalog.DocumentKind) (ordinals []uint32) {
	for _, kind := range kinds {
		ordinals = append(ordinals, v.ChangedDocuments(ix.view, ix.project, kind)...)
	}

	return ordinals
}

// HasProducts reports whether the project has any product.
func (ix *Index) HasProducts() bool { return ix.names != nil }

// HasCollections reports whether the project has any collection.
func (ix *Index) HasCollections() bool { return len(ix.collections.byOrdinal) > 0 }

// FindLine returns the product and SKU of an order line.
func (ix *Index) FindLine(line *wire.OrderItem) Item {
	if !ix.HasProducts() {
		return Item{}
	}

	productID, skuID := IDsOf(line)
	item := ix.Find(productID, skuID, line.SourceID, line.RelatedObject)

	hasNested := line.Product.SourceID != "" || line.SKU.SourceID != ""
	if item.Product == nil && hasNested {
		return ix.Find(line.Product.SourceID, line.SKU.SourceID, "", "")
	}

	return item
}

// Find returns the first that exists of a SKU, a product, and whatever source names. That is a product
// or else a SKU, and only a SKU if object is wire.ObjectSKU. Each may be an ID, a source ID or empty.
func (ix *Index) Find(product, sku, source, object string) Item {
	if found := ix.lookup(sku).sku; found != nil {
		return found.item()
	}

	if found := ix.lookup(product).product; found != nil {
		return found.item()
	}

	switch found := ix.lookup(source); {
	case found.product != nil && object != wire.ObjectSKU:
		return found.product.item()
	case found.sku != nil:
		return found.sku.item()
	}

	return Item{}
}
