package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const twoMugs = `,"order":{"source_id":"o-1","items":[{"product_id":"mug","quantity":2,"price":500}]}`

func TestDryRunsFailWhenWritesDo(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	id := w.shop().Redeem("TEN", twoMugs).ID
	w.node.Drain()
	w.changes("o-1", `{"order":`+items(goodsLine("mug", 3, 500))+`}`, wire.KeyDraining)
	for _, dry := range []bool{true, false} {
		_, err := w.shop().Try("", "TEN", fmt.Sprintf(`,"dry":%t,"order":{"amount":100}`, dry))
		w.wants(err, wire.KeyDraining)
		req := goodsOf("mug", 1, "")
		req.Dry = dry
		_, err = w.Return(t.Context(), w.c, id, req)
		w.wants(err, wire.KeyDraining)
	}
}

func TestDryReturnReplaysAfterAnOrderChange(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	id := w.shop().Redeem("TEN", twoMugs).ID
	req := bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"product_id":"mug"}]}`)
	first, err := w.Return(t.Context(), w.shop().Keyed("return"), id, req)
	w.ok(err)
	w.changes("o-1", `{"order":`+items(goodsLine("mug", 3, 500))+`}`, "900 0")
	for _, req.Dry = range []bool{true, false} {
		again, err := w.Return(t.Context(), w.shop().Keyed("return"), id, req)
		w.ok(err)
		if again.ID != first.ID || !again.Replayed {
			t.Errorf("dry %t: %+v, want a replay of %s", req.Dry, again, first.ID)
		}
	}
}

func TestDryOrderChangeChecksTheCardSalesLimit(t *testing.T) {
	w, _ := cardShop(t, 1)
	w.setProject(`{"card_sales_a_day":3000}`)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.shop().Redeem("TEN", twoMugs)
	w.c = w.keyWith(`["redemptions"]`)
	w.ok(w.orderAs(w.c, `{"source_id":"o-1","status":"PAID"}`))
	mugs := goodsLine("mug", 2, 500)
	w.changes("o-1", `{"order":`+items(mugs, present(1, 3001, ""))+`}`, wire.KeyForbidden)
	_, err := w.reorder("", "o-1", `{"dry":true,"order":`+items(mugs, present(1, 2000, ""))+`}`)
	w.ok(err) // and uses none of the limit
	w.changes("o-1", `{"order":`+items(mugs, present(1, 3000, ""))+`}`, "3000 0")
}
