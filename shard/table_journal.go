package shard

import (
	"encoding/binary"
	"sync"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// journal is the append-only sequence of unarchived records. Row seq-1 holds the Ref of record seq.
//
// Records are immutable but are freed after archiving. Readers outside Apply must hold mu or any
// stripe while using their bytes; see Shard.trim.
type journal struct {
	mu     sync.RWMutex
	a      *arena.Arena   // of the rows
	blocks []*arena.Arena // of the records, round-robin
	rows   window
	// The last archived and last freed sequences; freed ≤ archived.
	archived, freed uint64
	// chain is the running digest of all records, a divergence detector that
	// costs a few nanoseconds a record; archivedChain is that of the archived ones.
	chain, archivedChain uint64
	bytes                int64 // of the records in memory
	scratch              []byte
}

const journalRowBytes = 4

func (j *journal) reset(blocks []*arena.Arena) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.a, j.blocks = blocks[0], blocks
	j.rows, j.archived, j.freed, j.chain, j.archivedChain, j.bytes = window{}, 0, 0, 0, 0, 0
}

// begin positions an empty journal after the archived records.
func (j *journal) begin(archived, chain uint64) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.rows.skip(j.a, archived, journalRowBytes)
	j.archived, j.freed, j.chain, j.archivedChain = archived, archived, chain, chain
}

// last returns the sequence of the newest record, 0 when there is none.
func (j *journal) last() uint64 {
	j.mu.RLock()
	defer j.mu.RUnlock()
	return j.rows.len()
}

// append encodes r, which gets the next sequence.
func (j *journal) append(r *Record) {
	r.Seq = j.rows.len() + 1
	j.scratch = record.Append(j.scratch[:0], r)
	j.appendEncoded(j.scratch)
}

func (j *journal) appendEncoded(b []byte) {
	a := j.arenaOf(j.rows.len() + 1)
	ref := a.Alloc(recordBlock(len(b)))
	copy(a.At(ref, len(b)), b)
	j.chain = record.ChainDigest(j.chain, b)
	j.mu.Lock()
	j.bytes += int64(len(b))
	binary.LittleEndian.PutUint32(j.rows.add(j.a, journalRowBytes), uint32(ref))
	j.mu.Unlock()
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

// at returns record seq, in (freed, last], without locking. It is for Apply and for snapshots,
// which prevent freeing.
func (j *journal) at(seq uint64) record.Encoded {
	ref := refAt(j.rows.at(j.a, seq-1, journalRowBytes))
	a := j.arenaOf(seq)
	n := binary.LittleEndian.Uint32(a.At(ref, 4))
	return record.Encoded(a.At(ref, int(n)))
}

func (j *journal) arenaOf(seq uint64) *arena.Arena { return j.blocks[seq&uint64(len(j.blocks)-1)] }

func refAt(row []byte) arena.Ref { return arena.Ref(binary.LittleEndian.Uint32(row)) }

// read returns record seq, or nil if it is missing or archived. Readers must hold a stripe while
// using the bytes.
func (j *journal) read(seq uint64) record.Encoded {
	j.mu.RLock()
	defer j.mu.RUnlock()
	if seq <= j.archived || seq > j.rows.len() {
		return nil
	}
	return j.at(seq)
}

// readForSnapshot also returns records archived since the snapshot was taken.
func (j *journal) readForSnapshot(seq uint64) record.Encoded {
	j.mu.RLock()
	defer j.mu.RUnlock()
	return j.at(seq)
}

func (s *Shard) newRecord(h *Header) *Record {
	s.record = Record{
		Kind: h.Kind, Flags: h.Flags & (FlagMinted | FlagDerived | FlagOrder | FlagShown | FlagForeign), Stamp: s.now, Key: h.Key,
		FPVersion: h.FingerprintVersion, Fingerprint: h.Fingerprint,
		CatalogIndex: h.CatalogIndex, Actor: h.Actor,
	}
	return &s.record
}

// commit appends the record under the next id of its slot.
func (s *Shard) commit(slot uint16, r *Record) coupon.ID {
	t := &s.slots[slot]
	r.ID = s.nextID(slot, uint32(t.events.len())+1)
	r.Seq = s.journal.rows.len() + 1
	if s.location.Branch != 0 {
		record.SetLocation(r, s.location)
	}
	s.trackConflicts(r) // before the append: readers assume these tables cover the whole journal
	s.journal.append(r)
	s.accountRecord(s.journal.scratch, 1)
	binary.LittleEndian.PutUint64(t.events.add(t.a, eventRowBytes), r.Seq)
	return r.ID
}
