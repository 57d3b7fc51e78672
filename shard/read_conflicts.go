package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Newest returns an upper bound on the sequence of the last change to a customer's order history,
// across merged IDs, or 0 if none is in memory.
func (s *Shard) Newest(customer coupon.ID) (seq uint64) { return s.guards.newestChange(customer) }

// NewestReduction is like Newest, but ignores changes that can only add to the order history.
func (s *Shard) NewestReduction(customer coupon.ID) (seq uint64) {
	return s.guards.newestReduction(customer)
}

// Written returns an upper bound on the sequence of an order's last update, or 0 if none is in
// memory.
func (s *Shard) Written(project uint32, name []byte) (seq uint64) {
	return s.tables.Conflicts.Written(project, name)
}

// Paid returns an upper bound on the sequence of an order's last redemption, or 0 if none has been
// in memory since startup.
func (s *Shard) Paid(project uint32, number []byte) (seq uint64) {
	return s.tables.Conflicts.Paid(project, number)
}

// HasCancelled reports whether any order was ever cancelled.
func (s *Shard) HasCancelled() bool { return s.tables.Conflicts.HasCancelled() }

// MaybeCancelled reports whether an order may be cancelled, and returns an upper bound on the
// sequence of its last update.
func (s *Shard) MaybeCancelled(project uint32, name []byte) (seq uint64, maybe bool) {
	return s.tables.Conflicts.MaybeCancelled(project, name)
}

// Reindex adds an archived record to the tables behind Newest, Written and Paid, which a restore
// builds from the records in memory only. It cannot change a decision: Apply compares those tables
// only with positions at or after the newest archived record.
func (s *Shard) Reindex(rec *journal.Record) { s.tables.Reindex(rec) }
