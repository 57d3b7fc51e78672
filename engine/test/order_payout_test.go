package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// newJacketShop has sold a jacket for 55.00 and two caps for 10.00 each, as order 1. Its code takes 20% off from 70.00.
func newJacketShop(t *testing.T) *world {
	w := newWorld(t, 1)

	from70 := w.rule(`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[7000]}}}`).ID
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"validation_rules":["`+from70+`"]}`)

	lines := goodsLine("jacket", 1, 5500) + "," + goodsLine("cap", 2, 1000)
	_, err := w.tryStack("", "FIFTH", `,"customer":{"source_id":"ann"},"order":{"source_id":"1","status":"PAID","items":[`+lines+`]}`)
	w.ok(err)

	return w
}

func (w *world) tryRefund(c Call, body string) (*wire.Return, error) {
	return w.ReturnFromOrder(w.t.Context(), c, "1", bootstraptest.Decode[wire.ReturnRequest](w.t, body))
}

func (w *world) wantCashBack(body string, want int64) *wire.Return {
	w.t.Helper()

	refund, err := w.tryRefund(w.c, body)
	w.ok(err)
	same(w.t, "refund_amount of "+body, refund.RefundAmount.Value, want)

	return refund
}

func (w *world) wantCancellation(want int64) {
	w.t.Helper()

	cancelled, err := w.changeOrder("1", `{"status":"CANCELED"}`)
	w.ok(err)
	same(w.t, "refund_amount of the cancellation", cancelled.RefundAmount.Value, want)
}

func TestGoodwillKeepsOffersAndLowersLaterRefunds(t *testing.T) {
	w := newJacketShop(t)

	w.wantCashBack(`{"amount":1000,"line":0}`, 1000)
	same(t, "uses of the code", w.shop().Voucher("FIFTH").Redemption.RedeemedQuantity, 1)

	w.changes("1", `{"order":{"items":[`+goodsLine("cap", 2, 1000)+","+goodsLine("jacket", 1, 5500)+`]}}`, "0 0")
	w.wantCashBack(`{"items":[{"product_id":"cap"}]}`, 800)
	w.wantCashBack(`{"items":[{"product_id":"jacket"}]}`, 3400)
	w.wantCancellation(800)

	order := w.order("1")
	same(t, "paid and refunded", fmt.Sprint(order.PaidAmount.Value, order.RefundedAmount.Value), "6000 6000")
}

func TestGoodwillWithoutALineCoversTheKeptGoods(t *testing.T) {
	w := newJacketShop(t)

	w.wantCashBack(`{"items":[{"product_id":"cap"}]}`, 800)
	w.wantCashBack(`{"amount":1300}`, 1300)
	w.wantCashBack(`{"items":[{"product_id":"cap"}]}`, 600)
	w.wantCashBack(`{"items":[{"product_id":"jacket"}]}`, 3300)
}

func TestReportedChangeLowersGoodwill(t *testing.T) {
	withoutCaps := `{"sold":true,"order":{"items":[` + goodsLine("jacket", 1, 5500) + `]},
		"redeemables":[{"object":"voucher","id":"FIFTH","given":{"amount":1100}}]`

	t.Parallel()

	for field, want := range map[string]int64{
		``: 0, `,"goodwill_reduction":1601`: 0, `,"goodwill_reduction":1600`: 0, `,"goodwill_reduction":600`: -1000, `,"goodwill_reduction":0`: -1600,
	} {
		t.Run(field, func(t *testing.T) {
			w := newJacketShop(t)
			w.wantCashBack(`{"amount":1600,"line":1}`, 1600)

			w.changes("1", `{"goodwill_reduction":0}`, wire.KeyInvalidPayload)

			changed, err := w.reorder("", "1", withoutCaps+field+`}`)
			w.ok(err)
			same(t, "difference_due", changed.DifferenceDue.Value, want)
			w.wantCancellation(4400 + want)
		})
	}
}

func TestInvalidPayoutsRefundNothing(t *testing.T) {
	w := newJacketShop(t)

	for _, body := range []string{
		`{"amount":6001}`,
		`{"amount":1601,"line":1}`,
		`{"amount":0}`,
		`{"amount":100,"line":2}`,
		`{"amount":100,"fee":10}`,
		`{"amount":100,"policy":"RECOMPUTE"}`,
		`{"amount":100,"items":[{"line":0}]}`,
		`{"items":[{"line":1}],"line":1}`,
		`{"items":[{"line":1}],"fee":801}`,
	} {
		if _, err := w.tryRefund(w.c, body); err == nil {
			t.Errorf("%s was accepted", body)
		}
	}

	w.wantCancellation(6000)
}

func TestFeeAndStoreCreditAreNotRefundedInCash(t *testing.T) {
	w := newJacketShop(t)

	const body = `{"items":[{"line":0}],"fee":400,"store_credit":true}`

	refund, err := w.tryRefund(w.shop().Keyed("back"), body)
	w.ok(err)
	same(t, "amount, fee and cash", fmt.Sprint(refund.Amount, refund.Fee, refund.RefundAmount.Value), "4400 400 0")

	w.reopen()

	retry, err := w.tryRefund(w.shop().Keyed("back"), body)
	w.ok(err)
	same(t, "store credit of the retry", *retry.StoreCredit, *refund.StoreCredit)
	same(t, "the card's balance", w.shop().Voucher(refund.StoreCredit.Code).Gift.Balance.Value, 4000)

	w.wantCashBack(`{"amount":300}`, 300)
	w.wantCancellation(1300)
	w.settle()

	same(t, "refunded_amount", w.order("1").RefundedAmount.Value, 1600)
	same(t, "created codes", len(w.eventsOf(wire.EventVoucherCreated)), 2)

	var events []string

	for _, e := range w.eventsOf(wire.EventGoodsReturned) {
		if e.RefundAmount.Set {
			events = append(events, fmt.Sprint(e.RefundAmount.Value, e.Fee.Value, e.StoreCreditAmount.Value))
		}
	}

	same(t, "cash, fee and store credit of the events", fmt.Sprintf("%q", events), `["0 400 4000" "300 0 0"]`)

	day, err := w.reports.DaySums(t.Context(), w.c, "")
	w.ok(err)

	total := day.Total[0]
	same(t, "goodwill, fees and store credit of the day", fmt.Sprint(total.GoodwillAmount, total.ReturnFeeAmount, total.StoreCreditAmount), "300 400 4000")
}

func TestPayoutsCountTowardDailyLimits(t *testing.T) {
	w := newJacketShop(t)
	w.setProject(`{"goodwill_a_day":1000,"card_sales_a_day":1000}`)

	support, shop := w.member("sam@shop.example", staff.Support), w.keyWith(`["roll_back"]`)

	tests := []struct {
		caller    Call
		body      string
		isAllowed bool
	}{
		{support, `{"amount":100}`, false},
		{support, `{"amount":700,"reason":"scratched"}`, true},
		{support, `{"amount":301,"reason":"late"}`, false},
		{support, `{"items":[{"line":1}],"store_credit":true,"reason":"too small"}`, false},
		{support, `{"amount":300,"reason":"late"}`, true},
		{shop, `{"amount":1200}`, true},
		{shop, `{"amount":600,"store_credit":true}`, true},
		{shop, `{"amount":600,"store_credit":true}`, false},
	}

	for i, tt := range tests {
		if _, err := w.tryRefund(tt.caller, tt.body); (err == nil) != tt.isAllowed {
			t.Errorf("request %d, %s: error = %v, want allowed = %t", i, tt.body, err, tt.isAllowed)
		}
	}

	w.wantCancellation(3200)
}

func TestRefundsLowerACustomersSpend(t *testing.T) {
	w := newJacketShop(t)

	wantSpend := func(want int64) {
		t.Helper()
		w.ok(w.customers.AwaitViews(t.Context()))

		customer, err := w.customers.Customer(t.Context(), w.c, "ann")
		w.ok(err)
		same(t, "spend", customer.Summary.Orders.TotalAmount, want)
	}

	wantSpend(7500)
	w.wantCashBack(`{"items":[{"line":1}]}`, 800)
	wantSpend(6500)
	w.wantCashBack(`{"amount":500,"line":0}`, 500)
	wantSpend(6000)
	w.wantCancellation(4700)
	wantSpend(0)
}

func TestOrderStatesItsSharesAndKeepsItsTotal(t *testing.T) {
	w := newJacketShop(t)

	w.wantCashBack(`{"items":[{"line":1}]}`, 800)
	w.wantCashBack(`{"amount":500,"line":0}`, 500)

	order := w.order("1")

	var shares []string

	for _, item := range order.Items {
		for _, share := range item.Shares {
			shares = append(shares, fmt.Sprint(item.ProductID, " ", share.Type, " ", share.Amount))
		}
	}

	same(t, "shares", fmt.Sprintf("%q", shares), `["jacket DISCOUNT 1100" "jacket REFUND 500" "cap DISCOUNT 200"]`)
	same(t, "kept and returned", fmt.Sprint(order.TotalAmount-order.ReturnedAmount.Value, order.ReturnedAmount.Value), "4700 800")
}

func TestStaleOrderVersionIsRejected(t *testing.T) {
	w := newJacketShop(t)
	shown := w.order("1").Version

	_, err := w.changeOrder("1", `{"status":"FULFILLED","metadata":{"parcel":"17"}}`)
	w.ok(err)

	body := `{"items":[{"line":1}],"order_version":"` + shown + `"}`
	w.wantCashBack(body, 800)

	_, err = w.tryRefund(w.c, body)
	w.wants(err, wire.KeyOutdatedCopy)

	w.changes("1", `{"order_version":"`+shown+`"}`, wire.KeyOutdatedCopy)
	w.changes("1", `{"order_version":"`+w.order("1").Version+`","order":{"items":[],"amount":0}}`, "-5200 0")
}
