package test

import (
	"context"
	"strconv"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: what was redeemed after the moment of a restore can be spent again, or is spent twice
// when its list is read a second time.
func TestReconcileRestoresSpending(t *testing.T) {
	ctx := context.Background()
	plain := newWorld(t, 1)
	w := plain.keepIn(plain.place("kept"))
	w.shop().TenPercent("spring", "", "")
	for _, code := range []string{"A", "B", "C"} {
		w.shop().Add("spring", code, `{}`)
	}
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	old := w.shop().Redeem("A", `,"order":{"source_id":"o-1","amount":500}`)
	at := w.round()
	w.advance(1000)
	later, err := w.shop().Try("key-b", "B", `,"order":{"source_id":"o-2","amount":500}`)
	w.ok(err)

	_, err = RestoreTo(ctx, RestoreConfig{FS: w.fs, From: "kept", Dir: "data-2", At: at})
	w.ok(err)
	in := func(change func(*Config)) *world {
		out := &world{t: t, fs: w.fs, clock: w.clock}
		out.Engine = open(t, w.fs, func(c *Config) { c.Clock, c.Dir = w.clock, "data-2" }, change)
		out.c = out.campaigns.Default()
		return out
	}
	r := in(func(c *Config) { c.Reconcile = true })
	f := func(k KnownRedemption, exists bool, errKey string) {
		t.Helper()
		for _, apply := range []bool{false, true} {
			got, err := r.bulk.Reconcile(ctx, &k, apply)
			if bootstraptest.KeyOf(err) != errKey || got != exists {
				t.Errorf("%+v: %t, %v", k, got, err)
			}
		}
		if got, err := r.bulk.Reconcile(ctx, &k, false); errKey == "" && (!got || err != nil) {
			t.Errorf("%+v is still missing: %t, %v", k, got, err)
		}
	}
	f(KnownRedemption{ID: old.ID, Code: "A"}, true, "")
	f(KnownRedemption{Order: "o-1", Code: "a"}, true, "")
	f(KnownRedemption{Order: "o-2", Code: "B", Key: "key-b", OrderAmount: 500}, false, "")
	f(KnownRedemption{ID: later.ID, Order: "o-2", Code: "B"}, true, "")
	f(KnownRedemption{Order: "o-3", Code: "CARD", OrderAmount: 900, Credits: 300}, false, "")
	f(KnownRedemption{Order: "o-4", Code: "A", OrderAmount: 500}, false, "quantity_exceeded")
	f(KnownRedemption{Order: "o-5", Code: "GONE"}, false, "not_found")
	w.ok(r.Close())

	r = in(func(*Config) {})
	if ready, _ := r.node.Ready(); ready {
		t.Error("the recovery ended with the list")
	}
	w.ok(r.Close())
	r = in(func(c *Config) { c.EndRecovery = true })
	r.usedTimes(map[string]int64{"A": 1, "B": 1, "C": 0})
	if left := r.shop().Voucher("CARD").Gift.Balance.Value; left != 700 {
		t.Errorf("the card has %d", left)
	}
	again, err := r.shop().Try("key-b", "B", `,"order":{"source_id":"o-2","amount":500}`)
	if err != nil {
		t.Errorf("the shop asks again: %+v, %v", again, err)
	}
	r.usedTimes(map[string]int64{"B": 1})
}

// Without it a shop that had to restore twice cannot refund what the first restored server has redeemed.
func TestRedemptionsAfterRestoreAreFoundAfterNextRestore(t *testing.T) {
	ctx := t.Context()
	plain := newWorld(t, 1)
	w := plain.keepIn(plain.place("kept"))
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	at := w.round()
	restored := func(dir string) {
		_, err := RestoreTo(ctx, RestoreConfig{FS: w.fs, From: "kept", Dir: dir, At: at})
		w.ok(err)
	}
	in := func(dir string, change func(*Config)) *world {
		out := &world{t: t, fs: w.fs, clock: w.clock}
		out.Engine = open(t, w.fs, func(c *Config) { c.Clock, c.Dir = w.clock, dir }, change)
		out.c = out.campaigns.Default()
		return out
	}
	goesOn := func(c *Config) { c.EndRecovery = true }

	// Generations are random. Drawing both anew makes either order equally likely in each round.
	for i, tried := 0, map[bool]bool{}; !tried[true] || !tried[false]; i++ {
		firstDir := "first-" + strconv.Itoa(i)
		restored(firstDir)
		first := in(firstDir, goesOn)
		lost := first.shop().Redeem("CARD", `,"order":{"source_id":"o-1","amount":300}`)
		was := first.core.Shards[0].State.Generation()
		w.ok(first.Close())

		dir := "next-" + strconv.Itoa(i)
		restored(dir)
		next := in(dir, func(c *Config) { c.Reconcile = true })
		_, err := next.bulk.Reconcile(ctx, &KnownRedemption{ID: lost.ID, Order: "o-1", Code: "CARD", OrderAmount: 300, Credits: 300}, true)
		w.ok(err)
		w.ok(next.Close())
		next = in(dir, goesOn)
		tried[next.core.Shards[0].State.Generation() < was] = true
		_, err = next.orders.Rollback(ctx, next.c, lost.ID, &wire.RollbackRequest{})
		w.ok(err)
		if left := next.shop().Voucher("CARD").Gift.Balance.Value; left != 1000 {
			t.Errorf("the card has %d", left)
		}
		w.ok(next.Close())
	}
}

// Without it: a list is compared with a server that goes on, and its codes are used a second time.
func TestOnlyARecoveryIsReconciled(t *testing.T) {
	w := newWorld(t, 1)
	w.ok(w.Close())
	if e, err := Open(Config{Dir: "data", FS: w.fs, Clock: w.clock, Reconcile: true}); err == nil {
		t.Error("it was opened", e.Close())
	}
}
