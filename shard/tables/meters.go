package tables

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// Meters holds limit counters by name. A meter is in the slot of its name.
type Meters struct {
	locks     *locks
	clock     *Clock
	campaigns *Campaigns
	codes     *Codes

	count  int
	added  int // since the last sweep
	cursor meterCursor
	slots  [coupon.Slots]meterSlot
}

type meterSlot struct {
	arena *arena.Arena
	index index
	rows  mutableRows
	free  uint32 // the first free row, plus 1; 0 for none
}

// meterRow is a limit counter, 32 bytes, little-endian:
//
//	0 name 16 bytes   16 used i64   24 until i64
//
// A row is freed when it returns to zero, or some time after its period or campaign ends. A free
// row has a zero name, and used holds the next free ordinal plus one. Snapshots include free rows,
// so that all replicas allocate alike (S9).
type meterRow []byte

const meterRowBytes = 32

func (m meterRow) name() coupon.Hash { return codec.HashAt(m) }
func (m meterRow) used() int64       { return int64(binary.LittleEndian.Uint64(m[16:])) }
func (m meterRow) until() int64      { return int64(binary.LittleEndian.Uint64(m[24:])) }
func (m meterRow) setUsed(v int64)   { binary.LittleEndian.PutUint64(m[16:], uint64(v)) }

func (m meterRow) set(name coupon.Hash, used, until int64) {
	codec.AppendHash(m[:0], name)
	m.setUsed(used)
	binary.LittleEndian.PutUint64(m[24:], uint64(until))
}

func (t *Meters) open(locks *locks, memory *memory, clock *Clock, campaigns *Campaigns, codes *Codes) {
	t.locks, t.clock, t.campaigns, t.codes = locks, clock, campaigns, codes

	for i := range t.slots {
		t.slots[i].arena = memory.ofSlot(i)
		t.slots[i].index.wide = true
	}
}

// Len returns the number of meters. It is for the writer.
func (t *Meters) Len() int { return t.count }

func (t *Meters) size() int64 { return int64(t.count) * meterBytes }

func (t *Meters) measureSlot(slot uint16, m *Tables) {
	s := &t.slots[slot]
	m.Uses += s.rows.bytes(meterRowBytes)
	m.Indexes += int64(s.index.bytes)
}

func (s *meterSlot) row(ordinal uint32) meterRow { return s.rows.at(s.arena, ordinal, meterRowBytes) }

// find returns the named row, or nil.
func (t *Meters) find(name coupon.Hash) (row meterRow, ordinal uint32) {
	s := &t.slots[name.Slot()]

	v, ok := s.index.find(s.arena, name.Lo, func(v uint64) bool {
		row = s.row(uint32(v))
		return row.name() == name
	})
	if !ok {
		return nil, 0
	}

	return row, uint32(v)
}

// edit returns a row for a change.
func (t *Meters) edit(slot uint16, ordinal uint32) meterRow {
	t.locks.holdSlot(slot)

	s := &t.slots[slot]
	row := s.row(ordinal)
	s.rows.save(ordinal, row)

	return row
}

// Meter is the state of a limit counter.
type Meter struct {
	Used  int64
	Until int64 // the end of its period, or a CampaignLifetime
}

// Get returns a meter and whether it exists.
func (t *Meters) Get(name coupon.Hash) (Meter, bool) {
	if row, _ := t.find(name); row != nil {
		return Meter{Used: row.used(), Until: row.until()}, true
	}

	return Meter{}, false
}

// Used returns the value of a meter, which is 0 if it does not exist.
func (t *Meters) Used(name coupon.Hash) int64 {
	if row, _ := t.find(name); row != nil {
		return row.used()
	}

	return 0
}

// Charge adjusts a meter and extends its life to at least until. Refunds to a collected meter are
// dropped.
func (t *Meters) Charge(name coupon.Hash, by, until int64) {
	row, ordinal := t.find(name)

	switch {
	case row == nil && by <= 0:
	case row == nil:
		t.add(name, by, until)
	case row.used()+by <= 0:
		t.remove(name.Slot(), ordinal)
	default:
		t.edit(name.Slot(), ordinal).set(name, row.used()+by, max(row.until(), until))
	}
}

func (t *Meters) add(name coupon.Hash, used, until int64) {
	t.locks.holdSlot(name.Slot())
	s := &t.slots[name.Slot()]

	var ordinal uint32
	var row meterRow

	if s.free == 0 {
		ordinal, row = s.rows.add(s.arena, meterRowBytes)
	} else {
		ordinal = s.free - 1
		row = t.edit(name.Slot(), ordinal)
		s.free = uint32(row.used())
	}

	row.set(name, used, until)
	s.index.add(s.arena, name.Lo, uint64(ordinal))
	t.count++
	t.added++
}

func (t *Meters) remove(slot uint16, ordinal uint32) {
	s, row := &t.slots[slot], t.edit(slot, ordinal)

	s.index.remove(s.arena, row.name().Lo, uint64(ordinal))
	row.set(coupon.Hash{}, int64(s.free), 0)
	s.free = ordinal + 1
	t.count--
}
