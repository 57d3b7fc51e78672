package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// addProducts stores products in bulk. Their source IDs start with "tea-".
func addProducts(w *bootstraptest.World, count int) {
	const batch = 100

	for first := 0; first < count; first += batch {
		put := &catalog.PutDocuments{Project: w.Call.Caller.Project}

		for i := first; i < first+batch; i++ {
			body := []byte(`{"name":"Filler","metadata":{"unpaired":"\ud83d"}}`)
			put.Documents = append(put.Documents, catalog.DocumentEntry{Kind: catalog.DocumentProduct, Key: fmt.Sprintf("tea-%05d", i), Body: body})
		}

		call := w.Call
		_, err := w.Core.ChangeCatalog(w.Context(), &call, core.OpProduct, first, put)
		w.OK(err)
	}
}

func TestOldestProductIsFound(t *testing.T) {
	w := bootstraptest.New(t, 1)

	tea := w.Product(`{"source_id":"TEA","name":"Grüner Sencha","metadata":{"upc":"036000291452","Variant Barcode":"96385074","SKU":"T-1"}}`)
	sku := w.SKU(tea.ID, `{"source_id":"tin","metadata":{"ean":4006381333931}}`)
	addProducts(w, lists.SelectMax)

	for _, c := range []struct {
		filters, order string
		total          int64
	}{
		{searchFor(tea.ID), "", 1},
		{searchFor("gruener"), "", 1},
		{searchFor("40063813"), "", 1},
		{searchFor("tea"), "relevance", lists.SelectMax + 1},
		{"", "-name", lists.SelectMax + 1},
		{searchFor("0036000291452"), "relevance", 1},
		{`{"$identifier":["0036000291452"]}`, "", 1},
		{`{"$identifier":["04006381333931"]}`, "", 1},
		{`{"$identifier":["96385074"]}`, "", 1},
		{`{"$identifier":["t-1"]}`, "", 1},
		{`{"$identifier":["tea"]}`, "", 1},
		{`{"$identifier":["4006381333931"]}`, "", 1},
		{`{"$identifier":["40063813","Filler",""]}`, "", 0},
		{`{"$identifier":["` + sku.ID + `","tea-00007","unknown"]}`, "created_at", 2},
	} {
		list, err := w.Campaigns.Products(w.Context(), w.Call, queries.Page{Filters: c.filters, Order: c.order})
		w.OK(err)

		if list.Total != c.total {
			t.Errorf("%s: total = %d, want %d", c.filters, list.Total, c.total)
		} else if c.total > 0 && list.Data[0].ID != tea.ID {
			t.Errorf("%s: first product = %s, want TEA", c.filters, list.Data[0].SourceID)
		}
	}

	for text, by := range map[string]string{sku.ID: "id", "tin": "source_id", "036000291452": "barcode", "gruner": "name"} {
		found, err := w.Reports.Find(w.Context(), w.Call, text)
		w.OK(err)

		if len(found.Data) != 1 || found.Data[0].ID != tea.ID || found.Data[0].By != by {
			t.Errorf("Find(%q) = %v, want TEA by %s", text, found.Data, by)
		}
	}
}
