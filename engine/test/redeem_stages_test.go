package test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// borrower encodes the response before Answered returns, as the HTTP fast path does.
type borrower struct {
	out  wire.RedeemResponse
	json string
	done chan error
}

func (*borrower) BorrowsResponse() {}

func (b *borrower) Answered(err error) {
	b.json = string(b.out.AppendJSON(nil))
	b.done <- err
}

// A borrowed response reuses the request's decoded lines and profile, and an earlier response's
// memory. A replay renders from storage alone, so any difference is a leak or a stale value.
func TestBorrowedResponseEqualsReplay(t *testing.T) {
	w := newWorld(t, 1)
	const unlimited = `,"redemption":{"quantity":null}}`
	w.shop().Create("ORDER", `{"metadata":{"a":"b"},"discount":{"type":"PERCENT","percent_off":10}`+unlimited)
	w.shop().Create("ITEMS", `{"discount":{"type":"PERCENT","percent_off":5,"effect":"APPLY_TO_ITEMS"}`+unlimited)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000000}`+unlimited)
	const line = `{"source_id":"p","related_object":"sku","quantity":2,"price":500,"discount_amount":7,"object":"order_item","metadata":{"note":"é\n"}}`
	n := 0
	for _, customer := range []string{`{"source_id":"N","email":"N@x.example"}`, `{"source_id":"ann","name":"N"}`, `{"source_id":"ann"}`, `{"email":"g@x.example"}`, `null`} {
		for _, codes := range []string{"CARD", "ORDER", "ITEMS ORDER CARD", "ITEMS"} {
			for _, lines := range []int{25, 1} {
				n++
				req := w.stackRequest(codes, `,"customer":`+strings.ReplaceAll(customer, "N", fmt.Sprint("c", n))+`,"order":`+items(slices.Repeat([]string{line}, lines)...))
				c, b := w.shop().Keyed(fmt.Sprint("key", n)), &borrower{done: make(chan error, 1)}
				if later, err := w.redemption.RedeemLater(t.Context(), c, req, &b.out, b); !later {
					t.Fatalf("%s: %v", codes, err)
				}
				w.ok(<-b.done)
				var replay wire.RedeemResponse
				w.ok(w.redemption.Redeem(t.Context(), c, req, &replay))
				if want := strings.ReplaceAll(string(replay.AppendJSON(nil)), `,"replayed":true`, ""); b.json != want {
					t.Fatalf("%s for %s:\n%s\nwant\n%s", codes, customer, b.json, want)
				}
			}
		}
	}
}

func TestOrderChangeEvaluatesRules(t *testing.T) {
	w := newWorld(t, 1)
	w.ruled("Limited", "LIMITED", w.rule(`{"1":{"name":"redemption.count.per_customer","conditions":{"$less_than_or_equal":[5]}}}`).ID)
	w.ruled("Welcome", "WELCOME", w.rule(`{"1":{"name":"customer.first_order","conditions":{"$is":[true]}}}`).ID)
	for _, order := range [][2]string{{"ann", "a1"}, {"ann", "a2"}, {"bob", "b1"}} {
		w.redeemStack("LIMITED", fmt.Sprintf(`,"customer":{"source_id":%q},"order":{"source_id":%q,"amount":1000}`, order[0], order[1]))
	}
	w.changes("a1", `{"order":{"amount":2000}}`, "900 0")
	const welcome = `{"redeemables":[{"object":"voucher","id":"WELCOME"}]}`
	w.changes("a2", welcome, wire.KeyCustomerRulesViolated)
	w.changes("b1", welcome, "0 0")
}

func TestPromotionStackWithPINCard(t *testing.T) {
	w := newWorld(t, 1)
	tiers := w.promotion("Sale", "", off(100, ""), off(200, ""))
	stack, err := w.campaigns.CreatePromotionStack(t.Context(), w.c, "Sale", &wire.PromotionStackCreate{Name: "both", Tiers: &wire.StackTiers{IDs: []string{tiers[0].ID, tiers[1].ID}}})
	w.ok(err)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500},"pin":"482913"}`)
	req := bootstraptest.Decode[wire.RedeemRequest](t, `{"redeemables":[{"object":"promotion_stack","id":"`+stack.ID+`"},{"object":"voucher","id":"CARD","pin":"482913"}],"order":{"amount":1000}}`)
	var out wire.RedeemResponse
	w.ok(w.Redeem(t.Context(), w.c, req, &out))
	if out.Order.TotalAmount != 200 {
		t.Errorf("total is %d, want 200", out.Order.TotalAmount)
	}
}

func TestMinimalResponseIncludesEarlierDiscounts(t *testing.T) {
	w := newWorld(t, 1)
	var out wire.RedeemResponse
	for _, code := range []string{"A", "B"} {
		w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":100}}`)
		c := w.shop().Keyed(code)
		c.Minimal = true
		w.ok(w.Redeem(t.Context(), c, w.stackRequest(code, `,"order":{"source_id":"o","amount":1000}`), &out))
	}
	if out.Order.TotalAmount != 800 {
		t.Errorf("total is %d, want 800", out.Order.TotalAmount)
	}
}
