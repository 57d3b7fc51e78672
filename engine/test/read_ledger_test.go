package test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a card's transactions and its balance drift apart when orders, refunds,
// top-ups and withdrawals meet, or a month that was closed in the middle of it is another
// one afterwards.
func TestLedgersAddUpBesideConcurrentOrders(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx, rng := context.Background(), suite.Rand(t)
		w.shop().Campaign(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
		w.shop().Create("L0", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
		w.shop().Add("Cards", "L1", `{}`)
		_, err := w.bulk.Import(ctx, w.c, "Cards", FormatJSON, strings.NewReader(`[{"code":"L2"},{"code":"L3","gift":{"amount":5000}}]`))
		w.ok(err)
		w.awaitJobs()
		var balances [4]atomic.Int64
		var wg sync.WaitGroup
		for g := range 4 {
			till := &till{world: w, rng: rand.New(rand.NewPCG(rng.Uint64(), 1)), name: fmt.Sprint("till-", g), balances: &balances}
			wg.Go(func() {
				for n := range 60 {
					if err := till.serve(n); err != nil {
						t.Errorf("%s: %v", till.name, err)
						return
					}
				}
			})
		}
		closed := map[wire.Time]string{}
		ask := func(to wire.Time) string {
			l, err := w.reports.Liability(ctx, w.c, LiabilityQuery{From: wire.Time(epoch) + 1, To: to})
			if err != nil {
				t.Errorf("at %d: %v", to, err)
				return ""
			}
			return fmt.Sprintf("%+v", l.Data)
		}
		for range 30 {
			now := w.clock.UnixMilli() + 3
			w.at(now)
			closed[wire.Time(now)] = ask(wire.Time(now))
		}
		wg.Wait()
		for to, was := range closed { // order: each is asked alone
			if now := ask(to); now != was {
				t.Errorf("at %d %s was owed, and now %s", to, was, now)
			}
		}
		owed := int64(0)
		for i := range balances {
			want := 5000 + balances[i].Load()
			w.ledger(fmt.Sprint("L", i), want)
			owed += want
		}
		if l, err := w.reports.Liability(ctx, w.c, LiabilityQuery{}); err != nil || len(l.Data) != 1 || l.Data[0].Closing != owed {
			t.Errorf("%+v, %v; the cards hold %d", l, err, owed)
		}
	})
}

// Without this a card is topped up, and the liability that is asked for next lacks it.
func TestLiabilityIncludesAcknowledgedWrites(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.shop().Create("L0", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
		const tills, credits = 16, 20 // beside so many changes the views let some gather
		owed := int64(5000)
		for range suite.Size(5, 15) {
			var all sync.WaitGroup
			for range tills {
				all.Go(func() {
					for range credits {
						if _, err := w.vouchers.ChangeBalance(ctx, w.c, "L0", &wire.BalanceChange{Amount: wire.Some(int64(1))}); err != nil {
							t.Error(err)
						}
					}
				})
			}
			all.Wait()
			l, err := w.reports.Liability(ctx, w.c, LiabilityQuery{})
			w.ok(err)
			if owed += tills * credits; len(l.Data) != 1 || l.Data[0].Closing != owed {
				t.Fatalf("%+v; the card holds %d", l.Data, owed)
			}
		}
	})
}

// till does what tills do to gift cards, all at once.
type till struct {
	*world
	rng      *rand.Rand
	name     string
	balances *[4]atomic.Int64
}

func (k *till) serve(n int) error {
	ctx, i := context.Background(), k.rng.IntN(4)
	code, amount := fmt.Sprint("L", i), 1+k.rng.Int64N(900)
	switch k.rng.IntN(3) {
	case 0: // once more with its source id after it was done, as when the answer got lost
		if amount > 450 {
			amount = 450 - amount
		}
		change := &wire.BalanceChange{Amount: wire.Some(amount), SourceID: fmt.Sprint(k.name, "/", n)}
		for try := range 2 {
			_, err := k.vouchers.ChangeBalance(ctx, k.shop().Keyed(fmt.Sprint(k.name, n, "-", try)), code, change)
			if bootstraptest.KeyOf(err) == wire.KeyInvalidAmount {
				continue // more than the card has now; the next try may find more
			}
			if err == nil {
				k.balances[i].Add(amount)
				_, err = k.vouchers.ChangeBalance(ctx, k.c, code, change)
			}
			return err
		}
		return nil
	default:
		r, err := k.shop().TryAs(k.c, code, fmt.Sprintf(`,"order":{"amount":%d}`, amount))
		if bootstraptest.KeyOf(err) == wire.KeyGiftAmountExceeded {
			return nil
		}
		if err != nil {
			return err
		}
		k.balances[i].Add(-r.Gift.Amount)
		back := k.rng.Int64N(r.Gift.Amount + 1)
		if back == 0 {
			return nil
		}
		_, err = k.orders.Rollback(ctx, k.c, r.ID, &wire.RollbackRequest{Amount: wire.Some(back)})
		k.balances[i].Add(back)
		return err
	}
}
