package test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// spending is a request for points of loyalty cards: "CARD 300 OTHER 20 TEN 0", where 0
// names none.
func spending(t testing.TB, codes, more string) *wire.RedeemRequest {
	t.Helper()
	var names []string
	var points []int64
	for words := strings.Fields(codes); len(words) > 0; words = words[2:] {
		n := int64(0)
		if _, err := fmt.Sscan(words[1], &n); err != nil {
			t.Fatal(err)
		}
		names, points = append(names, words[0]), append(points, n)
	}
	r := stack(t, strings.Join(names, " "), more)
	for i, n := range points {
		if n > 0 {
			r.Redeemables[i].Reward.Points = wire.Some(n)
		}
	}
	return r
}

func (w *world) trySpend(key, codes, more string) (*wire.RedeemResponse, error) {
	w.t.Helper()
	out := new(wire.RedeemResponse)
	return out, w.Redeem(context.Background(), w.shop().Keyed(key), spending(w.t, codes, more), out)
}

func (w *world) spend(codes, more string) *wire.RedeemResponse {
	w.t.Helper()
	out, err := w.trySpend(fmt.Sprint("own-", w.keys.Add(1)), codes, more)
	w.ok(err)
	return out
}

// A card that several tills spend at once, while points come in and go
// back, never has fewer than none, and its ledger says why it has what it has; after a
// restart, too.
func TestPointsAreNotOverspent(t *testing.T) {
	suite.Parallel(t)
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("CARD", `{"type":"LOYALTY_CARD","loyalty_card":{"points":1000}}`)
	var spent atomic.Int64
	var wg sync.WaitGroup
	for i := range 8 {
		wg.Go(func() {
			out, err := w.trySpend(fmt.Sprint("k", i), "CARD 300", "")
			switch {
			case bootstraptest.KeyOf(err) == wire.KeyPointsExceeded:
			case err != nil || out.Redemptions[0].Amount.Value != 300:
				t.Errorf("%v: %s", err, out.AppendJSON(nil))
			default:
				spent.Add(300)
			}
		})
	}
	wg.Wait()
	if spent.Load() != 900 {
		t.Fatalf("%d points of 1000 were spent, by 300 at a time", spent.Load())
	}
	for i := range 8 {
		wg.Go(func() {
			add := &wire.BalanceChange{Amount: wire.Some[int64](50), SourceID: fmt.Sprint("order-", i/2)} // each twice
			if _, err := w.vouchers.ChangeBalance(ctx, w.c, "CARD", add); err != nil {
				t.Errorf("points added: %v", err)
			}
		})
		wg.Go(func() {
			out, err := w.trySpend(fmt.Sprint("back", i), "CARD 70", "")
			if bootstraptest.KeyOf(err) == wire.KeyPointsExceeded {
				return
			}
			if err != nil {
				t.Errorf("redeem: %v", err)
				return
			}
			if _, err := w.orders.Rollback(ctx, w.c, out.Redemptions[0].ID, &wire.RollbackRequest{}); err != nil {
				t.Errorf("rollback: %v", err)
			}
		})
	}
	wg.Wait()
	w.ledger("CARD", 1000-900+4*50)
	w.reopen()
	w.ledger("CARD", 300)
}

