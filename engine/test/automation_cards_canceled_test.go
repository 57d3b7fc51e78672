package test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestRefundOntoACanceledSoldCardIsReported(t *testing.T) {
	t.Parallel()
	w, _ := cardShop(t, 1)
	w.writeOrder(bobs("17", "PAID", present(1, 5000, forAnn)))
	code := w.cardsAre("17", "DELIVERED 5000")[0].Code
	red := w.shop().Redeem(code, `,"order":{"source_id":"18","items":[{"source_id":"tea","quantity":4,"price":1000}]}`)
	other := w.shop().Redeem(code, `,"order":{"amount":1000}`)
	rollBack := func() string {
		back, err := w.Rollback(t.Context(), w.c, other.ID, &wire.RollbackRequest{Amount: wire.Some[int64](100)})
		w.ok(err)
		return back.Notice
	}
	w.writeOrder(`{"source_id":"17","status":"CANCELED"}`) // the card is empty, so its ledger has no entry for this
	same(t, "notice of a rollback", rollBack() != "", true)
	same(t, "notice of a change", w.changesTo(w.c, "18", "", `{"source_id":"tea","quantity":3,"price":1000}`).Order.Notice != "", true)
	same(t, "notice of a return", w.comesBack(w.c, red.ID, `{"items":[{"source_id":"tea"}]}`).Redemptions[0].Notice != "", true)
	same(t, "notice of a cancellation", w.shop().PutOrder(`{"source_id":"18","status":"CANCELED"}`).Notice != "", true)
	w.cardsAre("17", "ENDED 4100")

	w.writeOrder(`{"source_id":"17","status":"PAID"}`)
	same(t, "notice once the card is paid for again", rollBack(), "")
	w.settle()
	var reported int64
	for _, d := range w.eventsOf(wire.EventCanceledCardRefunded) {
		same(t, "the order that sold the card", d.OrderSourceID, "17")
		reported += d.Amount.Value
	}
	same(t, "refunds in events", reported, 4100)
}
