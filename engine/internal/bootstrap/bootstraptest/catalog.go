package bootstraptest

import (
	"github.com/scrip-engine/scrip/wire"
)

// Product creates or updates a product.
func (w *World) Product(body string) *wire.Product {
	w.Helper()
	out, err := w.Campaigns.PutProduct(w.Context(), w.Call, "", Decode[wire.ProductPut](w, body))
	w.OK(err)
	return out
}

// SKU creates or updates a SKU.
func (w *World) SKU(product, body string) *wire.SKU {
	w.Helper()
	out, err := w.Campaigns.PutSKU(w.Context(), w.Call, product, "", Decode[wire.SKUPut](w, body))
	w.OK(err)
	return out
}

// Collection creates a product collection.
func (w *World) Collection(body string) (*wire.ProductCollection, error) {
	w.Helper()
	return w.Campaigns.CreateProductCollection(w.Context(), w.Call, Decode[wire.ProductCollectionCreate](w, body))
}

// Segment creates a customer segment.
func (w *World) Segment(body string) (*wire.Segment, error) {
	w.Helper()
	return w.Customers.CreateSegment(w.Context(), w.Call, Decode[wire.SegmentCreate](w, body))
}
