package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestQuotedDeclineIgnoresTheLinesOfEarlierRequests(t *testing.T) {
	w := newWorld(t, 1)

	const definition = `{"name":"Books","type":"AUTO_UPDATE","filter":{"metadata.kind":{"conditions":{"$is":["book"]}}}}`
	books, err := w.campaigns.CreateProductCollection(t.Context(), w.c, bootstraptest.Decode[wire.ProductCollectionCreate](t, definition))
	w.ok(err)

	rule := w.rule(`{"1":{"name":"order.items.any","conditions":{"$is":[{"object":"products_collection","id":"` + books.ID + `"}]}}}`)
	w.ruled("Readers", "BOOKS", rule.ID)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)

	const coat = `{"product_id":"coat","quantity":1,"price":6000}`

	// Evaluations are pooled, so most rounds reuse that of the longer cart.
	for round := range 5 {
		checkout := someWith + fmt.Sprintf(`,"session":{"type":"LOCK","key":"cart-%d","paying":true},"order":{"items":[%s]}`, round, coat)

		w.validateStack("TEN BOOKS", checkout)
		w.validateStack("BOOKS", `,"order":{"items":[`+coat+`,`+coat+`]}`)
		sale := w.redeemStack("TEN BOOKS", checkout)

		same(t, "total_amount", sale.Order.TotalAmount, 5400)
		same(t, "declined codes", len(sale.Inapplicable), 1)
	}
}
