package refusals

import (
	"cmp"
	"maps"
	"slices"
)

// counterKey names one counter, packed into two words so that a map hashes it as plain
// memory: minute since 1970 and project; campaign, cause, key and operation.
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

// because is the counter of one cause; c has none.
func (c counterKey) because(cause uint8) counterKey {
	return counterKey{c.hi, c.lo | uint64(cause)<<24}
}

// folded is the counter that takes what has no room of its own: the same, with
// the campaign unknown.
func (c counterKey) folded() counterKey { return counterKey{c.hi, c.lo & 0xffffffff} }

// minuteOf is the minute of a time in unix ms, within what a counterKey can carry.
func minuteOf(ms int64) uint32 { return uint32(min(max(ms/minuteMillis, 0), 1<<32-1)) }

// countMap holds counters by name, with a bound on how many there are.
type countMap map[counterKey]uint64

// add counts n under c, or under its fold when there are bound of them already.
// There are few folds, and so room for as many again.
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

// sorted returns the names in order: by minute first.
func (m countMap) sorted() []counterKey {
	return slices.SortedFunc(maps.Keys(m), func(a, b counterKey) int {
		return cmp.Or(cmp.Compare(a.hi, b.hi), cmp.Compare(a.lo, b.lo))
	})
}
