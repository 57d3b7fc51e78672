package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// These methods return copies of in-memory records. Archived records are in the history.

// ReversalReceipt reads the receipt of a rollback or return.
func (s *Shard) ReversalReceipt(kind Kind, of coupon.ID, key coupon.Hash, rec *Record) bool {
	if of.Slot >= coupon.Slots || key.IsZero() {
		return false
	}
	p := s.rlock(of.Slot)
	defer p.mu.RUnlock()
	return s.receipt(s.time.Load(), kind, of.Slot, codec.PackID(of), key).CopyTo(rec)
}

// Event reads a record by ID. It returns false if it is missing or archived.
func (s *Shard) Event(id coupon.ID, rec *Record) bool {
	if id.Slot >= coupon.Slots {
		return false
	}
	p := s.rlock(id.Slot)
	defer p.mu.RUnlock()
	return s.event(id).CopyTo(rec)
}

// NewestReversal reads the newest rollback or return of a redemption or order. It returns false if
// there is none in memory.
func (s *Shard) NewestReversal(kind Kind, of coupon.ID, rec *Record) bool {
	if of.Slot >= coupon.Slots {
		return false
	}
	p := s.rlock(of.Slot)
	defer p.mu.RUnlock()
	return s.newestReversal(kind, of).CopyTo(rec)
}

// LastSeq returns the sequence of the newest record.
func (s *Shard) LastSeq() uint64 { return s.journal.last() }

// Record reads a record by sequence. It returns false if it is missing or archived.
func (s *Shard) Record(seq uint64, rec *Record) bool {
	j := &s.journal
	j.mu.RLock()
	defer j.mu.RUnlock()
	if seq <= j.archived || seq > j.rows.len() {
		return false
	}
	return j.at(seq).CopyTo(rec)
}

// recordsOfStep bounds the records that RecordsOf looks at.
const recordsOfStep = 4096

// RecordsOf appends the sequences of in-memory records of the given kinds following after. The scan
// is bounded and ends at upTo.
func (s *Shard) RecordsOf(dst []uint64, after uint64, kinds ...Kind) (found []uint64, upTo uint64) {
	j := &s.journal
	j.mu.RLock()
	defer j.mu.RUnlock()
	after = max(after, j.archived)
	upTo = max(after, min(j.rows.len(), after+recordsOfStep))
	for seq := after + 1; seq <= upTo; seq++ {
		if slices.Contains(kinds, j.at(seq).Kind()) {
			dst = append(dst, seq)
		}
	}
	return dst, upTo
}
