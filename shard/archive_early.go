package shard

import (
	"sync/atomic"

	"github.com/scrip-engine/scrip/coupon"
)

// earlyArchive is the replicated state of archiving under memory pressure (docs/adr/0033). Apply
// advances it before it evicts records, so a reader that misses in memory sees the new position.
type earlyArchive struct {
	seq   atomic.Uint64 // the newest record that was archived early
	until atomic.Int64  // when the last idempotency key of those records expires
}

func (e *earlyArchive) set(seq uint64, until int64) {
	e.seq.Store(seq)
	e.until.Store(until)
}

// EarlyArchive returns the newest record that was archived early, and the replicated time until
// which such records can hold live idempotency keys. Both are zero if there is none.
func (s *Shard) EarlyArchive() (seq uint64, until int64) {
	until = s.early.until.Load()
	return s.early.seq.Load(), until
}

// HasArchivedKeys reports whether a key that is not in memory may be live in the history.
func (s *Shard) HasArchivedKeys() bool { return s.time.Load() < s.early.until.Load() }

func (s *Shard) advanceEarlyArchive(upTo uint64) {
	until := s.early.until.Load()
	for seq := s.journal.archived + 1; seq <= upTo; seq++ {
		until = max(until, s.journal.at(seq).Stamp()+coupon.KeyMemoryMillis)
	}
	s.early.set(upTo, until)
}

func (s *Shard) readEarlyArchive(r *snapshotReader) {
	seq, until := r.u64(), r.i64()
	if isAbsent := seq == 0 && until == 0; isAbsent && r.version > snapshotVersionEarly {
		return
	}
	if seq == 0 || seq > s.journal.archived || until < 0 {
		r.fail("early archive")
	}
	s.early.set(seq, until)
}

// Reindex adds an archived record to the tables behind Newest, Written and Paid, which a restore
// builds from the records in memory only. It cannot change a decision: Apply compares those tables
// only with positions at or after the newest archived record.
func (s *Shard) Reindex(rec *Record) {
	s.entryMu.Lock()
	defer s.entryMu.Unlock()
	s.indexRecent(rec)
}

// Pressure is the use of the memory budget after the last entry, in bytes.
type Pressure struct {
	Budget    int64
	Permanent int64 // codes, customers, counters and reservations, which archiving cannot free
	Records   int64 // journal records that are not archived
	Room      int64 // the value of Records at which redemptions are rejected
	Unfreed   int64 // archived records that a snapshot or a lagging history keeps in memory
	// PermanentFull reports that commands which add permanent state are rejected.
	PermanentFull bool
}

// Pressure takes no locks.
func (s *Shard) Pressure() Pressure {
	p := Pressure{Budget: s.budget.Load(), Permanent: s.permanentSeen.Load(), Records: s.recordsSeen.Load(), Unfreed: s.unfreedSeen.Load()}
	p.Room = p.Budget - p.Budget/reserveShare - recordOverheadMax - p.Permanent
	p.PermanentFull = s.exceedsPermanent(p.Permanent + max(recordOverheadMax, s.lastDeclinedBytes.Load()))
	return p
}

func (s *Shard) publishPressure() {
	j := &s.journal
	s.permanentSeen.Store(s.logical - s.recordBytes)
	s.recordsSeen.Store(s.recordBytes)
	s.unfreedSeen.Store(j.bytes - s.recordBytes + int64(j.rows.len()-j.archived)*eventBytes)
}
