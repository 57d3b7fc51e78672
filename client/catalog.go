package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// PutProduct upserts a product by ID or source ID. Options: Key.
func (c *Client) PutProduct(ctx context.Context, req *wire.ProductPut, opts ...Option) (*wire.Product, error) {
	return send[wire.Product](ctx, c, writeCall(http.MethodPost, opts, "products"), req)
}

// UpdateProduct changes the fields that are set. ref is an id or a source id, as everywhere.
func (c *Client) UpdateProduct(ctx context.Context, ref string, req *wire.ProductPut) (*wire.Product, error) {
	return send[wire.Product](ctx, c, writeCall(http.MethodPut, nil, "products", ref), req)
}

// Product reads a product with its SKUs.
func (c *Client) Product(ctx context.Context, ref string) (*wire.Product, error) {
	return get[wire.Product](ctx, c, readCall("products", ref))
}

// Products lists products.
func (c *Client) Products(ctx context.Context, p Page) (*wire.List[wire.Product], error) {
	return get[wire.List[wire.Product]](ctx, c, readCall("products").withQuery(p.values()))
}

// DeleteProduct deletes a product with its SKUs.
func (c *Client) DeleteProduct(ctx context.Context, ref string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "products", ref), nil)
}

// PutSKU upserts a product's SKU by ID or source ID. Options: Key.
func (c *Client) PutSKU(ctx context.Context, product string, req *wire.SKUPut, opts ...Option) (*wire.SKU, error) {
	return send[wire.SKU](ctx, c, writeCall(http.MethodPost, opts, "products", product, "skus"), req)
}

// UpdateSKU changes the fields that are set.
func (c *Client) UpdateSKU(ctx context.Context, product, ref string, req *wire.SKUPut) (*wire.SKU, error) {
	return send[wire.SKU](ctx, c, writeCall(http.MethodPut, nil, "products", product, "skus", ref), req)
}

// SKU reads a SKU.
func (c *Client) SKU(ctx context.Context, ref string) (*wire.SKU, error) {
	return get[wire.SKU](ctx, c, readCall("skus", ref))
}

// SKUs lists the SKUs of a product.
func (c *Client) SKUs(ctx context.Context, product string, p Page) (*wire.List[wire.SKU], error) {
	return get[wire.List[wire.SKU]](ctx, c, readCall("products", product, "skus").withQuery(p.values()))
}

// DeleteSKU deletes a SKU of a product.
func (c *Client) DeleteSKU(ctx context.Context, product, ref string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "products", product, "skus", ref), nil)
}

// CreateProductCollection creates a static or filter-based product collection. Options: Key.
func (c *Client) CreateProductCollection(ctx context.Context, req *wire.ProductCollectionCreate, opts ...Option) (*wire.ProductCollection, error) {
	return send[wire.ProductCollection](ctx, c, writeCall(http.MethodPost, opts, "product-collections"), req)
}

// ProductCollection reads a collection by its id or name.
func (c *Client) ProductCollection(ctx context.Context, ref string) (*wire.ProductCollection, error) {
	return get[wire.ProductCollection](ctx, c, readCall("product-collections", ref))
}

// UpdateProductCollection changes a collection's name, filter or products.
func (c *Client) UpdateProductCollection(ctx context.Context, ref string, req *wire.ProductCollectionUpdate) (*wire.ProductCollection, error) {
	return send[wire.ProductCollection](ctx, c, writeCall(http.MethodPut, nil, "product-collections", ref), req)
}

// ProductCollections lists collections.
func (c *Client) ProductCollections(ctx context.Context, p Page) (*wire.List[wire.ProductCollection], error) {
	return get[wire.List[wire.ProductCollection]](ctx, c, readCall("product-collections").withQuery(p.values()))
}

// CollectionProducts lists the products and SKUs that a collection has at the moment.
func (c *Client) CollectionProducts(ctx context.Context, ref string, p Page) (*wire.List[wire.CollectionProduct], error) {
	return get[wire.List[wire.CollectionProduct]](ctx, c, readCall("product-collections", ref, "products").withQuery(p.values()))
}

// DeleteProductCollection deletes a collection. Its products stay.
func (c *Client) DeleteProductCollection(ctx context.Context, ref string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "product-collections", ref), nil)
}

