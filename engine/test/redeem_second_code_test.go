package test

import (
	"fmt"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// Without this two codes for 60 % that come by two requests leave nothing of an order: the second takes from what the
// first has taken already.
func TestCodesByTwoRequestsAreComputedAsByOne(t *testing.T) {
	w := newWorld(t, 1)
	w.set(`{"not_goods":{"shipping":["DHL"]}}`)
	specs := map[string]string{
		"SIXTY": `{"type":"PERCENT","percent_off":60}`, "CAPPED": `{"type":"PERCENT","percent_off":50,"amount_limit":3000}`,
		"OFF7": `{"type":"AMOUNT","amount_off":700}`, "FIXED": `{"type":"FIXED","fixed_amount":5000}`,
		"HALFA": `{"type":"PERCENT","percent_off":50,"applicable_to":[{"source_id":"a"}]}`,
		"THIRD": `{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1,"buy":{"quantity":3}}`,
		"FREEB": `{"type":"UNIT","unit_off":1,"unit_type":"b","effect":"ADD_MISSING_ITEMS"}`,
		"SHIP":  `{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"}`,
	}
	orders := []string{
		`"amount":10000`,
		`"items":[{"product_id":"a","quantity":2,"price":3333},{"product_id":"b","quantity":1,"price":1999},{"product_id":"DHL","price":490}]`,
		`"amount":12001,"items":[{"product_id":"a","quantity":1,"price":7001},{"product_id":"b","quantity":3,"price":1500}]`,
	}
	n, compared := 0, 0
	for first, one := range specs {
		for second, two := range specs {
			if first == second {
				continue
			}
			for i, order := range orders {
				n++
				a, b := fmt.Sprint(first, n), fmt.Sprint(second, n)
				w.shop().Create(a, `{"discount":`+one+`,"redemption":{"quantity":null}}`)
				w.shop().Create(b, `{"discount":`+two+`,"redemption":{"quantity":null}}`)
				number := func(of string) string { return fmt.Sprintf(`,"order":{"source_id":"%s-%d",%s}`, of, n, order) }
				var whole wire.RedeemResponse
				err := w.Redeem(t.Context(), w.shop().Keyed(fmt.Sprint("whole", n)), w.stackRequest(a+" "+b, number("whole")), &whole)
				if err != nil || len(whole.Redemptions) != 2 {
					continue // they do not go together
				}
				compared++
				_, err = w.shop().Try(fmt.Sprint("first", n), a, number("apart"))
				w.ok(err)
				for way, left := range w.everyWay(b, number("apart")) {
					if want := fmt.Sprint(whole.Order.TotalAmount); left != want {
						t.Errorf("%s, then %s on %d: %s leaves %s, together %s", first, second, i, way, left, want)
					}
				}
				shown, err := w.orders.Order(t.Context(), w.c, fmt.Sprint("apart-", n))
				if w.ok(err); shown.TotalAmount != whole.Order.TotalAmount {
					t.Errorf("%s, then %s on %d: the order shows %d, together %d", first, second, i, shown.TotalAmount, whole.Order.TotalAmount)
				}
			}
		}
	}
	if compared < 100 {
		t.Errorf("only %d orders were compared", compared)
	}
}

// Without this a shop that asks what a customer may use on an order with a code gets no answer, or one for the whole order.
func TestOffersForAnOrderWithACode(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("SIXTY", `{"discount":{"type":"PERCENT","percent_off":60},"redemption":{"quantity":null}}`)
	w.shop().TenPercent("ten", `,"type":"AUTO_UPDATE"`, "")
	_, err := w.shop().Try("1", "SIXTY", shopOrderFor("o-1", 10000))
	w.ok(err)
	got := w.qualify(`{"customer":{"source_id":"ann"}` + shopOrderFor("o-1", 10000) + `}`)
	if len(got.Redeemables.Data) != 1 || got.Redeemables.Data[0].Order.TotalAmount != 3600 || got.Order.TotalAmount != 4000 {
		t.Errorf("%s", got.AppendJSON(nil))
	}
}

// Without this a code that comes after a gift card has paid takes money off that nobody owes any more, or the answer asks
// for it once more.
func TestACodeAfterACardHasPaid(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	f := func(number string, paid, applied, left int64) {
		t.Helper()
		w.shop().Create("CARD-"+number, fmt.Sprintf(`{"type":"GIFT_VOUCHER","gift":{"amount":%d}}`, paid))
		_, err := w.shop().Try("card"+number, "CARD-"+number, shopOrderFor(number, 10000))
		w.ok(err)
		r, err := w.shop().Try("ten"+number, "TEN", shopOrderFor(number, 10000))
		if applied == 0 {
			w.wants(err, wire.KeyNoEffect)
			return
		}
		if w.ok(err); r.Order.TotalAppliedDiscountAmount != applied || r.Order.TotalAmount != left {
			t.Errorf("after %d were paid: %d off, %d left; want %d and %d", paid, r.Order.TotalAppliedDiscountAmount, r.Order.TotalAmount, applied, left)
		}
	}
	f("half", 5000, 1000, 4000)
	f("nearly", 9500, 500, 0)
	f("whole", 10000, 0, 0)
}

// Without this what was given back of the first code would still lower what the second is computed from.
func TestASecondCodeAfterTheFirstWasRolledBack(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("A", `{"discount":{"type":"PERCENT","percent_off":60},"redemption":{"quantity":null}}`)
	w.shop().Create("B", `{"discount":{"type":"PERCENT","percent_off":60},"redemption":{"quantity":null}}`)
	const order = `,"order":{"source_id":"o-1","items":[{"product_id":"mug","quantity":4,"price":2500}]}`
	left := func(key, code string, want int64) *wire.Redemption {
		t.Helper()
		r, err := w.shop().Try(key, code, order)
		if w.ok(err); r.Order.TotalAmount != want {
			t.Fatalf("%s leaves %d, want %d", code, r.Order.TotalAmount, want)
		}
		return r
	}
	first := left("1", "A", 4000)
	second := left("2", "B", 1600)
	left("3", "B", 1600) // it is the same redemption
	w.rollBack(first.ID)
	left("4", "A", 10000-2400-4560)
	w.rollBack(second.ID)
	back, err := w.orders.Return(t.Context(), w.c, second.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "mug"}}})
	if err == nil {
		t.Errorf("goods came back for a redemption that was rolled back: %+v", back)
	}
}

