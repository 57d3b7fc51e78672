package shard

import (
	"bytes"

	"github.com/scrip-engine/scrip/coupon"
)

// These methods return copies of in-memory records. Archived records are in the history.

// ReversalReceipt reads the receipt of a rollback or return.
func (s *Shard) ReversalReceipt(kind Kind, of coupon.ID, key coupon.Hash, rec *Record) bool {
	if of.Slot >= coupon.Slots || key.IsZero() {
		return false
	}
	p := s.rlock(of.Slot)
	defer p.mu.RUnlock()
	return s.receipt(s.time.Load(), kind, of.Slot, packID(of), key).copyTo(rec)
}

// Event reads a record by ID. It returns false if it is missing or archived.
func (s *Shard) Event(id coupon.ID, rec *Record) bool {
	if id.Slot >= coupon.Slots {
		return false
	}
	p := s.rlock(id.Slot)
	defer p.mu.RUnlock()
	return s.event(id).copyTo(rec)
}

// NewestReversal reads the newest rollback or return of a redemption or order. It returns false if
// there is none in memory.
func (s *Shard) NewestReversal(kind Kind, of coupon.ID, rec *Record) bool {
	if of.Slot >= coupon.Slots {
		return false
	}
	p := s.rlock(of.Slot)
	defer p.mu.RUnlock()
	return s.newestReversal(kind, of).copyTo(rec)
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
	return j.at(seq).copyTo(rec)
}

// copyTo decodes f into rec without aliasing the journal. It returns false if f is nil.
func (f encodedRecord) copyTo(rec *Record) bool {
	if f == nil || DecodeRecord(f, rec) != nil {
		return false
	}
	rec.Details = bytes.Clone(rec.Details)
	return true
}
