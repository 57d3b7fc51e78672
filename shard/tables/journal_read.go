package tables

import (
	"slices"
	"sort"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// The methods in this file are safe for concurrent use. They see committed records only, so a reader
// that finds a record also finds the other effects of its command.

// Committed returns the sequence of the newest committed record, or 0.
func (t *Journal) Committed() uint64 { return t.committed.Load() }

// Copy decodes record seq into rec. It returns false if that is missing or archived. Conflicts can
// name a record before its commit, in which case Copy waits for that, so the caller must have no View open.
func (t *Journal) Copy(seq uint64, rec *journal.Record) bool {
	if slot, isPending := t.uncommittedSlot(seq); isPending {
		t.locks.viewSlot(slot).Close() // the writer holds it until the commit
	}

	t.mu.RLock()
	defer t.mu.RUnlock()

	return seq > t.archived && seq <= t.Committed() && t.at(seq).CopyTo(rec)
}

// uncommittedSlot returns the slot of record seq, if that is appended but not committed.
func (t *Journal) uncommittedSlot(seq uint64) (slot uint16, ok bool) {
	if seq <= t.Committed() {
		return 0, false
	}

	t.mu.RLock()
	defer t.mu.RUnlock()

	if seq <= t.archived || seq > t.rows.len() {
		return 0, false
	}

	return t.at(seq).ID().Slot, true
}

// AppendEncoded appends record seq to dst, or nothing if it is not in memory.
func (t *Journal) AppendEncoded(dst []byte, seq uint64) []byte {
	t.mu.RLock()
	defer t.mu.RUnlock()

	if seq <= t.freed || seq > t.Committed() {
		return dst
	}

	return append(dst, t.at(seq)...)
}

// recordsOfStep bounds the records that RecordsOf looks at.
const recordsOfStep = 4096

// RecordsOf appends the sequences of the unarchived records of some kinds in (after, upTo].
func (t *Journal) RecordsOf(dst []uint64, after uint64, kinds []journal.Kind) (found []uint64, upTo uint64) {
	t.mu.RLock()
	defer t.mu.RUnlock()

	after = max(after, t.archived)
	upTo = max(after, min(t.Committed(), after+recordsOfStep))

	for seq := after + 1; seq <= upTo; seq++ {
		if slices.Contains(kinds, t.at(seq).Kind()) {
			dst = append(dst, seq)
		}
	}

	return dst, upTo
}

// ArchivedDigest returns the last archived sequence and the digest of all records up to it.
func (t *Journal) ArchivedDigest() (seq, chain uint64) {
	t.mu.RLock()
	defer t.mu.RUnlock()

	return t.archived, t.archivedChain
}

// archiveBytesMax limits the bytes that one Archive must hash.
const archiveBytesMax = 1 << 20

// ArchiveStep returns the end of the next batch to archive toward upTo.
func (t *Journal) ArchiveStep(upTo uint64) uint64 {
	t.mu.RLock()
	defer t.mu.RUnlock()

	seq, size := t.archived, 0
	end := min(upTo, t.archived+ArchiveRecordsMax, t.Committed())

	for seq < end && size < archiveBytesMax {
		seq++
		size += len(t.at(seq))
	}

	return seq
}

// IsOld reports whether the idempotency key of a record in memory has expired at now.
func (t *Journal) IsOld(seq uint64, now int64) bool {
	t.mu.RLock()
	defer t.mu.RUnlock()

	return t.isOld(seq, now)
}

func (t *Journal) isOld(seq uint64, now int64) bool {
	return seq <= t.Committed() && now >= t.at(seq).Stamp()+coupon.KeyMemoryMillis
}

// Archivable returns the last sequence that may be archived at now, and the size of all records in memory.
func (t *Journal) Archivable(now int64) (seq uint64, all int64) {
	t.mu.RLock()
	defer t.mu.RUnlock()

	end := t.Committed()
	seq = t.newestOld(t.archived, end, now)

	// Skip records stamped before time was turned back.
	if seq < end && t.at(seq+1).Stamp() > now {
		isPast := func(i int) bool { return t.at(seq+2+uint64(i)).Stamp() <= now }
		after := seq + 1 + uint64(sort.Search(int(end-seq-1), isPast))

		if old := t.newestOld(after, end, now); old > after {
			seq = old
		}
	}

	return seq, t.residentBytes
}

// newestOld returns the last archivable record in (lo, hi], or lo. It assumes ordered stamps.
func (t *Journal) newestOld(lo, hi uint64, now int64) uint64 {
	for lo < hi {
		mid := lo + (hi-lo+1)/2
		if t.isOld(mid, now) {
			lo = mid
		} else {
			hi = mid - 1
		}
	}

	return lo
}
