package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it an old redemption, or the retry of one, shows figures of two moments: a code that
// was used once by then and is switched off, a card with the balance of then and the sum of now.
func TestRedemptionShowsConsistentState(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("CODE", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":5}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	first, err := w.shop().Try("k1", "CODE", "")
	w.ok(err)
	card, err := w.shop().Try("k2", "CARD", `,"order":{"amount":100}`)
	w.ok(err)
	if card.Voucher.Gift.Amount.Value != 500 || card.Voucher.Gift.Balance.Value != 400 {
		t.Errorf("%s", card.AppendJSON(nil))
	}
	w.advance(10)
	w.shop().Redeem("CODE", "")
	_, err = w.vouchers.SetVoucherEnabled(ctx, w.c, "CODE", false)
	w.ok(err)
	_, err = w.vouchers.ChangeBalance(ctx, w.c, "CARD", &wire.BalanceChange{Amount: wire.Some[int64](1000)})
	w.ok(err)
	again, err := w.shop().Try("k1", "CODE", "")
	w.ok(err)
	again.Replayed = false
	if a, b := string(first.AppendJSON(nil)), string(again.AppendJSON(nil)); a != b {
		t.Errorf("first %s\nagain %s", a, b)
	}
	old, err := w.orders.Redemption(ctx, w.c, card.ID)
	w.ok(err)
	if g := old.Redemption.Voucher.Gift; g.Balance.Value != 400 || g.Amount.Set || g.SubtractedAmount.Set || old.Redemption.Voucher.Redemption.RedeemedAmount.Set {
		t.Errorf("the card of then: %+v", g)
	}
}

// Without it the rollback of a code that is switched on or off later says that it could be
// redeemed again, or could not, when it was given back.
func TestRollbackShowsCodeStateAtThatTime(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	for _, code := range []string{"A", "B"} {
		w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	}
	on := func(on bool) {
		t.Helper()
		_, err := w.vouchers.SetVoucherEnabled(ctx, w.c, "A", on)
		w.ok(err)
	}
	one, stack := w.shop().Redeem("A", ""), w.redeemStack("A B", `,"order":{"amount":1000}`)
	on(false)
	back, err := w.orders.Rollback(ctx, w.shop().Keyed("one"), one.ID, &wire.RollbackRequest{})
	w.ok(err)
	all, err := w.orders.Rollbacks(ctx, w.shop().Keyed("all"), stack.Parent.ID, &wire.RollbackRequest{})
	w.ok(err)
	on(true)
	w.ok(w.vouchers.DeleteVoucher(ctx, w.c, "A"))
	again, err := w.orders.Rollback(ctx, w.shop().Keyed("one"), one.ID, &wire.RollbackRequest{})
	w.ok(err)
	againAll, err := w.orders.Rollbacks(ctx, w.shop().Keyed("all"), stack.Parent.ID, &wire.RollbackRequest{})
	w.ok(err)
	for _, v := range []*wire.Voucher{back.Voucher, again.Voucher, all.Rollbacks[0].Voucher, againAll.Rollbacks[0].Voucher} {
		if v.Code != "A" || v.Active || v.Deleted {
			t.Errorf("%s", v.AppendJSON(nil))
		}
	}
	if v := againAll.Rollbacks[1].Voucher; !v.Active {
		t.Errorf("%s", v.AppendJSON(nil))
	}
}

// Without it the rollback of an order says that the order was redeemed when it was given back,
// and by nobody.
func TestOrderRollbackIncludesOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("A", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	w.shop().Create("B", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	r := w.redeemStack("A B", `,"order":{"amount":1000},"customer":{"source_id":"ann"}`)
	w.advance(1000)
	back, err := w.orders.Rollbacks(context.Background(), w.c, r.Parent.ID, &wire.RollbackRequest{})
	w.ok(err)
	of := back.Parent.Order.Redemptions[r.Parent.ID]
	if of.Date != r.Parent.Date || of.RollbackDate != back.Parent.Date || back.Parent.Order.CustomerID != r.Parent.CustomerID || r.Parent.CustomerID == "" {
		t.Errorf("%s", back.AppendJSON(nil))
	}
}

// Without it a reservation that is over stays in sight until somebody touches the code, and one
// of a deleted code cannot be let go and counts among the sessions of its customer.
func TestExpiredReservationsAreNotShown(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().TenPercent("Gone", "", "")
	w.shop().Add("Gone", "IN-IT", `{}`)
	for _, code := range []string{"QUIET", "DELETED"} {
		w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	}
	const ann = `,"customer":{"source_id":"ann"}`
	w.shop().Validate("QUIET", lock("q", 60)+ann)
	w.clock.Set(w.clock.Now().Add(61_000_000_000))
	if v := w.shop().Voucher("QUIET"); v.Redemption.LockedQuantity.Value != 0 {
		t.Errorf("locked by %d that are over", v.Redemption.LockedQuantity.Value)
	}
	w.shop().Validate("DELETED", lock("d", 60)+ann)
	w.shop().Validate("IN-IT", lock("c", 60)+ann)
	w.ok(w.vouchers.DeleteVoucher(ctx, w.c, "DELETED"))
	_, err := w.campaigns.DeleteCampaign(ctx, w.c, "Gone")
	w.ok(err)
	if n := w.core.Shards[0].State.Reservations(); n != 0 {
		t.Errorf("%d sessions have deleted codes", n)
	}
	w.ok(w.redemption.ReleaseSession(ctx, w.c, "DELETED", "d"))
}

// Without it the summary of a campaign counts in another day than the next redemption.
func TestASummaryCountsInReplicatedTime(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Daily", `,"limits":[{"scope":"per_campaign","redemptions":5,"period":"day"}]`, `,"redemption":{"quantity":null}`)
	w.shop().Add("Daily", "D", `{}`)
	w.shop().Redeem("D", `,"order":{"amount":1000}`)
	used := func() int64 {
		t.Helper()
		s, err := w.reports.CampaignSummary(context.Background(), w.c, "Daily")
		w.ok(err)
		return s.Limits[0].Used
	}
	if used() != 1 {
		t.Errorf("used %d", used())
	}
	w.clock.Set(w.clock.Now().Add(-24 * 3600_000_000_000)) // a clock that was put right
	if used() != 1 {
		t.Errorf("used %d by a clock that is behind", used())
	}
	w.clock.Set(w.clock.Now().Add(48 * 3600_000_000_000))
	if used() != 0 {
		t.Errorf("used %d the day after", used())
	}
}

// Without it a program that embeds the engine has to name the code twice.
func TestValidateVoucherNeedsTheCodeOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("ONCE", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	v, err := w.redemption.ValidateVoucher(context.Background(), w.c, "ONCE", &wire.RedeemRequest{})
	if w.ok(err); !v.Valid {
		t.Errorf("%+v", v)
	}
}