// CreateSegment creates a static or filter-based customer segment. Options: Key.
func (c *Client) CreateSegment(ctx context.Context, req *wire.SegmentCreate, opts ...Option) (*wire.Segment, error) {
	return send[wire.Segment](ctx, c, writeCall(http.MethodPost, opts, "segments"), req)
}

// Segment reads a segment by its id or name.
func (c *Client) Segment(ctx context.Context, ref string) (*wire.Segment, error) {
	return get[wire.Segment](ctx, c, readCall("segments", ref))
}

// Segments lists segments.
func (c *Client) Segments(ctx context.Context, p Page) (*wire.List[wire.Segment], error) {
	return get[wire.List[wire.Segment]](ctx, c, readCall("segments").withQuery(p.values()))
}

// CustomerSegments lists the segments that a customer is in at the moment.
func (c *Client) CustomerSegments(ctx context.Context, customer string) (*wire.List[wire.SegmentName], error) {
	return get[wire.List[wire.SegmentName]](ctx, c, readCall("customers", customer, "segments"))
}

// DeleteSegment deletes a segment.
func (c *Client) DeleteSegment(ctx context.Context, ref string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "segments", ref), nil)
}

// PutCategory changes the category of that name, or creates it. Options: Key.
func (c *Client) PutCategory(ctx context.Context, req *wire.CategoryPut, opts ...Option) (*wire.Category, error) {
	return send[wire.Category](ctx, c, writeCall(http.MethodPost, opts, "categories"), req)
}

// UpdateCategory changes the fields that are set.
func (c *Client) UpdateCategory(ctx context.Context, ref string, req *wire.CategoryPut) (*wire.Category, error) {
	return send[wire.Category](ctx, c, writeCall(http.MethodPut, nil, "categories", ref), req)
}

// Category reads a category by its id or name.
func (c *Client) Category(ctx context.Context, ref string) (*wire.Category, error) {
	return get[wire.Category](ctx, c, readCall("categories", ref))
}

// Categories lists categories.
func (c *Client) Categories(ctx context.Context, p Page) (*wire.List[wire.Category], error) {
	return get[wire.List[wire.Category]](ctx, c, readCall("categories").withQuery(p.values()))
}

// DeleteCategory deletes a category. Codes and campaigns keep its name.
func (c *Client) DeleteCategory(ctx context.Context, ref string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "categories", ref), nil)
}

// schemaCall builds a management API call for a project's metadata schemas.
func schemaCall(method string, opts []Option, project string, parts ...string) *call {
	q := writeCall(method, opts, append([]string{"projects", project, "metadata-schemas"}, parts...)...)
	q.path, q.mutates = "/management"+q.path, method != http.MethodGet
	return q
}

// PutMetadataSchema upserts a schema by object type. project is the ID of the API key's Project.
// Options: Key.
func (c *Client) PutMetadataSchema(ctx context.Context, project string, req *wire.MetadataSchemaPut, opts ...Option) (*wire.MetadataSchema, error) {
	return send[wire.MetadataSchema](ctx, c, schemaCall(http.MethodPost, opts, project), req)
}

// UpdateMetadataSchema changes the fields that are set.
func (c *Client) UpdateMetadataSchema(ctx context.Context, project, id string, req *wire.MetadataSchemaPut) (*wire.MetadataSchema, error) {
	return send[wire.MetadataSchema](ctx, c, schemaCall(http.MethodPut, nil, project, id), req)
}

// MetadataSchema returns the schema for an object type, such as "voucher".
func (c *Client) MetadataSchema(ctx context.Context, object string) (*wire.MetadataSchema, error) {
	return get[wire.MetadataSchema](ctx, c, readCall("metadata-schemas", object))
}

// MetadataSchemas lists all schemas.
func (c *Client) MetadataSchemas(ctx context.Context) (*wire.List[wire.MetadataSchema], error) {
	return get[wire.List[wire.MetadataSchema]](ctx, c, readCall("metadata-schemas"))
}

// DeleteMetadataSchema deletes a schema: such objects may have any metadata.
func (c *Client) DeleteMetadataSchema(ctx context.Context, project, id string) error {
	return c.do(ctx, schemaCall(http.MethodDelete, nil, project, id), nil)
}
