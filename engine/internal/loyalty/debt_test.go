package loyalty

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// wantCard checks a card's balance, ledger and debt.
func (w *world) wantCard(code string, balance, debt int64) {
	w.Helper()
	w.Ledger(code, balance)
	if _, got := w.valueOf(code); got != debt {
		w.Errorf("%s has a debt of %d, want %d", code, got, debt)
	}
	if w.Failed() {
		w.FailNow()
	}
}

func (w *world) valueOf(code string) (balance, debt int64) {
	w.Helper()
	v := w.Voucher(code)
	if v.Gift != nil {
		return v.Gift.Balance.Value, v.Gift.Debt
	}
	return v.LoyaltyCard.Balance.Value, v.LoyaltyCard.Debt
}

func (w *world) wantDebts(debts []wire.Debt, want ...int64) {
	w.Helper()
	if !slices.EqualFunc(debts, want, func(d wire.Debt, amount int64) bool { return d.Amount == amount }) {
		w.Errorf("the response lists the debts %+v, want %v", debts, want)
	}
}

func (w *world) cancel(order string) []wire.Debt {
	w.Helper()
	return w.PutOrder(`{"source_id":"` + order + `","status":"CANCELED"}`).Debts
}

// suspend cancels an order and keeps its codes used, so a payment restores their rewards.
func (w *world) suspend(order string) []wire.Debt {
	w.Helper()

	return w.PutOrder(`{"source_id":"` + order + `","status":"CANCELED","keep_codes":true}`).Debts
}

// eventsOf returns the data of all events of a type.
func (w *world) eventsOf(kind string) (all []wire.EventData) {
	w.Helper()
	g := w.Core.Shards[0]
	for seq := range g.State.LastSeq() {
		var rec journal.Record
		_, err := domain.Record(g, seq+1, &rec)
		w.OK(err)
		if event, ok := w.EventOf(g, &rec); ok && event.Type == kind {
			all = append(all, event.Data)
		}
	}
	return all
}

func (w *world) restartFromSnapshot() {
	w.Helper()
	_, err := w.Core.Shards[0].Log.Snapshot(w.Context())
	w.OK(err)
	w.reopen()
}

func TestDebtOutlivesTheCancellationOfSpentPoints(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	card := w.club(pointForEuro)
	w.sell("one", `,"status":"PAID","amount":100000`)
	w.points(1000)
	spent := w.Redeem(card, spends(1000))
	w.wantDebts(w.cancel("one"), 1000)
	w.settleAll()
	w.wantDebts(w.cancel("one"), 1000)
	w.reopen()
	w.wantCard(card, 0, 1000)
	w.restartFromSnapshot()
	for range 2 {
		back, err := w.Orders.Rollback(t.Context(), w.Keyed("back"), spent.ID, &wire.RollbackRequest{Amount: wire.Some[int64](400)})
		w.OK(err)
		if got := back.Voucher.LoyaltyCard; got.Balance.Value != 0 || got.Debt != 600 {
			t.Errorf("the rollback shows %+v", got)
		}
	}
	w.rollBack(spent.ID)
	w.Declined(card, spends(1), wire.KeyPointsExceeded)
	w.settleAll()
	w.wantCard(card, 0, 0)
	var got [][2]int64
	for _, d := range w.eventsOf(wire.EventLoyaltyTransaction) {
		got = append(got, [2]int64{d.DebtChange.Value, d.Debt.Value})
	}
	if want := [][2]int64{{0, 0}, {1000, 1000}, {-400, 600}, {-600, 0}}; !slices.Equal(got, want) {
		t.Errorf("events report %v, want %v", got, want)
	}
}

func TestDebtIsReportedByReturnsChangesAndRollbacks(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	card := w.club(pointForEuro)
	w.Create("TEN", tenPercent)
	red := w.Redeem("TEN", `,"customer":"ann","order":{"source_id":"o","items":[{"product_id":"mug","quantity":4,"price":1000}]}`)
	w.points(40)
	w.Redeem(card, spends(35))
	w.wantDebts(w.changeOrder("o", `{"order":{"items":[{"product_id":"mug","quantity":3,"price":1000}]}}`).Order.Debts, 5)
	w.settleAll()
	w.wantDebts(w.returnOne(red.ID, "mug").Debts, 15)
	back, err := w.Orders.Rollback(t.Context(), w.Call, red.ID, &wire.RollbackRequest{})
	w.OK(err)
	w.wantDebts(back.Debts, 35)
	w.settleAll()
	w.wantCard(card, 0, 35)
}

