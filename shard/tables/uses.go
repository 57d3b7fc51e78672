package tables

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/sys/arena"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
)

// Uses counts the uses of each code by each customer ID. A row is in its code's slot.
type Uses struct {
	locks *locks
	bytes int64
	slots [coupon.Slots]useSlot
}

type useSlot struct {
	arena *arena.Arena
	index index
	rows  mutableRows

	// frozen holds the rows of the open snapshot, if some have been removed since. It replaces their undo.
	frozen []byte
}

// useRow counts the uses of one code by one customer, 16 bytes:
//
//	0 code ordinal u32   4 count u32   8 customer id u64
type useRow []byte

const useRowBytes = 16

func (u useRow) code() uint32      { return binary.LittleEndian.Uint32(u) }
func (u useRow) count() uint32     { return binary.LittleEndian.Uint32(u[4:]) }
func (u useRow) customer() uint64  { return binary.LittleEndian.Uint64(u[8:]) }
func (u useRow) setCount(v uint32) { binary.LittleEndian.PutUint32(u[4:], v) }
func (u useRow) set(c uint32, cu uint64) {
	binary.LittleEndian.PutUint32(u, c)
	binary.LittleEndian.PutUint64(u[8:], cu)
}

func useHash(code uint32, customer uint64) uint64 { return codec.SeqHash(customer ^ uint64(code)<<20) }

func (t *Uses) open(locks *locks, memory *memory) {
	t.locks = locks

	for i := range t.slots {
		t.slots[i].arena = memory.ofSlot(i)
		t.slots[i].index.wide = true
	}
}

func (s *useSlot) row(ordinal uint32) useRow { return s.rows.at(s.arena, ordinal, useRowBytes) }

func (s *useSlot) find(code uint32, customer coupon.ID) (row useRow, ordinal uint32) {
	want := codec.PackID(customer)

	v, ok := s.index.find(s.arena, useHash(code, want), func(v uint64) bool {
		row = s.row(uint32(v))
		return row.code() == code && row.customer() == want
	})
	if !ok {
		return nil, 0
	}

	return row, uint32(v)
}

// Count returns a customer's uses of a code, and whether they have a row, which outlasts rollbacks.
func (t *Uses) Count(code journal.CodePlace, customer coupon.ID) (uses int64, hasRow bool) {
	row, _ := t.slots[code.Slot].find(code.Ordinal, customer)
	if row == nil {
		return 0, false
	}

	return int64(row.count()), true
}

// Add changes a customer's uses of a code.
func (t *Uses) Add(code journal.CodePlace, customer coupon.ID, change int64) {
	t.locks.holdSlot(code.Slot)
	s := &t.slots[code.Slot]

	row, ordinal := s.find(code.Ordinal, customer)
	if row == nil {
		ordinal, row = s.rows.add(s.arena, useRowBytes)
		row.set(code.Ordinal, codec.PackID(customer))
		t.indexRow(s, ordinal, row)
	}

	invariant.Check(change > 0 || row.count() > 0, "S5: more uses of a customer rolled back than redeemed")

	s.rows.save(ordinal, row)
	row.setCount(uint32(int64(row.count()) + change))
}

func (t *Uses) indexRow(s *useSlot, ordinal uint32, row useRow) {
	s.index.add(s.arena, useHash(row.code(), row.customer()), uint64(ordinal))
	t.bytes += UseBytes
}

// Scan calls yield for the users of a code among n rows of its slot, in order of first use. It
// reports whether more rows follow.
func (t *Uses) Scan(code journal.CodePlace, from, n uint32, yield func(CustomerUses)) (more bool) {
	s := &t.slots[code.Slot]

	for i := from; i < min(s.rows.n, from+n); i++ {
		if row := s.row(i); row.code() == code.Ordinal && row.count() != 0 {
			yield(CustomerUses{Customer: codec.UnpackID(row.customer()), Uses: int64(row.count())})
		}
	}

	return from+n < s.rows.n
}

func (t *Uses) measureSlot(slot uint16, m *Tables) {
	s := &t.slots[slot]
	m.Uses += s.rows.bytes(useRowBytes)
	m.Indexes += int64(s.index.bytes)
}

func (t *Uses) captureSlot(slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	s.rows.capture()
	h.uses = s.rows.n
}

func (t *Uses) releaseSlot(slot uint16) {
	t.slots[slot].rows.undo.close()
	t.slots[slot].frozen = nil
}

func (t *Uses) writeSlot(w *snapshotWriter, slot uint16, h *slotHeader) {
	s := &t.slots[slot]

	w.eachRow(slot, h.uses, func(i uint32) {
		if s.frozen != nil {
			w.raw(s.frozen[i*useRowBytes:][:useRowBytes])
		} else {
			w.raw(s.rows.original(s.arena, i, useRowBytes))
		}
	})
}

func (t *Uses) readSlot(r *snapshotReader, slot uint16, h *slotHeader) {
	s := &t.slots[slot]

	for s.rows.n < h.uses && r.err == nil {
		ordinal, row := s.rows.add(s.arena, useRowBytes)
		copy(row, r.raw(useRowBytes))
		t.indexRow(s, ordinal, row)
	}
}
