package loyalty

import (
	"fmt"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// thanks returns a customer's codes of the campaign Thanks, oldest first.
func (w *world) thanks(customer string) (codes []*wire.Voucher) {
	w.Helper()
	w.OK(w.Customers.AwaitViews(w.Context()))
	held, err := w.publications.Redeemables(w.Context(), w.Call, customer, queries.WalletQuery{Page: queries.Page{Order: "created_at", Limit: 100}, Campaign: "Thanks"})
	w.OK(err)
	for _, r := range held.Data {
		codes = append(codes, w.Voucher(r.RedeemableID))
	}
	return codes
}

// referrers creates a program that rewards with a card of 10.00, and returns the codes of the
// customers r0 to r4.
func (w *world) referrers(limits string) (codes []string) {
	w.Helper()
	w.Campaign(`{"name":"Thanks","type":"AUTO_UPDATE","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1000}}}`)
	w.TenPercent("Friends", `,"type":"AUTO_UPDATE","campaign_type":"REFERRAL_PROGRAM","referral_program":{"referrer_reward":{"campaign":"Thanks"}}`,
		`,"redemption":{"quantity":null`+limits+`}`)
	for i := range 5 {
		codes = append(codes, w.publish(fmt.Sprintf(`{"customer":{"source_id":"r%d"},"campaign":"Friends"}`, i)).Voucher.Code)
	}
	return codes
}

func (w *world) wantActiveRewards(want int) {
	w.Helper()
	w.settleAll()
	got := 0
	for i := range 5 {
		got += len(slices.DeleteFunc(w.thanks(fmt.Sprint("r", i)), func(v *wire.Voucher) bool { return !v.Active }))
	}
	if got != want {
		w.Errorf("%d rewards, want %d", got, want)
	}
}

func orderOf(friend, order string) string {
	return fmt.Sprintf(`,"customer":%q,"order":{"source_id":%q,"amount":500}`, friend, order)
}

func TestDebtOfAReferrerIsRepaidFromTheNextCard(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	code := w.referrers("")[0]
	w.Redeem(code, orderOf("bob", "one"))
	w.settleAll()
	first := w.thanks("r0")[0].Code
	w.Redeem(first, `,"customer":"r0","order":{"amount":600}`)
	w.wantDebts(w.suspend("one"), 600)
	w.settleAll()
	w.wantCard(first, 0, 600)
	w.Redeem(code, orderOf("cat", "two"))
	w.settleAll()
	second := w.thanks("r0")[1].Code
	w.wantCard(first, 0, 0)
	w.wantCard(second, 400, 0)
	w.wantDebts(w.cancel("two"), 600)
	w.settleAll()
	w.wantCard(second, 0, 600)
	w.PutOrder(`{"source_id":"one","status":"PAID"}`)
	w.settleAll()
	w.wantCard(first, 400, 0)
	w.wantCard(second, 0, 0)
}

// Usable balances minus debts equal the rewards of valid referrals minus the money spent.
func TestDebtKeepsRandomReferralsFromCreatingMoney(t *testing.T) {
	t.Parallel()
	r, w := suite.Rand(t), newWorld(t, 1)
	code := w.referrers("")[0]
	var paid []bool
	var want int64
	var run earningsRun
	for step := range 40 {
		switch op, i := r.IntN(5), r.IntN(max(len(paid), 1)); {
		case op == 0 || len(paid) == 0:
			w.Redeem(code, orderOf("bob", fmt.Sprint("o", len(paid))))
			paid, want = append(paid, true), want+1000
		case op <= 2:
			if card := w.thanks("r0")[i]; card.Active && card.Gift.Balance.Value > 0 {
				want -= w.Redeem(card.Code, fmt.Sprintf(`,"customer":"r0","order":{"amount":%d}`, 1+r.IntN(1500))).Amount.Value
			}
		case paid[i]:
			w.suspend(fmt.Sprint("o", i))
			paid[i], want = false, want-1000
		default:
			w.PutOrder(fmt.Sprintf(`{"source_id":"o%d","status":"PAID"}`, i))
			paid[i], want = true, want+1000
		}
		w.OK(w.Customers.AwaitViews(t.Context()))
		w.OK(w.loyalty.settleReferrals(t.Context(), referralPrograms(w.Core.Catalog.View())[0]))
		w.OK(w.loyalty.settleOrders(t.Context(), &run))
		var got int64
		for _, card := range w.thanks("r0") {
			got -= card.Gift.Debt
			if card.Active {
				got += card.Gift.Balance.Value
			}
		}
		if got != want {
			t.Fatalf("step %d: a net value of %d, want %d", step, got, want)
		}
	}
}

func TestDebtOfAReferrerWithholdsTheNextDiscount(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	code := w.referral("")
	wantActive := func(want ...bool) {
		t.Helper()
		w.settleAll()
		if !slices.EqualFunc(w.thanks("ann"), want, func(v *wire.Voucher, active bool) bool { return v.Active == active }) {
			t.Fatalf("the active rewards are not %v", want)
		}
	}
	w.Redeem(code, orderOf("bob", "one"))
	wantActive(true)
	used := w.Redeem(w.thanks("ann")[0].Code, orderOf("ann", "own"))
	w.wantDebts(w.cancel("one"), 1)
	wantActive(false)
	w.Redeem(code, orderOf("cat", "two"))
	wantActive(false, false)
	w.Redeem(code, orderOf("dan", "three"))
	wantActive(false, false, true)
	w.cancel("two")
	wantActive(false, false, false)
	w.rollBack(used.ID)
	wantActive(false, false, true)
	if events := w.eventsOf(wire.EventRewardOwed); len(events) != 1 || events[0].VoucherID != used.Voucher.ID {
		t.Errorf("events: %+v", events)
	}
}

func TestDebtOfAFriendWhoSpentTheCredit(t *testing.T) {
	t.Parallel()
	for _, order := range []string{orderOf("bob", "one"), `,"customer":"bob"`} {
		w := newWorld(t, 1)
		referred := w.Redeem(w.referral(""), order)
		w.settleAll()
		held, err := w.publications.Redeemables(t.Context(), w.Call, "bob", queries.WalletQuery{Campaign: "Wallet"})
		w.OK(err)
		card := held.Data[0].Redeemable.Voucher.Code
		spent := w.Redeem(card, `,"customer":"bob","order":{"source_id":"two","items":[{"product_id":"mug","quantity":5,"price":100}]}`)
		back, err := w.Orders.Rollback(t.Context(), w.Call, referred.ID, &wire.RollbackRequest{})
		w.OK(err)
		w.wantDebts(back.Debts, 400)
		w.settleAll()
		w.wantCard(card, 0, 400)
		w.changeOrder("two", `{"order":{"items":[{"product_id":"mug","quantity":4,"price":100}]}}`)
		w.wantCard(card, 0, 300)
		w.mugBack(spent.ID)
		w.wantCard(card, 0, 200)
		w.rollBack(spent.ID)
		w.settleAll()
		w.wantCard(card, 100, 0)
	}
}

func TestReturnOfAllGoodsRevokesTheReferrersReward(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	red := w.Redeem(w.referrers("")[0], `,"customer":"bob","order":{"items":[{"product_id":"mug","price":1000},`+shippingLine+`]}`)
	w.wantActiveRewards(1)
	w.mugBack(red.ID)
	w.wantActiveRewards(0)
}
