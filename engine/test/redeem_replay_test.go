package test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it goods leave for a code that is unused: an order is paid, its payment fails,
// the code is given back, and the shop pays again with the same key (P3).
func TestRolledBackRedemptionIsNotReplayedAsSuccess(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.shop().Add(w.shop().TenPercent("ten", "", "").ID, "ONCE", `{}`)
		codes := []string{"ONCE", "MANY", "CARD", "POINTS"}
		w.shop().Add(w.shop().TenPercent("capped", `,"limits":[{"scope":"per_campaign","redemptions":5}]`, "").ID, "CAPPED", `{}`)
		codes = append(codes, "CAPPED")
		w.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
		w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
		w.shop().Create("POINTS", `{"type":"LOYALTY_CARD","loyalty_card":{"points":5000}}`)
		const order = `,"order":{"amount":1000}`
		for _, code := range codes {
			pay := func(key string) (*wire.Redemption, error) {
				req := bootstraptest.Request(t, code, order)
				if code == "POINTS" {
					req = spending(t, code+" 100", order)
				}
				var out wire.RedeemResponse
				if err := redeemEither(ctx, w.Engine, w.shop().Keyed(key), req, &out); err != nil {
					return nil, err
				}
				return &out.Redemptions[0], nil
			}
			first, err := pay("order-1")
			w.ok(err)
			again, err := pay("order-1")
			if err != nil || again.ID != first.ID {
				t.Fatalf("%s: before it is given back: %v", code, err)
			}
			_, err = w.orders.Rollback(ctx, w.c, first.ID, &wire.RollbackRequest{})
			w.ok(err)
			for _, when := range []string{"at once", "after a restart"} {
				_, err = pay("order-1")
				w.wants(err, wire.KeyAlreadyRolledBack)
				if e := err.(*wire.Error); e.Outcome != wire.NotDone || e.ResourceID != first.ID || !strings.Contains(e.Details, "new Idempotency-Key") {
					t.Errorf("%s %s: %+v", code, when, e)
				}
				if n := w.used(code); n != 0 {
					t.Errorf("%s %s: used %d times", code, when, n)
				}
				w.reopen()
			}
			_, err = pay("order-2")
			w.ok(err)
			_, err = pay("order-1") // also when the code is used for something else
			w.wants(err, wire.KeyAlreadyRolledBack)
		}
	})
}

// What is rolled back in part: credits of a card leave the redemption standing; of several
// codes one that is free again is enough for the discount to be untrue.
func TestRetriesAfterPartialRollback(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	back := func(id, body string) {
		t.Helper()
		_, err := w.orders.Rollback(ctx, w.c, id, bootstraptest.Decode[wire.RollbackRequest](t, body))
		w.ok(err)
	}
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	w.shop().Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	const order = `,"order":{"amount":1000}`
	first, err := w.shop().Try("part", "CARD", order)
	w.ok(err)
	back(first.ID, `{"amount":300}`)
	if again, err := w.shop().Try("part", "CARD", order); err != nil || again.ID != first.ID || again.RolledBackAmount.Value != 300 {
		t.Errorf("a part of the credits: %+v, %v", again, err)
	}
	back(first.ID, `{"amount":700}`)
	_, err = w.shop().Try("part", "CARD", order)
	w.wants(err, wire.KeyAlreadyRolledBack)

	stacked := func() error { _, err := w.tryStack("stack", "OFF CARD", order); return err }
	both, err := w.tryStack("stack", "OFF CARD", order)
	w.ok(err)
	w.ok(stacked())
	back(both.Redemptions[1].ID, `{"amount":1}`)
	w.ok(stacked())
	back(both.Redemptions[0].ID, `{}`)
	err = stacked()
	w.wants(err, wire.KeyAlreadyRolledBack)
	if e := err.(*wire.Error); e.ResourceID != both.Parent.ID || !strings.Contains(e.Details, "still redeemed") {
		t.Errorf("one of two: %+v", e)
	}
	back(both.Parent.ID, `{}`)
	w.reopen()
	err = stacked()
	w.wants(err, wire.KeyAlreadyRolledBack)
	if e := err.(*wire.Error); strings.Contains(e.Details, "still redeemed") {
		t.Errorf("both: %+v", e)
	}
	_, err = w.tryStack("stack", "OFF CARD", order+`,"dry":true`)
	w.wants(err, wire.KeyAlreadyRolledBack)
}

