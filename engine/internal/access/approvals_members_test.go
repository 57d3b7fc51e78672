package access

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/catalog"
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

// A node of v1.6.0 must be able to apply every request, so those keep the body of their call.
func TestCollectionRequestBeforeFormat8(t *testing.T) {
	w := newCrew(t, func(c *config) { c.Supports = catalog.Format7 })
	c := w.as(w.invited(w.owner(), "mia@shop.example", "marketer"))

	var products []wire.CollectionItem
	for i := range 60 {
		products = append(products, wire.CollectionItem{ID: fmt.Sprintf("%0200d", i), Object: wire.ObjectProduct})
		w.Product(fmt.Sprintf(`{"source_id":%q,"name":"Tea"}`, products[i].ID))
	}

	_, err := w.Campaigns.CreateProductCollection(w.ctx, w.Call, &wire.ProductCollectionCreate{Name: "Teas", Products: products[:1]})
	w.OK(err)

	w.Campaign(`{"name":"Tea week","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10,
		"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"products_collection","id":"Teas"}]}}}`)

	_, err = w.Core.ChangeCatalog(w.ctx, &w.Call, core.OpUpdate, nil, &catalog.UpdateProject{Project: c.Caller.Project, Releases: catalog.Set(catalog.Releases{Campaigns: true})})
	w.OK(err)

	w.Wants(w.askToList(c, products), wire.KeyUnavailable)

	id := w.askToList(c, products[1:26]).ResourceID

	d, stored, err := w.access.findRequest(w.ctx, &c, id, core.RoleViewer)
	w.OK(err)

	if pages := w.Core.Catalog.View().DocumentsOfParent(d.Ordinal); len(pages) > 0 || stored.Call.Body == "" {
		t.Errorf("the request has %d pages and a body of %d bytes, want only a body", len(pages), len(stored.Call.Body))
	}

	shown, err := w.access.Request(w.ctx, c, id)
	w.OK(err)

	if got := shown.Products; got == nil || len(got.Added) != 25 || len(got.Removed) != 1 {
		t.Errorf("products = %v, want 25 added and 1 removed", got)
	}
}
