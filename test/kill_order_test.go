//go:build e2e

package test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// budget is what the campaign of the orders may take off altogether: less than the
	// shoppers want.
	budget = 40_000
	// off is what each code of it takes off, and card what is on the gift card.
	off, card = 100, 3_000_000
)

// Without this a crash takes one code of an order and not the other, spends a budget
// twice, or forgets what it had promised to hold.
func TestKillNineOrders(t *testing.T) {
	t.Parallel()
	chance := rand.New(rand.NewPCG(suite.Seed(t), 1))
	s := start(t, t.TempDir())
	c := s.once()
	stocked(t, s.client())
	o := &orders{c: c, told: map[string]*wire.RedeemResponse{}, given: map[string]bool{}}
	stop := make(chan struct{})
	var shoppers sync.WaitGroup
	for i := range 12 {
		shoppers.Go(func() { o.shop(t, i, stop) })
	}
	for range 7 {
		goal := o.acked.Load() + 1 + chance.Int64N(80)
		eventually(t, "the shoppers to get on", func() bool { s.running(); return o.acked.Load() >= goal || t.Failed() })
		s.kill()
		s.begin()
	}
	close(stop)
	shoppers.Wait()
	o.audit(t, s.client())
}

func stocked(t testing.TB, c *client.Client) {
	t.Helper()
	ctx := t.Context()
	_, err := c.CreateCampaign(ctx, &wire.CampaignCreate{Name: "orders", Voucher: &wire.CampaignVoucher{
		Type: wire.VoucherDiscount, Redemption: wire.RedemptionLimit{Quantity: wire.Cleared[int64]()},
		Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](off)}},
		CampaignTerms: wire.CampaignTerms{Limits: []wire.CampaignLimit{
			{Scope: wire.ScopePerCampaign, DiscountAmount: wire.Some[int64](budget)},
			{Scope: wire.ScopePerCustomerPerCampaign, Period: wire.PeriodMonth, Redemptions: wire.Some[int64](60)}}}})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.AddVoucher(ctx, "orders", "SALE", &wire.GenerateRequest{}); err != nil {
		t.Fatal(err)
	}
	_, err = c.CreateVoucher(ctx, "CARD", &wire.VoucherCreate{Type: wire.VoucherGift, Gift: &wire.Gift{Amount: wire.Some[int64](card)}})
	if err != nil {
		t.Fatal(err)
	}
}

// orders is what the shoppers were told.
type orders struct {
	c     *client.Client
	acked atomic.Int64

	mu    sync.Mutex
	told  map[string]*wire.RedeemResponse // guarded by mu; by key
	given map[string]bool                 // guarded by mu; by key: it was given back
}

// shop reserves, redeems and sometimes gives back, and never goes on before it knows.
func (o *orders) shop(t testing.TB, who int, stop <-chan struct{}) {
	for n := 0; ; n++ {
		select {
		case <-stop:
			return
		default:
		}
		key := fmt.Sprintf("o%d-%d", who, n)
		if n%3 == 0 {
			if !settled(t, func(ctx context.Context) error { _, err := o.c.Validate(ctx, order(who, key)); return err }) {
				return
			}
		}
		var done *wire.RedeemResponse
		ok := settled(t, func(ctx context.Context) (err error) {
			done, err = o.c.Redeem(ctx, order(who, key), client.Key(key))
			if client.IsRefusal(err) {
				return nil
			}
			return err
		})
		if !ok {
			return
		}
		o.acked.Add(1)
		if done == nil || len(done.Redemptions) == 0 {
			continue
		}
		if n%5 == 0 && settled(t, func(ctx context.Context) error {
			_, err := o.c.Rollback(ctx, done.Parent.ID, nil, client.Key("back-"+key))
			return err
		}) {
			o.mu.Lock()
			o.given[key] = true
			o.mu.Unlock()
		}
		o.mu.Lock()
		o.told[key] = done
		o.mu.Unlock()
	}
}

func order(who int, key string) *wire.RedeemRequest {
	req := client.ForCode("SALE", fmt.Sprint("buyer-", who), &wire.Order{Amount: wire.Some[int64](1000)})
	req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: wire.ObjectVoucher, ID: "CARD"})
	req.Session = &wire.Session{Type: wire.SessionLock, Key: key}
	return req
}

// settled asks until there is an answer; false when there is none to be had.
func settled(t testing.TB, ask func(context.Context) error) bool {
	for giveUp := time.Now().Add(settleMax); ; {
		err := ask(t.Context())
		if err == nil {
			return true
		}
		if !client.IsUnknown(err) && !client.IsUnavailable(err) || time.Now().After(giveUp) {
			t.Errorf("no answer that a client can act on: %v", err)
			return false
		}
		<-time.After(pauseBetween)
	}
}

// audit compares the counters with what was told, and asks for all of it again.
func (o *orders) audit(t testing.TB, c *client.Client) {
	n := int64(len(o.told) - len(o.given))
	sale, err := c.Voucher(t.Context(), "SALE")
	if err != nil {
		t.Fatal(err)
	}
	paid, err := c.Voucher(t.Context(), "CARD")
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%d orders, %d given back, %d uses", len(o.told), len(o.given), sale.Redemption.RedeemedQuantity)
	if used := sale.Redemption.RedeemedQuantity; used != n || used*off > budget {
		t.Errorf("the code was used %d times, and %d orders have it; the budget is for %d", used, n, budget/off)
	}
	if left := paid.Gift.Balance.Value; left != card-n*(1000-off) {
		t.Errorf("the card has %d left after %d orders", left, n)
	}
	for key, was := range o.told {
		var who int
		if _, err := fmt.Sscanf(key, "o%d-", &who); err != nil {
			t.Fatal(err)
		}
		again, err := c.Redeem(t.Context(), order(who, key), client.Key(key))
		if o.given[key] {
			if keyOf(err) != wire.KeyAlreadyRolledBack {
				t.Fatalf("%s was given back, and is now answered with %v, %v", key, again, err)
			}
			continue
		}
		if err != nil || again.Parent == nil || again.Parent.ID != was.Parent.ID || again.Redemptions[1].ID != was.Redemptions[1].ID {
			t.Fatalf("%s was answered with %s, and now with %v, %v", key, was.Parent.ID, again, err)
		}
	}
}
