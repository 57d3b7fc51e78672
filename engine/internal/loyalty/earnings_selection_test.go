package loyalty

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestCartWithoutOfferEarnsPoints(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"club","type":"AUTO_UPDATE","join_once":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)

	_, err := w.loyalty.CreateEarningRules(t.Context(), w.Call, "club", *bootstraptest.Decode[[]wire.EarningRuleCreate](t,
		`[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_AMOUNT","order":{"amount":{"every":100,"points":1}}}}]`))
	w.OK(err)

	card, err := w.loyalty.AddMember(t.Context(), w.Call, "club", bootstraptest.Decode[wire.PublicationCreate](t, `{"customer":{"source_id":"ann"}}`))
	w.OK(err)
	w.Advance(time.Second) // rules apply to later orders

	var run earningsRun
	wantPoints := func(want int64) {
		t.Helper()
		w.OK(w.loyalty.settleOrders(t.Context(), &run))

		if got := w.Voucher(card.Code).LoyaltyCard.Balance.Value; got != want {
			t.Errorf("points = %d, want %d", got, want)
		}
	}
	hats := func(n int) string {
		return fmt.Sprintf(`"order":{"source_id":"o","items":[{"source_id":"hat","price":5000,"quantity":%d}]}`, n)
	}

	var req wire.RedeemRequest
	var sale wire.RedeemResponse
	w.OK(req.Decode([]byte(`{"options":{"automatic_promotions":true},"customer":{"source_id":"ann"},` + hats(2) + `}`)))
	w.OK(w.Redemption.Redeem(t.Context(), w.Call, &req, &sale))
	wantPoints(100)

	w.OK(w.Changes.ChangeOrder(t.Context(), w.Call, "o", bootstraptest.Decode[wire.OrderChange](t, "{"+hats(4)+"}"), new(wire.RedeemResponse)))
	wantPoints(200)

	_, err = w.Orders.Return(t.Context(), w.Call, sale.Parent.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: "hat"}}})
	w.OK(err)
	wantPoints(150)

	_, err = w.Orders.Rollback(t.Context(), w.Call, sale.Parent.ID, new(wire.RollbackRequest))
	w.OK(err)
	wantPoints(0)
}

func TestPointsFollowTheRefundsOfARecordedOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"club","type":"AUTO_UPDATE","join_once":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)

	_, err := w.loyalty.CreateEarningRules(t.Context(), w.Call, "club", *bootstraptest.Decode[[]wire.EarningRuleCreate](t,
		`[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_TOTAL_AMOUNT","order":{"total_amount":{"every":100,"points":1}}}}]`))
	w.OK(err)

	card, err := w.loyalty.AddMember(t.Context(), w.Call, "club", bootstraptest.Decode[wire.PublicationCreate](t, `{"customer":{"source_id":"ann"}}`))
	w.OK(err)
	w.Advance(time.Second) // rules apply to later orders

	var run earningsRun

	wantPoints := func(want int64) {
		t.Helper()
		w.OK(w.loyalty.settleOrders(t.Context(), &run))

		if got := w.Voucher(card.Code).LoyaltyCard.Balance.Value; got != want {
			t.Errorf("points = %d, want %d", got, want)
		}
	}
	returnHat := func() {
		_, err := w.Orders.ReturnFromOrder(t.Context(), w.Call, "o", &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: "hat"}}})
		w.OK(err)
	}

	w.PutOrder(`{"source_id":"o","status":"PAID","discount_amount":1500,"customer":{"source_id":"ann"},"items":[{"source_id":"hat","price":5000,"quantity":3}]}`)
	wantPoints(135)

	returnHat()
	wantPoints(90)

	oneHat := bootstraptest.Decode[wire.OrderChange](t, `{"order":{"items":[{"source_id":"hat","price":5000}]}}`)
	w.OK(w.Changes.ChangeOrder(t.Context(), w.Call, "o", oneHat, new(wire.RedeemResponse)))
	wantPoints(45)

	returnHat()
	wantPoints(0)
}