// Without this goods that came back count as what the shop says that the first code has left, and the second takes off
// more than it should.
func TestASecondCodeAfterItemsWereReturned(t *testing.T) {
	w := newWorld(t, 1)
	for _, code := range []string{"A", "B"} {
		w.shop().Create(code, `{"discount":{"type":"PERCENT","percent_off":60},"redemption":{"quantity":null}}`)
	}
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":100000}}`)
	order := func(number string, mugs int) string {
		return fmt.Sprintf(`,"order":{"source_id":%q,"items":[{"product_id":"mug","quantity":%d,"price":2500}]}`, number, mugs)
	}
	for code, left := range map[string]int64{"B": 1200, "CARD": 0} {
		first, err := w.shop().Try("1"+code, "A", order(code, 4))
		w.ok(err)
		_, err = w.orders.Return(t.Context(), w.c, first.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "mug"}}})
		w.ok(err)
		r, err := w.shop().Try("2"+code, code, order(code, 3))
		if w.ok(err); r.Order.TotalAmount != left || r.Order.TotalAppliedDiscountAmount != 3000-left {
			t.Errorf("%s takes %d and leaves %d, want %d and %d", code, r.Order.TotalAppliedDiscountAmount, r.Order.TotalAmount, 3000-left, left)
		}
	}
}

// Without this all goods that come back would refund more or less than was paid behind both codes.
func TestItemsAreReturnedBehindTwoRequests(t *testing.T) {
	w := newWorld(t, 1)
	for _, policy := range []string{wire.PolicyKeep, wire.PolicyRecompute} {
		w.shop().Create("A"+policy, `{"discount":{"type":"PERCENT","percent_off":60},"redemption":{"quantity":null}}`)
		w.shop().Create("B"+policy, `{"discount":{"type":"PERCENT","percent_off":60},"redemption":{"quantity":null}}`)
		order := `,"order":{"source_id":"` + policy + `","items":[{"product_id":"mug","quantity":4,"price":2500}]}`
		_, err := w.shop().Try("1"+policy, "A"+policy, order)
		w.ok(err)
		r, err := w.shop().Try("2"+policy, "B"+policy, order)
		w.ok(err)
		for range 4 {
			back, err := w.orders.Return(t.Context(), w.c, r.ID, &wire.ReturnRequest{Policy: policy, Items: []wire.ReturnItem{{ProductID: "mug"}}})
			if w.ok(err); back.Amount != 400 {
				t.Errorf("%s refunds %d, want 400", policy, back.Amount)
			}
		}
	}
}

// Without this two codes that come at one instant are both computed from the whole order.
func TestCodesOfOneOrderAtOneInstant(t *testing.T) {
	w := newWorld(t, 1)
	const codes = 6
	for i := range codes {
		w.shop().Create(fmt.Sprint("HALF", i), `{"discount":{"type":"PERCENT","percent_off":50},"redemption":{"quantity":null}}`)
	}
	for order := range 20 {
		var asking sync.WaitGroup
		for i := range codes {
			asking.Go(func() {
				if _, err := w.shop().Try(fmt.Sprint(order, "-", i), fmt.Sprint("HALF", i), shopOrderFor(fmt.Sprint("o-", order), 6400)); err != nil {
					t.Error(err)
				}
			})
		}
		asking.Wait()
		if shown, err := w.orders.Order(t.Context(), w.c, fmt.Sprint("o-", order)); err != nil || shown.TotalAmount != 100 {
			t.Fatalf("%+v, %v", shown, err)
		}
	}
}

// Without this each first redemption on an order reads files, to find that there was none before it; or a redemption is
// forgotten, and the next code takes from the whole order.
func TestTheFirstRedemptionOnAnOrderIsKnownFromMemory(t *testing.T) {
	suite.Serial(t)
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	p := domain.ProjectOf(&w.c, w.core.Catalog.View())
	check := func(when string) {
		t.Helper()
		for i := range 4 { // with each record the lists read some of what they have of before
			w.shop().Redeem("TEN", shopOrderFor(fmt.Sprint(when, i), 10000))
			w.ok(w.customers.AwaitViews(t.Context()))
		}
		has := func(number string) (found bool) {
			var err error
			allocs := testing.AllocsPerRun(20, func() { found, err = w.domain.Views.HasRedemptions(p.Ordinal, []byte(number)) })
			if w.ok(err); !found && allocs > 0 {
				t.Fatalf("%s: to know that %s is new takes %.0f allocations", when, number, allocs)
			}
			return found
		}
		if has("new-1") || has("new-2") || !has("o-1") {
			t.Errorf("%s: a new order was redeemed on, or the old one was not", when)
		}
	}
	w.shop().Redeem("TEN", shopOrderFor("o-1", 10000))
	check("at once")
	w.reopen()
	w.advance(2 * day)
	w.archiveAll()
	check("after a restart")
}