func TestDebtExcludesExpiredPoints(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	card := w.club(`[{"loyalty":{"type":"FIXED","points":100},"expiration_rules":{"period_type":"MONTH","period_value":1}}]`)
	w.sell("one", `,"status":"PAID","amount":100`)
	w.sell("two", `,"status":"PAID","amount":100`)
	w.points(200)
	spent := w.Redeem(card, spends(70))
	w.Advance(40 * 24 * time.Hour)
	w.wantDebts(w.cancel("one"))
	w.settleAll()
	w.wantCard(card, 0, 0)
	w.wantDebts(w.cancel("two"), 70)
	w.settleAll()
	w.wantCard(card, 0, 70)
	w.rollBack(spent.ID)
	w.wantCard(card, 0, 0)
}

func TestDebtIsRepaidFromMergedCards(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	first := w.club(pointForEuro)
	second := w.publish(`{"customer":{"source_id":"other"},"campaign":"club"}`).Voucher.Code
	w.give(second, 30)
	w.sell("one", `,"status":"PAID","amount":10000`)
	var run earningsRun
	settle := func() { w.OK(w.loyalty.settleOrders(t.Context(), &run)) }
	settle()
	w.Redeem(first, spends(100))
	w.cancel("one")
	settle()
	w.wantCard(second, 30, 0)
	_, err := w.Customers.MergeCustomers(t.Context(), w.Call, "other", &wire.CustomerMerge{From: "ann"})
	w.OK(err)
	settle()
	w.wantCard(first, 0, 70)
	w.give(second, 100)
	settle()
	w.wantCard(first, 0, 0)
	w.wantCard(second, 30, 0)
}

func TestDebtForARewardThatWasUsedBeforeItsRollback(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		voucher string
		left    int64
	}{
		"discount":  {`{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`, 0},
		"gift card": {`{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`, 60},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, 1)
			card := w.club(`[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`)
			w.give(card, 100)
			campaign := w.Campaign(`{"name":"Thanks","type":"AUTO_UPDATE","voucher":` + tc.voucher + `}`)
			reward := w.priced(`"parameters":{"campaign":{"id":"`+campaign.ID+`"}}`, `"parameters":{"loyalty":{"points":100}}`)
			bought := w.Redeem(card, `,"customer":"ann","reward":{"id":"`+reward+`"}`)
			w.settleAll()
			used := w.Redeem(w.thanks("ann")[0].Code, `,"customer":"ann","order":{"amount":400}`)
			w.rollBack(bought.ID)
			w.Redeem(card, spends(10)) // before the worker runs
			w.settleAll()
			w.wantCard(card, max(tc.left-10, 0), max(10-tc.left, 0))
			w.rollBack(used.ID)
			w.settleAll()
			w.wantCard(card, 90, 0)
		})
	}
}

