package tables

import (
	"sync/atomic"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
)

// Snapshots are canonical: replicas at the same index write the same bytes. The format is
// little-endian:
//
//	"SHRD" u16 version | meta | issues | order | erasures | merges | 4,096 slots in order | reservations | cancelled | journal
//
// A slot is {slot u16, row counts u32 ×4, archived events u32, meters u32, first free meter u32,
// names u32, rows}. A code includes its text, extra block and 28 hash bits (none if its text was
// reused). Archived events and records are omitted. Indexes, receipts, rollbacks and reservation
// totals are rebuilt on load. Version 1 lacks meters, reservations, merges and names; version 2
// lacks cancelled orders.
const (
	snapshotMagic   = "SHRD"
	snapshotVersion = 3
	// snapshotVersionEarly adds earlyArchive. It is written only after early archiving, so that older
	// nodes can load snapshots until the upgrade is finalized.
	snapshotVersionEarly = 4
	// snapshotVersionSoft adds soft fences, and is likewise written only if there are any.
	snapshotVersionSoft = 5
	// snapshotVersionRetired is written once a code has been retired. It adds a flag for the soft fences
	// and for each page of the order, the heads of the chains, each slot's generations, and the gaps between
	// resident ordinals.
	snapshotVersionRetired = 6
	// snapshotVersionPublications is written once a publication has been retired or issues have been packed.
	// It adds the packed pages, and the head of the publications' chain in each slot that has meters.
	snapshotVersionPublications = 7
	// snapshotVersionGroupings is written once the grouping of a retired code has been kept. It adds those, before
	// the journal.
	snapshotVersionGroupings = 8
)

// Snapshot is a point-in-time view of a shard. WriteTo may run concurrently with Apply.
type Snapshot struct {
	tables   *Set
	released atomic.Bool

	now, budget     int64
	receiptSweep    sweepCursors
	meterSweep      meterCursor
	journal         capturedJournal
	campaigns       capturedCampaigns
	jobs            capturedJobs
	creations       capturedCreations
	hasRetired      bool
	hasPublications bool // retired ones
	groupings       capturedGroupings
	customers       capturedCustomers
	reservations    capturedReservations
	cancelled       bucketList
	slots           [coupon.Slots]slotHeader
}

// slotHeader holds the numbers of rows of a slot.
type slotHeader struct {
	codes, uses, customers, events, archived uint32
	meters, freeMeter, names                 uint32

	// Codes also captures these.
	retired     retired.Link
	generations generationList

	publications retired.Link // captured by Meters
}

func (h *slotHeader) isEmpty() bool { return h.codes|h.uses|h.customers|h.events|h.meters|h.names == 0 }

// Snapshot captures the current state. It is for the writer, between entries.
func (s *Set) Snapshot() *Snapshot {
	s.dropSnapshot()
	invariant.Check(s.snapshot == nil, "S10: two snapshots at once")

	s.memory.isPinned = true
	s.snapshot = &Snapshot{
		tables:          s,
		now:             s.Clock.Now(),
		budget:          s.Budget.limit.Load(),
		receiptSweep:    s.Receipts.cursors,
		meterSweep:      s.Meters.cursor,
		journal:         s.Journal.capture(),
		campaigns:       s.Campaigns.capture(),
		jobs:            s.Jobs.capture(),
		creations:       s.Codes.captureCreations(),
		hasRetired:      s.Codes.LastRetirement() != 0,
		hasPublications: s.Meters.hasRetired(),
		groupings:       s.Codes.groupings.kept,
		customers:       s.Customers.capture(),
		reservations:    s.Reservations.capture(),
		cancelled:       s.Conflicts.cancelled.list(),
	}

	for slot := range uint16(coupon.Slots) {
		h := &s.snapshot.slots[slot]

		s.Codes.captureSlot(slot, h)
		s.Uses.captureSlot(slot, h)
		s.Customers.captureSlot(slot, h)
		s.Journal.captureSlot(slot, h)
		s.Meters.captureSlot(slot, h)
	}

	return s.snapshot
}

// Release ends the snapshot. The next Apply frees its resources.
func (snap *Snapshot) Release() { snap.released.Store(true) }

// dropSnapshot frees the resources of a released snapshot.
func (s *Set) dropSnapshot() {
	if s.snapshot == nil || !s.snapshot.released.Load() {
		return
	}

	// Only the snapshot and the writer use the undo, so this needs no lock.
	for slot := range uint16(coupon.Slots) {
		s.releaseSlot(slot)
	}

	s.Campaigns.release()
	s.memory.unpin()
	s.snapshot = nil
}

// releaseSlot ends copy-on-write for a slot.
func (s *Set) releaseSlot(slot uint16) {
	s.Codes.releaseSlot(slot)
	s.Uses.releaseSlot(slot)
	s.Customers.releaseSlot(slot)
	s.Meters.releaseSlot(slot)
}

// Digest hashes a snapshot of the current state. It is for the writer, between entries.
func (s *Set) Digest() (uint64, error) {
	snap := s.Snapshot()
	defer s.dropSnapshot()
	defer snap.Release()

	digest := xxhash.New()
	if _, err := snap.WriteTo(digest); err != nil {
		return 0, err
	}

	return digest.Sum64(), nil
}
