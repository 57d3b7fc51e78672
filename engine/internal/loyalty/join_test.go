package loyalty

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) updateClub(body string) *wire.Campaign {
	w.Helper()
	out, err := w.loyalty.UpdateLoyaltyProgram(w.Context(), w.Call, "club", bootstraptest.Decode[wire.CampaignUpdate](w, body))
	w.OK(err)
	return out
}

// members settles every order twice, and counts the cards of the club.
func (w *world) members(want int64) {
	w.Helper()
	for range 2 {
		w.OK(w.loyalty.settleOrders(w.Context(), new(earningsRun)))
	}
	w.OK(w.Customers.AwaitViews(w.Context()))
	list, err := w.loyalty.Members(w.Context(), w.Call, "club", queries.VoucherQuery{})
	if w.OK(err); list.Total != want {
		w.Fatalf("%d members, want %d", list.Total, want)
	}
}

// Without it the first order of a customer earns nothing, or each order gives her another card.
func TestAutoJoinOnEarning(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"club","type":"AUTO_UPDATE","auto_join":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":5}}}`)
	w.earningRules("club", pointForEuro)
	w.sell("small", `,"status":"PAID","amount":99`)
	w.members(0)
	w.sell("o-1", `,"status":"PAID","amount":2000`)
	w.sell("o-2", `,"status":"PAID","amount":3000`)
	w.Advance(time.Minute) // the worker is late, so the card is younger than the orders
	w.points(55)
	w.reopen()
	w.points(55)
	w.members(1)

	if got := w.updateClub(`{"auto_join":false,"loyalty_card":{"points":7}}`); got.AutoJoin || got.Voucher.LoyaltyCard.Points.Value != 7 {
		t.Errorf("after the update: %+v", got)
	}
	w.PutOrder(`{"source_id":"o-3","customer":{"source_id":"bob"},"status":"PAID","amount":3000}`)
	w.members(1)

	_, err := w.Campaigns.CreateCampaign(w.Context(), w.Call, bootstraptest.Decode[wire.CampaignCreate](w, `{"name":"x","auto_join":true,"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1}}}`))
	w.Wants(err, wire.KeyNotSupported)
}

// Without it a program that has run out of cards holds up the points of all others.
func TestProgramWithoutCardsDoesNotBlock(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"full","auto_join":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)
	w.earningRules("full", pointForEuro)
	w.club(pointForEuro)
	w.sell("o-1", `,"status":"PAID","amount":2000`)
	w.points(20)
}

func (w *world) estimate(body string) *wire.PointsEstimate {
	w.Helper()
	out, err := w.loyalty.EstimatePoints(w.Context(), w.Call, "club", bootstraptest.Decode[wire.PointsEstimateRequest](w, body))
	w.OK(err)
	return out
}

// Without it a shop promises other points than the order then earns.
func TestAnEstimateIsWhatTheOrderEarns(t *testing.T) {
	w := newWorld(t, 1)
	w.Product(`{"source_id":"pot","price":1900}`)
	large, err := w.Campaigns.CreateValidationRule(w.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w,
		`{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[3000]}}}}`))
	w.OK(err)
	w.club(pointForEuro)
	w.earningRules("club", `[{"validation_rule_id":"`+large.ID+`","loyalty":{"type":"FIXED","points":"100"}},
		{"event":"review","loyalty":{"type":"FIXED","points":1000}},{"active":false,"loyalty":{"type":"FIXED","points":1000}}]`)
	f := func(customer, order string, points int64, member bool) {
		t.Helper()
		if got := w.estimate(`{"customer":` + customer + `,"order":` + order + `}`); got.Points != points || got.Member != member {
			t.Errorf("%s: %+v, want %d points", order, got, points)
		}
	}
	const pots = `"items":[{"source_id":"pot","related_object":"product","quantity":2}]`
	f(`"ann"`, `{"amount":3000}`, 30, true)
	f(`"ann"`, `{`+pots+`}`, 138, true)
	f(`"stranger"`, `{`+pots+`}`, 138, false)
	w.sell("o-1", `,`+pots)
	f(`null`, `{"source_id":"o-1"}`, 138, true)
	w.points(0)
	w.sell("o-1", `,"status":"PAID"`)
	w.points(138)
	_, err = w.loyalty.EstimatePoints(w.Context(), w.Call, "club", new(wire.PointsEstimateRequest))
	w.Wants(err, wire.KeyMissingOrder)
}
