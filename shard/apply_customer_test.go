package shard

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Forgetting finds all names of a customer and every count sums over all ids: neither
// may grow without end (P10).
func TestNameAndMergeLimits(t *testing.T) {
	w := newWorld(t)
	create := func(name string) coupon.ID {
		source := w.hash(name)
		return w.apply(AppendCustomer(w.header(journal.KindCustomer, source.Slot(), ""), &Customer{Project: 1, Source: source, Minted: true})).ID
	}
	id := create("first")
	change := func(q Customer) coupon.Outcome {
		q.Project, q.ID = 1, id
		return w.apply(AppendCustomer(w.header(journal.KindCustomer, id.Slot, ""), &q)).Outcome
	}
	for i := range tables.NamesMax + 1 {
		want := coupon.OK
		if i == tables.NamesMax {
			want = coupon.CapacityExceeded
		}
		if o := change(Customer{Names: []tables.Name{{Hash: w.hash(fmt.Sprint("name", i))}}}); o != want {
			t.Fatalf("name %d: %v", i+1, o)
		}
	}
	for i := range tables.PersonsMax {
		want := coupon.OK
		if i == tables.PersonsMax-1 {
			want = coupon.CapacityExceeded
		}
		if o := change(Customer{Merged: []journal.Merged{{ID: create(fmt.Sprint("guest", i)), Version: 1}}}); o != want {
			t.Fatalf("merge %d: %v", i+1, o)
		}
	}
	if r := w.apply(AppendForget(w.header(journal.KindForget, id.Slot, ""), &Forget{1, id})); r.Outcome != coupon.OK || w.s.ForgottenCount() != tables.PersonsMax {
		t.Fatalf("%+v: %d ids forgotten", r, w.s.ForgottenCount())
	}
}

// A request that read who is who before a merge must not count the two twice after it: it
// would be refused a use that is there.
func TestGuestsAreCountedOnce(t *testing.T) {
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, Limit: tables.Unlimited, PerCustomer: 9})
	w.create("a", 1, tables.Spec{})
	ids := make([]coupon.ID, 3)
	for i := range ids {
		source := w.hash(fmt.Sprint("c", i))
		ids[i] = w.apply(AppendCustomer(w.header(journal.KindCustomer, source.Slot(), ""), &Customer{Project: 1, Source: source, Minted: true})).ID
		if r := w.redeem("a", "", Redeem{Customer: ids[i]}); r.Outcome != coupon.OK {
			t.Fatalf("%+v", r)
		}
	}
	place := w.look("a").View
	uses := func() int64 {
		var l Look
		w.s.Look(&Query{Project: 1, ByPlace: true, Slot: place.Slot, Ordinal: place.Ordinal, Customer: ids[0], Guests: ids[1:]}, &l)
		return l.View.CustomerUses
	}
	for merged := range 3 {
		if n := uses(); n != 3 {
			t.Fatalf("%d uses after %d merges, want 3", n, merged)
		}
		if merged < 2 { // first the guests with each other, then with the customer
			q := &Customer{Project: 1, ID: ids[1-merged], Merged: []journal.Merged{{ID: ids[2-merged], Version: uint32(1 + merged)}}}
			if r := w.apply(AppendCustomer(w.header(journal.KindCustomer, q.ID.Slot, ""), q)); r.Outcome != coupon.OK {
				t.Fatalf("%+v", r)
			}
		}
	}
}
