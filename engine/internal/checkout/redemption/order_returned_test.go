package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this goods that came back are taken off twice, once a change has left them out: the card that paid first is rolled back,
// so the change does not replace it.
func TestChangeExcludesReturnedItems(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", tenPercent+`}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1800}}`)
	card := w.sells("", naming("CARD"+paidBy(1800)), `"order":{"source_id":"1","items":[{"product_id":"pot","quantity":3,"amount":6000}]}`)
	code := w.sells("", naming(gave("TEN", 600)), `"order":{"source_id":"1","items":[{"product_id":"pot","quantity":3,"amount":6000}]}`)
	left := func(want int64) {
		t.Helper()
		o, err := w.Orders.Order(t.Context(), w.Call, "1")
		w.OK(err)
		if got := o.TotalAmount - o.ReturnedAmount.Or(0); got != want {
			t.Errorf("%d is left, want %d: %s", got, want, jsonOf(t, o))
		}
	}
	w.PutOrder(`{"source_id":"1","status":"PAID"}`)
	_, err := w.Orders.Rollback(t.Context(), w.Call, card.Redemptions[0].ID, &wire.RollbackRequest{})
	w.OK(err)
	comesBack := func(key, id string) {
		t.Helper()
		_, err := w.Orders.Return(t.Context(), w.Keyed(key), id, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"line":0,"quantity":1}],"policy":"KEEP"}`))
		w.OK(err)
	}
	comesBack("first", code.Redemptions[0].ID)
	left(3600)
	changed, err := w.changeOrder("1", isSold, naming(gave("TEN", 400)), `"order":{"items":[{"product_id":"pot","quantity":2,"amount":4000}]}`)
	w.OK(err)
	left(3600)
	comesBack("second", changed.Redemptions[0].ID)
	left(1800)
}
