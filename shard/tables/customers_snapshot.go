package tables

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// capturedCustomers is the shared state of Customers at the time of a snapshot.
type capturedCustomers struct {
	arena            *arena.Arena
	erasures, merges rows
}

func (t *Customers) capture() capturedCustomers {
	return capturedCustomers{t.common, t.erasures, t.merges}
}

func (c *capturedCustomers) writeErasures(w *snapshotWriter) {
	w.immutableRows(c.arena, &c.erasures, erasureRowBytes)
}
func (c *capturedCustomers) writeMerges(w *snapshotWriter) {
	w.immutableRows(c.arena, &c.merges, mergeRowBytes)
}

func (t *Customers) readErasures(r *snapshotReader) {
	r.immutableRows(t.common, &t.erasures, erasureRowBytes)
	t.rowBytes += int64(t.erasures.n) * erasureRowBytes
}

func (t *Customers) readMerges(r *snapshotReader) {
	isCanonical := func(id coupon.ID) bool { return id.Slot < coupon.Slots && t.Canonical(id) == id }

	for n := r.u32(); n > 0 && r.err == nil; n-- {
		from, into := codec.UnpackID(r.u64()), codec.UnpackID(r.u64())

		areSeparate := from != into && isCanonical(from) && isCanonical(into)
		if !areSeparate || len(t.IDs(from))+len(t.IDs(into)) > PersonsMax {
			r.fail("merge of customers")
			return
		}

		t.addMerge(from, into)
	}
}

// verify checks that both customers of every restored merge exist, or both are erased.
func (t *Customers) verify(r *snapshotReader) {
	for i := uint32(0); i < t.merges.n && r.err == nil; i++ {
		fromID, intoID := t.mergeAt(i)
		from, into := t.ByID(fromID), t.ByID(intoID)

		if from.Exists() != into.Exists() || from.Exists() && !from.IsMerged() {
			r.fail("merge of customers")
		}
	}
}

func (t *Customers) captureSlot(slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	s.rows.capture()
	s.names.capture()

	h.customers, h.names = s.rows.n, s.names.n
}

func (t *Customers) releaseSlot(slot uint16) {
	s := &t.slots[slot]
	s.rows.undo.close()
	s.names.undo.close()
}

func (t *Customers) writeSlot(w *snapshotWriter, slot uint16, h *slotHeader) {
	s := &t.slots[slot]

	w.eachRow(slot, h.customers, func(i uint32) {
		row := customerRow(s.rows.original(s.arena, i, customerRowBytes))
		ref, size := row.data()

		w.raw(row)
		customerRow(w.b[len(w.b)-customerRowBytes:]).setData(0, size) // arena addresses are node-local

		if size > 0 {
			w.raw(s.arena.At(ref, size))
		}
	})
}

func (t *Customers) readSlot(r *snapshotReader, slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	previous := uint32(0)

	for s.rows.n < h.customers && r.err == nil {
		ordinal, b := s.rows.add(s.arena, customerRowBytes)
		copy(b, r.raw(customerRowBytes))
		t.rowBytes += customerRowBytes

		row := customerRow(b)
		_, size := row.data()

		switch {
		case uint32(row.seq()) <= previous:
			r.fail("order of customers")
		case size > ProfileBytesMax:
			r.fail("customer")
		default:
			t.storeProfile(s, row, r.raw(size))
		}

		if !row.isErased() {
			s.index.add(s.arena, row.source().Lo, uint64(ordinal))
		}

		previous = uint32(row.seq())
	}
}

func (t *Customers) writeNames(w *snapshotWriter, slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	w.eachRow(slot, h.names, func(i uint32) { w.raw(s.names.original(s.arena, i, nameRowBytes)) })
}

func (t *Customers) readNames(r *snapshotReader, slot uint16, h *slotHeader) {
	for i := uint32(0); i < h.names && r.err == nil; i++ {
		ordinal, row := t.addNameRow(slot)
		copy(row, r.raw(nameRowBytes))

		switch owner := row.owner(); {
		case row.hash().IsZero() && owner == coupon.ID{}: // erased
		case row.hash().Slot() != slot || owner.Slot >= coupon.Slots || owner.Seq == 0:
			r.fail("name")
		default:
			t.indexName(slot, ordinal, row)
		}
	}
}
