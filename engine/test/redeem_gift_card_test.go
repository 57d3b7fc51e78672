package test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Cards that are spent in parallel never go below zero, and the
// ledger sums to the balance.
func TestGiftCardsAreNotOverspent(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000,"currency":"USD"}}`)
		var spent atomic.Int64
		var wg sync.WaitGroup
		for i := range 8 {
			wg.Go(func() {
				more := `,"order":{"amount":300}`
				if i%2 == 0 {
					more = `,"order":{"amount":300},"customer":{"source_id":"x"}`
				}
				var out wire.RedeemResponse
				err := w.Redeem(ctx, w.shop().Keyed(fmt.Sprint("g", i)), bootstraptest.Request(t, "CARD", more), &out)
				switch {
				case err == nil:
					spent.Add(out.Redemptions[0].Gift.Amount)
				case bootstraptest.KeyOf(err) != wire.KeyGiftAmountExceeded:
					t.Errorf("%v", err)
				}
			})
		}
		wg.Wait()
		if spent.Load() != 1000 {
			t.Fatalf("spent %d of 1000", spent.Load())
		}
		w.shop().Declined("CARD", `,"order":{"amount":1}`, wire.KeyGiftAmountExceeded)
		w.ledger("CARD", 0)
	})
}

// ledger fails unless the card's transactions sum to its balance.
func (w *world) ledger(code string, want int64) {
	w.t.Helper()
	w.shop().Ledger(code, want)
}

// Credits come back by redemption and by amount, never more than
// was taken, and into the card that they came from.
func TestPartialRollbacks(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		for _, code := range []string{"G1", "G2"} {
			w.shop().Create(code, `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
		}
		r1, r2 := w.shop().Redeem("G1", `,"order":{"amount":400}`), w.shop().Redeem("G2", `,"order":{"amount":400}`)
		back := func(id string, amount int64) error {
			req := &wire.RollbackRequest{}
			if amount > 0 {
				req.Amount = wire.Some(amount)
			}
			_, err := w.orders.Rollback(ctx, w.c, id, req)
			return err
		}
		w.ok(back(r1.ID, 150))
		w.wants(back(r1.ID, 251), wire.KeyInvalidRollbackParams)
		w.wants(back(r1.ID, -1), "")
		w.wants(back(r1.ID, 0), wire.KeyAlreadyRolledBack)
		w.ledger("G1", 500)
		w.ledger("G2", 100)
		w.ok(back(r2.ID, 0))
		w.ledger("G2", 500)
		w.wants(back("r_0000000000000000", 0), wire.KeyNotFound)
		got, err := w.orders.Redemption(ctx, w.c, r1.ID)
		w.ok(err)
		if got.Redemption.Status != wire.StatusRolledBack || got.Redemption.RolledBackAmount.Value != 400 {
			t.Errorf("redemption: %s", got.Redemption.AppendJSON(nil))
		}
		if uses := w.shop().Voucher("G1").Redemption.RedeemedQuantity; uses != 0 {
			t.Errorf("uses %d", uses)
		}
	})
}

// Without it a customer who sends goods back in January finds her money on a card that ended at New Year, and the shop
// does not know.
func TestRefundToExpiredCard(t *testing.T) {
	w := newWorld(t, 1)
	const goods = `,"order":{"items":[{"product_id":"x","quantity":2,"price":1000}]}`
	f := func(change string, wants ...string) {
		t.Helper()
		code := fmt.Sprint("G", w.keys.Add(1))
		w.shop().Create(code, `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
		id := w.shop().Redeem(code, goods).ID
		_, err := w.vouchers.UpdateVoucher(t.Context(), w.c, code, bootstraptest.Decode[wire.VoucherUpdate](t, change))
		w.ok(err)
		one := []wire.ReturnItem{{ProductID: "x"}}
		foretold, err := w.orders.Return(t.Context(), w.c, id, &wire.ReturnRequest{Items: one, Dry: true})
		w.ok(err)
		back, err := w.orders.Return(t.Context(), w.c, id, &wire.ReturnRequest{Items: one})
		w.ok(err)
		all, err := w.orders.Rollback(t.Context(), w.c, id, &wire.RollbackRequest{})
		w.ok(err)
		for i, notice := range []string{foretold.Redemptions[0].Notice, back.Redemptions[0].Notice, all.Notice} {
			if want := wants[min(i, len(wants)-1)]; (notice == "") != (want == "") || !strings.Contains(notice, want) {
				t.Errorf("%s: %q, want %q", change, notice, want)
			}
		}
	}
	f(`{"expiration_date":"2001-01-01"}`, "the refund extends it", "is now valid until 2027-04-15")
	f(`{"active":false}`, "it is disabled")
	f(`{"metadata":{"a":1}}`, "")
}

// Explicit credits are all or nothing; without them the card pays what it has.
func TestGiftCredits(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("G", `{"type":"GIFT_VOUCHER","gift":{"amount":100}}`)
	gift := func(credits int64) *wire.RedeemRequest {
		r := bootstraptest.Request(t, "G", `,"order":{"amount":1000}`)
		r.Redeemables[0].Gift.Credits = wire.Some(credits)
		return r
	}
	var out wire.RedeemResponse
	w.wants(w.Redeem(context.Background(), w.c, gift(101), &out), wire.KeyGiftAmountExceeded)
	small := gift(101) // more than the card has, although the order needs less
	small.Order.Amount = wire.Some[int64](50)
	w.wants(w.Redeem(context.Background(), w.c, small, &out), wire.KeyGiftAmountExceeded)
	w.ok(w.Redeem(context.Background(), w.c, gift(30), &out))
	if r := w.shop().Redeem("G", `,"order":{"amount":1000}`); r.Gift.Amount != 70 || r.Order.TotalAmount != 930 {
		t.Errorf("took %s", r.AppendJSON(nil))
	}
	w.shop().Declined("G", "", wire.KeyMissingOrder)
	w.ledger("G", 0)
}

// Redeem, rollback, balance and switch beside each other keep the
// counters of the code equal to what the journal says.
func TestRedeemBesideRollback(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.shop().Create("BOTH", `{"type":"GIFT_VOUCHER","gift":{"amount":300}}`)
		var wg sync.WaitGroup
		for g := range 4 {
			wg.Go(func() {
				for i := range 12 {
					var out wire.RedeemResponse
					err := w.Redeem(ctx, w.shop().Keyed(fmt.Sprint(g, "-", i)), bootstraptest.Request(t, "BOTH", `,"order":{"amount":100}`), &out)
					if bootstraptest.KeyOf(err) == wire.KeyGiftAmountExceeded {
						continue
					}
					if err != nil {
						t.Errorf("redeem: %v", err)
						return
					}
					if _, err := w.orders.Rollback(ctx, w.c, out.Redemptions[0].ID, &wire.RollbackRequest{}); err != nil {
						t.Errorf("rollback: %v", err)
					}
				}
			})
		}
		wg.Go(func() {
			for range 12 {
				if _, err := w.vouchers.ChangeBalance(ctx, w.c, "BOTH", &wire.BalanceChange{Amount: wire.Some[int64](1)}); err != nil {
					t.Errorf("balance: %v", err)
				}
			}
		})
		wg.Wait()
		w.ledger("BOTH", 312)
		if uses := w.shop().Voucher("BOTH").Redemption.RedeemedQuantity; uses != 0 {
			t.Errorf("uses %d", uses)
		}
	})
}
