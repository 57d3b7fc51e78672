package test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it a customer's card stays charged for an order that the shop has cancelled, and nobody is told.
func TestACancelledOrderReportsThatACardStaysCharged(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	f := func(order, status string, notice bool) {
		t.Helper()
		got, err := w.changeOrder(order, `{"status":"`+status+`"}`)
		w.ok(err)
		if notice != (strings.Contains(got.Notice, "cancel_rolls_back") && strings.Contains(got.Notice, "/rollback")) || !notice && got.Notice != "" {
			t.Errorf("%s is %s: %q", order, status, got.Notice)
		}
	}
	paid := w.shop().Redeem("CARD", `,"order":{"source_id":"by-card","amount":300}`)
	w.shop().Redeem("TEN", `,"order":{"source_id":"discounted","amount":300}`)
	f("by-card", "PAID", false)
	f("by-card", "CANCELED", true)
	f("discounted", "CANCELED", false)
	_, err := w.orders.Rollback(t.Context(), w.c, paid.ID, new(wire.RollbackRequest))
	w.ok(err)
	f("by-card", "CANCELED", false)

	_, err = w.access.UpdateProject(t.Context(), w.c, &wire.ProjectUpdate{CancelRollsBack: wire.Some(true)})
	w.ok(err)
	w.shop().Redeem("CARD", `,"order":{"source_id":"given-back","amount":300}`)
	f("given-back", "CANCELED", false)
}

// Without it a shop writes another code into an order, gets 200, and believes that the order has it.
func TestAnOrderReportsThatItsCodesAreNotRecorded(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.shop().Create("HALF", `{"discount":{"type":"PERCENT","percent_off":50}}`)
	w.shop().Redeem("TEN", shopOrderFor("o-1", 5000))
	f := func(body string, notice bool) {
		t.Helper()
		got, err := w.changeOrder("o-1", body)
		if w.ok(err); got.TotalAmount != 4500 || got.Status != wire.OrderPaid || strings.Contains(got.Notice, "/changes") != notice {
			t.Errorf("%s: %s", body, jsonOf(t, got))
		}
	}
	const half = `{"redeemables":[{"object":"voucher","id":"HALF"}],"status":"PAID"}`
	f(half, true)
	f(`{"status":"PAID","redeemables":[]}`, true)
	f(`{"status":"PAID"}`, false)
	w.set(`{"evaluation":1}`)
	f(half, false)
}
