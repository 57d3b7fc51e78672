package loyalty

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// twoAccounts are Ann's card with 100 points that stay, and that of her second account with 200 that an order has earned
// and that end.
func twoAccounts(t *testing.T) (w *world, first, second string) {
	w = newWorld(t, 1)
	first = w.club(`[{"loyalty":{"type":"FIXED","points":200},"expiration_rules":{"period_type":"MONTH","period_value":3}}]`)
	second = w.publish(`{"customer":{"source_id":"a.smith"},"campaign":"club"}`).Voucher.Code
	_, err := w.Vouchers.ChangeBalance(t.Context(), w.Call, first, &wire.BalanceChange{Amount: wire.Some(int64(100))})
	w.OK(err)
	w.PutOrder(`{"source_id":"o-1","customer":{"source_id":"a.smith"},"status":"PAID","amount":1000}`)
	w.points(100)
	w.Declined(first, spends(250), wire.KeyPointsExceeded)
	_, err = w.Customers.MergeCustomers(t.Context(), w.Call, "ann", &wire.CustomerMerge{From: "a.smith"})
	w.OK(err)
	return w, first, second
}

func spends(points int) string {
	return fmt.Sprintf(`,"customer":{"source_id":"ann"},"reward":{"points":%d}`, points)
}

// Without it a customer with 100 and 200 points cannot have what costs 250, or points move for what is only asked or refused.
func TestPointsOfMergedCustomersCountTogether(t *testing.T) {
	w, first, second := twoAccounts(t)
	ctx := t.Context()
	cards := func(a, b int64) {
		t.Helper()
		w.Ledger(first, a)
		w.Ledger(second, b)
	}
	reward, err := w.loyalty.CreateReward(ctx, w.Call, bootstraptest.Decode[wire.RewardPut](t, `{"name":"a code","parameters":{"campaign":{"id":"`+w.TenPercent("Thanks", `,"type":"AUTO_UPDATE"`, "").ID+`"}}}`))
	w.OK(err)
	_, err = w.loyalty.AssignReward(ctx, w.Call, "club", reward.ID, bootstraptest.Decode[wire.RewardAssign](t, `{"parameters":{"loyalty":{"points":250}}}`))
	w.OK(err)
	if can, err := w.loyalty.MemberRewards(ctx, w.Call, first, true, queries.Page{}); err != nil || len(can.Data) != 1 {
		t.Errorf("what she can afford: %+v, %v", can, err)
	}
	if !w.Validate(first, spends(300)).Valid || w.Validate(first, spends(301)).Valid {
		t.Error("a validation does not count 300 points")
	}
	w.Declined(first, spends(301), wire.KeyPointsExceeded)
	cards(100, 200)

	for range 2 {
		_, err := w.Try("once", first, `,"customer":{"source_id":"ann"},"reward":{"id":"`+reward.ID+`"}`)
		w.OK(err)
		cards(0, 50)
	}
	w.reopen()
	cards(0, 50)
	w.Declined(second, spends(51), wire.KeyPointsExceeded)
}

// Without it points lose their end on the way, or a customer keeps those of a cancelled order by moving them first.
func TestMovedPointsKeepExpiryAndOrder(t *testing.T) {
	w, first, second := twoAccounts(t)
	_, err := w.Orders.Rollback(t.Context(), w.Call, w.Redeem(first, spends(300)).ID, &wire.RollbackRequest{})
	w.OK(err)
	w.Ledger(first, 300)
	w.Ledger(second, 0)
	if card := w.Voucher(first).LoyaltyCard; card.NextExpirationPoints.Value != 200 {
		t.Errorf("%+v, want 200 points that end", card)
	}
	w.PutOrder(`{"source_id":"o-1","status":"CANCELED"}`)
	var run earningsRun
	w.OK(w.loyalty.settleOrders(t.Context(), &run))
	w.Ledger(first, 100)
	w.Ledger(second, 0)
	if card := w.Voucher(first).LoyaltyCard; card.NextExpirationPoints.Set {
		t.Errorf("%+v, want no points that end", card)
	}
}

// Without it a card that was switched off since it was stolen, or what a cart has reserved, is spent through the other card.
func TestPointsThatCannotBeSpentDoNotMove(t *testing.T) {
	w, first, second := twoAccounts(t)
	if !w.Validate(second, spends(120)+`,"session":{"type":"LOCK","key":"cart"}`).Valid {
		t.Fatal("not reserved")
	}
	w.Declined(first, spends(181), wire.KeyPointsExceeded)
	w.Redeem(first, spends(150))
	w.Ledger(second, 150)
	_, err := w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, second, false)
	w.OK(err)
	w.Declined(first, spends(1), wire.KeyPointsExceeded)
}

// Without it two checkouts that take points from each other's card spend more than there is, or lose some.
func TestBothCardsAtOnce(t *testing.T) {
	w, first, second := twoAccounts(t)
	var spent atomic.Int64
	var all sync.WaitGroup
	for i := range 8 {
		all.Go(func() {
			if _, err := w.Try(fmt.Sprint("k", i), []string{first, second}[i%2], spends(70)); err == nil {
				spent.Add(70)
			} else {
				w.Wants(err, wire.KeyPointsExceeded)
			}
		})
	}
	all.Wait()
	left := w.Voucher(first).LoyaltyCard.Balance.Value
	w.Ledger(first, left)
	w.Ledger(second, 300-spent.Load()-left)
	if spent.Load() == 0 {
		t.Error("nothing was spent")
	}
}
