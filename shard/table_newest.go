package shard

import (
	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Optimistic concurrency control for state that the engine derives from the journal: a customer's
// order history (FlagPast), an order (KindSale) and a card's earnings (TagEarned). A command is
// reevaluated if that state may have changed after Header.Seen. Two concurrent orders thus cannot
// both be the first, and no per-customer row is needed.
//
// Each hash bucket stores the sequence of its newest change. Collisions cause false conflicts but
// never missed ones. The table is derived from in-memory records, so restored replicas decide
// alike.

// With ~ buckets and 1,000 redemptions per second, one in 65 one-second-old reads has a false
// conflict.
const conflictBuckets = 1 << 16

func customerBucket(id coupon.ID) uint64 { return codec.SeqHash(codec.PackID(id)) % conflictBuckets }

// trackConflicts updates the conflict tables for rec.
func (s *Shard) trackConflicts(rec *Record) {
	s.cancelled.note(rec)
	s.indexRecent(rec)
}

func (s *Shard) raiseNewest(place, seq uint64) {
	if seq > s.newest[place].Load() {
		s.newest[place].Store(seq)
	}
}

// indexRecent updates the tables that are not part of snapshots. Records may come in any order.
func (s *Shard) indexRecent(rec *Record) {
	s.notePaid(rec)
	s.reductions.note(rec)
	if rec.Kind == KindSale {
		s.noteWritten(rec)
		s.raiseNewest(orderBucket(rec.Project, rec.OrderName()), rec.Seq)
		if before := rec.Before().Customer; before != (coupon.ID{}) {
			s.raiseNewest(customerBucket(before), rec.Seq)
		}
	}
	if rec.Customer != (coupon.ID{}) && changesOrderHistory(rec) {
		s.raiseNewest(customerBucket(rec.Customer), rec.Seq)
	}
	if rec.Kind == KindRollback || rec.Kind == KindOrderRollback || rec.Kind == KindReturn {
		s.noteRefund(rec)
	}
	if rec.Kind == KindBalance || rec.Kind == KindPending {
		if HasField(rec.Details, TagEarned) {
			s.raiseNewest(earningsBucket(rec.ID.Slot, rec.Ordinal), rec.Seq)
		}
	}
}

func earningsBucket(slot uint16, ordinal uint32) uint64 {
	return codec.SeqHash(1<<63|uint64(record.PackPlace(slot, ordinal))) % conflictBuckets
}

// earningsUnchanged reports whether the card's earnings are unchanged since h.Seen, or the command does
// not depend on them.
func (s *Shard) earningsUnchanged(h *Header, ordinal uint32, details []byte) bool {
	return h.Flags&FlagPast == 0 || !HasField(details, TagEarned) ||
		h.Seen >= s.journal.archived && s.newest[earningsBucket(h.Slot, ordinal)].Load() <= h.Seen
}

func changesOrderHistory(r *Record) bool {
	switch r.Kind {
	case KindRedeem, KindRollback, KindSale:
		return true
	case KindOrder, KindOrderRollback:
		return r.IsEmptySelection() || r.EndsEmptySelection()
	case KindCustomer:
		return HasField(r.Details, TagMerged) // a merge adds order history
	}
	return false
}

// Newest returns an upper bound on the sequence of the last change to a customer's order history,
// across merged IDs, or 0 if none is in memory.
func (s *Shard) Newest(customer coupon.ID) (seq uint64) {
	if customer == (coupon.ID{}) {
		return 0
	}
	for _, id := range s.customerIDs(customer) {
		seq = max(seq, s.newest[customerBucket(id)].Load())
	}
	return seq
}

// orderHistoryHolds reports whether the order history is known to support a command's evaluation.
func (s *Shard) orderHistoryHolds(h *Header, customer coupon.ID) bool {
	if h.Seen < s.journal.archived {
		return false
	}

	if h.HistoryMayGrow {
		return s.NewestReduction(customer) <= h.Seen
	}

	return s.Newest(customer) <= h.Seen
}

func orderBucket(project uint32, name []byte) uint64 {
	return orderBucketOfHash(project, xxhash.Sum64(name))
}

func orderBucketOfHash(project uint32, name uint64) uint64 {
	return (name ^ codec.SeqHash(uint64(project))) % conflictBuckets
}

// Written returns an upper bound on the sequence of an order's last update, or 0 if none is in
// memory.
func (s *Shard) Written(project uint32, name []byte) (seq uint64) {
	// Not s.newest, which customers share: each false positive makes a checkout wait for the views.
	return s.written.Load().find(project, name)
}

// saleUnchanged is orderUnchanged for a sale. A new, unnamed order cannot conflict.
func (s *Shard) saleUnchanged(seen uint64, rec *Record) bool {
	if rec.Ref == (coupon.ID{}) && !HasField(rec.Details, TagOrderSource) && !HasField(rec.Details, TagOrderName) {
		return true
	}
	return s.orderUnchanged(seen, rec.Project, rec.OrderName())
}

// redeemedOrderUnchanged is orderUnchanged for the order that a redemption is for.
func (s *Shard) redeemedOrderUnchanged(seen uint64, project uint32, details []byte) bool {
	number := DetailOf(details, TagOrderSource)
	return len(number) == 0 || s.orderUnchanged(seen, project, number)
}

// orderUnchanged reports whether the order has not been updated since seen.
func (s *Shard) orderUnchanged(seen uint64, project uint32, name []byte) bool {
	return seen >= s.journal.archived && s.newest[orderBucket(project, name)].Load() <= seen
}

// refundBucket returns the conflict bucket of the order for which details state a refund.
func refundBucket(project uint32, details []byte) (bucket uint64, isStated bool) {
	name, isStated := record.RefundedOrder(details)
	return orderBucketOfHash(project, name), isStated
}

// noteRefund records a stated refund as an update of its order.
func (s *Shard) noteRefund(rec *Record) {
	if bucket, isStated := refundBucket(rec.Project, rec.Details); isStated {
		s.raiseNewest(bucket, rec.Seq)
	}
}

// isRefundOutdated reports whether a command's refund may miss a record that followed seen. The rollback of a
// code refunds no cash, whatever has happened to the order.
func (s *Shard) isRefundOutdated(seen uint64, redemption *Record, details []byte) bool {
	bucket, isStated := refundBucket(redemption.Project, details)
	if !isStated || HasField(details, TagKeepsSale) {
		return false
	}

	isUpdated := seen < s.journal.archived || s.newest[bucket].Load() > seen

	return isUpdated || !s.paymentsUnchanged(seen, redemption.Project, redemption.Details)
}
