package loyalty

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func totalRule(points int) string {
	return fmt.Sprintf(`{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_TOTAL_AMOUNT",
		"order":{"total_amount":{"every":100,"points":%d}}}}`, points)
}

func TestReturnIgnoresPaymentsOfLaterRequests(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"first redemption", "second redemption", "exchanged"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, 1)
			w.club("[" + totalRule(1) + "]")
			w.Create("TEN", tenPercent)
			w.Create("GIFT", `{"type":"GIFT_VOUCHER","gift":{"amount":4500}}`)
			id := w.Redeem("TEN", potAndSofa).ID
			w.points(90)
			if name == "exchanged" {
				w.changeOrder("o", `{"order":{"items":[{"product_id":"sofa","price":9000},{"product_id":"pot","price":1000}]}}`)
			}
			second := w.Redeem("GIFT", `,"customer":"ann","order":{"source_id":"o"}`)
			if name == "second redemption" {
				id = second.ID
			}
			w.points(90)
			w.returnOne(id, "pot")
			w.points(81)
			w.returnOne(id, "sofa")
			w.points(0)
		})
	}
}

func TestChangeKeepsTheEarningTermsOfThePurchase(t *testing.T) {
	t.Parallel()
	update := func(w *world, id, body string) {
		_, err := w.loyalty.UpdateEarningRule(w.Context(), w.Call, "club", id, bootstraptest.Decode[wire.EarningRuleUpdate](w, body))
		w.OK(err)
	}
	for name, edit := range map[string]func(*world, []wire.EarningRule){
		"raised":  func(w *world, rules []wire.EarningRule) { update(w, rules[0].ID, totalRule(5)) },
		"lowered": func(w *world, rules []wire.EarningRule) { update(w, rules[0].ID, totalRule(1)) },
		"enabled": func(w *world, rules []wire.EarningRule) { update(w, rules[1].ID, `{"active":true}`) },
		"added":   func(w *world, _ []wire.EarningRule) { w.earningRules("club", pointForEuro) },
	} {
		for _, paid := range []bool{false, true} {
			t.Run(fmt.Sprint(name, " paid=", paid), func(t *testing.T) {
				t.Parallel()
				w := newWorld(t, 1)
				card := w.club(`[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`)
				rules := w.earningRules("club", "["+totalRule(2)+`,{"active":false,"loyalty":{"type":"FIXED","points":7}}]`)
				w.Create("TEN", tenPercent)
				red := w.Redeem("TEN", potAndSofa)
				if paid {
					w.sell("o", `,"status":"PAID"`)
				}
				var run earningsRun
				want := func(points int64) {
					t.Helper()
					w.OK(w.loyalty.settleOrders(t.Context(), &run))
					w.wantCard(card, points, 0)
				}
				want(180)
				w.Advance(time.Second)
				edit(w, rules)
				for _, step := range []struct{ price, points int64 }{{9000, 180}, {19000, 360}, {4000, 90}} {
					w.changeOrder("o", fmt.Sprintf(`{"order":{"items":[{"product_id":"pot","price":1000},{"product_id":"bed","price":%d}]}}`, step.price))
					want(step.points)
				}
				w.returnOne(red.ID, "pot")
				want(72)
				w.points(72)
			})
		}
	}
}
