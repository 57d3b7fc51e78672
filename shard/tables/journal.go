package tables

import (
	"encoding/binary"
	"iter"
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// Journal is the append-only sequence of unarchived records.
//
// Records are immutable but are freed after archiving. Readers must hold mu or a view of any slot
// while using their bytes; see trim.
type Journal struct {
	locks     *locks
	conflicts *Conflicts
	arenas    []*arena.Arena // of the records, round-robin; the first also has the rows

	// The writer changes these fields under mu.
	mu            sync.RWMutex
	rows          window // row seq-1 holds the Ref of record seq
	archived      uint64 // the last archived sequence
	archivedChain uint64 // the digest up to it
	freed         uint64 // the last freed sequence, at most archived
	residentBytes int64  // of the records after it

	committed  atomic.Uint64
	generation atomic.Uint32 // of new IDs; 16 bits
	early      earlyArchive

	// chain is the running digest of all records, which detects divergence at a few nanoseconds a record.
	chain         uint64
	bytes         int64 // the budget cost of the unarchived records
	deletionBytes int64 // of these, the records of deleted codes
	batchBytes    int64 // of these, the batches of retired codes
	scratch       []byte

	slots [coupon.Slots]eventSlot
}

// eventSlot finds the records of a slot, its events, by ID.
type eventSlot struct {
	arena    *arena.Arena
	events   window // per-slot sequence - 1 -> journal sequence
	archived uint32 // number of archived events
}

const (
	journalRowBytes = 4 // a Ref
	eventRowBytes   = 8 // a journal sequence
)

func (t *Journal) open(locks *locks, memory *memory, conflicts *Conflicts) {
	t.locks, t.conflicts, t.arenas = locks, conflicts, memory.arenas

	for i := range t.slots {
		t.slots[i].arena = memory.ofSlot(i)
	}
}

// Last returns the sequence of the newest record, or 0. It is for the writer; see Committed.
func (t *Journal) Last() uint64 { return t.rows.len() }

// Generation returns the generation of new IDs. It is safe for concurrent use.
func (t *Journal) Generation() uint16 { return uint16(t.generation.Load()) }

// SetGeneration changes the generation of new IDs.
func (t *Journal) SetGeneration(generation uint16) { t.generation.Store(uint32(generation)) }

// NextID returns the ID that a record of the slot gets after the given number of others.
func (t *Journal) NextID(slot uint16, after uint32) coupon.ID {
	n := uint32(t.slots[slot].events.len()) + 1 + after
	return coupon.ID{Slot: slot, Seq: uint64(t.generation.Load())<<32 | uint64(n)}
}

// Append gives rec the next sequence and the next ID of a slot, and returns its stored form.
func (t *Journal) Append(slot uint16, rec *journal.Record) journal.Encoded {
	t.locks.holdSlot(slot)

	rec.ID, rec.Seq = t.NextID(slot, 0), t.Last()+1
	t.conflicts.track(rec)

	s := &t.slots[slot]
	binary.LittleEndian.PutUint64(s.events.add(s.arena, eventRowBytes), rec.Seq)

	t.scratch = journal.Append(t.scratch[:0], rec)

	return t.store(t.scratch)
}

func (t *Journal) store(f journal.Encoded) journal.Encoded {
	a := t.arenaOf(t.Last() + 1)
	ref := a.Alloc(recordBlock(len(f)))
	stored := a.At(ref, len(f))
	copy(stored, f)

	t.chain = journal.ChainDigest(t.chain, f)
	t.account(f, 1)

	t.mu.Lock()
	t.residentBytes += int64(len(f))
	binary.LittleEndian.PutUint32(t.rows.add(t.arenas[0], journalRowBytes), uint32(ref))
	t.mu.Unlock()

	return stored
}

// commit shows the appended records to readers.
func (t *Journal) commit() {
	if t.committed.Load() != t.Last() {
		t.committed.Store(t.Last())
	}
}

// account counts a record that enters (1) or leaves (-1) the state.
func (t *Journal) account(f journal.Encoded, sign int64) {
	cost := sign * int64(len(f)+eventBytes)

	t.bytes += cost

	switch f.Kind() {
	case journal.KindDelete:
		t.deletionBytes += cost
	case journal.KindRetire:
		t.batchBytes += cost
	}
}

// exactMax is the largest record allocated at its exact size. Larger ones vary more, and use size
// classes so that freed blocks can be reused.
const exactMax = 1 << 10

// recordBlock is the size of the block for a record.
func recordBlock(n int) int {
	if n <= exactMax {
		return n
	}

	return arena.SizeClass(n)
}

func (t *Journal) arenaOf(seq uint64) *arena.Arena { return t.arenas[seq&uint64(len(t.arenas)-1)] }

// at returns record seq, which must be in (freed, last]. Readers must hold mu.
func (t *Journal) at(seq uint64) journal.Encoded {
	a, ref := t.arenaOf(seq), refAt(t.rows.at(t.arenas[0], seq-1, journalRowBytes))
	size := binary.LittleEndian.Uint32(a.At(ref, 4))

	return a.At(ref, int(size))
}

func refAt(row []byte) arena.Ref { return arena.Ref(binary.LittleEndian.Uint32(row)) }

// Get returns record seq, or nil if it is missing or archived.
func (t *Journal) Get(seq uint64) journal.Encoded {
	t.mu.RLock()
	defer t.mu.RUnlock()

	if seq <= t.archived || seq > t.rows.len() {
		return nil
	}

	return t.at(seq)
}

// has reports whether the slot's n-th event, counted from 1, exists and is not archived.
func (s *eventSlot) has(n uint32) bool { return n > s.archived && uint64(n) <= s.events.len() }

func (s *eventSlot) row(n uint32) []byte { return s.events.at(s.arena, uint64(n)-1, eventRowBytes) }
func (s *eventSlot) seq(n uint32) uint64 { return binary.LittleEndian.Uint64(s.row(n)) }

// eventNumber returns the position of a record in its slot, without the ID's generation.
func eventNumber(id coupon.ID) uint32 { return uint32(id.Seq) }

// ByID returns a record, or nil if it is missing or archived.
func (t *Journal) ByID(id coupon.ID) journal.Encoded {
	if id.Slot >= coupon.Slots || !t.slots[id.Slot].has(eventNumber(id)) {
		return nil
	}

	f := t.Get(t.slots[id.Slot].seq(eventNumber(id)))
	if f == nil || f.ID() != id {
		return nil
	}

	return f
}

// SlotRecords yields the unarchived records of a slot that follow the sequence after, newest first.
func (t *Journal) SlotRecords(slot uint16, after uint64) iter.Seq[journal.Encoded] {
	s := &t.slots[slot]

	return func(yield func(journal.Encoded) bool) {
		for n := uint32(s.events.len()); n > s.archived && s.seq(n) > after; n-- {
			if f := t.Get(s.seq(n)); f != nil && !yield(f) {
				return
			}
		}
	}
}

func (t *Journal) measureSlot(slot uint16, m *Tables) {
	m.Journal += t.slots[slot].events.rows.bytes(eventRowBytes)
}

func (t *Journal) measureShared(m *Tables) {
	t.mu.RLock()
	defer t.mu.RUnlock()

	m.Journal += t.rows.rows.bytes(journalRowBytes) + t.residentBytes
}
