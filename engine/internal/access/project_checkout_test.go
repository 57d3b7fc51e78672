package access

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

func TestSessionTTLMaxIsBounded(t *testing.T) {
	w := newWorld(t, 1)
	w.setProject(`{"session_ttl_max":86400}`)

	for _, body := range []string{`{"session_ttl_max":86401}`, `{"session_ttl_max":0}`} {
		_, err := w.access.UpdateProject(w.Context(), w.Call, bootstraptest.Decode[wire.ProjectUpdate](t, body))
		w.Wants(err, wire.KeyInvalidPayload)
	}
}

const paidOrder = `,"order":{"source_id":"o","status":"PAID","amount":1000}`

func (w *world) isPaid(sourceID string) bool {
	order, err := w.OrderState.FindOrder(w.Context(), &w.Call, domain.ProjectOf(&w.Call, w.Core.Catalog.View()), sourceID)
	w.OK(err)

	return order.IsPaid()
}

func TestPublicKeyNeverMarksAnOrderAsPaid(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.Customer(`{"source_id":"ann"}`)

	p := w.page(`"redeem"`).as("ann")

	var out wire.RedeemResponse
	w.OK(p.access.PublicRedeem(t.Context(), p.call, p.who, bootstraptest.Request(t, "TEN", paidOrder), &out))

	if out.Paid || out.Order.Status != wire.OrderCreated || w.isPaid("o") {
		t.Error("a public key marked the order as paid")
	}
}

func TestPaymentSharesTheCommitOfItsRedemption(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)

	log := w.Core.Shards[0].Log
	before := log.Applied()
	w.Redeem("TEN", paidOrder)

	if entries := log.Applied() - before; entries != 1 || !w.isPaid("o") {
		t.Errorf("paid = %t after %d log entries, want true after 1", w.isPaid("o"), entries)
	}
}

func TestDeclinedPublicValidationHasATotal(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)

	p := w.page(`"reserve"`)

	for second, total := range map[string]int64{"TEN": 900, "OTHER": 1000} {
		req := bootstraptest.Request(t, "TYPO", `,"customer":"ann","order":{"amount":1000},"session":{"type":"LOCK"}`)
		req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: wire.ObjectVoucher, ID: second})

		var out wire.ValidationResponse
		w.OK(p.access.PublicValidate(t.Context(), p.call, p.who, req, &out))

		if out.Valid || out.Session != nil || out.Order == nil || out.Order.TotalAmount != total {
			t.Errorf("with %s: %s, want a decline with the total %d", second, out.AppendJSON(nil), total)
		}
	}
}
