package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Nothing refuses two items for one use when they are looked at; the shard takes the first.
// Without this the second, of which little is kept by then, is told a reason of no code,
// or leaves no trace among the refusals, or an answer is given the code of another item.
func TestTheLastUseOnceInABatch(t *testing.T) {
	for _, minimal := range []bool{false, true} {
		w := newWorld(t, 1)
		w.shop().Create("ONE", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":1}}`)
		w.shop().Create("TWO", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":1}}`)
		req, out := new(wire.BatchRequest), new(wire.BatchResponse)
		w.ok(req.Decode([]byte(`{"redemptions":[
			{"redeemables":[{"object":"voucher","id":"ONE"}],"order":{"amount":1000},"idempotency_key":"a"},
			{"redeemables":[{"object":"voucher","id":"ONE"}],"order":{"amount":1000},"idempotency_key":"b"},
			{"redeemables":[{"object":"voucher","id":"TWO"}],"order":{"amount":1000},"idempotency_key":"c"},
			{"redeemables":[{"object":"voucher","id":"ONE"}],"order":{"amount":1000},"idempotency_key":"a"}]}`)))
		c := w.c
		c.Minimal = minimal
		w.ok(w.redemption.RedeemBatch(context.Background(), c, req, out))
		first, refused, other, again := &out.Results[0], &out.Results[1], &out.Results[2], &out.Results[3]
		if first.Redemption == nil || first.Redemption.Voucher.Code != "ONE" || other.Redemption == nil || other.Redemption.Voucher.Code != "TWO" {
			t.Fatalf("%+v, %+v", first, other)
		}
		if first.Redemption.RelatedObjectID == other.Redemption.RelatedObjectID {
			t.Error("two vouchers have one id")
		}
		if again.Redemption == nil || !again.Redemption.Replayed || again.Redemption.ID != first.Redemption.ID {
			t.Errorf("the same key again: %+v", again)
		}
		if e := refused.Error; e == nil || e.Key != wire.KeyQuantityExceeded || e.ResourceID != "ONE" {
			t.Errorf("%+v", refused)
		}
		list, err := w.reports.Refusals(context.Background(), w.c, RefusalQuery{Limit: 10})
		w.ok(err)
		if len(list.Data) != 1 || list.Data[0].VoucherID != first.Redemption.RelatedObjectID {
			t.Errorf("refusals: %+v", list.Data)
		}
	}
}
