package customers_test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func orderOfAnn(sourceID string, amount int64) string {
	return fmt.Sprintf(`,"customer":{"source_id":"ann"},"order":{"source_id":%q,"amount":%d}`, sourceID, amount)
}

// selectNothing redeems automatic promotions, of which there are none.
func (w *world) selectNothing(key, order string) (id string) {
	w.Helper()

	req, out := new(wire.RedeemRequest), new(wire.RedeemResponse)
	w.OK(req.Decode([]byte(`{"options":{"automatic_promotions":true}` + order + `}`)))
	w.OK(w.Redemption.Redeem(w.Context(), w.Keyed(key), req, out))

	return out.Parent.ID
}

func (w *world) rollBack(id string) {
	w.Helper()

	_, err := w.Orders.Rollback(w.Context(), w.Keyed(id), id, new(wire.RollbackRequest))
	w.OK(err)
}

func (w *world) wantOrdersOfAnn(count, amount int64) {
	w.Helper()
	w.OK(w.Customers.AwaitViews(w.Context()))

	got := w.Customer(`{"source_id":"ann"}`).Summary.Orders
	if got.TotalCount != count || got.TotalAmount != amount {
		w.Errorf("summary = %d orders of %d, want %d of %d", got.TotalCount, got.TotalAmount, count, amount)
	}
}

func TestOrderWithAnEmptySelectionAndACardCountsOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("FIRST", `{"type":"GIFT_VOUCHER","gift":{"amount":100}}`)
	w.Create("SECOND", `{"type":"GIFT_VOUCHER","gift":{"amount":100}}`)

	w.selectNothing("a", orderOfAnn("a", 10000))
	w.Redeem("FIRST", orderOfAnn("a", 10000))
	w.wantOrdersOfAnn(1, 10000)

	payment := w.Redeem("SECOND", orderOfAnn("b", 3000))
	selection := w.selectNothing("b", orderOfAnn("b", 3000))
	w.wantOrdersOfAnn(2, 13000)

	w.rollBack(selection)
	w.wantOrdersOfAnn(2, 13000)

	w.PutOrder(`{"source_id":"a","status":"PAID"}`)
	w.wantOrdersOfAnn(2, 13000)

	w.rollBack(payment.ID)
	w.wantOrdersOfAnn(1, 10000)
}
