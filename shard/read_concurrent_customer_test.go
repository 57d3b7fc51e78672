package shard

import (
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// besideMerges runs look on the newest customer again and again while merge does something
// to each of many. It fails when one look finds what never was.
func besideMerges(t *testing.T, create func(i int) coupon.ID, look func(coupon.ID) bool, merge func(i int, id coupon.ID)) {
	t.Helper()
	var newest atomic.Pointer[coupon.ID]
	var stop atomic.Bool
	var looks, torn atomic.Int64
	var reader sync.WaitGroup
	for i := range 300 {
		id := create(i)
		newest.Store(&id)
		if i == 0 {
			reader.Go(func() {
				for ; !stop.Load(); looks.Add(1) {
					if !look(*newest.Load()) {
						torn.Add(1)
					}
				}
			})
		}
		for seen := looks.Load(); looks.Load() < seen+2; { // the second one began with this customer
			runtime.Gosched()
		}
		merge(i, id)
	}
	stop.Store(true)
	reader.Wait()
	if n := torn.Load(); n != 0 {
		t.Errorf("%d of %d looks found what never was", n, looks.Load())
	}
}

// Who reads a customer while it is merged into another sees the profile of then or that of
// now. Found by the old id, and read after it had become the other's, it had none: the
// request failed, since nothing is no encrypted profile.
func TestCustomerReadsDuringMerges(t *testing.T) {
	w := newWorld(t)
	create := func(name string) coupon.ID {
		source := w.hash(name)
		return w.apply(AppendCustomer(w.header(journal.KindCustomer, source.Slot(), ""),
			&Customer{Project: 1, Source: source, Minted: true, Profile: []byte("guest")})).ID
	}
	var v tables.CustomerView
	besideMerges(t, func(i int) coupon.ID { return create(fmt.Sprint("guest", i)) },
		func(id coupon.ID) bool { return w.s.Customer(1, id, &v) && len(v.Profile) != 0 },
		func(i int, id coupon.ID) {
			q := &Customer{Project: 1, ID: create(fmt.Sprint("customer", i)), Profile: []byte("both"), Merged: []journal.Merged{{ID: id, Version: 1}}}
			if r := w.apply(AppendCustomer(w.header(journal.KindCustomer, q.ID.Slot, ""), q)); r.Outcome != coupon.OK {
				t.Fatalf("%+v", r)
			}
		})
}

// Two ids of one customer stay one while that customer is merged into a third. Else a
// holder is refused the code that was always hers.
func TestMergedIDsConsistentDuringMerges(t *testing.T) {
	w := newWorld(t)
	customers := &w.s.tables.Customers
	other := func(id coupon.ID, slot uint16) coupon.ID { return coupon.ID{Slot: slot, Seq: id.Seq} }
	add := func(id coupon.ID) tables.CustomerRef {
		return customers.Add(1, id, tables.Name{Hash: w.hash(fmt.Sprint(id)).In(id.Slot)})
	}
	besideMerges(t, func(i int) coupon.ID {
		id := coupon.ID{Slot: 1, Seq: uint64(i + 1)}
		customers.Merge(add(id), add(other(id, 2)))
		return id
	},
		func(id coupon.ID) bool { return customers.Same(id, other(id, 2)) },
		func(_ int, id coupon.ID) { customers.Merge(customers.ByID(other(id, 2)), add(other(id, 3))) })
}
