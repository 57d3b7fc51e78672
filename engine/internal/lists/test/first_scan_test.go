package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
)

// noIndexing fails a request that has to build an index, which checks Err before each segment.
type noIndexing struct{ context.Context }

func (noIndexing) Err() error { return context.DeadlineExceeded }

func TestScansNeedNoIndexingAfterARestart(t *testing.T) {
	w := bootstraptest.New(t, 1)

	tea := w.Product(`{"source_id":"TEA","metadata":{"upc":"036000291452"}}`)
	w.SKU(tea.ID, `{"source_id":"tin","metadata":{"ean":4006381333931}}`)
	addProducts(w, 1000)

	w.Close()
	w.Open()

	for _, identifier := range []string{tea.ID, "tea", "036000291452", "tin", "4006381333931"} {
		page := queries.Page{Filters: `{"$identifier":["` + identifier + `"]}`}

		list, err := w.Campaigns.Products(noIndexing{w.Context()}, w.Call, page)
		w.OK(err)

		if list.Total != 1 || list.Data[0].ID != tea.ID {
			t.Errorf("%s: found %d products, want only TEA", identifier, list.Total)
		}
	}
}
