package shard

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// receiptsOf counts the ways from keys to records, of all slots.
func receiptsOf(s *Shard) (n int) {
	n, _ = s.tables.Receipts.Backlog()
	return n
}

// Where every command writes thirty records, a sweep of two a command falls behind for ever
// and the memory of keys grows without end. Whatever the mixture, the ways to dead receipts
// must be gone as fast as new ones come.
//
//test:norace
func TestSweepKeepsUpWithOrders(t *testing.T) {
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, Limit: tables.Unlimited})
	const codes, orders = 30, 200
	q := &Order{Project: 1, Name: NameOf(w.hash("FIRST")), Anchor: journal.NoCode}
	for i := range codes {
		code := fmt.Sprint("C", i)
		w.create(code, 1, tables.Spec{})
		v := w.look(code).View
		q.Parts = append(q.Parts, Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: 1})
	}
	limit := 0
	for day := range 4 {
		for i := range orders {
			w.now += coupon.KeyMemoryMillis / orders
			if r := w.apply(AppendOrder(w.header(journal.KindOrder, w.hash("FIRST").Slot(), fmt.Sprint(day, i)), q)); r.Outcome != coupon.OK || r.Replayed {
				t.Fatalf("%+v", r)
			}
			if day == 0 {
				limit = receiptsOf(w.s)
			}
		}
		_, dead := w.s.tables.Receipts.Backlog()
		if alive := uint64(orders+1) * (codes + 1); dead > alive || receiptsOf(w.s) > limit+1 {
			t.Fatalf("day %d: %d records are to be swept, %d are alive; %d ways from keys, %d at first", day, dead, alive, receiptsOf(w.s), limit)
		}
	}
	if limit != orders {
		t.Errorf("%d ways from the keys of %d orders", limit, orders)
	}
	if n := receiptsOf(w.restored().s); n > limit {
		t.Errorf("%d ways from keys after a restore", n)
	}
	// After a day without any command all are dead: they go while others come.
	w.now += 2 * coupon.KeyMemoryMillis
	for i := range orders {
		w.apply(AppendOrder(w.header(journal.KindOrder, w.hash("FIRST").Slot(), fmt.Sprint("later", i)), q))
	}
	if n := receiptsOf(w.s); n > orders {
		t.Errorf("%d ways from keys, %d are alive", n, orders)
	}
}
