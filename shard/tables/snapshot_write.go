package tables

import (
	"io"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// WriteTo writes the snapshot. It may be called once, on any goroutine, and holds no lock during
// I/O. Errors come only from out.
func (snap *Snapshot) WriteTo(out io.Writer) (int64, error) {
	return snap.write(&snapshotWriter{w: out, batchRows: batchRows})
}

// WriteHooks lets tests observe the writing of a snapshot. Both are optional, and run while no lock
// is held.
type WriteHooks struct {
	AfterRow     func()
	AfterSection func(name string, end int64) // end is an offset in the output
}

// WriteWithHooks is like Snapshot.WriteTo, but releases its lock after each row.
func WriteWithHooks(snap *Snapshot, out io.Writer, hooks WriteHooks) (int64, error) {
	return snap.write(&snapshotWriter{w: out, batchRows: 1, hooks: hooks})
}

func (snap *Snapshot) write(w *snapshotWriter) (int64, error) {
	w.locks, w.version = &snap.tables.locks, snap.version()

	w.section("version", snap.writeVersion)
	w.section("meta", snap.writeMeta)
	w.section("issues", snap.creations.writeIssues)
	w.section("order", snap.creations.writeOrder)
	w.section("forgotten", snap.customers.writeErasures)
	w.section("merges", snap.customers.writeMerges)

	for slot := range uint16(coupon.Slots) {
		w.section("slot", func(w *snapshotWriter) { snap.writeSlot(w, slot) })
	}

	w.section("reservations", snap.reservations.write)
	w.section("cancelled", snap.cancelled.write)

	if w.version >= snapshotVersionGroupings {
		w.section("groupings", snap.groupings.write)
	}

	w.section("journal", func(w *snapshotWriter) { snap.tables.Journal.writeRecords(w, &snap.journal) })
	w.flush(true)

	return w.n, w.err
}

// version returns the oldest version that can hold the state.
func (snap *Snapshot) version() uint16 {
	switch {
	case len(snap.groupings) > 0:
		return snapshotVersionGroupings
	case snap.hasPublications || snap.creations.issues.packed > 0:
		return snapshotVersionPublications
	case snap.hasRetired:
		return snapshotVersionRetired
	case len(snap.campaigns.softFences) > 0:
		return snapshotVersionSoft
	case snap.journal.earlySeq != 0:
		return snapshotVersionEarly
	}

	return snapshotVersion
}

func (snap *Snapshot) writeVersion(w *snapshotWriter) {
	w.raw([]byte(snapshotMagic))
	w.u16(snap.version())
}

func (snap *Snapshot) writeMeta(w *snapshotWriter) {
	slots := snap.tables.config.Slots
	w.u16(slots.First)
	w.u16(slots.Last)
	w.u32(slots.Epoch)
	w.i64(snap.now)

	snap.receiptSweep.write(w)
	snap.journal.writePosition(w)
	w.i64(snap.budget)
	w.u16(snap.journal.generation)
	snap.meterSweep.write(w)

	snap.campaigns.fences.write(w)
	snap.jobs.write(w)
	snap.campaigns.write(w)

	if snap.version() >= snapshotVersionEarly {
		snap.journal.writeEarly(w)
	}

	hasSoftFences := len(snap.campaigns.softFences) > 0
	if snap.hasRetired {
		w.bool(hasSoftFences)
	}

	if hasSoftFences {
		snap.campaigns.softFences.write(w)
	}
}

func (snap *Snapshot) writeSlot(w *snapshotWriter, slot uint16) {
	s, h := snap.tables, &snap.slots[slot]

	w.u16(slot)
	for _, n := range [...]uint32{h.codes, h.uses, h.customers, h.events, h.archived, h.meters, h.freeMeter, h.names} {
		w.u32(n)
	}

	if !h.isEmpty() {
		s.Codes.writeSlot(w, slot, h)
		s.Uses.writeSlot(w, slot, h)
		s.Customers.writeSlot(w, slot, h)
		s.Journal.writeSlot(w, slot, h)
		s.Meters.writeSlot(w, slot, h)
		s.Customers.writeNames(w, slot, h)
	}

	stripe := s.locks.stripe(slot)
	stripe.Lock()
	s.releaseSlot(slot)
	stripe.Unlock()
}
