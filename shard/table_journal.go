package shard

import (
	"encoding/binary"
	"math/bits"
	"sync"

	"github.com/cespare/xxhash/v2"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
)

// journal is the shard's append-only sequence of records, less those that were
// archived. Record seq is at row seq-1; a row is the Ref of the encoded record, which
// never changes.
//
// Apply appends and archives; any number of readers read. Records are immutable, but a
// archived one's memory is given back: whoever reads one outside of Apply holds mu or
// the stripe of some slot until it has copied what it wants (see trim).
type journal struct {
	mu     sync.RWMutex
	a      *arena.Arena   // of the rows
	blocks []*arena.Arena // of the records, in turn
	rows   window
	// archived is the newest record that left memory for the history; freed, never
	// above it, the newest whose memory was given back.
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

// begin makes an empty journal go on behind archived records.
func (j *journal) begin(archived, chain uint64) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.rows.skip(j.a, archived, journalRowBytes)
	j.archived, j.freed, j.chain, j.archivedChain = archived, archived, chain, chain
}

// chainDigest extends the running digest by one record.
func chainDigest(chain uint64, rec []byte) uint64 {
	return bits.RotateLeft64(chain, 29)*0x9e3779b97f4a7c15 ^ xxhash.Sum64(rec)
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
	j.scratch = appendRecord(j.scratch[:0], r)
	j.appendEncoded(j.scratch)
}

func (j *journal) appendEncoded(b []byte) {
	a := j.memoryOf(j.rows.len() + 1)
	ref := a.Alloc(recordBlock(len(b)))
	copy(a.At(ref, len(b)), b)
	j.chain = chainDigest(j.chain, b)
	j.mu.Lock()
	j.bytes += int64(len(b))
	binary.LittleEndian.PutUint32(j.rows.add(j.a, journalRowBytes), uint32(ref))
	j.mu.Unlock()
}

// exactMax is the length up to which a record gets a block of exactly its size. There are
// few such sizes, and many records of each; longer ones are of size classes, so that an
// order finds the place of another one that was archived.
const exactMax = 1 << 10

// recordBlock is the size of the block for a record.
func recordBlock(n int) int {
	if n <= exactMax {
		return n
	}
	return arena.SizeClass(n)
}

// at returns the encoded record with a sequence above freed and up to last. For the
// goroutine of Apply, and for a snapshot, which keeps what it shows from being freed.
func (j *journal) at(seq uint64) front {
	ref := refAt(j.rows.at(j.a, seq-1, journalRowBytes))
	a := j.memoryOf(seq)
	n := binary.LittleEndian.Uint32(a.At(ref, 4))
	return front(a.At(ref, int(n)))
}

// memoryOf is where the record with a sequence lies.
func (j *journal) memoryOf(seq uint64) *arena.Arena { return j.blocks[seq&uint64(len(j.blocks)-1)] }

func refAt(row []byte) arena.Ref { return arena.Ref(binary.LittleEndian.Uint32(row)) }

// read is at for readers: nil when there is no such record, or no more. A reader
// holds a stripe for as long as it uses the bytes.
func (j *journal) read(seq uint64) front {
	j.mu.RLock()
	defer j.mu.RUnlock()
	if seq <= j.archived || seq > j.rows.len() {
		return nil
	}
	return j.at(seq)
}

// kept is read for a snapshot: records that were archived after the moment of the snapshot are still here.
func (j *journal) kept(seq uint64) front {
	j.mu.RLock()
	defer j.mu.RUnlock()
	return j.at(seq)
}

// newRecord starts a record for a change made by a command: who, when, by
// which key.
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
	if s.spot.Branch != 0 {
		r.noteSpot(s.spot)
	}
	s.noteNewest(r) // first: a reader who finds the journal this long takes for granted that these tables know the record
	s.journal.append(r)
	s.weigh(s.journal.scratch, 1)
	binary.LittleEndian.PutUint64(t.events.add(t.a, eventRowBytes), r.Seq)
	return r.ID
}
