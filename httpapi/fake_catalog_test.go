package httpapi

import (
	"context"
	"io"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// The fake engine's methods for what offers speak of.

func (f *fake) PutProduct(_ context.Context, c engine.Call, idOrSource string, req *wire.ProductPut) (*wire.Product, error) {
	return new(wire.Product), f.saw(c, "PutProduct", idOrSource, req.SourceID)
}

func (f *fake) Product(_ context.Context, c engine.Call, idOrSource string) (*wire.Product, error) {
	return new(wire.Product), f.saw(c, "Product", idOrSource)
}

func (f *fake) Products(_ context.Context, c engine.Call, p engine.Page) (*wire.List[wire.Product], error) {
	return new(wire.List[wire.Product]), f.saw(c, "Products", p.Limit)
}

func (f *fake) DeleteProduct(_ context.Context, c engine.Call, idOrSource string) error {
	return f.saw(c, "DeleteProduct", idOrSource)
}

func (f *fake) PutSKU(_ context.Context, c engine.Call, product, idOrSource string, req *wire.SKUPut) (*wire.SKU, error) {
	return new(wire.SKU), f.saw(c, "PutSKU", product, idOrSource, req.SourceID)
}

func (f *fake) SKU(_ context.Context, c engine.Call, idOrSource string) (*wire.SKU, error) {
	return new(wire.SKU), f.saw(c, "SKU", idOrSource)
}

func (f *fake) SKUs(_ context.Context, c engine.Call, product string, p engine.Page) (*wire.List[wire.SKU], error) {
	return new(wire.List[wire.SKU]), f.saw(c, "SKUs", product, p.Limit)
}

func (f *fake) DeleteSKU(_ context.Context, c engine.Call, product, idOrSource string) error {
	return f.saw(c, "DeleteSKU", product, idOrSource)
}

func (f *fake) CreateProductCollection(_ context.Context, c engine.Call, req *wire.ProductCollectionCreate) (*wire.ProductCollection, error) {
	return new(wire.ProductCollection), f.saw(c, "CreateProductCollection", req.Name)
}

func (f *fake) ProductCollection(_ context.Context, c engine.Call, idOrName string) (*wire.ProductCollection, error) {
	return new(wire.ProductCollection), f.saw(c, "ProductCollection", idOrName)
}

func (f *fake) ProductCollections(_ context.Context, c engine.Call, p engine.Page) (*wire.List[wire.ProductCollection], error) {
	return new(wire.List[wire.ProductCollection]), f.saw(c, "ProductCollections", p.Limit)
}

func (f *fake) CollectionProducts(_ context.Context, c engine.Call, idOrName string, p engine.Page) (*wire.List[wire.CollectionProduct], error) {
	return new(wire.List[wire.CollectionProduct]), f.saw(c, "CollectionProducts", idOrName, p.Limit)
}

func (f *fake) DeleteProductCollection(_ context.Context, c engine.Call, idOrName string) error {
	return f.saw(c, "DeleteProductCollection", idOrName)
}

func (f *fake) CreateSegment(_ context.Context, c engine.Call, req *wire.SegmentCreate) (*wire.Segment, error) {
	return new(wire.Segment), f.saw(c, "CreateSegment", req.Name)
}

func (f *fake) Segment(_ context.Context, c engine.Call, idOrName string) (*wire.Segment, error) {
	return new(wire.Segment), f.saw(c, "Segment", idOrName)
}

func (f *fake) Segments(_ context.Context, c engine.Call, p engine.Page) (*wire.List[wire.Segment], error) {
	return new(wire.List[wire.Segment]), f.saw(c, "Segments", p.Limit)
}

func (f *fake) CustomerSegments(_ context.Context, c engine.Call, customer string) (*wire.List[wire.SegmentName], error) {
	return new(wire.List[wire.SegmentName]), f.saw(c, "CustomerSegments", customer)
}

func (f *fake) DeleteSegment(_ context.Context, c engine.Call, idOrName string) error {
	return f.saw(c, "DeleteSegment", idOrName)
}

func (f *fake) PutCategory(_ context.Context, c engine.Call, idOrName string, req *wire.CategoryPut) (*wire.Category, error) {
	return new(wire.Category), f.saw(c, "PutCategory", idOrName, req.Name.Value)
}

func (f *fake) Category(_ context.Context, c engine.Call, idOrName string) (*wire.Category, error) {
	return new(wire.Category), f.saw(c, "Category", idOrName)
}

func (f *fake) Categories(_ context.Context, c engine.Call, p engine.Page) (*wire.List[wire.Category], error) {
	return new(wire.List[wire.Category]), f.saw(c, "Categories", p.Limit)
}

func (f *fake) DeleteCategory(_ context.Context, c engine.Call, idOrName string) error {
	return f.saw(c, "DeleteCategory", idOrName)
}

func (f *fake) PutMetadataSchema(_ context.Context, c engine.Call, idOrObject string, req *wire.MetadataSchemaPut) (*wire.MetadataSchema, error) {
	return new(wire.MetadataSchema), f.saw(c, "PutMetadataSchema", idOrObject, req.RelatedObject)
}

func (f *fake) MetadataSchema(_ context.Context, c engine.Call, idOrObject string) (*wire.MetadataSchema, error) {
	return new(wire.MetadataSchema), f.saw(c, "MetadataSchema", idOrObject)
}

func (f *fake) MetadataSchemas(_ context.Context, c engine.Call, dataRef, filters string) (*wire.List[wire.MetadataSchema], error) {
	return new(wire.List[wire.MetadataSchema]), f.saw(c, "MetadataSchemas", dataRef, filters)
}

func (f *fake) DeleteMetadataSchema(_ context.Context, c engine.Call, idOrObject string) error {
	return f.saw(c, "DeleteMetadataSchema", idOrObject)
}

func (f *fake) OwnProject(_ context.Context, c engine.Call, project string) error {
	return f.saw(c, "OwnProject", project)
}

func (f *fake) ImportRows(_ context.Context, c engine.Call, kind string, format engine.ImportFormat, body io.Reader) (*wire.Accepted, error) {
	file, err := io.ReadAll(body)
	if err != nil {
		return nil, reject(wire.KeyInternalError, err.Error())
	}
	return &wire.Accepted{AsyncActionID: "aa_1"}, f.saw(c, "ImportRows", kind, format, string(file))
}

func (f *fake) TryRows(_ context.Context, c engine.Call, kind string, format engine.ImportFormat, body io.Reader) (*wire.ImportReport, error) {
	file, err := io.ReadAll(body)
	if err != nil {
		return nil, reject(wire.KeyInternalError, err.Error())
	}
	return new(wire.ImportReport), f.saw(c, "TryRows", kind, format, string(file))
}

func (f *fake) PreviewMatching(_ context.Context, c engine.Call, req *wire.MatchingChange) (*wire.MatchingPreview, error) {
	return &wire.MatchingPreview{}, f.saw(c, "PreviewMatching", req.Search, req.Delete)
}

func (f *fake) ChangeMatching(ctx context.Context, c engine.Call, req *wire.MatchingChange) (*wire.Accepted, error) {
	if until, ok := ctx.Deadline(); ok && time.Until(until) < scanTimeout/2 {
		return nil, reject(wire.KeyInternalError, "a large shop needs more time")
	}
	return &wire.Accepted{AsyncActionID: "aa_1"}, f.saw(c, "ChangeMatching", req.Search, req.Delete)
}

func (f *fake) ChangeMetadata(_ context.Context, c engine.Call, kind string, req *wire.MetadataChange) (*wire.Accepted, error) {
	return &wire.Accepted{AsyncActionID: "aa_1"}, f.saw(c, "ChangeMetadata", kind, len(req.SourceIDs)+len(req.Codes))
}

func (f *fake) UpdateProductCollection(_ context.Context, c engine.Call, ref string, req *wire.ProductCollectionUpdate) (*wire.ProductCollection, error) {
	return new(wire.ProductCollection), f.saw(c, "UpdateProductCollection", ref, req.Name)
}

func (f *fake) ValidateTier(_ context.Context, c engine.Call, id string, req *wire.RedeemRequest) (*wire.TierValidation, error) {
	return new(wire.TierValidation), f.saw(c, "ValidateTier", id, req.TrackingID)
}

func (f *fake) IntrospectToken(_ context.Context, c engine.Call, token string) (*wire.OAuthTokenState, error) {
	return new(wire.OAuthTokenState), f.saw(c, "IntrospectToken", token)
}

func (f *fake) RevokeToken(_ context.Context, c engine.Call, token string) error {
	return f.saw(c, "RevokeToken", token)
}

func (f *fake) BeyondLimit(_ context.Context, c engine.Call, q engine.BeyondLimitQuery) (*wire.List[wire.BeyondLimit], error) {
	return new(wire.List[wire.BeyondLimit]), f.saw(c, "BeyondLimit", q.Status, q.Order)
}

func (f *fake) UpdateBeyondLimit(_ context.Context, c engine.Call, id string, req *wire.BeyondLimitUpdate) (*wire.BeyondLimit, error) {
	return new(wire.BeyondLimit), f.saw(c, "UpdateBeyondLimit", id, req.Status)
}

func (f *fake) ImportAnswers(_ context.Context, c engine.Call, _ engine.Page) (*wire.List[wire.ImportAnswer], error) {
	return new(wire.List[wire.ImportAnswer]), f.saw(c, "ImportAnswers")
}

func (f *fake) DeleteImportAnswer(_ context.Context, c engine.Call, id string) error {
	return f.saw(c, "DeleteImportAnswer", id)
}