// They come back whole and by amount, into the card that they
// came from, and never more of them than were spent; from the history, too.
func TestPointsAreRefunded(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("P", `{"type":"LOYALTY_CARD","loyalty_card":{"points":500,"balance":500}}`)
	red := w.spend("P 400", `,"order":{"amount":900,"currency":"EUR"}`).Redemptions[0]
	w.advance(day + 1)
	w.archiveAll()
	if old, err := w.orders.Redemption(ctx, w.c, red.ID); err != nil || w.archivedRecords() == 0 || old.Redemption.Order.Currency != "EUR" ||
		old.Redemption.Order.TotalAmount != 900 || old.Redemption.LoyaltyCard.Points.Value != 400 {
		t.Errorf("%v: %s", err, old.Redemption.AppendJSON(nil))
	}
	part, err := w.orders.Rollback(ctx, w.shop().Keyed("a"), red.ID, &wire.RollbackRequest{Amount: wire.Some[int64](150)})
	w.ok(err)
	if part.Gift != nil || part.LoyaltyCard.Points.Value != 150 || part.Amount.Value != 150 || part.Voucher.LoyaltyCard.Balance.Value != 250 {
		t.Errorf("%s", part.AppendJSON(nil))
	}
	_, err = w.orders.Rollback(ctx, w.shop().Keyed("b"), red.ID, &wire.RollbackRequest{Amount: wire.Some[int64](251)})
	w.wants(err, wire.KeyInvalidRollbackParams)
	_, err = w.orders.Rollback(ctx, w.shop().Keyed("c"), red.ID, &wire.RollbackRequest{})
	w.ok(err)
	w.ledger("P", 500)
	if r := w.shop().Voucher("P").Redemption; r.RedeemedPoints.Value != 0 || r.RedeemedQuantity != 0 {
		t.Errorf("after everything came back: %+v", r)
	}
	types := map[string]int{}
	list, err := w.vouchers.Transactions(ctx, w.c, "P", Page{Limit: 100, Number: 1})
	w.ok(err)
	for i := range list.Data {
		b := &list.Data[i].Details.Balance
		if b.Type != wire.BalanceLoyalty || b.Points.Value != b.Amount {
			t.Errorf("%+v", list.Data[i])
		}
		types[list.Data[i].Type]++
	}
	if types[wire.PointsAddition] != 1 || types[wire.PointsRedemption] != 1 || types[wire.PointsRefund] != 2 {
		t.Errorf("types %v", types)
	}
}

// Without it points would pay an order by a ratio that nobody gave, be counted as money, or
// change what the cards behind them in an order pay.
func TestPointsAreNoMoney(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.shop().Create("GIFT", `{"type":"GIFT_VOUCHER","gift":{"amount":300,"currency":"EUR"}}`)
	w.shop().Create("P", `{"type":"LOYALTY_CARD","loyalty_card":{"points":1000}}`)
	one := w.spend("P 100", `,"order":{"amount":1000,"currency":"EUR"},"customer":{"source_id":"ann"}`)
	if o := one.Order; o.TotalAmount != 1000 || o.TotalAppliedDiscountAmount != 0 || o.Currency != "EUR" || one.Redemptions[0].Amount.Value != 100 {
		t.Errorf("alone: %s", one.AppendJSON(nil))
	}
	all := w.spend("P 200 GIFT 0", `,"order":{"amount":1000,"currency":"EUR","items":[{"product_id":"p","amount":1000}]}`)
	if all.Order.TotalAmount != 700 || all.Order.Currency != "EUR" || all.Redemptions[0].Order.TotalAmount != 1000 || all.Redemptions[1].Gift.Amount != 300 {
		t.Errorf("with a gift card: %s", all.AppendJSON(nil))
	}
	owed, err := w.reports.Liability(ctx, w.c, LiabilityQuery{})
	w.ok(err)
	if len(owed.Data) != 1 || owed.Data[0].Currency != "EUR" || owed.Data[0].Redeemed != 300 {
		t.Errorf("owed: %+v", owed.Data)
	}
	ann, err := w.customers.Customer(ctx, w.c, "ann")
	w.ok(err)
	if r := ann.Summary.Redemptions; r.TotalSucceeded != 1 || r.Gift.RedeemedAmount != 0 {
		t.Errorf("ann: %+v", r)
	}
	back, err := w.orders.Rollbacks(ctx, w.shop().Keyed("back"), all.Parent.ID, &wire.RollbackRequest{})
	w.ok(err)
	if len(back.Rollbacks) != 2 || back.Rollbacks[0].LoyaltyCard.Points.Value != 200 {
		t.Errorf("back: %s", back.AppendJSON(nil))
	}
	w.ledger("P", 900)
	w.ledger("GIFT", 300)
	dry := spending(t, "P 50 TEN 0", `,"order":{"amount":1000},"dry":true`)
	out := new(wire.RedeemResponse)
	w.ok(w.Redeem(ctx, w.c, dry, out))
	if out.Order.TotalAmount != 900 || out.Redemptions[0].LoyaltyCard.Points.Value != 50 {
		t.Errorf("dry run: %s", out.AppendJSON(nil))
	}
	w.ledger("P", 900)
}

