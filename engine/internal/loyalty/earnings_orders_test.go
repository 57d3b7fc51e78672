package loyalty

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// club makes a program in which Ann has a card, with earning rules.
func (w *world) club(rules string) (card string) {
	w.Helper()
	w.Campaign(`{"name":"club","type":"AUTO_UPDATE","join_once":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)
	w.earningRules("club", rules)
	return w.publish(`{"customer":{"source_id":"ann"},"campaign":"club"}`).Voucher.Code
}

func (w *world) earningRules(program, rules string) []wire.EarningRule {
	w.Helper()
	w.Advance(time.Millisecond) // what was paid in the same millisecond would earn by them
	made, err := w.loyalty.CreateEarningRules(w.Context(), w.Call, program, *bootstraptest.Decode[[]wire.EarningRuleCreate](w, rules))
	w.OK(err)
	return made
}

// points settles every order from the beginning, as after a crash, and compares Ann's card.
func (w *world) points(want int64) {
	w.Helper()
	for range 2 {
		var run earningsRun
		w.OK(w.loyalty.settleOrders(w.Context(), &run))
	}
	w.OK(w.Customers.AwaitViews(w.Context()))
	held, err := w.publications.Redeemables(w.Context(), w.Call, "ann", queries.WalletQuery{Campaign: "club"})
	w.OK(err)
	if got := held.Data[0].Redeemable.Voucher.LoyaltyCard.Balance.Value; got != want {
		ledger, err := w.Vouchers.Transactions(w.Context(), w.Call, held.Data[0].RedeemableID, queries.Page{Limit: 100})
		w.OK(err)
		for _, t := range ledger.Data {
			w.Log(t.Type, t.Details.Balance.Amount, t.Reason, t.Details.Order)
		}
		w.Fatalf("Ann has %d points, want %d", got, want)
	}
}

func (w *world) sell(id, more string) {
	w.Helper()
	w.PutOrder(`{"source_id":"` + id + `","customer":{"source_id":"ann"}` + more + `}`)
}

const pointForEuro = `[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_AMOUNT","order":{"amount":{"every":100,"points":1}}}}]`

// Without it an order earns twice when it is sent again, keeps what it has not earned, or a card
// loses points that it never got.
func TestPointsFollowTheOrder(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.club(pointForEuro)
		w.sell("o-1", `,"amount":5099`)
		w.points(0)
		w.sell("o-1", `,"status":"PAID"`)
		w.points(50)
		w.sell("o-1", `,"status":"PAID","metadata":{"a":1}`)
		w.sell("o-1", `,"status":"FULFILLED"`)
		w.points(50)
		w.sell("o-1", `,"amount":9000`) // an order change
		w.points(90)
		w.sell("o-1", `,"amount":2549`) // half of it came back
		w.points(25)
		w.sell("o-1", `,"status":"CANCELED"`)
		w.points(0)
		w.sell("o-1", `,"status":"PAID","amount":5099`)
		w.points(50)
		w.reopen()
		w.sell("o-2", `,"status":"PAID","amount":1000`)
		w.points(60)
		w.PutOrder(`{"source_id":"o-3","amount":5000,"status":"PAID"}`) // nobody's
		w.points(60)
		_, err := w.Customers.SetEarlierOrders(t.Context(), w.Call, "ann", &wire.EarlierOrders{Count: 12, Amount: 48000})
		w.OK(err)
		w.points(60)
	})
}

// Without it points stay with a customer who gave the order back, or go when only a code does.
func TestPointsOfRedeemedOrders(t *testing.T) {
	w := newWorld(t, 1)
	w.club(pointForEuro)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	const order = `,"customer":{"source_id":"ann"},"order":{%s"items":[{"product_id":"mug","quantity":4,"price":1000}]}`
	for i, number := range []string{"", `"source_id":"o-1",`} {
		red := w.Redeem("TEN", fmt.Sprintf(order, number))
		w.points(40)
		_, err := w.Orders.Return(t.Context(), w.Call, red.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "mug"}}})
		w.OK(err)
		w.points(30)
		if i == 1 { // what the shop writes down counts from now on
			w.sell("o-1", `,"status":"PAID"`)
			_, err = w.Orders.Rollback(t.Context(), w.Call, red.ID, &wire.RollbackRequest{})
			w.OK(err)
			w.points(30)
			continue
		}
		_, err = w.Orders.Rollback(t.Context(), w.Call, red.ID, &wire.RollbackRequest{})
		w.OK(err)
		w.points(0)
	}
}

// Without it a card falls below zero, spent points are forgotten, or an application that
// takes points back itself takes them twice.
func TestSpentPointsAreTakenFromLaterOnes(t *testing.T) {
	w := newWorld(t, 1)
	card := w.club(pointForEuro)
	w.sell("o-1", `,"status":"PAID","amount":10000`)
	w.points(100)
	w.Redeem(card, `,"customer":{"source_id":"ann"},"reward":{"points":70}`)
	w.sell("o-1", `,"status":"CANCELED"`)
	w.points(0)
	w.sell("o-2", `,"status":"PAID","amount":5000`)
	w.sell("o-1", `,"metadata":{"late":true}`)
	w.points(0)
	w.wantCard(card, 0, 20)
	w.sell("o-1", `,"status":"PAID"`) // she has spent 70 of its 100 already
	w.points(80)

	w.sell("o-3", `,"status":"PAID","amount":2000`)
	w.points(100)
	_, err := w.loyalty.ChangePoints(t.Context(), w.Call, "", card, &wire.PointsChange{Points: wire.Some[int64](-20), Reason: "o-3 came back"})
	w.OK(err)
	w.sell("o-3", `,"status":"CANCELED"`)
	w.points(80)
	w.sell("o-4", `,"status":"PAID","amount":2000`)
	w.points(100)
	w.sell("o-4", `,"status":"CANCELED"`)
	w.points(80)
}

