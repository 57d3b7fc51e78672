package campaigns

import (
	"bytes"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// ProductWrite is a validated write of a product or SKU that has not been proposed.
type ProductWrite struct {
	Entry catalog.DocumentEntry
	Old   *catalog.Document // nil if Entry creates the document
}

// IsUnchanged reports whether the catalog already has this content.
func (w *ProductWrite) IsUnchanged() bool {
	return w.Old != nil && w.Old.Key == w.Entry.Key && bytes.Equal(w.Old.Body, w.Entry.Body)
}

// PlanProduct returns the write that PutProduct would propose in v. It returns false for a request
// that is invalid or names a gift card campaign; pass those to PutProduct.
func (svc *Service) PlanProduct(v catalog.View, c *core.Call, req *wire.ProductPut) (ProductWrite, bool) {
	if _, sellsCards := req.GiftCard.Get(); sellsCards {
		return ProductWrite{}, false
	}

	return planWrite(v, c, productKind, svc.productUpsert(c, "", req, nil))
}

// PlanSKU is PlanProduct for PutSKU.
func (svc *Service) PlanSKU(v catalog.View, c *core.Call, product string, req *wire.SKUPut) (ProductWrite, bool) {
	parent, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentProduct, product)
	if !ok {
		return ProductWrite{}, false
	}

	return planWrite(v, c, SkuKind, svc.skuUpsert(c, parent, "", req))
}

func planWrite(v catalog.View, c *core.Call, k core.DocumentKind, upsert domain.Upsert) (ProductWrite, bool) {
	put, old, err := upsert.Plan(v, c, k)
	if err != nil || len(put.Key) > catalog.RefBytesMax || len(put.Body) > catalog.RawBytesMax {
		return ProductWrite{}, false
	}

	entry := catalog.DocumentEntry{Kind: put.Kind, Document: put.Document, Basis: put.Basis, Key: put.Key, Parent: put.Parent, Body: put.Body}

	return ProductWrite{Entry: entry, Old: old}, true
}