// Without it a card would be used for nothing, money be taken where points were asked for,
// or the caller not know which of the two it was.
func TestPointsAreRequestedByNumber(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("P", `{"type":"LOYALTY_CARD","loyalty_card":{"points":100}}`)
	w.shop().Create("GIFT", `{"type":"GIFT_VOUCHER","gift":{"amount":300}}`)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	bad := func(codes, more, key, field string) {
		t.Helper()
		for _, session := range []string{"", `,"session":{"type":"LOCK","key":"s"}`} { // alone, and as an order
			v, r := new(wire.ValidationResponse), spending(t, codes, more+session)
			w.ok(w.redemption.Validate(context.Background(), w.c, r, v))
			if e := v.Redeemables[0].Result.Error; v.Valid || e.Key != key || e.Field != field {
				t.Errorf("%s%s: validation says %s", codes, more, v.AppendJSON(nil))
			}
			_, err := w.trySpend("", codes, more+session)
			w.wants(err, key)
		}
	}
	const order = `,"order":{"amount":1000}`
	bad("P 0", order, wire.KeyRedemptionRulesViolated, "reward.points")
	bad("GIFT 5", order, wire.KeyRedemptionRulesViolated, "reward.points")
	bad("TEN 5", order, wire.KeyRedemptionRulesViolated, "reward.points")
	bad("GIFT 5", "", wire.KeyMissingOrder, "") // of two reasons the first in the list
	bad("P 101", order, wire.KeyPointsExceeded, "")
	w.ledger("P", 100)
	w.ledger("GIFT", 300)
	e, err := w.redemption.Explain(context.Background(), w.c, spending(t, "P 30", ""))
	w.ok(err)
	if !e.Valid || e.Gift != nil || e.LoyaltyCard.Points.Value != 30 || e.LoyaltyCard.Balance.Value != 100 {
		t.Errorf("explained: %+v", e)
	}
}

// Without it two carts could count on the same points.
func TestSessionsReservePoints(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("P", `{"type":"LOYALTY_CARD","loyalty_card":{"points":100}}`)
	const cart = `,"session":{"type":"LOCK","key":"cart"}`
	v := new(wire.ValidationResponse)
	w.ok(w.redemption.Validate(context.Background(), w.c, spending(t, "P 80", cart), v))
	if offer := v.Redeemables[0].Result.LoyaltyCard; !v.Valid || v.Session == nil || offer.Points.Value != 80 {
		t.Fatalf("reserved: %s", v.AppendJSON(nil))
	}
	if card := w.shop().Voucher("P").LoyaltyCard; card.Balance.Value != 100 || card.LockedBalance.Value != 80 {
		t.Errorf("%+v", card)
	}
	_, err := w.trySpend("other", "P 21", "")
	w.wants(err, wire.KeyLockedBySession)
	_, err = w.vouchers.ChangeBalance(context.Background(), w.c, "P", &wire.BalanceChange{Amount: wire.Some[int64](-21)})
	w.wants(err, wire.KeyLockedBySession)
	w.spend("P 20", "")
	w.spend("P 80", cart)
	w.ledger("P", 0)
}

