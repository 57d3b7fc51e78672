package redemption_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it an order of which everything came back still has its lines, and nobody can read what a customer got back for what.
func TestOrderChangesListItemsAndReason(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	sold := w.mustRedeem(naming("TEN"), cartOf("1", 5000, 3000, 1000, 500))
	for _, body := range []string{`{"items":[{"line":3}],"reason":"broken"}`, `{"items":[{"line":2}],"reason":"late"}`} {
		w.Advance(time.Second)
		_, err := w.Orders.Return(t.Context(), w.Call, sold.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](w, body))
		w.OK(err)
	}
	w.Advance(time.Second)
	w.due("-2700 0", "1", cartOf("1", 5000), `"reason":"too small"`)
	w.due("-4500 0", "1", `"order":{"items":[{"product_id":"p0","quantity":1,"amount":5000,"returned_quantity":1}]}`, `"redeemables":[]`, `"reason":"too dark"`)
	changes, err := w.Orders.OrderChanges(t.Context(), w.Call, "1")
	w.OK(err)
	var got []string
	for _, c := range changes.Data {
		got = append(got, fmt.Sprintf("%s: %d to %d lines, %d", c.Reason, len(c.ItemsBefore), len(c.Items), c.DifferenceDue))
	}
	if want := "[broken: 4 to 3 lines, -450 late: 3 to 2 lines, -900 too small: 2 to 1 lines, -2700 too dark: 1 to 0 lines, -4500]"; fmt.Sprint(got) != want {
		t.Errorf("%v, want %s", got, want)
	}
	if o := w.order("1"); len(o.Items) != 0 || o.Amount != 0 {
		t.Errorf("%s", jsonOf(t, o))
	}
}
