package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

func putProduct(x *exchange) error    { return putOne(x, x.server.engine.PutProduct) }
func getProduct(x *exchange) error    { return readOne(x, x.server.engine.Product) }
func deleteProduct(x *exchange) error { return deleteOne(x, x.server.engine.DeleteProduct) }
func listProducts(x *exchange) error  { return listAll(x, x.server.engine.Products) }
func listSKUs(x *exchange) error      { return listWithin(x, x.server.engine.SKUs) }

// getSKU handles GET /v1/skus/{skuId}.
func getSKU(x *exchange) error { return readOne(x, x.server.engine.SKU) }

// putSKU creates or updates a SKU under /v1/products/{productId}/skus.
func putSKU(x *exchange) error    { return putWithin(x, "skuId", x.server.engine.PutSKU) }
func deleteSKU(x *exchange) error { return deleteWithin(x, "skuId", x.server.engine.DeleteSKU) }

func createCollection(x *exchange) error {
	return handleBody(x, x.server.engine.CreateProductCollection)
}
func updateCollection(x *exchange) error { return putOne(x, x.server.engine.UpdateProductCollection) }
func getCollection(x *exchange) error    { return readOne(x, x.server.engine.ProductCollection) }
func deleteCollection(x *exchange) error {
	return deleteOne(x, x.server.engine.DeleteProductCollection)
}
func listCollections(x *exchange) error { return listAll(x, x.server.engine.ProductCollections) }
func listCollectionProducts(x *exchange) error {
	return listWithin(x, x.server.engine.CollectionProducts)
}

func createSegment(x *exchange) error        { return handleBody(x, x.server.engine.CreateSegment) }
func getSegment(x *exchange) error           { return readOne(x, x.server.engine.Segment) }
func deleteSegment(x *exchange) error        { return deleteOne(x, x.server.engine.DeleteSegment) }
func listSegments(x *exchange) error         { return listAll(x, x.server.engine.Segments) }
func listCustomerSegments(x *exchange) error { return readOne(x, x.server.engine.CustomerSegments) }

func putCategory(x *exchange) error    { return putOne(x, x.server.engine.PutCategory) }
func getCategory(x *exchange) error    { return readOne(x, x.server.engine.Category) }
func deleteCategory(x *exchange) error { return deleteOne(x, x.server.engine.DeleteCategory) }
func listCategories(x *exchange) error { return listAll(x, x.server.engine.Categories) }

// listMetadataSchemas handles GET /v1/metadata-schemas, which shops call during checkout.
func listMetadataSchemas(x *exchange) error { return x.schemas(wire.ListSchemas) }

// getMetadataSchema handles GET /v1/metadata-schemas/{resource}.
func getMetadataSchema(x *exchange) error { return readOne(x, x.server.engine.MetadataSchema) }

func (x *exchange) schemas(ref string) error {
	q, p := x.query(), engine.Page{}
	q.filters(&p)
	return wholeList(x, q, func() (*wire.List[wire.MetadataSchema], error) {
		return x.server.engine.MetadataSchemas(x.ctx, x.call, ref, p.Filters)
	})
}

// managedSchemaID checks that the management path names the key's project and returns the schema ID.
func (x *exchange) managedSchemaID() (schema string, err error) {
	id, err := x.idParam()
	if err != nil {
		return "", err
	}
	if err := x.server.engine.OwnProject(x.ctx, x.call, id); err != nil {
		return "", err
	}
	return x.pathParam("metadataSchemaId")
}

// manageSchemas handles GET /management/v1/projects/{projectId}/metadata-schemas.
func manageSchemas(x *exchange) error {
	if _, err := x.managedSchemaID(); err != nil {
		return err
	}
	return x.schemas(wire.ListData)
}

func manageSchema(x *exchange) error {
	id, err := x.managedSchemaID()
	if err != nil {
		return err
	}
	return readOne(x, func(ctx context.Context, c engine.Call, _ string) (*wire.MetadataSchema, error) {
		return x.server.engine.MetadataSchema(ctx, c, id)
	})
}

func putMetadataSchema(x *exchange) error {
	id, err := x.managedSchemaID()
	if err != nil {
		return err
	}
	return putOne(x, func(ctx context.Context, c engine.Call, _ string, req *wire.MetadataSchemaPut) (*wire.MetadataSchema, error) {
		return x.server.engine.PutMetadataSchema(ctx, c, id, req)
	})
}

func deleteMetadataSchema(x *exchange) error {
	id, err := x.managedSchemaID()
	if err != nil {
		return err
	}
	return deleteOne(x, func(ctx context.Context, c engine.Call, _ string) error {
		return x.server.engine.DeleteMetadataSchema(ctx, c, id)
	})
}
