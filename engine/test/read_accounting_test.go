package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a card that an order has sold reads like one that was given away.
func TestANewCardNamesTheOrderThatSoldIt(t *testing.T) {
	w, _ := cardShop(t, 1)
	fritz := w.member("fritz@shop.example", staff.Finance)
	w.writeOrder(bobs("bon-105", "PAID", present(1, 4000, "")))
	cards, err := w.automation.SoldCards(t.Context(), w.c, "bon-105")
	w.ok(err)
	card := cards.Data[0].VoucherID

	ledger, err := w.vouchers.Transactions(t.Context(), fritz, card, Page{})
	w.ok(err)
	if d := ledger.Data[0].Details; d.Cause != wire.CauseSale || d.Order == nil || d.Order.SourceID != "bon-105" {
		t.Errorf("the ledger says %+v", d)
	}
	life, err := w.reports.Timeline(t.Context(), fritz, card, Page{Order: "created_at"})
	w.ok(err)
	if reason := life.Data[0].Why; reason == nil || reason.Cause != wire.CauseSale || reason.OrderSourceID != "bon-105" {
		t.Errorf("the timeline says %+v", reason)
	}
}

// Without it the list behind the cost of a campaign lacks what came back, or gives a discount back one and a half times.
func TestRedemptionsAndRollbacksSumToNet(t *testing.T) {
	w := newWorld(t, 1)
	ctx := t.Context()
	fritz := w.member("fritz@shop.example", staff.Finance)
	w.shop().Create("TENTH", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	id := w.shop().Redeem("TENTH", `,"order":{"source_id":"bon-1","items":[{"source_id":"bell","quantity":4,"price":1000}]}`).ID
	listed := func(want int) []wire.RedemptionEntry {
		t.Helper()
		list, err := w.reports.Redemptions(ctx, fritz, RedemptionQuery{Order: "bon-1", WithRollbacks: true})
		w.ok(err)
		if len(list.Data) != want {
			t.Fatalf("%d entries, not %d", len(list.Data), want)
		}
		return list.Data
	}

	_, err := w.Return(ctx, w.c, id, &wire.ReturnRequest{Reason: "too loud", Items: []wire.ReturnItem{{SourceID: "bell"}}})
	w.ok(err)
	if all := listed(2); all[0].Rollback.Amount.Value != 100 || all[0].Rollback.Reason != "too loud" || all[1].Redemption.ReturnedDiscount != 100 {
		t.Errorf("after a return: %+v, %+v", all[0].Rollback, all[1].Redemption)
	}
	_, err = w.Rollback(ctx, w.c, id, &wire.RollbackRequest{})
	w.ok(err)
	if rest := listed(3)[0].Rollback.RestDiscount.Value; rest != 300 {
		t.Errorf("the rollback has given %d back", rest)
	}
	if _, err := w.reports.Redemptions(ctx, w.c, RedemptionQuery{Status: wire.StatusSucceeded, WithRollbacks: true}); !core.IsKey(err, wire.KeyInvalidQueryParams) {
		t.Errorf("rollbacks with a status: %v", err)
	}
}
