package tables

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/retired"
)

func (t *Meters) captureSlot(slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	s.rows.capture()
	h.meters, h.freeMeter = s.rows.n, s.free
	h.publications = t.codes.ChainHead(retired.PublicationChain(slot))
}

func (t *Meters) releaseSlot(slot uint16) { t.slots[slot].rows.undo.close() }

func (t *Meters) writeSlot(w *snapshotWriter, slot uint16, h *slotHeader) {
	if w.hasPublications() && h.meters > 0 {
		w.link(h.publications)
	}

	s := &t.slots[slot]
	w.eachRow(slot, h.meters, func(i uint32) { w.raw(s.rows.original(s.arena, i, meterRowBytes)) })
}

// readSlot also restores free rows, so that later allocations match on all replicas.
func (t *Meters) readSlot(r *snapshotReader, slot uint16, h *slotHeader) {
	if r.hasPublications() && h.meters > 0 { // a retired entry leaves a free row
		t.codes.setChainHead(retired.PublicationChain(slot), r.link())
	}

	s := &t.slots[slot]
	freeRows := uint32(0)

	for s.rows.n < h.meters && r.err == nil {
		ordinal, b := s.rows.add(s.arena, meterRowBytes)
		copy(b, r.raw(meterRowBytes))

		switch row := meterRow(b); {
		case row.name().IsZero():
			freeRows++
		case row.name().Slot() != slot || row.used() <= 0:
			r.fail("meter")
		default:
			s.index.add(s.arena, row.name().Lo, uint64(ordinal))
			t.count++
		}
	}

	s.free = h.freeMeter
	if r.err == nil && !s.hasFreeList(freeRows) {
		r.fail("free meters")
	}
}

// hasFreeList reports whether the free list has exactly n valid rows.
func (s *meterSlot) hasFreeList(n uint32) bool {
	at := s.free

	for ; at != 0 && n > 0; n-- {
		if at > s.rows.n {
			return false
		}

		row := s.row(at - 1)
		if !row.name().IsZero() || row.used() < 0 || row.used() > int64(s.rows.n) {
			return false
		}

		at = uint32(row.used())
	}

	return at == 0 && n == 0
}

func (c meterCursor) write(w *snapshotWriter) {
	w.u16(c.slot)
	w.u32(c.row)
}

func (c *meterCursor) read(r *snapshotReader) {
	c.slot, c.row = r.u16(), r.u32()
	if c.slot >= coupon.Slots {
		r.fail("hand")
	}
}
