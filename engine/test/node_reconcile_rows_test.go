package test

import (
	"context"
	"errors"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it: a shop that asks again after a restore is refused, a second payment for an order is taken for the first one, and
// an amount of 0 for unknown.
func TestRowsOfAListAreDistinguished(t *testing.T) {
	ctx := context.Background()
	plain := newWorld(t, 1)
	w := plain.keepIn(plain.place("kept"))
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	w.shop().Create("EURO", `{"type":"GIFT_VOUCHER","gift":{"amount":1000,"currency":"EUR"}}`)
	at := w.round()
	w.ok(w.Close())
	_, err := RestoreTo(ctx, RestoreConfig{FS: w.fs, From: "kept", Dir: "data-2", At: at})
	w.ok(err)
	in := func(change func(*Config)) *world {
		out := &world{t: t, fs: w.fs, clock: w.clock}
		out.Engine = open(t, w.fs, func(c *Config) { c.Clock, c.Dir = w.clock, "data-2" }, change)
		out.c = out.campaigns.Default()
		return out
	}
	r := in(func(c *Config) { c.Reconcile = true })
	for run := range 2 { // the second finds everything
		f := func(k KnownRedemption) {
			t.Helper()
			if exists, err := r.bulk.Reconcile(ctx, &k, true); err != nil || exists != (run > 0) {
				t.Errorf("run %d, %+v: %t, %v", run, k, exists, err)
			}
		}
		f(KnownRedemption{Key: "key-1", Code: "CARD", Order: "o-1", Credits: 300})
		f(KnownRedemption{Key: "key-2", Code: "EURO", Order: "o-2", OrderAmount: 900, Credits: 300})
		f(KnownRedemption{ID: "pay-1", Code: "CARD", Order: "o-3", Credits: 100})
		f(KnownRedemption{ID: "pay-2", Code: "CARD", Order: "o-3", Credits: 250})
		f(KnownRedemption{ID: "pay-3", Code: "CARD", Order: "o-3", Credits: 250})
		if run == 0 {
			w.ok(r.Close())
			r = in(func(c *Config) { c.Reconcile = true })
		}
	}
	if _, err := r.bulk.Reconcile(ctx, &KnownRedemption{Code: "CARD", Order: "o-4", PaidNothing: true}, true); !errors.Is(err, ErrPaidNothing) {
		t.Error(err)
	}
	if exists, err := r.bulk.Reconcile(ctx, &KnownRedemption{Code: "CARD", Order: "o-1", Credits: 299}, true); exists || err == nil {
		t.Error("another amount counts as the same payment")
	}
	top := KnownCredits{Source: "t-1", Code: "CARD", Amount: 50}
	if exists, err := r.bulk.ReconcileCredits(ctx, &top, true); exists || err != nil {
		t.Error(exists, err)
	}
	top.Amount = 60
	if exists, err := r.bulk.ReconcileCredits(ctx, &top, true); exists || err == nil {
		t.Error("another amount counts as credited")
	}
	w.ok(r.Close())

	r = in(func(c *Config) { c.EndRecovery = true })
	if got := r.shop().Voucher("CARD").Gift.Balance.Value; got != 150 {
		t.Errorf("the card has %d", got)
	}
	again, err := r.shop().Try("key-1", "CARD", `,"order":{"source_id":"o-1","amount":900,"items":[{"product_id":"p","amount":900}]},"metadata":{"a":"b"}`)
	if err != nil || again.Amount != wire.Some[int64](300) {
		t.Errorf("the shop asks again: %+v, %v", again, err)
	}
	again, err = r.shop().Try("key-2", "EURO", `,"order":{"source_id":"o-2","amount":900,"currency":"EUR"}`)
	if err != nil || again.Amount != wire.Some[int64](300) {
		t.Errorf("the shop asks again: %+v, %v", again, err)
	}
	r.cardHas(150)
	_, err = r.shop().Try("key-1", "CARD", `,"order":{"source_id":"o-9","amount":900}`)
	r.wants(err, wire.KeyIdempotencyKeyConflict)
}
