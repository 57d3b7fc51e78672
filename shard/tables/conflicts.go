package tables

import (
	"sync/atomic"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Optimistic concurrency control for state that the engine derives from the journal: a customer's
// order history (FlagPast), an order (KindSale) and a card's earnings (TagEarned). A command is
// reevaluated if that state may have changed after Header.Seen. Two concurrent orders thus cannot
// both be the first, and no per-customer row is needed.
//
// Each hash bucket stores the sequence of its newest change. Collisions cause false conflicts but
// never missed ones. The table is derived from in-memory records, so restored replicas decide
// alike.

// With this many buckets and 1,000 redemptions per second, one in 65 one-second-old reads has a false
// conflict.
const conflictBuckets = 1 << 16

// Conflicts holds upper bounds on the sequences of the newest changes. It covers a record before the
// journal shows it, and its reads are safe for concurrent use. It has a fixed size, outside the budget.
type Conflicts struct {
	paid       *paidTable                // redemptions by order
	written    atomic.Pointer[paidTable] // the same for order records; allocated on first use
	newest     [conflictBuckets]atomic.Uint64
	reductions reductionTable
	cancelled  cancelledBuckets
}

func (t *Conflicts) open() { t.paid = new(paidTable) }

// CustomerBucket returns the bucket of a customer's order history.
func CustomerBucket(id coupon.ID) uint64 { return codec.SeqHash(codec.PackID(id)) % conflictBuckets }

// OrderBucket returns the bucket of an order.
func OrderBucket(project uint32, name []byte) uint64 {
	return orderBucketOfHash(project, xxhash.Sum64(name))
}

func orderBucketOfHash(project uint32, name uint64) uint64 {
	return (name ^ codec.SeqHash(uint64(project))) % conflictBuckets
}

func earningsBucket(card journal.CodePlace) uint64 {
	return codec.SeqHash(1<<63|uint64(journal.Pack(card))) % conflictBuckets
}

// track adds a record of the journal.
func (t *Conflicts) track(rec *journal.Record) {
	t.cancelled.note(rec)
	t.index(rec)
}

// index updates the parts that are not in snapshots. Records may come in any order.
func (t *Conflicts) index(rec *journal.Record) {
	t.notePaid(rec)
	t.reductions.note(rec)

	switch rec.Kind {
	case journal.KindSale:
		t.noteWritten(rec)
		t.raise(OrderBucket(rec.Project, rec.OrderName()), rec.Seq)

		if before := rec.Before().Customer; before != (coupon.ID{}) {
			t.raise(CustomerBucket(before), rec.Seq)
		}
	case journal.KindRollback, journal.KindOrderRollback, journal.KindReturn:
		if order, isStated := journal.RefundedOrder(rec.Details); isStated {
			t.raise(orderBucketOfHash(rec.Project, order), rec.Seq)
		}
	case journal.KindBalance, journal.KindPending:
		if journal.HasField(rec.Details, journal.TagEarned) {
			t.raise(earningsBucket(journal.CodePlace{Slot: rec.ID.Slot, Ordinal: rec.Ordinal}), rec.Seq)
		}
	}

	if rec.Customer != (coupon.ID{}) && changesOrderHistory(rec) {
		t.raise(CustomerBucket(rec.Customer), rec.Seq)
	}
}

func (t *Conflicts) raise(bucket, seq uint64) {
	if seq > t.newest[bucket].Load() {
		t.newest[bucket].Store(seq)
	}
}

func changesOrderHistory(r *journal.Record) bool {
	switch r.Kind {
	case journal.KindRedeem, journal.KindRollback, journal.KindSale:
		return true
	case journal.KindOrder, journal.KindOrderRollback:
		return r.IsEmptySelection() || r.EndsEmptySelection()
	case journal.KindReturn:
		return journal.HasField(r.Details, journal.TagPayout) // nodes of format 8 must decide alike
	case journal.KindCustomer:
		return journal.HasField(r.Details, journal.TagMerged) // a merge adds order history
	}

	return false
}

// OfCustomer bounds the last change to the order history of one customer ID.
func (t *Conflicts) OfCustomer(id coupon.ID) (seq uint64) { return t.newest[CustomerBucket(id)].Load() }

// OfOrder bounds the last update of an order, or stated refund.
func (t *Conflicts) OfOrder(project uint32, name []byte) (seq uint64) {
	return t.newest[OrderBucket(project, name)].Load()
}

// OfRefundedOrder is OfOrder for the result of journal.RefundedOrder.
func (t *Conflicts) OfRefundedOrder(project uint32, order uint64) (seq uint64) {
	return t.newest[orderBucketOfHash(project, order)].Load()
}

// OfEarnings bounds the last change to a card's earnings.
func (t *Conflicts) OfEarnings(card journal.CodePlace) (seq uint64) {
	return t.newest[earningsBucket(card)].Load()
}
