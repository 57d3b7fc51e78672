package loyalty

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

const (
	tenPercent   = `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`
	shippingLine = `{"product_id":"` + discount.ShippingUnit + `","price":500}`
	potAndSofa   = `,"customer":"ann","order":{"source_id":"o","items":[{"product_id":"pot","price":1000},{"product_id":"sofa","price":9000}]}`
)

func itemsRule(kind, field, rate string) string {
	return fmt.Sprintf(`{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_ITEMS_%s","order_items":{%q:{%s}}}}`, kind, field, rate)
}

var pointsForPots = itemsRule("QUANTITY", "quantity", `"every":1,"points":500,"object":"product","id":"pot"`)

func (w *world) returnOne(redemption, product string) *wire.Return {
	w.Helper()
	out, err := w.Orders.Return(w.Context(), w.Call, redemption, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: product}}})
	w.OK(err)
	return out
}

func TestReturnReevaluatesEarningRules(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		returned string
		want     int64
	}{{"pot", 0}, {"sofa", 500}} {
		t.Run(fmt.Sprint(tc), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, 1)
			card := w.club(`[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`)
			rule := w.earningRules("club", "["+pointsForPots+"]")[0]
			w.Create("TEN", tenPercent)
			red := w.Redeem("TEN", potAndSofa)
			w.points(500)
			w.returnOne(red.ID, tc.returned)
			w.points(tc.want)
			w.OK(w.loyalty.DeleteEarningRule(t.Context(), w.Call, "club", rule.ID))
			w.sell("o", `,"status":"FULFILLED"`)
			w.points(tc.want)
			w.wantCard(card, tc.want, 0)
		})
	}
}

// After any returns, an order has the points that its remaining goods would earn.
func TestReturnLeavesThePointsOfTheKeptGoods(t *testing.T) {
	t.Parallel()
	r, w := suite.Rand(t), newWorld(t, 1)
	large, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](t,
		`{"rules":{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[10000]}}}}`))
	w.OK(err)
	card := w.club(`[` + pointsForPots + `,` + itemsRule("AMOUNT", "amount", `"every":700,"points":1`) + `,` +
		itemsRule("SUBTOTAL_AMOUNT", "subtotal_amount", `"every":100,"points":1`) + `,
		{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_TOTAL_AMOUNT","order":{"total_amount":{"every":300,"points":1}}}},
		{"loyalty":{"type":"FIXED","points":7}},{"loyalty":{"type":"FIXED","points":10000},"validation_rule_id":"` + large.ID + `"}]`)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS"},"redemption":{"quantity":null}}`)
	var run earningsRun
	for order := range int64(8) {
		units, prices := [2]int64{1 + r.Int64N(3), 1 + r.Int64N(3)}, [2]int64{1000 * (1 + r.Int64N(4)), 1000 * (1 + r.Int64N(6))}
		red := w.Redeem("TEN", fmt.Sprintf(`,"customer":"ann","order":{"source_id":"o%d","items":[
			{"product_id":"pot","quantity":%d,"price":%d},{"product_id":"sofa","quantity":%d,"price":%d},%s]}`,
			order, units[0], prices[0], units[1], prices[1], shippingLine))
		for units != [2]int64{} {
			if i := r.IntN(3); i == 2 {
				w.sell(fmt.Sprint("o", order), `,"status":"PAID"`)
			} else if units[i] > 0 {
				w.returnOne(red.ID, []string{"pot", "sofa"}[i])
				units[i]--
			}
			goods := units[0]*prices[0] + units[1]*prices[1]
			if goods > 0 && r.IntN(3) == 0 {
				continue
			}
			// Each earlier order keeps one point for the shipping in its total.
			want := order + 500*units[0] + goods/700 + goods*9/1000 + (goods*9/10+500)/300 + 7*min(goods, 1) + 10000*min((goods+500)/10000, 1)
			w.OK(w.loyalty.settleOrders(t.Context(), &run))
			if got, _ := w.valueOf(card); got != want {
				t.Fatalf("order %d keeps %v at %v: %d points, want %d", order, units, prices, got, want)
			}
		}
	}
}

func TestShippingEarnsItemPointsOnlyWhenNamed(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		target string
		want   int64
	}{{"", 10}, {`,"object":"product","id":"` + discount.ShippingUnit + `"`, 5}} {
		w := newWorld(t, 1)
		w.club("[" + itemsRule("AMOUNT", "amount", `"every":100,"points":1`+tc.target) + "]")
		w.sell("o", `,"status":"PAID","items":[{"product_id":"mug","price":1000},`+shippingLine+`]`)
		w.points(tc.want)
	}
}

