package test

import (
	"context"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: a node that is cut off would go on telling what was true before: that a code has a
// use left, that one does not exist which was made since (P1, P8). And once it is back it would
// believe a filter of codes that it had before.
func TestPartitionedNodeServesNoStaleData(t *testing.T) {
	c := newCluster(t, 3)
	a, b := c.nodes[0], c.nodes[1]
	a.shop().TenPercent("spring", "", "")
	a.shop().Add("spring", "ONCE", `{"redemption":{"quantity":1}}`)
	if v := b.shop().Validate("ONCE", ""); !v.Valid {
		t.Fatalf("%+v", v)
	}
	c.net.Isolate("b", "a", "c")
	_, err := a.shop().Try("paid", "ONCE", "")
	a.ok(err)
	a.shop().Add("spring", "NEW", `{"redemption":{"quantity":1}}`)
	b.core.Shards[0].Bloom.Guesses.Store(512) // as after a flood of guesses: the filter is asked
	within := func(f func(ctx context.Context) error) {
		t.Helper()
		ctx, cancel := context.WithTimeout(c.ctx, 300*time.Millisecond)
		defer cancel()
		if k, _ := wire.Lookup(bootstraptest.KeyOf(f(ctx))); k.Family != wire.FamilyRetry && k.Family != wire.FamilyUnknown {
			t.Errorf("it answers with %q", k.Key)
		}
	}
	within(func(ctx context.Context) error { _, err := b.vouchers.Voucher(ctx, b.c, "ONCE"); return err })
	within(func(ctx context.Context) error { _, err := b.vouchers.Voucher(ctx, b.c, "NEW"); return err })
	within(func(ctx context.Context) error {
		return b.redemption.Validate(ctx, b.c, bootstraptest.Request(t, "ONCE", ""), new(wire.ValidationResponse))
	})
	within(func(ctx context.Context) error {
		return b.redemption.Validate(ctx, b.c, bootstraptest.Request(t, "NEW", ""), new(wire.ValidationResponse))
	})
	c.net.Heal()
	b.core.Shards[0].Bloom.Guesses.Store(512)
	for err = context.DeadlineExceeded; err != nil && c.ctx.Err() == nil; { // until it hears the others again
		_, err = b.vouchers.Voucher(c.ctx, b.c, "NEW")
		if bootstraptest.KeyOf(err) == wire.KeyNotFound {
			t.Fatal("the code is denied after it was made")
		}
	}
	if v := b.shop().Validate("ONCE", ""); v.Valid || v.Redeemables[0].Result.Error.Key != wire.KeyQuantityExceeded {
		t.Errorf("it can be used again: %+v", v)
	}
}

// Without it: in a flood of guesses a node that is a moment behind would believe its filter, which
// does not know yet what another node has made (P8).
func TestStaleFilterHasNoFalseNegatives(t *testing.T) {
	c := newCluster(t, 3, func(cfg *Config) { cfg.HeartbeatTimeout = 20 * time.Second }) // a leads for good
	a, b := c.nodes[0], c.nodes[1]
	a.shop().TenPercent("spring", "", "")
	a.shop().Add("spring", "OLD", `{}`)
	b.shop().Voucher("OLD")
	b.core.Shards[0].State.BetweenEntries(func() { // b applies nothing meanwhile
		a.shop().Add("spring", "NEW", `{}`)
		b.core.Shards[0].Bloom.Guesses.Store(512)
		ctx, cancel := context.WithTimeout(c.ctx, 300*time.Millisecond)
		defer cancel()
		_, err := b.vouchers.Voucher(ctx, b.c, "NEW")
		if k, _ := wire.Lookup(bootstraptest.KeyOf(err)); k.Family != wire.FamilyRetry {
			t.Errorf("%v, want to be asked again", err)
		}
	})
	b.core.Shards[0].Bloom.Guesses.Store(512)
	b.shop().Voucher("NEW")
}

// Without it: who gives an order back at another node than the one that sold it is told that there
// is no such order, and keeps the money.
func TestAnOrderCanBeRolledBackWhereItIsNotKnownYet(t *testing.T) {
	c := newCluster(t, 3)
	a, b := c.nodes[0], c.nodes[1]
	a.shop().TenPercent("spring", "", "")
	a.shop().Add("spring", "ONE", `{}`)
	a.shop().Add("spring", "TWO", `{}`)
	b.shop().Voucher("TWO")
	b.core.Shards[0].State.BetweenEntries(func() { // b applies nothing meanwhile
		sold := a.redeemStack("ONE TWO", `,"order":{"amount":1000}`)
		ctx, cancel := context.WithTimeout(c.ctx, 300*time.Millisecond)
		defer cancel()
		_, err := b.orders.Rollback(ctx, b.c, sold.Parent.ID, new(wire.RollbackRequest))
		if k, _ := wire.Lookup(bootstraptest.KeyOf(err)); k.Family != wire.FamilyRetry {
			t.Errorf("%v, want to be asked again", err)
		}
	})
}

// The commit does not verify the balance in the response, so a lagging node must catch up first.
func TestReservationReportsTheCurrentBalance(t *testing.T) {
	c := newCluster(t, 3, func(cfg *Config) { cfg.HeartbeatTimeout = 20 * time.Second }) // a stays the leader
	a, b := c.nodes[0], c.nodes[1]
	a.shop().Create("CARD", `{"gift":{"amount":1000}}`)
	b.shop().Voucher("CARD")

	const reservation = `,"order":{"amount":100},"session":{"type":"LOCK","key":"cart"}`

	b.core.Shards[0].State.BetweenEntries(func() { // b applies nothing meanwhile
		_, err := a.shop().Try("earlier", "CARD", `,"order":{"amount":300}`)
		a.ok(err)

		ctx, cancel := context.WithTimeout(c.ctx, 300*time.Millisecond)
		defer cancel()

		err = b.redemption.Validate(ctx, b.c, bootstraptest.Request(t, "CARD", reservation), new(wire.ValidationResponse))
		if key, _ := wire.Lookup(bootstraptest.KeyOf(err)); key.Family != wire.FamilyRetry {
			t.Errorf("error = %v, want one that shows that nothing was proposed", err)
		}
	})

	if balance := b.shop().Validate("CARD", reservation).Redeemables[0].Result.Gift.Balance.Value; balance != 700 {
		t.Errorf("balance = %d, want 700", balance)
	}
}
