package render

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/text/productkeys"
	"github.com/scrip-engine/scrip/wire"
)

// Product renders a product without its SKUs.
func Product(d *catalog.Document) *wire.Product {
	g := productContent(d)
	out := &wire.Product{ID: d.ID, SourceID: wire.Nullable(d.Key), Name: wire.Nullable(g.Name), Price: optPrice(g), MinPrice: optMinPrice(g), Attributes: []string{},
		Metadata: domain.MetadataOr(g.Metadata), ImageURL: wire.Nullable(g.ImageURL), CreatedAt: wire.Time(d.Created), Object: wire.ObjectProduct, GiftCard: g.Card()}
	if err := domain.ReadContent(g.Attributes, &out.Attributes); err != nil || out.Attributes == nil {
		out.Attributes = []string{}
	}
	out.UpdatedAt = domain.ChangedAt(d)

	keys := productkeys.Of(g.Metadata)
	out.Barcodes, out.VariantOf = keys.Barcodes, keys.VariantOf

	return out
}

// ProductWithSKUs renders a product with its first SKUs.
func ProductWithSKUs(v catalog.View, d *catalog.Document) *wire.Product {
	out := Product(d)
	out.SKUs = &wire.SKUsOfProduct{Object: "list", DataRef: wire.ListData, Data: []wire.SKU{}}
	for _, child := range v.DocumentsOfParent(d.Ordinal) {
		out.SKUs.Total++
		if len(out.SKUs.Data) < skusShown {
			out.SKUs.Data = append(out.SKUs.Data, *SKU(v, child))
		}
	}
	return out
}

// skusShown bounds the SKUs embedded in a product.
const skusShown = 500

// SKU renders a SKU.
func SKU(v catalog.View, d *catalog.Document) *wire.SKU {
	g := productContent(d)
	out := &wire.SKU{ID: d.ID, SourceID: wire.Nullable(d.Key), SKU: wire.Nullable(g.SKU), Price: optPrice(g), MinPrice: optMinPrice(g), Currency: wire.Nullable(g.Currency),
		Attributes: domain.MetadataOr(g.Attributes), ImageURL: wire.Nullable(g.ImageURL), Metadata: domain.MetadataOr(g.Metadata),
		CreatedAt: wire.Time(d.Created), UpdatedAt: wire.Time(d.Updated), Object: wire.ObjectSKU, Barcodes: productkeys.Of(g.Metadata).Barcodes}
	// Scrip's released format always has updated_at
	if domain.DefaultsOf(v.Project(d.Project)).VoucherifyFormat {
		out.UpdatedAt = domain.ChangedAt(d)
	}
	if parent := v.Document(d.Parent); parent != nil {
		out.ProductID = parent.ID
	}
	return out
}

func optMinPrice(g *productindex.Content) wire.Opt[int64] {
	return wire.Opt[int64]{Value: g.MinPrice, Set: g.MinPrice != 0}
}

func optPrice(g *productindex.Content) wire.Opt[int64] {
	if g.Price == nil {
		return wire.Opt[int64]{}
	}
	return wire.Some(*g.Price)
}

// CollectionProduct renders a member of a collection: a product, or a SKU with its product.
func CollectionProduct(v catalog.View, d *catalog.Document) *wire.CollectionProduct {
	if d.Kind == catalog.DocumentProduct {
		return &wire.CollectionProduct{Product: Product(d)}
	}
	sku := SKU(v, d)
	if parent := v.Document(d.Parent); parent != nil {
		sku.Product = Product(parent)
	}
	return &wire.CollectionProduct{SKU: sku}
}

// productContent returns empty content for a document that a newer version wrote.
func productContent(d *catalog.Document) *productindex.Content {
	content := new(productindex.Content)
	if json.Unmarshal(d.Body, content) != nil {
		return new(productindex.Content)
	}

	return content
}