// Without it the cards of a program could not be made as all other codes are, or would begin
// with another number of points than was said.
func TestLoyaltyPrograms(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	c := w.shop().Campaign(`{"name":"club","vouchers_count":3,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":20}}}`)
	if c.CampaignType != wire.CampaignLoyaltyProgram || c.Voucher.LoyaltyCard.Points.Value != 20 || c.Voucher.Gift != nil {
		t.Errorf("campaign %+v", c.Voucher)
	}
	w.awaitJobs()
	w.shop().Add("club", "ANN", `{}`)
	w.shop().Add("club", "BOB", `{"loyalty_card":{"points":70}}`)
	const file = "Code,Voucher Type,Loyalty Points\nCSV-1,LOYALTY_CARD,35\nCSV-2,,\n"
	_, err := w.bulk.Import(ctx, w.c, "club", FormatCSV, strings.NewReader(file))
	w.ok(err)
	w.awaitJobs()
	for code, points := range map[string]int64{"ANN": 20, "BOB": 70, "CSV-1": 35, "CSV-2": 20} {
		w.ledger(code, points)
	}
	codes, err := w.vouchers.Vouchers(ctx, w.c, VoucherQuery{Page: Page{Limit: 10, Number: 1}, Campaign: "club"})
	w.ok(err)
	if len(codes.Data) != 7 {
		t.Fatalf("%d cards", len(codes.Data))
	}
	w.spend("BOB 30", "")
	var exported strings.Builder
	w.ok(w.bulk.ExportCSV(ctx, w.c, "club", &exported))
	if !strings.Contains(exported.String(), "BOB,LOYALTY_CARD,true,,1,,,,70,40,") {
		t.Errorf("exported\n%s", exported.String())
	}
	owed, err := w.reports.Liability(ctx, w.c, LiabilityQuery{})
	w.ok(err)
	if len(owed.Data) != 0 {
		t.Errorf("points are owed as money: %+v", owed.Data)
	}
	sum, err := w.reports.CampaignSummary(ctx, w.c, "club")
	w.ok(err)
	if r := sum.Redemptions; r.RedeemedPoints.Value != 30 || r.GiftAmount != 0 || r.LockedGiftAmount.Value != 0 {
		t.Errorf("summary %+v", r)
	}
	bad := func(body, key string) {
		t.Helper()
		_, err := w.vouchers.CreateVoucher(ctx, w.c, "BAD", bootstraptest.Decode[wire.VoucherCreate](t, body))
		w.wants(err, key)
	}
	bad(`{"type":"LOYALTY_CARD"}`, wire.KeyInvalidVoucher)
	bad(`{"type":"GIFT_VOUCHER","loyalty_card":{"points":70}}`, wire.KeyInvalidVoucher)
	bad(`{"campaign":"club","gift":{"amount":70}}`, wire.KeyInvalidVoucher)
	bad(`{"type":"GIFT_VOUCHER","gift":{"amount":1000},"discount":{"type":"AMOUNT","amount_off":1}}`, wire.KeyInvalidVoucher)
	bad(`{"campaign":"club","discount":{"type":"PERCENT","percent_off":10}}`, wire.KeyInvalidVoucher)
	for _, body := range []string{
		`{"name":"x","limits":[{"scope":"per_campaign","gift_amount":5}],"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":20}}}`,
		`{"name":"x","campaign_type":"GIFT_VOUCHERS","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":20}}}`,
		`{"name":"x","voucher":{"type":"LOYALTY_CARD"}}`,
		`{"name":"x","voucher":{"loyalty_card":{"points":20}}}`,
	} {
		_, err = w.campaigns.CreateCampaign(ctx, w.c, bootstraptest.Decode[wire.CampaignCreate](t, body))
		w.wants(err, wire.KeyInvalidCampaignParams)
	}
}

// Without it whoever sends a jacket back has its price, and the points that paid nothing of
// it as well.
func TestPointsStaySpentWhenItemsAreReturned(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.shop().Create("P", `{"type":"LOYALTY_CARD","loyalty_card":{"points":1000}}`)
	f := func(codes string, policy string, refund int64) {
		t.Helper()
		r := w.spend(codes, wardrobe)
		out, err := w.orders.Return(context.Background(), w.shop().Keyed(codes+policy), r.Redemptions[0].ID, goodsOf("jacket", 1, policy))
		if w.ok(err); out.Amount != refund {
			t.Errorf("%s %s: %d refunded, want %d", codes, policy, out.Amount, refund)
		}
	}
	f("P 100", wire.PolicyKeep, 6000)
	f("P 100", wire.PolicyRecompute, 6000)
	f("P 100 TEN 0", wire.PolicyKeep, 5400)
	w.ledger("P", 700)
}