func TestReplayedPaymentLeavesAReturnItsOnlyEntry(t *testing.T) {
	w := newWorld(t, 1)
	w.club("[" + itemsRule("QUANTITY", "quantity", `"every":1,"points":10`) + "]")
	w.Create(discountCode, tenPercent)

	sale := w.Redeem(discountCode, `,"customer":"ann","order":{"source_id":"o",
		"items":[{"product_id":"pot","price":9000,"quantity":1},{"product_id":"mug","price":1000,"quantity":1}]}`)
	w.PutOrder(`{"source_id":"o","status":"PAID"}`)

	g, payment := w.Core.Shards[0], new(journal.Record)
	if !g.State.Record(g.State.LastSeq(), payment) {
		t.Fatal("the payment has no record")
	}

	w.points(20)

	w.returnOne(sale.ID, "pot")
	w.OK(w.Customers.AwaitViews(t.Context()))

	before := g.State.LastSeq()

	w.OK(w.loyalty.settleOrder(t.Context(), &w.Call, g, payment))
	w.points(10)

	if entries := g.State.LastSeq() - before; entries != 1 {
		t.Errorf("entries after the return = %d, want 1", entries)
	}
}

func TestReturnedTaxLosesItsPoints(t *testing.T) {
	t.Parallel()

	const (
		ofAmount = `"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_AMOUNT","order":{"amount":{"every":100,"points":1}}}`
		ofTotal  = `"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_TOTAL_AMOUNT","order":{"total_amount":{"every":100,"points":1}}}`
		twoPots  = `,"customer":"ann","order":{"source_id":"o","amount":12000,
			"items":[{"product_id":"pot","price":5000,"quantity":2,"exclusive_tax_amount":2000}]}`
	)

	for name, tc := range map[string]struct {
		earning string
		earned  int64
	}{
		"amount":           {ofAmount, 120},
		"total":            {ofTotal, 110},
		"amount with rule": {ofAmount + `,"validation_rule_id":"RULE"`, 120},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			rule, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](t,
				`{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[1000]}}}}`))
			w.OK(err)

			w.club("[{" + strings.Replace(tc.earning, "RULE", rule.ID, 1) + "}]")
			w.Create("TEN", tenPercent)
			sale := w.Redeem("TEN", twoPots)
			w.points(tc.earned)

			w.returnOne(sale.ID, "pot")
			w.points(tc.earned / 2)

			w.returnOne(sale.ID, "pot")
			w.points(0)
		})
	}
}

func TestReturnOfAFreeUnitLeavesThePointsOfTheAmountPaid(t *testing.T) {
	const pot = `{"product_id":"pot","quantity":1,"price":5000}`

	for name, tc := range map[string]struct {
		lines        string
		refund, want int64
	}{
		"own line":    {pot, 0, 50},
		"shared line": {pot + `,{"source_id":"mug","quantity":2,"price":1000}`, 667, 63},
	} {
		for _, changed := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", changed=", changed), func(t *testing.T) {
				w := newWorld(t, 1)
				w.club(pointForEuroPaid)
				w.Product(`{"source_id":"mug","name":"Mug","price":1000}`)
				w.Create("MUG", `{"discount":{"type":"UNIT","unit_type":"mug","unit_off":1,"effect":"ADD_NEW_ITEMS"}}`)

				sale := w.Redeem("MUG", `,"customer":"ann","order":{"source_id":"o","items":[`+tc.lines+`]}`)
				w.sell("o", `,"status":"PAID"`)
				if changed {
					w.changeOrder("o", `{"order":{}}`)
				}
				w.settleAll()

				if refund := w.returnOne(sale.ID, "mug").Amount; refund != tc.refund {
					t.Errorf("refund = %d, want %d", refund, tc.refund)
				}
				w.points(tc.want)
			})
		}
	}
}

func TestGiftEarnsNoPointsBySubtotal(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1)
	w.club("[" + itemsRule("SUBTOTAL_AMOUNT", "subtotal_amount", `"every":100,"points":1`) + "]")
	w.Create("POT", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"pot","effect":"ADD_NEW_ITEMS"}}`)

	sale := w.Redeem("POT", potAndSofa)
	w.points(100)

	w.returnOne(sale.ID, "sofa")
	w.points(10)
}

// The rollback's entry includes the return before it, although the two records are in different slots.
func TestReplayedReturnKeepsALaterEntry(t *testing.T) {
	t.Parallel()

	for name, deletesRule := range map[string]bool{"same rule": false, "deleted rule": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			w := newWorld(t, 1)
			w.referral("")
			w.club(`[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`)
			rule := w.earningRules("club", pointForEuroPaid)[0]
			order := w.newReferredOrder("order-0")

			var earnings earningsRun
			for _, actions := range [][]string{{"card", "return", "pay", "grow", "return"}, {"undo-card"}} {
				for _, action := range actions {
					w.Advance(time.Minute)
					w.OK(orderActions[action](order))
				}

				w.runWorkers("e", &earnings)
			}

			if deletesRule {
				w.OK(w.loyalty.DeleteEarningRule(t.Context(), w.Call, "club", rule.ID))
			}
			w.settleAll()

			if got := order.earned().points; got != 20 {
				t.Errorf("points = %d, want 20", got)
			}
			if got := w.countEntries(order.name); got != 2 {
				t.Errorf("ledger entries = %d, want 2", got)
			}
		})
	}
}
