package engine

import (
	"context"

	"github.com/scrip-engine/scrip/wire"
)

// Categories lists categories.
func (e *Engine) Categories(ctx context.Context, c Call, p Page) (*wire.List[wire.Category], error) {
	return e.campaigns.Categories(ctx, c, p)
}

// Category reads a category by its id or name.
func (e *Engine) Category(ctx context.Context, c Call, ref string) (*wire.Category, error) {
	return e.campaigns.Category(ctx, c, ref)
}

// CollectionProducts lists the products and SKUs that a collection has at the moment.
func (e *Engine) CollectionProducts(ctx context.Context, c Call, ref string, p Page) (*wire.List[wire.CollectionProduct], error) {
	return e.campaigns.CollectionProducts(ctx, c, ref, p)
}

// CreateProductCollection creates a static or filter-based collection of products and SKUs.
func (e *Engine) CreateProductCollection(ctx context.Context, c Call, req *wire.ProductCollectionCreate) (*wire.ProductCollection, error) {
	return e.campaigns.CreateProductCollection(ctx, c, req)
}

// CreateSegment creates a static or filter-based customer segment.
func (e *Engine) CreateSegment(ctx context.Context, c Call, req *wire.SegmentCreate) (*wire.Segment, error) {
	return e.customers.CreateSegment(ctx, c, req)
}

// DeleteCategory deletes a category. Codes and campaigns keep its name.
func (e *Engine) DeleteCategory(ctx context.Context, c Call, ref string) error {
	return e.campaigns.DeleteCategory(ctx, c, ref)
}

// DeleteMetadataSchema deletes a schema: such objects may have any metadata.
func (e *Engine) DeleteMetadataSchema(ctx context.Context, c Call, ref string) error {
	return e.campaigns.DeleteMetadataSchema(ctx, c, ref)
}

// DeleteProduct deletes a product with its SKUs.
func (e *Engine) DeleteProduct(ctx context.Context, c Call, ref string) error {
	return e.campaigns.DeleteProduct(ctx, c, ref)
}

// DeleteProductCollection deletes a collection but not its products.
func (e *Engine) DeleteProductCollection(ctx context.Context, c Call, ref string) error {
	return e.campaigns.DeleteProductCollection(ctx, c, ref)
}

// DeleteSKU deletes a SKU of a product.
func (e *Engine) DeleteSKU(ctx context.Context, c Call, product string, ref string) error {
	return e.campaigns.DeleteSKU(ctx, c, product, ref)
}

// DeleteSegment deletes a segment. Conditions on it then evaluate to unknown.
func (e *Engine) DeleteSegment(ctx context.Context, c Call, ref string) error {
	return e.customers.DeleteSegment(ctx, c, ref)
}

// MetadataSchema returns a schema by ID or object type.
func (e *Engine) MetadataSchema(ctx context.Context, c Call, ref string) (*wire.MetadataSchema, error) {
	return e.domain.MetadataSchema(ctx, c, ref)
}

// MetadataSchemas lists the schemas matching filters, in the syntax of Page. ref names the list's
// data field.
func (e *Engine) MetadataSchemas(ctx context.Context, c Call, ref string, filters string) (*wire.List[wire.MetadataSchema], error) {
	return e.campaigns.MetadataSchemas(ctx, c, ref, filters)
}

// Product reads a product by its id or source id.
func (e *Engine) Product(ctx context.Context, c Call, ref string) (*wire.Product, error) {
	return e.campaigns.Product(ctx, c, ref)
}

// ProductCollection reads a collection by its id or name.
func (e *Engine) ProductCollection(ctx context.Context, c Call, ref string) (*wire.ProductCollection, error) {
	return e.campaigns.ProductCollection(ctx, c, ref)
}

// ProductCollections lists collections.
func (e *Engine) ProductCollections(ctx context.Context, c Call, p Page) (*wire.List[wire.ProductCollection], error) {
	return e.campaigns.ProductCollections(ctx, c, p)
}

// Products lists products.
func (e *Engine) Products(ctx context.Context, c Call, p Page) (*wire.List[wire.Product], error) {
	return e.campaigns.Products(ctx, c, p)
}

// PutCategory updates the category named by ref. Without ref it upserts by name.
func (e *Engine) PutCategory(ctx context.Context, c Call, ref string, req *wire.CategoryPut) (*wire.Category, error) {
	return e.campaigns.PutCategory(ctx, c, ref, req)
}

// PutMetadataSchema updates the schema named by ref. Without ref it upserts by object type. It
// applies to later writes only.
func (e *Engine) PutMetadataSchema(ctx context.Context, c Call, ref string, req *wire.MetadataSchemaPut) (*wire.MetadataSchema, error) {
	return e.campaigns.PutMetadataSchema(ctx, c, ref, req)
}

// PutProduct updates the product named by ref. Without ref it upserts by ID or source ID.
func (e *Engine) PutProduct(ctx context.Context, c Call, ref string, req *wire.ProductPut) (*wire.Product, error) {
	return e.campaigns.PutProduct(ctx, c, ref, req)
}

// PutSKU is PutProduct for a variant of a product.
func (e *Engine) PutSKU(ctx context.Context, c Call, product string, ref string, req *wire.SKUPut) (*wire.SKU, error) {
	return e.campaigns.PutSKU(ctx, c, product, ref, req)
}

// SKU reads a SKU by its id or source id.
func (e *Engine) SKU(ctx context.Context, c Call, ref string) (*wire.SKU, error) {
	return e.campaigns.SKU(ctx, c, ref)
}

// SKUs lists the SKUs of a product.
func (e *Engine) SKUs(ctx context.Context, c Call, product string, p Page) (*wire.List[wire.SKU], error) {
	return e.campaigns.SKUs(ctx, c, product, p)
}

// Segment reads a segment by its id or name.
func (e *Engine) Segment(ctx context.Context, c Call, ref string) (*wire.Segment, error) {
	return e.customers.Segment(ctx, c, ref)
}

// Segments lists segments.
func (e *Engine) Segments(ctx context.Context, c Call, p Page) (*wire.List[wire.Segment], error) {
	return e.customers.Segments(ctx, c, p)
}

// UpdateProductCollection changes a collection's name or filter. The change is in effect when it
// returns.
func (e *Engine) UpdateProductCollection(ctx context.Context, c Call, ref string, req *wire.ProductCollectionUpdate) (*wire.ProductCollection, error) {
	return e.campaigns.UpdateProductCollection(ctx, c, ref, req)
}
