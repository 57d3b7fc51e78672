package shard

import (
	"slices"
	"sync/atomic"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
	"github.com/scrip-engine/scrip/internal/invariant"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// Snapshots are copy-on-write. A snapshot captures the length of every table. A row within that
// length is saved to its stripe's undo map before its first change, until its slot has been
// written.

type table uint8

const (
	tableCodes table = iota
	tableUses
	tableCustomers
	tableExtras // named by Ref
	tableHashes // index hash of a code whose text was reused
	tableMeters
	tableNames
)

type undoKey struct {
	table table
	slot  uint16
	row   uint32
}

// Snapshot is a point-in-time view of a shard. WriteTo may run concurrently with Apply.
type Snapshot struct {
	s        *Shard
	released atomic.Bool

	now           int64
	budget        int64
	generation    uint16
	sweepAt       [2]uint64
	journalLast   uint64
	chain         uint64
	archived      uint64
	archivedChain uint64
	earlySeq      uint64
	earlyUntil    int64
	issues        rows // rows of these four tables are immutable
	order         rows
	forgotten     rows
	merges        rows
	hand          meterCursor
	reservations  []*reservation // immutable
	cancelled     []uint16       // buckets; see table_cancelled.go
	fences        []uint64
	softFences    softFences
	campaigns     []*campaignState // live pointers; old values are in campaignUndo
	jobs          []jobAt
	lens          [coupon.Slots]slotLens

	campaignUndo map[uint32]campaignState // guarded by s.meta
}

type slotLens struct {
	codes, uses, customers, events, archived uint32
	meters, freeMeter, names                 uint32
	done                                     bool // written; guarded by the stripe
}

type jobAt struct {
	id uint64
	jobState
}

// Snapshot captures the current state. It runs on the Apply goroutine, does no I/O, and copies only
// the lengths of 4,096 slots and the campaign and reservation pointers.
func (s *Shard) Snapshot() (*Snapshot, error) {
	s.dropSnapshot()
	invariant.Check(s.snapshot == nil, "S10: two snapshots at once")
	f := &Snapshot{
		s: s, now: s.now, budget: s.budget.Load(), generation: s.Generation(), sweepAt: s.sweepAt,
		journalLast: s.journal.rows.len(), chain: s.journal.chain,
		archived: s.journal.archived, archivedChain: s.journal.archivedChain,
		issues: s.issues, order: s.order, forgotten: s.erasures, merges: s.merges,
		hand: s.meterSweep, reservations: append([]*reservation(nil), s.reservations.queue...),
		cancelled:    s.cancelled.list(),
		fences:       append([]uint64(nil), s.fences...),
		softFences:   slices.Clone(s.softFences),
		campaigns:    append([]*campaignState(nil), s.campaigns...),
		campaignUndo: map[uint32]campaignState{},
	}
	f.earlySeq, f.earlyUntil = s.EarlyArchive()
	for _, id := range s.jobOrder {
		f.jobs = append(f.jobs, jobAt{id, *s.jobs[id]})
	}
	for i := range s.slots {
		t := &s.slots[i]
		f.lens[i] = slotLens{codes: t.codes.n, uses: t.uses.n, customers: t.customers.n,
			events: uint32(t.events.len()), archived: t.archived, meters: t.meters.n, freeMeter: t.freeMeter, names: t.names.n}
	}
	s.snapshot = f
	return f, nil
}

// Release ends the snapshot. The next Apply frees its resources.
func (snap *Snapshot) Release() { snap.released.Store(true) }

// dropSnapshot frees the resources of a released snapshot.
func (s *Shard) dropSnapshot() {
	if s.snapshot == nil || !s.snapshot.released.Load() {
		return
	}
	s.snapshot = nil
	for i := range s.stripes {
		p := &s.stripes[i]
		p.mu.Lock()
		p.undo = nil
		p.mu.Unlock()
	}
	for _, b := range s.freed {
		s.arenaOf(b.slot).Free(b.ref, arena.SizeClass(b.size))
	}
	s.freed = s.freed[:0]
}

func (l *slotLens) of(t table) uint32 {
	switch t {
	case tableCodes, tableHashes:
		return l.codes
	case tableUses:
		return l.uses
	case tableCustomers:
		return l.customers
	case tableMeters:
		return l.meters
	case tableNames:
		return l.names
	}
	return 1<<32 - 1 // extra blocks: newer ones are saved too, but never read
}

// saveUndo saves a row before its first change under an open snapshot. The stripe must be held.
func (s *Shard) saveUndo(slot uint16, t table, row uint32, b []byte) {
	f := s.snapshot
	if f == nil {
		return
	}
	if l := &f.lens[slot]; l.done || row >= l.of(t) {
		return
	}
	p := &s.stripes[slot%stripesCount]
	if p.undo == nil {
		p.undo = map[undoKey][]byte{}
	}
	k := undoKey{t, slot, row}
	if _, ok := p.undo[k]; !ok {
		p.undo[k] = append([]byte(nil), b...)
	}
}

func (s *Shard) saveExtraUndo(slot uint16, ref arena.Ref, b extraBlock) {
	if s.snapshot != nil {
		s.saveUndo(slot, tableExtras, uint32(ref), b)
	}
}

func (s *Shard) saveHashUndo(slot uint16, ordinal uint32, h coupon.Hash) {
	if s.snapshot != nil {
		s.saveUndo(slot, tableHashes, ordinal, codec.AppendHash(nil, h))
	}
}

// saveCampaignUndo is Shard.saveUndo for a campaign. meta must be held for writing.
func (s *Shard) saveCampaignUndo(c *campaignState) {
	if f := s.snapshot; f != nil {
		if _, ok := f.campaignUndo[c.Ordinal]; !ok {
			f.campaignUndo[c.Ordinal] = *c
		}
	}
}

// allocBlob rounds size up to a size class, so that freed blocks can be reused.
func (s *Shard) allocBlob(slot uint16, size int) arena.Ref {
	return s.arenaOf(slot).Alloc(arena.SizeClass(size))
}

// freeLater frees a block from allocBlob once no snapshot can read it.
func (s *Shard) freeLater(slot uint16, ref arena.Ref, size int) {
	s.grow(-size)
	if s.snapshot != nil {
		s.freed = append(s.freed, freedBlock{slot, ref, size})
		return
	}
	s.arenaOf(slot).Free(ref, arena.SizeClass(size))
}
