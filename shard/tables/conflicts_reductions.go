package tables

import (
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// reductionBuckets is below conflictBuckets, because most records only add to a history.
const reductionBuckets = 1 << 12

// reductionTable holds, by hash of the customer, the sequence of the newest record that may have
// lowered their order count, order amount or redemption count. It is derived like Conflicts.newest.
type reductionTable [reductionBuckets]atomic.Uint64

func (t *reductionTable) bucket(customer coupon.ID) *atomic.Uint64 {
	return &t[CustomerBucket(customer)%reductionBuckets]
}

func (t *reductionTable) note(rec *journal.Record) {
	if reducesOrderHistory(rec) {
		t.raise(rec.Customer, rec.Seq)
		t.raise(rec.Before().Customer, rec.Seq)
	}
}

func (t *reductionTable) raise(customer coupon.ID, seq uint64) {
	if bucket := t.bucket(customer); customer != (coupon.ID{}) && seq > bucket.Load() {
		bucket.Store(seq)
	}
}

func reducesOrderHistory(r *journal.Record) bool {
	switch r.Kind {
	case journal.KindRedeem, journal.KindOrder:
		return false // an unpaid order counts with its largest request
	case journal.KindSale:
		return reducesOrder(r)
	}

	// Rollbacks, and merges, which can reveal that two orders are the same.
	return changesOrderHistory(r)
}

// reducesOrder reports whether a sale may count for less than its order did before.
func reducesOrder(r *journal.Record) bool {
	before, after := r.Before(), r.Counted()

	changesCustomer := before.Customer != (coupon.ID{}) && before.Customer != after.Customer
	countsLess := after.Orders < before.Orders || after.Amount < before.Amount

	return changesCustomer || countsLess || r.IsCancelled() || journal.HasField(r.Details, journal.TagReduced)
}

// OfReductions is like OfCustomer, but ignores changes that can only add to the order history.
func (t *Conflicts) OfReductions(id coupon.ID) (seq uint64) { return t.reductions.bucket(id).Load() }