// Without it a rule gives points for the wrong goods, amounts or orders, or for orders of before.
func TestEarningRuleBasis(t *testing.T) {
	w := newWorld(t, 1)
	w.sell("before", `,"status":"PAID","amount":10000`)
	w.club(`[{"loyalty":{"type":"FIXED","points":1000000},"active":false}]`)
	w.sell("before", `,"metadata":{"a":1}`)
	_, err := w.Campaigns.PutProduct(t.Context(), w.Call, "", bootstraptest.Decode[wire.ProductPut](t, `{"source_id":"mug","name":"Mug"}`))
	w.OK(err)
	rule, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](t, `{"rules":{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[5000]}}}}`))
	w.OK(err)
	total := int64(0)
	f := func(rule string, want int64) {
		t.Helper()
		made := w.earningRules("club", `[`+rule+`]`)
		total += want
		w.sell(fmt.Sprint("o-", total, want), `,"status":"PAID","discount_amount":1000,"metadata":{"bottles":7.9},"items":[{"source_id":"mug","quantity":3,"price":1000},{"product_id":"tea","quantity":2,"price":500}]`)
		w.points(total)
		w.OK(w.loyalty.DeleteEarningRule(t.Context(), w.Call, "club", made[0].ID))
	}
	proportional := func(kind, of, rate string) string {
		return fmt.Sprintf(`{"loyalty":{"type":"PROPORTIONAL","calculation_type":%q,%s:{%s}}}`, kind, of, rate)
	}
	f(`{"loyalty":{"type":"FIXED","points":5}}`, 5)
	f(proportional("ORDER_AMOUNT", `"order":{"amount"`, `"every":1000,"points":3}`), 12)
	f(proportional("ORDER_TOTAL_AMOUNT", `"order":{"total_amount"`, `"every":1000,"points":3}`), 9)
	f(proportional("ORDER_METADATA", `"order":{"metadata"`, `"every":2,"points":1,"property":"bottles"}`), 3)
	f(proportional("ORDER_ITEMS_QUANTITY", `"order_items":{"quantity"`, `"every":1,"points":2,"object":"product","id":"mug"}`), 6)
	f(proportional("ORDER_ITEMS_AMOUNT", `"order_items":{"amount"`, `"every":100,"points":1,"applicable_to":[{"object":"product","id":"tea"}]}`), 10)
	f(proportional("ORDER_ITEMS_SUBTOTAL_AMOUNT", `"order_items":{"subtotal_amount"`, `"every":1000,"points":1}`), 4)
	f(`{"loyalty":{"type":"FIXED","points":5},"validation_rule_id":"`+rule.ID+`"}`, 0)
	f(`{"loyalty":{"type":"FIXED","points":5},"expiration_date":"2020-01-01"}`, 0)

	bad := func(rule, field string) {
		t.Helper()
		_, err := w.loyalty.CreateEarningRules(t.Context(), w.Call, "club", *bootstraptest.Decode[[]wire.EarningRuleCreate](t, `[`+rule+`]`))
		if w.Wants(err, wire.KeyInvalidPayload); err.(*wire.Error).Field != field {
			t.Errorf("%s: %v", rule, err)
		}
	}
	bad(`{}`, "[0].loyalty.type")
	bad(`{"loyalty":{"type":"FIXED","points":0}}`, "[0].loyalty.points")
	bad(`{"loyalty":{"type":"PROPORTIONAL"}}`, "[0].loyalty.calculation_type")
	bad(proportional("ORDER_AMOUNT", `"order":{"total_amount"`, `"every":1000,"points":3}`), "[0].loyalty.order.amount")
	bad(proportional("ORDER_METADATA", `"order":{"metadata"`, `"every":2,"points":1}`), "[0].loyalty.order.metadata.property")
}

// Without it who sends back a free gift loses the points of its price, which she never had.
func TestReturnedFreeGiftCostsNoPoints(t *testing.T) {
	w := newWorld(t, 1)
	w.club(pointForEuro)
	w.Create("MUG", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}}`)
	red := w.Redeem("MUG", `,"customer":{"source_id":"ann"},"order":{"items":[{"product_id":"mug","quantity":4,"price":1000}]}`)
	for _, want := range []int64{40, 30} {
		_, err := w.Orders.Return(t.Context(), w.Call, red.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: wire.Some[int64](0)}}})
		w.OK(err)
		w.points(want)
	}
}

// Without it who reserves her points, and cancels the order that has earned them, keeps them.
func TestReservedPointsAreReversedWithOrder(t *testing.T) {
	w := newWorld(t, 1)
	card := w.club(pointForEuro)
	w.sell("o-1", `,"status":"PAID","amount":10000`)
	w.points(100)
	var req wire.RedeemRequest
	w.OK(req.Decode([]byte(`{"redeemables":[{"object":"voucher","id":"` + card + `","reward":{"points":100}}],"customer":{"source_id":"ann"},"session":{"type":"LOCK"}}`)))
	var out wire.ValidationResponse
	if w.OK(w.Redemption.Validate(t.Context(), w.Call, &req, &out)); w.Voucher(card).LoyaltyCard.LockedBalance.Value != 100 {
		t.Fatalf("nothing is reserved: %+v", out)
	}
	w.sell("o-1", `,"status":"CANCELED"`)
	w.points(0)
}
