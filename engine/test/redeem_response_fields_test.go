package test

import (
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it a receipt says 50.00 off, the amount of the order, where the code took 5.00
// off: clients print the amount of a redemption as the discount.
func TestOnlyCardsHaveAnAmount(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	const order = `,"order":{"amount":5000}`
	without := func(what string, got wire.Opt[int64], total int64) {
		t.Helper()
		if got.Set || total != 500 {
			t.Errorf("%s: amount %+v, %d off", what, got, total)
		}
	}
	one, err := w.shop().Try("k", "TEN", order)
	w.ok(err)
	without("a redemption", one.Amount, one.Order.TotalAppliedDiscountAmount)
	one, err = w.shop().Try("k", "TEN", order)
	w.ok(err)
	without("its replay", one.Amount, one.Order.TotalAppliedDiscountAmount)
	brief := w.shop().Keyed("k")
	brief.Minimal = true
	one, err = w.shop().TryAs(brief, "TEN", order)
	w.ok(err)
	without("a minimal answer", one.Amount, one.Order.TotalAppliedDiscountAmount)
	entry, err := w.orders.Redemption(ctx, w.c, one.ID)
	w.ok(err)
	without("read by id", entry.Redemption.Amount, entry.Redemption.Order.TotalAppliedDiscountAmount)
	list, err := w.reports.VoucherRedemptions(ctx, w.c, "TEN", Page{Limit: 10, Number: 1})
	w.ok(err)
	without("in a list", list.Data[0].Redemption.Amount, list.Data[0].Redemption.Order.TotalAppliedDiscountAmount)
	back, err := w.orders.Rollback(ctx, w.c, one.ID, &wire.RollbackRequest{})
	w.ok(err)
	without("a rollback", back.Amount, back.Order.TotalAppliedDiscountAmount)

	both := w.redeemStack("TEN CARD", order)
	if r := both.Redemptions; both.Parent.Amount.Set || r[0].Amount.Set || r[1].Amount.Value != 4500 || r[1].Gift.Amount != 4500 {
		t.Errorf("a discount and a card: %s", both.AppendJSON(nil))
	}
	all, err := w.orders.Rollbacks(ctx, w.c, both.Parent.ID, &wire.RollbackRequest{})
	w.ok(err)
	if r := all.Rollbacks; all.Parent.Amount.Set || r[0].Amount.Set || r[1].Amount.Value != 4500 {
		t.Errorf("given back: %s", all.AppendJSON(nil))
	}
}

// Without it a shop takes the list of what is inapplicable for the sign that the rest was
// assessed without it, shows a good code beside a mistyped one as applied with 0 off, and
// uses it up at payment.
func TestOnlyPartialListsWhatIsInapplicable(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	f := func(codes, more, listed, inapplicable string) {
		t.Helper()
		v := w.validateStack(codes, `,"order":{"amount":1000}`+more)
		var left []string
		for i := range v.Inapplicable {
			left = append(left, v.Inapplicable[i].ID)
		}
		if got := strings.Join(left, " "); verdicts(v) != listed || got != inapplicable {
			t.Errorf("%s%s: %q and %q, want %q and %q", codes, more, verdicts(v), got, listed, inapplicable)
		}
		full, brief := string(v.AppendJSON(nil)), string(v.AppendMinimal(nil))
		if strings.Contains(full, `"inapplicable_redeemables"`) != (inapplicable != "") {
			t.Errorf("%s%s: %s", codes, more, full)
		}
		if !strings.Contains(brief, `"NONE"`) && strings.Contains(codes, "NONE") {
			t.Errorf("%s%s: a minimal answer says nothing of one code: %s", codes, more, brief)
		}
	}
	const partial = `,"options":{"application_mode":"PARTIAL"}`
	f("TEN", "", "TEN", "")
	f("NONE", "", "NONE:not_found", "")
	f("TEN NONE", "", "TEN NONE:not_found", "")
	f("NONE TEN", "", "NONE:not_found TEN", "")
	f("TEN", partial, "TEN", "")
	f("NONE", partial, "NONE:not_found", "NONE")
	f("TEN NONE", partial, "TEN", "NONE")
	f("NONE NADA", partial, "NONE:not_found NADA:not_found", "NONE NADA")
}
