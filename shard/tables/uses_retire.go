package tables

import (
	"encoding/binary"
	"iter"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

const (
	// storedUseBytes is a useRow without its code: count u32, customer id u64.
	storedUseBytes = useRowBytes - 4

	// movableUsesMax bounds the rows of a slot from which any are retired, since that rewrites all of
	// them. A larger slot keeps the rows of its retired codes, where they remain valid.
	movableUsesMax = 4096
)

// take removes the rows of the codes with some ascending ordinals, and returns their stored form by
// ordinal.
func (t *Uses) take(slot uint16, ordinals []uint32) (taken map[uint32][]byte) {
	s := &t.slots[slot]
	if s.rows.n > movableUsesMax {
		return nil
	}

	var kept []byte
	taken = map[uint32][]byte{}

	for i := range s.rows.n {
		row := s.row(i)

		if _, isRetired := slices.BinarySearch(ordinals, row.code()); isRetired {
			taken[row.code()] = append(taken[row.code()], row[useRowBytes-storedUseBytes:]...)
		} else {
			kept = append(kept, row...)
		}
	}

	if len(taken) > 0 {
		t.locks.holdSlot(slot)
		s.freeze()
		t.replaceRows(s, kept)
	}

	return taken
}

// freeze copies the rows that the open snapshot has yet to write.
func (s *useSlot) freeze() {
	if !s.rows.undo.isOpen {
		return
	}

	for i := range s.rows.captured {
		s.frozen = append(s.frozen, s.rows.original(s.arena, i, useRowBytes)...)
	}

	s.rows.undo.close()
}

func (t *Uses) replaceRows(s *useSlot, encoded []byte) {
	t.bytes -= int64(s.rows.n) * UseBytes
	s.index.clear(s.arena)
	s.rows.clear(s.arena, useRowBytes)

	for source := range slices.Chunk(encoded, useRowBytes) {
		ordinal, row := s.rows.add(s.arena, useRowBytes)
		copy(row, source)
		t.indexRow(s, ordinal, row)
	}
}

// restore reverses take for one code.
func (t *Uses) restore(code journal.CodePlace, stored []byte) {
	s := &t.slots[code.Slot]

	for use := range slices.Chunk(stored, storedUseBytes) {
		ordinal, row := s.rows.add(s.arena, useRowBytes)
		binary.LittleEndian.PutUint32(row, code.Ordinal)
		copy(row[useRowBytes-storedUseBytes:], use)
		t.indexRow(s, ordinal, row)
	}
}

// RetiredUses yields the counters that were retired with a code, in order of first use. Uses holds any
// others.
func (c Code) RetiredUses() iter.Seq2[coupon.ID, int64] {
	return func(yield func(coupon.ID, int64) bool) {
		if c.stored == nil {
			return
		}

		for use := range slices.Chunk(c.stored.Uses, storedUseBytes) {
			count, customer := binary.LittleEndian.Uint32(use), binary.LittleEndian.Uint64(use[4:])
			if !yield(codec.UnpackID(customer), int64(count)) {
				return
			}
		}
	}
}
