package tables

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/journal"
)

// capturedJournal is the position of a Journal at the time of a snapshot. Its records are immutable,
// and are not freed while the snapshot is open.
type capturedJournal struct {
	last, chain             uint64
	archived, archivedChain uint64
	generation              uint16
	earlySeq                uint64
	earlyUntil              int64
}

func (t *Journal) capture() capturedJournal {
	c := capturedJournal{last: t.Last(), chain: t.chain, archived: t.archived, archivedChain: t.archivedChain, generation: t.Generation()}
	c.earlySeq, c.earlyUntil = t.Early()

	return c
}

func (c *capturedJournal) writePosition(w *snapshotWriter) {
	w.u64(c.archived)
	w.u64(c.archivedChain)
	w.u64(c.chain)
}

func (t *Journal) readPosition(r *snapshotReader) {
	archived, archivedChain := r.u64(), r.u64()
	if archived > wideValueMax {
		r.fail("archive")
		return
	}

	t.begin(archived, archivedChain)
	r.chain = r.u64()
}

// begin positions an empty journal after the archived records.
func (t *Journal) begin(archived, chain uint64) {
	t.rows.skip(t.arenas[0], archived, journalRowBytes)
	t.archived, t.freed = archived, archived
	t.chain, t.archivedChain = chain, chain
}

func (c *capturedJournal) writeEarly(w *snapshotWriter) {
	w.u64(c.earlySeq)
	w.i64(c.earlyUntil)
}

func (t *Journal) readEarly(r *snapshotReader) {
	seq, until := r.u64(), r.i64()

	isAbsent := seq == 0 && until == 0
	if isAbsent && r.version > snapshotVersionEarly {
		return
	}

	if seq == 0 || seq > t.archived || until < 0 {
		r.fail("early archive")
	}

	t.early.set(seq, until)
}

func (t *Journal) captureSlot(slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	h.events, h.archived = uint32(s.events.len()), s.archived
}

func (t *Journal) writeSlot(w *snapshotWriter, slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	w.eachRow(slot, h.events-h.archived, func(i uint32) { w.raw(s.row(h.archived + i + 1)) })
}

func (t *Journal) readSlot(r *snapshotReader, slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	s.archived = h.archived
	s.events.skip(s.arena, uint64(h.archived), eventRowBytes)

	for i := h.archived; i < h.events && r.err == nil; i++ {
		copy(s.events.add(s.arena, eventRowBytes), r.raw(eventRowBytes))
	}
}

func (t *Journal) writeRecords(w *snapshotWriter, c *capturedJournal) {
	w.u64(c.last)

	for seq := c.archived + 1; seq <= c.last; seq++ {
		t.mu.RLock()
		f := t.at(seq)
		t.mu.RUnlock()

		w.raw(f)
		w.flush(false)
	}
}

// readRecords loads the records. isValid checks the references of each to other tables, and
// reindex adds it to them.
func (t *Journal) readRecords(r *snapshotReader, isValid func(*journal.Record) bool, reindex func(*journal.Record, journal.Encoded)) {
	var rec journal.Record
	last := r.u64()

	for seq := t.archived + 1; seq <= last && t.readRecord(r, &rec); seq++ {
		s, n := &t.slots[rec.ID.Slot], eventNumber(rec.ID)

		isInPlace := rec.Seq == seq && s.has(n) && s.seq(n) == seq
		if !isInPlace || rec.Stamp > StampMax || !isValid(&rec) {
			r.fail("record offset")
			return
		}

		t.conflicts.track(&rec)
		reindex(&rec, t.store(t.scratch))
	}

	if t.chain != r.chain || last < t.archived {
		r.fail("digest of the journal")
	}
}

// readRecord reads the next record into t.scratch, and decodes it.
func (t *Journal) readRecord(r *snapshotReader, rec *journal.Record) (ok bool) {
	size := r.u32()
	if size < journal.HeaderBytes || size > journal.BytesMax {
		r.fail("record")
		return false
	}

	t.scratch = binary.LittleEndian.AppendUint32(t.scratch[:0], size)
	t.scratch = append(t.scratch, r.raw(int(size)-4)...)

	if r.err == nil {
		r.err = journal.DecodeRecord(t.scratch, rec)
	}

	return r.err == nil
}
