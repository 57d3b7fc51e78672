package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it: money that customers got back or put on their cards after the moment of a restore is gone, or a shop cannot
// refund by the ids that it stored.
func TestRefundsAndTopUpsAreRestoredWithIDs(t *testing.T) {
	ctx := context.Background()
	plain := newWorld(t, 1)
	w := plain.keepIn(plain.place("kept"))
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{}`)
	w.shop().Add("spring", "B", `{}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	pays := `,"gift":{"credits":300},"order":{"source_id":"o-1","amount":300}`
	early := w.shop().Redeem("CARD", pays)
	at := w.round()
	w.advance(1000)
	change := func(w *world, amount int64, source string) {
		t.Helper()
		_, err := w.vouchers.ChangeBalance(ctx, w.c, "CARD", &wire.BalanceChange{Amount: wire.Some(amount), SourceID: source})
		w.ok(err)
	}
	_, err := w.orders.Rollback(ctx, w.c, early.ID, &wire.RollbackRequest{Amount: wire.Some(int64(100))})
	w.ok(err)
	change(w.world, 500, "t-1")
	change(w.world, -20, "")
	later := w.shop().Redeem("CARD", `,"order":{"source_id":"o-2","amount":900}`)
	var stack wire.RedeemResponse
	both := new(wire.RedeemRequest)
	w.ok(both.Decode([]byte(`{"redeemables":[{"object":"voucher","id":"A"},{"object":"voucher","id":"B"}],"order":{"source_id":"o-3","amount":900}}`)))
	w.ok(w.redemption.Redeem(ctx, w.c, both, &stack))
	ledger, err := w.vouchers.Transactions(ctx, w.c, "CARD", Page{})
	w.ok(err)
	left := w.shop().Voucher("CARD").Gift.Balance.Value

	_, err = RestoreTo(ctx, RestoreConfig{FS: w.fs, From: "kept", Dir: "data-2", At: at})
	w.ok(err)
	in := func(change func(*Config)) *world {
		out := &world{t: t, fs: w.fs, clock: w.clock}
		out.Engine = open(t, w.fs, func(c *Config) { c.Clock, c.Dir = w.clock, "data-2" }, change)
		out.c = out.campaigns.Default()
		return out
	}
	known := []KnownRedemption{
		{ID: early.ID, Code: "CARD", Order: "o-1", Credits: 300, GivenBack: 100},
		{ID: later.ID, Code: "CARD", Order: "o-2", OrderAmount: 900, Credits: later.Amount.Value},
		{ID: stack.Redemptions[0].ID, Stack: stack.Parent.ID, Code: "A", Order: "o-3", OrderAmount: 900},
		{ID: stack.Redemptions[1].ID, Stack: stack.Parent.ID, Code: "B", Order: "o-3", OrderAmount: 900},
	}
	for run := range 2 { // the second finds everything, days later
		r := in(func(c *Config) { c.Reconcile = true })
		for i := range ledger.Data {
			entry := &ledger.Data[len(ledger.Data)-1-i]
			if entry.Type != wire.CreditsAddition && entry.Type != wire.CreditsRemoval {
				continue
			}
			k := KnownCredits{ID: entry.ID, Source: string(entry.SourceID), Code: "CARD", Amount: entry.Details.Balance.Amount}
			if exists, err := r.bulk.ReconcileCredits(ctx, &k, true); err != nil || exists != (i == 0 || run > 0) {
				t.Errorf("run %d, %+v: %t, %v", run, k, exists, err)
			}
		}
		for i := range known {
			exists, err := r.bulk.Reconcile(ctx, &known[i], false)
			if err != nil || exists != (run > 0) {
				t.Errorf("run %d, %+v: %t, %v", run, known[i], exists, err)
			}
			if _, err := r.bulk.Reconcile(ctx, &known[i], true); err != nil {
				t.Errorf("run %d, %+v: %v", run, known[i], err)
			}
		}
		w.ok(r.Close())
		w.advance(3 * 24 * 3600 * 1000)
	}

	r := in(func(c *Config) { c.EndRecovery = true })
	if got := r.shop().Voucher("CARD").Gift.Balance.Value; got != left {
		t.Errorf("the card has %d, and had %d", got, left)
	}
	found, err := r.orders.Redemption(ctx, r.c, later.ID)
	if err != nil || found.Redemption == nil || found.Redemption.ID != later.ID {
		t.Errorf("by its id: %+v, %v", found, err)
	}
	back, err := r.orders.Rollback(ctx, r.c, later.ID, &wire.RollbackRequest{})
	if err != nil || back.Redemption != later.ID || back.Amount != later.Amount {
		t.Errorf("a refund by the stored id: %+v, %v", back, err)
	}
	all, err := r.orders.Rollbacks(ctx, r.c, stack.Parent.ID, &wire.RollbackRequest{})
	if err != nil || len(all.Rollbacks) != 2 {
		t.Errorf("a refund of both codes: %+v, %v", all, err)
	}
	_, err = r.orders.Rollbacks(ctx, r.c, stack.Parent.ID, &wire.RollbackRequest{})
	r.wants(err, wire.KeyAlreadyRolledBack)
	r.usedTimes(map[string]int64{"A": 0, "B": 0})
}
