package metermap

import (
	"math/bits"

	"github.com/scrip-engine/scrip/internal/coupon"
)

const (
	slotsMin = 64

	// reusedSlotsMax is the largest table that Reset keeps. Clearing a larger one would slow down the
	// small orders that follow.
	reusedSlotsMax = 1024
)

// Map holds values for the few dozen meters of one order. The zero value is empty.
type Map[V any] struct {
	entries []entry[V]
	slots   []int32 // a position in entries plus one, or 0; the length is a power of two
}

type entry[V any] struct {
	name  coupon.Hash
	value V
}

// IsEmpty reports whether the map has no meters.
func (m *Map[V]) IsEmpty() bool { return len(m.entries) == 0 }

// Get returns the value of a meter, or the zero value.
func (m *Map[V]) Get(name coupon.Hash) (value V) {
	if m.IsEmpty() {
		return value
	}

	if position := *m.slotOf(name); position != 0 {
		return m.entries[position-1].value
	}

	return value
}

// Edit returns the value of a meter for modification, until the next Edit. A new one is zero.
func (m *Map[V]) Edit(name coupon.Hash) *V {
	if isHalfFull := 2*len(m.entries) >= len(m.slots); isHalfFull {
		m.grow()
	}

	slot := m.slotOf(name)
	if *slot == 0 {
		m.entries = append(m.entries, entry[V]{name: name})
		*slot = int32(len(m.entries))
	}

	return &m.entries[*slot-1].value
}

// Reset removes all meters.
func (m *Map[V]) Reset() {
	switch {
	case len(m.slots) > reusedSlotsMax:
		*m = Map[V]{}
	case len(m.entries) > 0:
		clear(m.slots)
		m.entries = m.entries[:0]
	}
}

// slotOf returns the slot of a name, or the empty one where it belongs.
func (m *Map[V]) slotOf(name coupon.Hash) *int32 {
	mask := uint64(len(m.slots) - 1)

	for i := hashOf(name); ; i++ {
		slot := &m.slots[i&mask]
		if *slot == 0 || m.entries[*slot-1].name == name {
			return slot
		}
	}
}

func (m *Map[V]) grow() {
	m.slots = make([]int32, max(2*len(m.slots), slotsMin))

	for i := range m.entries {
		*m.slotOf(m.entries[i].name) = int32(i + 1)
	}
}

// hashOf mixes a name, because those of a campaign's own counters are not random.
func hashOf(name coupon.Hash) uint64 {
	const multiplier = 0x9e3779b97f4a7c15

	high, low := bits.Mul64(name.Hi*multiplier+name.Lo, multiplier)

	return high ^ low
}
