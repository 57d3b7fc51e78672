package metermap

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/prefetch"
)

// A part grows on its own, so that millions of counters are never moved at once.
const (
	partBits    = 6
	countersMin = 8
)

// Counters holds an amount for any number of meters. One that returns to zero frees its slot, but the
// tables keep their largest size. The zero value is empty.
type Counters struct{ parts [1 << partBits]part }

// part is a hash table with linear probing.
type part struct {
	slots []counter // the length is a power of two
	used  int
}

// counter is an empty slot if its amount is zero.
type counter struct {
	name   coupon.Hash
	amount int64
}

// Len returns the number of meters that are not zero.
func (c *Counters) Len() (n int) {
	for i := range c.parts {
		n += c.parts[i].used
	}

	return n
}

// Get returns the amount of a meter.
func (c *Counters) Get(name coupon.Hash) int64 {
	hash := hashOf(name)

	p := &c.parts[hash>>(64-partBits)]
	if p.used == 0 {
		return 0
	}

	return p.slots[p.find(name, hash)].amount
}

// Prefetch starts to load a meter into the CPU cache.
func (c *Counters) Prefetch(name coupon.Hash) {
	hash := hashOf(name)

	if p := &c.parts[hash>>(64-partBits)]; p.used > 0 {
		prefetch.Line(&p.slots[hash&uint64(len(p.slots)-1)])
	}
}

// Add adds to the amount of a meter, and returns the sum. That can overflow.
func (c *Counters) Add(name coupon.Hash, amount int64) (sum int64) {
	hash := hashOf(name)

	p := &c.parts[hash>>(64-partBits)]
	if isHalfFull := 2*p.used >= len(p.slots); isHalfFull {
		p.grow()
	}

	at := p.find(name, hash)
	before := p.slots[at].amount

	sum = before + amount
	p.slots[at] = counter{name, sum}

	switch {
	case before == 0 && sum != 0:
		p.used++
	case before != 0 && sum == 0:
		p.used--
		p.closeGap(at)
	}

	return sum
}

// find returns the slot of a name, or the empty one where it belongs.
func (p *part) find(name coupon.Hash, hash uint64) uint64 {
	mask := uint64(len(p.slots) - 1)

	for at := hash & mask; ; at = (at + 1) & mask {
		if slot := &p.slots[at]; slot.amount == 0 || slot.name == name {
			return at
		}
	}
}

// closeGap moves the counters back that a slot which has become empty would hide.
func (p *part) closeGap(gap uint64) {
	mask := uint64(len(p.slots) - 1)

	for at := (gap + 1) & mask; p.slots[at].amount != 0; at = (at + 1) & mask {
		distanceFromHome := (at - hashOf(p.slots[at].name)) & mask

		if distanceFromHome >= (at-gap)&mask {
			p.slots[gap], p.slots[at] = p.slots[at], counter{}
			gap = at
		}
	}
}

func (p *part) grow() {
	old := p.slots
	p.slots = make([]counter, max(2*len(old), countersMin))

	for _, slot := range old {
		if slot.amount != 0 {
			p.slots[p.find(slot.name, hashOf(slot.name))] = slot
		}
	}
}
