package test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// stack is a request for several codes.
func stack(t testing.TB, codes, more string) *wire.RedeemRequest {
	t.Helper()
	var list []string
	for code := range strings.FieldsSeq(codes) {
		list = append(list, fmt.Sprintf(`{"object":"voucher","id":%q}`, code))
	}
	r := new(wire.RedeemRequest)
	if err := r.Decode([]byte(`{"redeemables":[` + strings.Join(list, ",") + `]` + more + `}`)); err != nil {
		t.Fatal(err)
	}
	return r
}

func (w *world) tryStack(key, codes, more string) (*wire.RedeemResponse, error) {
	w.t.Helper()
	out := new(wire.RedeemResponse)
	return out, w.Redeem(context.Background(), w.shop().Keyed(key), stack(w.t, codes, more), out)
}

func (w *world) redeemStack(codes, more string) *wire.RedeemResponse {
	w.t.Helper()
	out, err := w.tryStack(fmt.Sprint("own-", w.keys.Add(1)), codes, more)
	w.ok(err)
	return out
}

func (w *world) validateStack(codes, more string) *wire.ValidationResponse {
	w.t.Helper()
	out := new(wire.ValidationResponse)
	w.ok(w.redemption.Validate(context.Background(), w.c, stack(w.t, codes, more), out))
	return out
}

func (w *world) used(code string) int64 {
	w.t.Helper()
	return w.shop().Voucher(code).Redemption.RedeemedQuantity
}

