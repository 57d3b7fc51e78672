package loyalty

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) changeOrder(ref, body string) *wire.RedeemResponse {
	w.Helper()
	req, out := new(wire.OrderChange), new(wire.RedeemResponse)
	w.OK(wire.Decode([]byte(body), req))
	w.OK(w.Changes.ChangeOrder(w.Context(), w.Call, ref, req, out))
	return out
}

// Without this the points of a customer would be those of an order that is not so any more.
func TestPointsFollowAnOrderThatIsChanged(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.club(pointForEuro)
	const order = `,"customer":{"source_id":"ann"},"order":{"source_id":"25","amount":%d}`
	first := w.Redeem("TEN", fmt.Sprintf(order, 90000))
	w.points(900)
	w.rollBack(first.ID)
	w.points(0)
	w.Redeem("TEN", fmt.Sprintf(order, 100))
	w.points(1)
	change := func(body string, due, points int64) {
		t.Helper()
		if out := w.changeOrder("25", body); out.DifferenceDue.Value != due {
			t.Errorf("%s: %d is due, want %d", body, out.DifferenceDue.Value, due)
		}
		w.points(points)
	}
	change(`{"order":{"amount":9000}}`, 8010, 90)
	change(`{"order":{"amount":5000}}`, -3600, 50)
	w.sell("25", `,"status":"PAID"`)
	w.points(50)
	change(`{"order":{"amount":7000}}`, 1800, 70)
	change(`{"redeemables":[]}`, 700, 70)
}

// Without this whoever brought a customer would be rewarded again with each change of her order, and keep what she has spent of it.
func TestAReferralIsRewardedOnceForAnOrderThatIsChanged(t *testing.T) {
	w := newWorld(t, 1)
	code := w.referral("")
	first := w.Redeem(code, `,"customer":{"source_id":"bob"},"order":{"source_id":"o-1","amount":4000}`)
	w.rewards("bob", "[ACTIVE]", 500)
	for _, amount := range []int{5000, 3000} {
		w.changeOrder("o-1", fmt.Sprintf(`{"order":{"amount":%d}}`, amount))
		w.rewards("bob", "[ACTIVE]", 500)
	}
	w.rollBack(first.ID)
	w.rewards("bob", "[DISABLED]", 100)
}

// Without this goods that came back before a change are taken from the points of what the customer has bought by it.
func TestChangedOrderPointsIgnoreEarlierReturns(t *testing.T) {
	for _, status := range []string{"", "PAID"} {
		t.Run("status "+status, func(t *testing.T) {
			w := newWorld(t, 1)
			w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
			w.club(pointForEuro)
			const item = `{"product_id":%q,"price":%d}`
			jacket, jeans := fmt.Sprintf(item, "jacket", 10000), fmt.Sprintf(item, "jeans", 6000)
			shirt, polo := fmt.Sprintf(item, "shirt", 4000), fmt.Sprintf(item, "polo", 5000)
			first := w.Redeem("TEN", `,"customer":{"source_id":"ann"},"order":{"source_id":"o-1","items":[`+jacket+","+jeans+","+shirt+`]}`)
			if status != "" {
				w.sell("o-1", `,"status":"`+status+`"`)
			}
			w.points(200)
			back := func(product string, points int64) {
				t.Helper()
				_, err := w.Orders.Return(t.Context(), w.Call, first.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: product}}})
				w.OK(err)
				w.points(points)
			}
			back("shirt", 160)
			w.changeOrder("o-1", `{"order":{"items":[`+jacket+","+jeans+","+polo+`]}}`)
			w.points(210)
			back("jacket", 110)
		})
	}
}

// Without this an order that earns by what is paid keeps its points when a change gives it other codes.
func TestPointsFollowAChangeOfCodes(t *testing.T) {
	w := newWorld(t, 1)
	w.club(`[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_TOTAL_AMOUNT","order":{"total_amount":{"every":100,"points":1}}}}]`)
	w.Create("P10", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.Create("P50", `{"discount":{"type":"PERCENT","percent_off":50}}`)
	w.Redeem("P10", `,"customer":{"source_id":"ann"},"order":{"source_id":"o-1","amount":10000}`)
	w.sell("o-1", `,"status":"PAID"`)
	w.points(90)
	for _, step := range []struct {
		code string
		want int64
	}{{"P50", 50}, {"P10", 90}} {
		change := bootstraptest.Decode[wire.OrderChange](t, `{"redeemables":[{"object":"voucher","id":"`+step.code+`"}]}`)
		w.OK(w.Changes.ChangeOrder(t.Context(), w.Call, "o-1", change, new(wire.RedeemResponse)))
		w.points(step.want)
	}
}

func TestChangeBelowTheMinimumProratesTheFriendsCredit(t *testing.T) {
	w := newWorld(t, 1)
	code := w.referral("")

	minimum, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](t,
		`{"rules":{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[3000]}}}}`))
	w.OK(err)
	_, err = w.Campaigns.UpdateCampaign(t.Context(), w.Call, "Friends", bootstraptest.Decode[wire.CampaignUpdate](t, `{"validation_rules":["`+minimum.ID+`"]}`))
	w.OK(err)

	w.Redeem(code, `,"customer":"bob","order":{"source_id":"o","amount":4000}`)
	w.rewards("bob", "[ACTIVE]", initialWalletValue+400)

	w.changeOrder("o", `{"order":{"amount":1000}}`)
	w.rewards("bob", "[ACTIVE]", initialWalletValue+100)

	w.changeOrder("o", `{"order":{"amount":3000}}`)
	w.rewards("bob", "[ACTIVE]", initialWalletValue+400)
}