// Items of a batch answer as requests of their own do, also where the key comes twice in one
// batch and the shard finds the receipt.
func TestRolledBackItemsOfABatch(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("A", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	w.shop().Create("B", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	run := func(minimal bool) *wire.BatchResponse {
		req, out := new(wire.BatchRequest), new(wire.BatchResponse)
		w.ok(req.Decode([]byte(`{"redemptions":[{"redeemables":[{"object":"voucher","id":"A"}],"idempotency_key":"a"},
			{"redeemables":[{"object":"voucher","id":"B"}],"idempotency_key":"b"},
			{"redeemables":[{"object":"voucher","id":"A"}],"idempotency_key":"a"}]}`)))
		c := w.c
		c.Minimal = minimal
		w.ok(w.redemption.RedeemBatch(ctx, c, req, out))
		return out
	}
	first := run(false)
	_, err := w.orders.Rollback(ctx, w.c, first.Results[0].Redemption.ID, &wire.RollbackRequest{})
	w.ok(err)
	for _, minimal := range []bool{false, true} {
		again := run(minimal)
		for i, want := range []string{wire.KeyAlreadyRolledBack, "", wire.KeyAlreadyRolledBack} {
			got := ""
			if e := again.Results[i].Error; e != nil {
				got = e.Key
			}
			if got != want {
				t.Errorf("item %d: %q, want %q", i, got, want)
			}
		}
	}
}

// Who is told that a code was given back is never told by a later answer that it is redeemed,
// however many ask at once.
func TestRollbacksBesideRetries(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	for _, code := range []string{"A", "B"} {
		w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	}
	for round := range 30 {
		key, codes := fmt.Sprint("k", round), []string{"A", "A B"}[round%2]
		first, err := w.tryStack(key, codes, "")
		w.ok(err)
		id := first.Redemptions[0].ID
		if first.Parent != nil {
			id = first.Parent.ID
		}
		var wg sync.WaitGroup
		for range 3 {
			wg.Go(func() {
				if _, err := w.tryStack(key, codes, ""); err != nil && bootstraptest.KeyOf(err) != wire.KeyAlreadyRolledBack {
					t.Errorf("a retry: %v", err)
				}
			})
		}
		wg.Go(func() {
			if _, err := w.orders.Rollback(ctx, w.c, id, &wire.RollbackRequest{}); err != nil {
				t.Errorf("rollback: %v", err)
			}
			if _, err := w.tryStack(key, codes, ""); bootstraptest.KeyOf(err) != wire.KeyAlreadyRolledBack {
				t.Errorf("%s after the rollback: %v", codes, err)
			}
		})
		wg.Wait()
	}
}

// A success that was rolled back elsewhere since is not told from an old memory (P1).
func TestStoredOutcomesRequireReadIndex(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	for _, code := range []string{"A", "B"} {
		w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	}
	for _, codes := range []string{"A B", "A"} {
		_, err := w.tryStack(codes, codes, "")
		w.ok(err)
		c := w.shop().Keyed(codes)
		r := w.redemption.NewRedemption(&c, stack(t, codes, ""))
		w.ok(r.Begin(ctx))
		if reply, done, err := r.Decide(ctx); err != nil || !done || !reply.Replayed || !r.Confirmed {
			t.Errorf("%s: %+v, confirmed %v, %v", codes, reply, r.Confirmed, err)
		}
	}
}
