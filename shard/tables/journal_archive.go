package tables

import (
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
)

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

// Archived returns the last archived sequence. It is for the writer; see ArchivedDigest.
func (t *Journal) Archived() uint64 { return t.archived }

// IsArchived reports whether the record with the given ID has been archived.
func (t *Journal) IsArchived(id coupon.ID) bool {
	n := eventNumber(id)
	return n != 0 && n <= t.slots[id.Slot].archived
}

// Archive removes the records up to a sequence from the state. unindex must remove each from the
// other tables. Their memory is freed later, by trim.
func (t *Journal) Archive(upTo uint64, unindex func(journal.Encoded)) {
	chain := t.archivedChain

	for seq := t.archived + 1; seq <= upTo; seq++ {
		f := t.at(seq)
		chain = journal.ChainDigest(chain, f)
		t.account(f, -1)

		slot := f.ID().Slot
		t.locks.holdSlot(slot)

		s := &t.slots[slot]
		s.archived++
		invariant.Check(s.seq(s.archived) == seq, "S11: a slot's events are archived out of order")

		unindex(f)
		t.locks.release()
	}

	t.mu.Lock()
	t.archived, t.archivedChain = upTo, chain
	t.mu.Unlock()
}

// trim frees a batch of archived records that are durable. No snapshot may be open.
func (t *Journal) trim(history History) {
	if t.freed == t.archived {
		return
	}

	end := min(t.archived, t.freed+trimRecordsMax)
	if history != nil {
		end = min(end, history.Durable())
	}

	if end > t.freed {
		t.free(end)
	}
}

// free frees the records up to end. It takes all stripes and mu, which excludes every reader of records.
func (t *Journal) free(end uint64) {
	for stripe := range uint16(Stripes) {
		t.locks.holdSlot(stripe)
	}
	defer t.locks.release()

	t.mu.Lock()
	defer t.mu.Unlock()

	for seq := t.freed + 1; seq <= end; seq++ {
		f := t.at(seq)
		s := &t.slots[f.ID().Slot]
		s.events.drop(s.arena, uint64(s.archived), eventRowBytes)

		t.residentBytes -= int64(len(f))
		t.arenaOf(seq).Free(refAt(t.rows.at(t.arenas[0], seq-1, journalRowBytes)), recordBlock(len(f)))
	}

	t.freed = end
	t.rows.drop(t.arenas[0], end, journalRowBytes)
}

// unfreedBytes returns the size of the archived records that are still in memory.
func (t *Journal) unfreedBytes() int64 {
	unarchived := t.bytes - int64(t.Last()-t.archived)*eventBytes
	return t.residentBytes - unarchived
}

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

// Early returns the newest record that was archived early, and the time until which such records can
// hold live idempotency keys. It is safe for concurrent use.
func (t *Journal) Early() (seq uint64, until int64) {
	until = t.early.until.Load()
	return t.early.seq.Load(), until
}

// MarkEarly must precede an Archive of records whose keys may be live.
func (t *Journal) MarkEarly(upTo uint64) {
	until := t.early.until.Load()
	for seq := t.archived + 1; seq <= upTo; seq++ {
		until = max(until, t.at(seq).Stamp()+coupon.KeyMemoryMillis)
	}

	t.early.set(upTo, until)
}

// HasArchivedKeysAfter reports whether a record after seq was archived with a key that may be live
// at now. It is safe for concurrent use.
func (t *Journal) HasArchivedKeysAfter(seq uint64, now int64) bool {
	return now < t.early.until.Load() && seq < t.early.seq.Load()
}
