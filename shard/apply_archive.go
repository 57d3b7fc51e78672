package shard

import (
	"sort"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/invariant"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Archive removes old records and their index entries from the state. They remain in the history, a
// node-local store that Apply never reads. Their idempotency keys have expired or are found by a
// key check (P3, key_check.go). A node whose history lags delays freeing their memory (S11),
// without affecting its state.
//
// A proposer attaches the archived records that a command needs (Rollback.Archived) and the journal
// position at the start of its lookup (Header.Seen). Only records archived past that position can
// be missed, in which case Apply returns LookAgain.

// Archive removes a bounded number of old records from memory.
type Archive struct {
	Seq uint64 // last record to archive
	// Witness is a later record that is old enough, or 0. It proves the age of Seq when that was
	// stamped before time was turned back.
	Witness uint64
	// Early archives records of any age. It needs format 4.
	Early bool
}

// ArchiveRecordsMax limits one Archive to about a millisecond of Apply.
const ArchiveRecordsMax = 2048

// trimRecordsMax limits the records freed in one step, which blocks all readers for a few hundred
// microseconds.
const trimRecordsMax = 2048

// History is the node-local store of archived records.
type History interface {
	// Durable returns the sequence up to which all records are durable; later ones are not freed.
	// The result never decreases. It runs on the Apply goroutine and must not block.
	Durable() uint64
}

func (r *Archive) fields(c *codec.Coder) *codec.Coder {
	c.U64(&r.Seq)
	if c.More(r.Witness != 0 || r.Early) {
		c.U64(&r.Witness)
		if c.More(r.Early) {
			c.Bool(&r.Early)
			c.Check(r.Early && r.Witness == 0, "early archive")
		}
		c.Check(r.Early || r.Witness > r.Seq, "witness")
	}
	return c
}

// AppendArchive appends the body to dst.
func AppendArchive(dst []byte, r *Archive) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// isOld reports whether the record's idempotency key has expired.
func (j *journal) isOld(seq uint64, now int64) bool {
	return seq <= j.rows.len() && now >= j.at(seq).Stamp()+coupon.KeyMemoryMillis
}

// applyArchive is idempotent and writes no record. Reply.Seq is the last archived record.
func (s *Shard) applyArchive(h *Header, body []byte, r *Reply) error {
	var q Archive
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	j := &s.journal
	r.Seq = j.archived
	switch {
	case s.now > h.NotAfter:
		r.Outcome = coupon.TooLate
		return nil
	case q.Seq <= j.archived:
		return nil
	case q.Seq > min(j.archived+ArchiveRecordsMax, j.rows.len()), !q.Early && !j.isOld(max(q.Seq, q.Witness), s.now):
		r.Outcome = coupon.Reevaluate
		return nil
	}
	// ---- no declines below this line ----
	if q.Early {
		s.advanceEarlyArchive(q.Seq)
	}
	chain := j.archivedChain
	for seq := j.archived + 1; seq <= q.Seq; seq++ {
		f := j.at(seq)
		chain = record.ChainDigest(chain, f)
		s.accountRecord(f, -1)
		s.unindexRecord(f)
	}
	j.mu.Lock()
	j.archived, j.archivedChain = q.Seq, chain
	j.mu.Unlock()
	for i := range s.sweepAt {
		s.sweepAt[i] = max(s.sweepAt[i], q.Seq+1)
	}
	r.Seq = q.Seq
	return nil
}

// unindexRecord removes a record from all indexes. No stripe may be held.
func (s *Shard) unindexRecord(f record.Encoded) {
	slot := f.ID().Slot
	p := s.lock(slot)
	defer p.mu.Unlock()
	t := &s.slots[slot]
	invariant.Check(eventSeq(t.events.at(t.a, uint64(t.archived), eventRowBytes)) == f.Seq(), "S11: a slot's events are archived out of order")
	t.archived++
	s.unindexReceipt(f)
	s.unindexOrder(f)
	if kind := f.ReversalKind(); kind == KindRollback || kind == KindReturn {
		t.rollbacks.remove(t.a, codec.SeqHash(codec.UnpackID(f.Anchor()).Seq), f.Seq())
	}
}

// trim frees a batch of archived records that are durable, unless a snapshot is open.
func (s *Shard) trim() {
	j := &s.journal
	if j.freed == j.archived || s.snapshot != nil {
		return
	}
	end := min(j.archived, j.freed+trimRecordsMax)
	if s.cfg.History != nil {
		end = min(end, s.cfg.History.Durable())
	}
	if end > j.freed {
		s.withAllLocks(func() { s.freeRecords(end) })
	}
}

func (s *Shard) freeRecords(end uint64) {
	j := &s.journal
	for j.freed < end {
		row := j.rows.at(j.a, j.freed, journalRowBytes)
		f := j.at(j.freed + 1)
		t := &s.slots[f.ID().Slot]
		t.events.drop(t.a, uint64(t.archived), eventRowBytes)
		j.bytes -= int64(len(f))
		j.arenaOf(j.freed+1).Free(refAt(row), recordBlock(len(f)))
		j.freed++
	}
	j.rows.drop(j.a, j.freed, journalRowBytes)
}

// withAllLocks runs f under all stripes and the journal lock, which excludes every reader of records.
func (s *Shard) withAllLocks(f func()) {
	for i := range s.stripes {
		s.stripes[i].mu.Lock()
	}
	s.journal.mu.Lock()
	f()
	s.journal.mu.Unlock()
	for i := range s.stripes {
		s.stripes[i].mu.Unlock()
	}
}

// isArchived is IsArchived with the stripe held.
func (s *Shard) isArchived(id coupon.ID) bool {
	n := uint32(id.Seq) // drop the generation
	return n != 0 && n <= s.slots[id.Slot].archived
}

// IsArchived reports whether the record with the given ID has been archived.
func (s *Shard) IsArchived(id coupon.ID) bool {
	if id.Slot >= coupon.Slots {
		return false
	}
	p := s.rlock(id.Slot)
	defer p.mu.RUnlock()
	return s.isArchived(id)
}

// Archived returns the last archived sequence and the digest of all records up to it. A history
// with a different digest belongs to another journal.
func (s *Shard) Archived() (seq, chain uint64) {
	s.journal.mu.RLock()
	defer s.journal.mu.RUnlock()
	return s.journal.archived, s.journal.archivedChain
}

// archiveBytesMax limits the bytes that one Archive must hash.
const archiveBytesMax = 1 << 20

// ArchiveStep returns the Seq of the next Archive toward upTo, within the record and byte limits.
func (s *Shard) ArchiveStep(upTo uint64) uint64 {
	j := &s.journal
	j.mu.RLock()
	defer j.mu.RUnlock()
	seq, bytes := j.archived, 0
	for end := min(upTo, j.archived+ArchiveRecordsMax, j.rows.len()); seq < end && bytes < archiveBytesMax; seq++ {
		bytes += len(j.at(seq + 1))
	}
	return seq
}

// newestOld returns the last archivable record in (lo, hi], or lo. It assumes ordered stamps.
func (j *journal) newestOld(lo, hi uint64, now int64) uint64 {
	for lo < hi {
		mid := lo + (hi-lo+1)/2
		if j.isOld(mid, now) {
			lo = mid
		} else {
			hi = mid - 1
		}
	}
	return lo
}

// IsOld reports whether an in-memory record is old enough to archive by its own stamp. See
// Archive.Witness for records stamped by a wrong clock.
func (s *Shard) IsOld(seq uint64, now int64) bool {
	s.journal.mu.RLock()
	defer s.journal.mu.RUnlock()
	return s.journal.isOld(seq, now)
}

// Archivable returns the last sequence that may be archived at replicated time now, and the size of
// all records in memory. It takes logarithmic time.
func (s *Shard) Archivable(now int64) (seq uint64, all int64) {
	j := &s.journal
	j.mu.RLock()
	defer j.mu.RUnlock()
	end := j.rows.len()
	seq = j.newestOld(j.archived, end, now)
	if seq < end && j.at(seq+1).Stamp() > now {
		// Skip records stamped before time was turned back.
		after := seq + 1 + uint64(sort.Search(int(end-seq-1), func(i int) bool { return j.at(seq+2+uint64(i)).Stamp() <= now }))
		if old := j.newestOld(after, end, now); old > after {
			seq = old
		}
	}
	return seq, j.bytes
}

// AppendEncoded appends the encoded record seq to dst, or nothing if it is not in memory. An
// archived record remains available until it is durable in the history.
func (s *Shard) AppendEncoded(dst []byte, seq uint64) []byte {
	s.journal.mu.RLock()
	defer s.journal.mu.RUnlock()
	if seq <= s.journal.freed || seq > s.journal.rows.len() {
		return dst
	}
	return append(dst, s.journal.at(seq)...)
}

// Chain extends a running digest by one record; see Archived.
func Chain(chain uint64, encoded []byte) uint64 { return record.ChainDigest(chain, encoded) }
