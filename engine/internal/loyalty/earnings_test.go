package loyalty

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// Without it points of an order stay when its goods come back, or depend on where the worker was when the
// directory was closed.
func TestPointsFollowAnOrderAcrossARestart(t *testing.T) {
	w := bootstraptest.New(t, 1)
	begin := func(works bool) *Loyalty {
		part := New(w.Base, publications.New(w.Base))
		if works {
			w.Lead(part.Lead())
		}
		return part
	}
	part := begin(false)
	w.Campaign(`{"name":"club","type":"AUTO_UPDATE","join_once":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)
	_, err := part.CreateEarningRules(t.Context(), w.Call, "club", *bootstraptest.Decode[[]wire.EarningRuleCreate](t,
		`[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_AMOUNT","order":{"amount":{"every":100,"points":1}}}}]`))
	w.OK(err)
	card, err := part.AddMember(t.Context(), w.Call, "club", bootstraptest.Decode[wire.PublicationCreate](t, `{"customer":{"source_id":"ann"}}`))
	w.OK(err)
	w.Advance(time.Second) // rules are for orders after them

	w.Create("MUG", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1000},"redemption":{"quantity":null}}`)
	sold := w.Redeem("MUG", `,"customer":{"source_id":"ann"},"order":{"source_id":"o-1","amount":10000,"status":"PAID"}`)
	w.Close()
	w.Open()
	begin(true)
	points := func(want int64) {
		t.Helper()
		await.Until(t, fmt.Sprint(want, " points"), func() bool {
			now, err := w.Vouchers.Voucher(context.Background(), w.Call, card.Code)
			w.OK(err)
			return now.LoyaltyCard.Balance.Value == want
		})
	}
	points(100) // what she bought, without the discount
	_, err = w.Orders.Rollbacks(t.Context(), w.Call, sold.ID, &wire.RollbackRequest{Reason: "sent back"})
	w.OK(err)
	points(0)
}
