package test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) merge(key, into, from string) (*wire.CustomerAnswer, error) {
	w.t.Helper()
	return w.customers.MergeCustomers(context.Background(), w.shop().Keyed(key), into, &wire.CustomerMerge{From: from})
}

// What two customers did, hold and are called belongs to one of them afterwards; and what
// they did before is given back where it was counted.
func TestMergedCustomersAreOne(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.once(2, "TWO")
	ann, err := w.put("", `{"source_id":"ann","name":"Ann","metadata":{"a":1}}`)
	w.ok(err)
	other, err := w.put("", `{"source_id":"a.smith","name":"A. Smith","phone":"+491512345678"}`)
	w.ok(err)
	w.shop().Create("HERS", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"holder_id":"a.smith","redemption":{"quantity":9}}`)
	w.shop().Redeem("TWO", customer(`"source_id":"ann"`))
	old := w.shop().Redeem("TWO", customer(`"source_id":"a.smith"`))
	w.shop().Declined("HERS", customer(`"source_id":"ann"`), wire.KeyCustomerRulesViolated)

	got, err := w.merge("m1", "ann", other.ID)
	w.ok(err)
	if got.ID != ann.ID || got.Name != "Ann" || got.Phone != "+491512345678" || got.SourceID != "ann" || len(got.MergedIDs) != 1 || got.MergedIDs[0] != other.ID {
		t.Fatalf("%+v", got)
	}
	for _, identity := range []string{`"source_id":"ann"`, `"source_id":"a.smith"`, `"phone":"+491512345678"`, fmt.Sprintf(`"id":%q`, other.ID)} {
		w.shop().Declined("TWO", customer(identity), wire.KeyQuantityExceeded)
		if r := w.shop().Redeem("HERS", customer(identity)); r.Customer.ID != ann.ID {
			t.Fatalf("%s is %s, want %s", identity, r.Customer.ID, ann.ID)
		}
	}
	_, err = w.orders.Rollback(ctx, w.c, old.ID, &wire.RollbackRequest{})
	w.ok(err)
	w.shop().Redeem("TWO", customer(`"source_id":"ann"`))
	w.shop().Declined("TWO", customer(`"source_id":"a.smith"`), wire.KeyQuantityExceeded)

	// A retry, a second merge and one with oneself say the same; the list has one of them.
	for _, key := range []string{"m1", "m2", ""} {
		again, err := w.merge(key, "ann", other.ID)
		if w.ok(err); again.ID != ann.ID {
			t.Fatalf("%+v", again)
		}
	}
	_, err = w.merge("m1", "ann", "ann")
	w.wants(err, wire.KeyIdempotencyKeyConflict)
	_, err = w.merge("", "ann", "nobody")
	w.wants(err, wire.KeyResourceNotFound)
	_, err = w.merge("", "nobody", "ann")
	w.wants(err, wire.KeyNotFound)
	w.ok(w.domain.Views.WaitFor(ctx, 0, w.core.Shards[0].State.LastSeq()))
	list, err := w.customers.Customers(ctx, w.c, CustomerQuery{Page: Page{Limit: 10, Number: 1}})
	if w.ok(err); list.Total != 1 || list.Data[0].Summary.Redemptions.TotalSucceeded != 7 {
		t.Fatalf("%d customers: %+v", list.Total, list.Data)
	}

	w.reopen()
	w.shop().Declined("TWO", customer(`"source_id":"a.smith"`), wire.KeyQuantityExceeded)
	w.named(other.ID, "Ann")
	w.ok(w.forget("", other.ID))
	for _, ref := range []string{"ann", "a.smith", ann.ID, other.ID} {
		_, err := w.customers.Customer(ctx, w.c, ref)
		w.wants(err, wire.KeyNotFound)
	}
	if r := w.shop().Redeem("TWO", customer(`"phone":"+491512345678"`)); r.Customer.ID == ann.ID {
		t.Error("a forgotten phone leads to who had it")
	}
}

// Who is merged may have been merged before, and is named by whatever leads to him: every
// use of all of them counts, and forgetting one leaves none of the names.
func TestMergesInAChain(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.limited("Chain", `{"scope":"per_customer_per_campaign","redemptions":5}`, "")
	w.shop().Add("Chain", "CHAIN", `{}`)
	w.once(5, "OWN")
	names := []string{"a", "b", "c", "d"}
	ids, old := map[string]string{}, map[string]string{}
	identity := func(name string) string { return `,"order":{"amount":1000}` + customer(`"source_id":"`+name+`"`) }
	for _, name := range names {
		_, err := w.put("", fmt.Sprintf(`{"source_id":%q,"email":"%s@x.de"}`, name, name))
		w.ok(err)
		r := w.shop().Redeem("CHAIN", identity(name))
		ids[name], old[name] = r.Customer.ID, r.ID
		w.shop().Redeem("OWN", identity(name))
	}
	for _, m := range [][2]string{{"a", "b"}, {"c", "d"}, {"b", ids["d"]}, {"a", "c"}, {ids["d"], "b"}, {"a", "a"}} {
		got, err := w.merge("", m[0], m[1])
		w.ok(err)
		if m[0] != "c" && got.ID != ids["a"] {
			t.Fatalf("%v: %+v", m, got)
		}
	}
	for _, code := range []string{"CHAIN", "OWN"} {
		w.shop().Redeem(code, identity("c"))
		for _, name := range names {
			w.shop().Declined(code, identity(name), wire.KeyQuantityExceeded)
		}
	}
	_, err := w.orders.Rollback(ctx, w.c, old["d"], &wire.RollbackRequest{})
	w.ok(err)
	w.shop().Redeem("CHAIN", identity("b"))
	w.shop().Declined("CHAIN", identity("d"), wire.KeyQuantityExceeded)

	w.ok(w.forget("", ids["c"]))
	w.reopen()
	for _, name := range names {
		for _, ref := range []string{name, ids[name]} {
			_, err := w.customers.Customer(ctx, w.c, ref)
			w.wants(err, wire.KeyNotFound)
		}
	}
	fresh := map[string]bool{}
	for _, name := range names { // the names are free, and have nothing to do with each other
		r := w.shop().Redeem("CHAIN", `,"order":{"amount":1000}`+customer(`"email":"`+name+`@x.de"`))
		if fresh[r.Customer.ID] || r.Customer.ID == ids[name] {
			t.Errorf("%s@x.de is %s", name, r.Customer.ID)
		}
		fresh[r.Customer.ID] = true
	}
}

// Merges that cross each other, beside redemptions: whoever was told that two are one finds
// them to be one, and the limit has every use of both.
func TestMergesThatCross(t *testing.T) {
	const highest = 12
	rng := suite.Rand(t)
	w := newWorld(t, 1)
	w.once(highest, "CROSS")
	for round := range 10 {
		names := make([]string, 5)
		for i := range names {
			names[i] = fmt.Sprintf("c%d-%d", round, i)
			_, err := w.put("", `{"source_id":"`+names[i]+`"}`)
			w.ok(err)
		}
		var wg sync.WaitGroup
		var uses atomic.Int64
		for range 6 {
			into, from, by := names[rng.IntN(5)], names[rng.IntN(5)], names[rng.IntN(5)]
			wg.Go(func() {
				if _, err := w.merge("", into, from); err != nil {
					t.Errorf("%s into %s: %v", from, into, err)
				}
				a, err := w.customers.Customer(context.Background(), w.c, into)
				b, err2 := w.customers.Customer(context.Background(), w.c, from)
				if err != nil || err2 != nil || b.ID != a.ID && !slices.Contains(b.MergedIDs, a.ID) {
					t.Errorf("%s and %s are one, and are %+v %v and %+v %v", into, from, a, err, b, err2)
				}
			})
			wg.Go(func() {
				for range 4 {
					switch _, err := w.shop().Try("", "CROSS", customer(`"source_id":"`+by+`"`)); {
					case err == nil:
						uses.Add(1)
					case bootstraptest.KeyOf(err) != wire.KeyQuantityExceeded:
						t.Errorf("%v", err)
					}
				}
			})
		}
		wg.Wait()
		for _, name := range names[1:] {
			_, err := w.merge("", names[0], name)
			w.ok(err)
		}
		before := uses.Load()
		for i := 0; ; i++ {
			if _, err := w.shop().Try("", "CROSS", customer(`"source_id":"`+names[i%5]+`"`)); err != nil {
				w.wants(err, wire.KeyQuantityExceeded)
				break
			}
			uses.Add(1)
		}
		if n := uses.Load(); n != max(highest, before) {
			t.Fatalf("round %d: %d uses, %d of them before all were one; %d are allowed", round, n, before, highest)
		}
	}
}

// A merge and the deletion of who is merged, at one instant: either the merge came first, and
// both are forgotten, or there was nobody left to merge, and that is said.
func TestMergeBesideDeletion(t *testing.T) {
	w := newWorld(t, 1)
	for round := range 40 {
		a, b := fmt.Sprint("a", round), fmt.Sprint("b", round)
		for _, name := range []string{a, b} {
			_, err := w.put("", `{"source_id":"`+name+`"}`)
			w.ok(err)
		}
		var wg sync.WaitGroup
		var merged error
		wg.Go(func() { _, merged = w.merge("", a, b) })
		wg.Go(func() {
			if err := w.forget("", b); err != nil {
				t.Errorf("%v", err)
			}
		})
		wg.Wait()
		_, err := w.customers.Customer(context.Background(), w.c, a)
		if merged == nil {
			w.wants(err, wire.KeyNotFound)
			continue
		}
		w.wants(merged, wire.KeyResourceNotFound)
		w.ok(err)
	}
}

// A backup from before the merge has two customers; both are on the list of erasures, and
// a restore forgets both. One from after it has one.
func TestMergedCustomersStayErased(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	_, err := w.put("", `{"source_id":"ann","name":"Ann"}`)
	w.ok(err)
	guest, err := w.put("", `{"email":"ann@x.de","name":"A."}`)
	w.ok(err)
	_, err = w.node.Backup(ctx, "before")
	w.ok(err)
	_, err = w.put("", `{"source_id":"ann","email":"ann@x.de"}`) // and so the guest is ann
	w.ok(err)
	w.named(guest.ID, "Ann")
	_, err = w.node.Backup(ctx, "after")
	w.ok(err)
	w.ok(w.forget("", "ann"))
	w.ok(w.Close())
	for _, backup := range []string{"before", "after"} {
		_, err := restoreOneOff(w.fs, backup, "restored-"+backup, "data/"+erasuresFile)
		w.ok(err)
		again := open(t, w.fs, func(c *Config) { c.Dir, c.Clock = "restored-"+backup, w.clock })
		for _, ref := range []string{"ann", guest.ID} {
			_, err := again.customers.Customer(ctx, again.campaigns.Default(), ref)
			w.wants(err, wire.KeyNotFound)
		}
	}
}
