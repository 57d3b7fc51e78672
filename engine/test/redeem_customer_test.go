package test

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/wire"
)

// A customer comes into being with the redemption that names one, also when
// another shard owns the customer; one source id is one customer.
func TestCustomersAreCreatedOnce(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		camp := w.shop().TenPercent("Born", "", `,"redemption":{"quantity":null,"per_customer":1}`).ID
		for i := range 8 {
			w.shop().Add(camp, fmt.Sprint("BORN-", i), `{}`)
		}
		for c := range 8 {
			id := ""
			for i := range 8 {
				identity := fmt.Sprintf(`,"customer":{"source_id":"c-%d","name":"N%d"}`, c, i)
				r := w.shop().Redeem(fmt.Sprint("BORN-", i), identity)
				if id == "" {
					id = r.Customer.ID
				}
				if r.Customer.ID != id || r.Customer.SourceID != fmt.Sprint("c-", c) {
					t.Fatalf("customer %d is %+v and %s", c, r.Customer, id)
				}
				e := w.shop().Declined(fmt.Sprint("BORN-", i), identity, wire.KeyQuantityExceeded)
				if e.LimitScope != wire.ScopePerCustomerPerCode {
					t.Fatalf("scope %q", e.LimitScope)
				}
				w.shop().Declined(fmt.Sprint("BORN-", i), fmt.Sprintf(`,"customer":{"id":%q}`, id), wire.KeyQuantityExceeded)
			}
			got, err := w.customers.Customer(context.Background(), w.c, fmt.Sprint("c-", c))
			w.ok(err)
			if got.ID != id || got.Name != "N7" {
				t.Errorf("customer %d: %+v", c, got)
			}
		}
	})
}

// A customer's limit counts what was not given back, whatever
// the interleaving; a rollback returns the customer's use as well as the code's.
func TestLimitsPerCustomerCountWhatRemains(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.shop().Add(w.shop().TenPercent("Per", "", `,"redemption":{"quantity":5,"per_customer":2}`).ID, "PER", `{}`)
		const identity = `,"customer":{"source_id":"ann"}`
		var passed atomic.Int32
		var wg sync.WaitGroup
		for i := range 8 {
			wg.Go(func() {
				var out wire.RedeemResponse
				err := w.Redeem(ctx, w.shop().Keyed(fmt.Sprint("p", i)), bootstraptest.Request(t, "PER", identity), &out)
				switch {
				case err == nil:
					passed.Add(1)
				case bootstraptest.KeyOf(err) != wire.KeyQuantityExceeded:
					t.Errorf("%v", err)
				}
			})
		}
		wg.Wait()
		if passed.Load() != 2 {
			t.Fatalf("%d uses of 2", passed.Load())
		}
		list, err := w.reports.VoucherRedemptions(ctx, w.c, "PER", Page{Limit: 10, Number: 1})
		w.ok(err)
		_, err = w.orders.Rollback(ctx, w.c, list.Data[0].Redemption.ID, &wire.RollbackRequest{})
		w.ok(err)
		w.shop().Redeem("PER", identity)
		w.shop().Declined("PER", identity, wire.KeyQuantityExceeded)
		for i := range 3 {
			w.shop().Redeem("PER", fmt.Sprintf(`,"customer":{"source_id":"b%d"}`, i))
		}
		if e := w.shop().Declined("PER", `,"customer":{"source_id":"late"}`, wire.KeyQuantityExceeded); e.LimitScope != wire.ScopePerCode {
			t.Errorf("scope %q", e.LimitScope)
		}
	})
}

// A holder-only campaign gives nothing to whoever is not the holder; a code that
// nobody holds is nobody's.
func TestHolderOnlyCodes(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		camp := w.shop().TenPercent("Held", "", `,"holder_only":true,"redemption":{"quantity":null}`).ID
		w.shop().Add(camp, "FREE", `{}`)
		w.shop().Add(camp, "ANNS", `{"holder_id":"ann"}`)
		const ann, bob = `,"customer":{"source_id":"ann"}`, `,"customer":{"source_id":"bob"}`
		w.shop().Declined("FREE", "", wire.KeyMissingCustomer)
		w.shop().Declined("FREE", ann, wire.KeyCustomerRulesViolated)
		w.shop().Declined("ANNS", "", wire.KeyMissingCustomer)
		w.shop().Declined("ANNS", bob, wire.KeyCustomerRulesViolated)
		w.shop().Redeem("ANNS", ann)
		edit := func(body string) {
			t.Helper()
			_, err := w.vouchers.UpdateVoucher(ctx, w.c, "ANNS", bootstraptest.Decode[wire.VoucherUpdate](t, body))
			w.ok(err)
		}
		edit(`{"holder_id":"bob"}`)
		w.shop().Declined("ANNS", ann, wire.KeyCustomerRulesViolated)
		w.shop().Redeem("ANNS", bob)
		edit(`{"holder_id":null}`)
		w.shop().Declined("ANNS", bob, wire.KeyCustomerRulesViolated)
	})
}

// The shard does not know that a campaign is for holders only: that nobody holds a
// code is evaluated outside. A code that loses its holder between the two must
// not be redeemed by anybody.
func TestOwnerLostBetweenEvaluationAndApply(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Add(w.shop().TenPercent("Held", "", `,"holder_only":true,"redemption":{"quantity":null}`).ID, "ANNS", `{"holder_id":"ann"}`)
	c := w.shop().Keyed("race")
	r := w.redemption.NewRedemption(&c, bootstraptest.Request(t, "ANNS", `,"customer":{"source_id":"ann"}`))
	defer r.Release()
	w.ok(r.Begin(ctx))
	verdict, err := r.Attempt(ctx)
	w.ok(err)
	if verdict != redemption.ActionCommit {
		t.Fatalf("verdict %d", verdict)
	}
	_, err = w.vouchers.UpdateVoucher(ctx, w.c, "ANNS", bootstraptest.Decode[wire.VoucherUpdate](t, `{"holder_id":null}`))
	w.ok(err)
	reply, err := r.Propose(ctx)
	w.ok(err)
	if done, _ := r.Settle(ctx, &reply); done {
		t.Fatalf("decided on what was evaluated for another holder: %+v", reply)
	}
	_, err = r.Run(ctx)
	w.wants(err, wire.KeyCustomerRulesViolated)
}

// A customer who was forgotten is gone with everything that was known, and the
// redemptions stay.
func TestErasedCustomers(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.shop().Add(w.shop().TenPercent("F", "", `,"redemption":{"quantity":null}`).ID, "F", `{}`)
		const ann = `,"customer":{"source_id":"ann","email":"ann@x"}`
		r, err := w.shop().Try("k", "F", ann)
		w.ok(err)
		w.ok(w.customers.DeleteCustomer(ctx, w.c, "ann"))
		_, err = w.customers.Customer(ctx, w.c, "ann")
		w.wants(err, wire.KeyNotFound)
		w.wants(w.customers.DeleteCustomer(ctx, w.c, "ann"), wire.KeyNotFound)
		_, err = w.shop().Try("", "F", fmt.Sprintf(`,"customer":{"id":%q}`, r.Customer.ID))
		w.wants(err, wire.KeyResourceNotFound)
		again, err := w.shop().Try("k", "F", ann)
		w.ok(err)
		if again.ID != r.ID || again.Customer.Email != "" || again.Customer.SourceID != "" {
			t.Errorf("retry: %s", again.AppendJSON(nil))
		}
		if fresh := w.shop().Redeem("F", ann); fresh.Customer.ID == r.Customer.ID {
			t.Error("the forgotten customer came back")
		}
	})
}