// Without it a marketer cannot keep her offer from adding up with others, or does so by locking gift cards out.
func TestExclusiveCampaignDoesNotStack(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("ORDER", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":90}}`)
	w.shop().TenPercent("Alone", `,"exclusive":true`, "")
	w.shop().Add("Alone", "ONE", `{}`)
	w.shop().Add("Alone", "TWO", `{}`)
	w.shop().Add("Alone", "OFF", `{"active":false}`)
	w.stackingRules(`{"redeemables_application_mode":"PARTIAL"}`)
	f := func(codes string, pays int64) {
		t.Helper()
		if v := w.validateStack(codes, `,"order":{"amount":5000}`); !v.Valid || v.Order.TotalAmount != pays {
			t.Errorf("%s: %s, want %d to pay", codes, v.AppendJSON(nil), pays)
		}
	}
	f("ORDER ONE", 4500)
	f("ONE TWO", 4500)
	f("CARD ONE ORDER", 4410)
	f("OFF ORDER", 4900)
	_, err := w.campaigns.UpdateCampaign(t.Context(), w.c, "Alone", &wire.CampaignUpdate{Exclusive: wire.Some(false)})
	w.ok(err)
	f("ONE ORDER", 4400)
}

// Clients add what an order got off to what its lines got off by themselves. Of a code among
// several the line's share of the order's discount was shown as the line's own, and counted twice.
func TestLinesOfACodeAmongSeveral(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("ORDER", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.shop().Create("LINES", `{"discount":{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS"}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":90}}`)
	out := w.redeemStack("ORDER LINES CARD", `,"order":{"items":[{"product_id":"a","price":700},{"product_id":"b","price":300}]}`)
	for i, want := range []string{"100: 0 of 70, 0 of 30", "0: 63 of 63, 27 of 27", "90: 0 of 63, 0 of 27"} {
		o := out.Redemptions[i].Order
		got := fmt.Sprintf("%d: %d of %d, %d of %d", o.AppliedDiscountAmount.Value, o.Items[0].AppliedDiscountAmount.Value,
			o.Items[0].TotalAppliedDiscountAmount.Value, o.Items[1].AppliedDiscountAmount.Value, o.Items[1].TotalAppliedDiscountAmount.Value)
		if got != want {
			t.Errorf("code %d took %s, want %s", i, got, want)
		}
	}
}

// Without it: an order could take one code and not the other, a retry could take them
// again, or what is given back is less than what was taken.
func TestSeveralCodesAreOneStep(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.shop().Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	const order = `,"order":{"amount":1000,"source_id":"o-1"},"customer":{"source_id":"ann"},"metadata":{"a":1}`
	first, err := w.tryStack("k", "TEN OFF", order)
	w.ok(err)
	if len(first.Redemptions) != 2 || first.Parent == nil || first.Order.TotalAmount != 800 || first.Order.TotalAppliedDiscountAmount != 200 {
		t.Fatalf("redeemed: %s", first.AppendJSON(nil))
	}
	a, b := &first.Redemptions[0], &first.Redemptions[1]
	if a.Order.TotalAmount != 900 || a.Order.TotalAppliedDiscountAmount != 100 || b.Order.TotalAmount != 800 ||
		b.Order.TotalAppliedDiscountAmount != 100 || string(a.Parent) != first.Parent.ID || a.Voucher.Code != "TEN" {
		t.Errorf("redemptions: %s", first.AppendJSON(nil))
	}
	again, err := w.tryStack("k", "TEN OFF", order)
	w.ok(err)
	if !again.Parent.Replayed || again.Parent.ID != first.Parent.ID || again.Redemptions[1].ID != b.ID {
		t.Errorf("the retry: %s", again.AppendJSON(nil))
	}
	_, err = w.tryStack("k", "TEN", order)
	w.wants(err, wire.KeyIdempotencyKeyConflict)
	next := strings.Replace(order, "o-1", "o-2", 1)
	_, err = w.tryStack("other", "TEN OFF", next)
	w.wants(err, wire.KeyQuantityExceeded)
	w.shop().Create("NEW", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	if _, err = w.tryStack("other", "NEW OFF", next); w.used("NEW") != 0 {
		t.Error("a code was used by an order that was refused")
	}
	w.wants(err, wire.KeyQuantityExceeded)

	back, err := w.orders.Rollbacks(ctx, w.shop().Keyed("back"), first.Parent.ID, &wire.RollbackRequest{Reason: "changed mind"})
	w.ok(err)
	if len(back.Rollbacks) != 2 || back.Parent == nil || back.Order.Amount != 1000 || w.used("TEN") != 0 || w.used("OFF") != 0 {
		t.Errorf("given back: %s", back.AppendJSON(nil))
	}
	repeated, err := w.orders.Rollbacks(ctx, w.shop().Keyed("back"), first.Parent.ID, &wire.RollbackRequest{Reason: "changed mind"})
	w.ok(err)
	if repeated.Parent.ID != back.Parent.ID || !repeated.Parent.Replayed {
		t.Errorf("given back again: %s", repeated.AppendJSON(nil))
	}
	_, err = w.orders.Rollbacks(ctx, w.shop().Keyed("twice"), first.Parent.ID, &wire.RollbackRequest{})
	w.wants(err, wire.KeyAlreadyRolledBack)
	got, err := w.orders.Redemption(ctx, w.c, first.Parent.ID)
	w.ok(err)
	if got.Redemption.Status != wire.StatusRolledBack {
		t.Errorf("the parent is %s", got.Redemption.AppendJSON(nil))
	}
	w.redeemStack("OFF TEN", order)

	events := ""
	list, err := w.events.Events(ctx, w.c, "", 100)
	w.ok(err)
	for _, ev := range list.Data {
		if ev.Data.RedemptionID == first.Parent.ID || ev.Data.RedemptionID == a.ID || ev.Data.RedemptionID == b.ID {
			events += ev.Data.Code + " " + strings.TrimSuffix(strings.TrimPrefix(ev.Type, "redemption."), ".succeeded") + ";"
		}
	}
	if want := " succeeded;TEN succeeded;OFF succeeded; rollback;TEN rollback;OFF rollback;"; events != want {
		t.Errorf("events: %q", events)
	}
	w.ok(w.domain.Views.WaitFor(ctx, 0, w.core.Shards[0].State.LastSeq()))
	ann, err := w.customers.Customer(ctx, w.c, "ann")
	w.ok(err)
	if ann.Summary.Orders.TotalAmount != 1000 { // the same order twice, with two codes each; the first was given back
		t.Errorf("she has ordered for %d", ann.Summary.Orders.TotalAmount)
	}
}
