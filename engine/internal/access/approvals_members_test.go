package access

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// askToList requests that the collection Teas list the products.
func (w *crew) askToList(c core.Call, products []wire.CollectionItem) *wire.Error {
	w.Helper()

	req := &wire.ProductCollectionUpdate{Products: products}
	c.Ask = &core.Ask{Again: core.Repeat{
		Route:  "PUT /v1/product-collections/{productCollectionId}",
		Params: map[string]string{"productCollectionId": "Teas"},
		Body:   domain.MustJSON(req),
	}}

	_, err := w.Campaigns.UpdateProductCollection(w.ctx, c, "Teas", req)
	w.Wants(err, wire.KeyReleaseRequired)

	return core.AsWire(&c, w.access.Ask(w.ctx, c))
}

// The recorded request replaces one product with 25, and has them in the body of its call.
func TestCollectionRequestOfFormat7(t *testing.T) {
	recorded, ids := bootstraptest.Recorded(t, "format7-collection-request")
	w := &world{World: recorded}
	w.begin()

	shown, err := w.access.Request(t.Context(), w.Call, ids["request"])
	w.OK(err)

	if got := shown.Products; got == nil || len(got.Added) != 25 || len(got.Removed) != 1 {
		t.Errorf("products = %v, want 25 added and 1 removed", got)
	}
}
