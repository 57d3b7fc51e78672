package declinelog

import (
	"cmp"
	"maps"
	"slices"
)

// counterKey packs a counter's identity into two words for fast hashing: Unix minute and project,
// then campaign, cause, key and operation.
type counterKey struct{ hi, lo uint64 }

func newCounterKey(minute, project, campaign uint32, key uint16, op Operation) counterKey {
	return counterKey{uint64(minute)<<32 | uint64(project), uint64(campaign)<<32 | uint64(key)<<8 | uint64(op)}
}

func (c counterKey) minute() uint32       { return uint32(c.hi >> 32) }
func (c counterKey) project() uint32      { return uint32(c.hi) }
func (c counterKey) campaign() uint32     { return uint32(c.lo >> 32) }
func (c counterKey) key() uint16          { return uint16(c.lo >> 8) }
func (c counterKey) operation() Operation { return Operation(c.lo) }

func (c counterKey) cause() uint8 { return uint8(c.lo >> 24) }

// withCause adds a cause to c, which must have none.
func (c counterKey) withCause(cause uint8) counterKey {
	return counterKey{c.hi, c.lo | uint64(cause)<<24}
}

// folded returns the overflow counter: c with campaign 0.
func (c counterKey) folded() counterKey { return counterKey{c.hi, c.lo & 0xffffffff} }

// minuteOf converts Unix ms to minutes, clamped to 32 bits.
func minuteOf(ms int64) uint32 { return uint32(min(max(ms/minuteMillis, 0), 1<<32-1)) }

// countMap is a bounded set of counters.
type countMap map[counterKey]uint64

// add adds n to c or, once there are bound counters, to its overflow counter. Those may grow the
// map to twice bound.
func (m countMap) add(c counterKey, n uint64, bound int) (counted, folded bool) {
	if len(m) < bound {
		m[c] += n
		return true, false
	}
	if _, ok := m[c]; ok {
		m[c] += n
		return true, false
	}
	c = c.folded()
	if _, ok := m[c]; !ok && len(m) >= 2*bound {
		return false, true
	}
	m[c] += n
	return true, true
}

// sorted returns the keys ordered by minute first.
func (m countMap) sorted() []counterKey {
	return slices.SortedFunc(maps.Keys(m), func(a, b counterKey) int {
		return cmp.Or(cmp.Compare(a.hi, b.hi), cmp.Compare(a.lo, b.lo))
	})
}