// Balances minus debts equal the points of the goods kept minus the points spent, whenever the
// worker runs. Cash and points always add up to the price of the goods kept.
func TestDebtKeepsRandomSequencesFromCreatingPoints(t *testing.T) {
	t.Parallel()
	r, w := suite.Rand(t), newWorld(t, 1)
	cards := []string{w.club(pointForEuro), w.publish(`{"customer":{"source_id":"other"},"campaign":"club"}`).Voucher.Code}
	w.Create("TEN", tenPercent)
	reward := w.priced(`"parameters":{"coin":{"exchange_ratio":"0.7","points_ratio":"1"}}`, "")
	var orders []*mugOrder
	var spent []*wire.Redemption
	var run earningsRun
	for step := range 120 {
		who := r.IntN(2)
		customer := fmt.Sprintf(`,"customer":%q`, []string{"ann", "other"}[who])
		o := &mugOrder{name: fmt.Sprint("o-", step), customer: customer, mugs: 1 + r.Int64N(4)}
		op := r.IntN(12)
		if op == 0 || op == 8 || len(orders) == 0 {
			balance, _ := w.valueOf(cards[who])
			o.place(w, cards[who], reward, r.Int64N(balance+1))
			orders = append(orders, o)
		}
		o = orders[r.IntN(len(orders))]
		switch balance, _ := w.valueOf(cards[who]); {
		case step == 50:
			_, err := w.Customers.MergeCustomers(t.Context(), w.Call, "ann", &wire.CustomerMerge{From: "other"})
			w.OK(err)
		case step == 80:
			w.restartFromSnapshot()
			run = earningsRun{}
		case op <= 3 && balance > 0:
			spent = append(spent, w.Redeem(cards[who], customer+fmt.Sprintf(`,"reward":{"points":%d}`, balance-r.Int64N(balance)/4)))
		case op == 4 && len(spent) > 0:
			w.rollBack(spent[0].ID)
			spent = spent[1:]
		case (op == 5 || op == 9) && o.isEditable():
			o.returnMug(w, []string{wire.PolicyKeep, wire.PolicyRecompute}[r.IntN(2)])
		case op >= 10 && o.isEditable():
			o.change(w, 1+r.Int64N(4))
		case op == 6:
			o.cancel(w, r.IntN(2) == 0)
		case op == 7:
			if o.canBePlacedAgain() && r.IntN(3) > 0 {
				o.placeAgain(w)
			}

			w.PutOrder(`{"source_id":"` + o.name + `","status":"PAID"}`)
			o.canceled = false
		}
		if r.IntN(3) == 0 {
			continue
		}
		w.OK(w.loyalty.settleOrders(t.Context(), &run))
		var want, balances, debts int64
		for _, o := range orders {
			want -= o.points
			if !o.canceled {
				want += 10 * o.mugs
			}
		}
		for _, red := range spent {
			want -= red.Amount.Value
		}
		for _, card := range cards {
			balance, debt := w.valueOf(card)
			balances, debts = balances+balance, debts+debt
		}
		if balances-debts != want || step >= 50 && balances > 0 && debts > 0 {
			t.Fatalf("step %d: %d points and %d of debt, want a net value of %d", step, balances, debts, want)
		}
	}
}

// indebtedCard returns the card of a member who has spent the 1,000 points of a canceled order.
func (w *world) indebtedCard() string {
	w.Helper()

	card := w.club(pointForEuro)
	w.sell("one", `,"status":"PAID","amount":100000`)
	w.points(1000)
	w.Redeem(card, spends(1000))
	w.cancel("one")
	w.settleAll()

	return card
}

func TestDebtMustBeWrittenOffBeforeItsCardIsRemoved(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1)
	card := w.indebtedCard()
	assign := func(holder wire.Opt[string]) error {
		_, err := w.Vouchers.UpdateVoucher(t.Context(), w.Call, card, &wire.VoucherUpdate{HolderID: holder})

		return err
	}

	w.Wants(w.Vouchers.DeleteVoucher(t.Context(), w.Call, card), wire.KeyVoucherInUse)
	w.Wants(assign(wire.Cleared[string]()), wire.KeyVoucherInUse)
	w.Wants(assign(wire.Some(w.Customer(`{"source_id":"bob"}`).ID)), wire.KeyVoucherInUse)
	w.OK(assign(wire.Some(w.Voucher(card).HolderID)))
	w.wantCard(card, 0, 1000)

	_, err := w.Vouchers.ChangeBalance(t.Context(), w.Call, card, &wire.BalanceChange{Amount: wire.Some[int64](1000)})
	w.OK(err)
	w.OK(w.Vouchers.DeleteVoucher(t.Context(), w.Call, card))
}

func TestDebtDoesNotPreventErasure(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1)
	card := w.indebtedCard()

	_, err := w.Customers.DeleteCustomerPermanently(t.Context(), w.Call, "ann")
	w.OK(err)

	_, err = w.Vouchers.UpdateVoucher(t.Context(), w.Call, card, &wire.VoucherUpdate{HolderID: wire.Cleared[string]()})
	w.OK(err)
}
