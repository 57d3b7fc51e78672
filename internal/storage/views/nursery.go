package views

import (
	"bytes"
	"encoding/binary"
	"math/bits"
)

// nursery holds the encoded first values of recently created heads and counts. Most of them
// (those of orders, single-use codes and one-time customers) never change again, so they get a
// cache entry only on their second use.
//
// Values are dropped a generation at a time, and only once they are in the store.
type nursery struct {
	young, old nurseryGeneration
	size       int  // values per generation
	oldPending bool // old has uncommitted values
	oldWriting bool // the commit in progress has all of those
}

// nurseryGeneration is an append-only hash table without pointers.
type nurseryGeneration struct {
	data  []byte        // pairs, each preceded by its length in two bytes
	slots []nurserySlot // linear probing; a power of two, at most half full
	count int
	// unindexed is moved to slots by the next lookup. A tight loop overlaps the cache misses.
	unindexed []nurserySlot
}

type nurserySlot struct {
	scope  uint32 // keyHash.scope
	offset uint32 // of the pair in data; 0 for an empty slot
}

// add stores the value of a key that has never been added.
func (n *nursery) add(h keyHash, p pair) {
	if n.young.count >= n.size && !n.oldPending {
		n.young, n.old = n.old, n.young
		n.young.reset()
		n.oldPending = true
	}
	n.young.add(h, p)
}

// flush records that a commit has begun to write every value added so far.
func (n *nursery) flush() { n.oldWriting = n.oldPending }

// committed records that the flushed values are in the store.
func (n *nursery) committed() {
	if n.oldWriting {
		n.oldPending, n.oldWriting = false, false
	}
}

// take removes and returns a key's value, which is valid until the next add.
func (n *nursery) take(key []byte) (value []byte, ok bool) {
	p := n.find(key)
	if p == nil {
		return nil, false
	}

	_, value = p.split()
	p[0] = 0 // an empty key matches no lookup

	return value, true
}

// find returns a key's pair, or nil.
func (n *nursery) find(key []byte) pair {
	h := hashKey(key)
	if p := n.young.find(h, key); p != nil {
		return p
	}

	return n.old.find(h, key)
}

func (g *nurseryGeneration) add(h keyHash, p pair) {
	g.count++
	g.data = binary.LittleEndian.AppendUint16(withRoom(g.data), uint16(len(p)))
	g.unindexed = append(withRoom(g.unindexed), nurserySlot{h.scope, uint32(len(g.data))})
	g.data = append(g.data, p...)
}

func (g *nurseryGeneration) reset() {
	clear(g.slots)
	g.data, g.unindexed, g.count = g.data[:0], g.unindexed[:0], 0
}

func (g *nurseryGeneration) index() {
	if 2*g.count > len(g.slots) {
		old := g.slots
		g.slots = make([]nurserySlot, 1<<bits.Len(uint(2*g.count-1)))
		for _, slot := range old {
			if slot.offset != 0 {
				g.insert(slot)
			}
		}
	}
	for _, slot := range g.unindexed {
		g.insert(slot)
	}
	g.unindexed = g.unindexed[:0]
}

func (g *nurseryGeneration) insert(slot nurserySlot) {
	i := slot.scope
	for g.slot(i).offset != 0 {
		i++
	}
	*g.slot(i) = slot
}

func (g *nurseryGeneration) slot(i uint32) *nurserySlot { return &g.slots[i&uint32(len(g.slots)-1)] }

func (g *nurseryGeneration) find(h keyHash, key []byte) pair {
	g.index()
	for i := h.scope; g.count > 0 && g.slot(i).offset != 0; i++ {
		slot := g.slot(i)
		if slot.scope != h.scope {
			continue
		}
		length := binary.LittleEndian.Uint16(g.data[slot.offset-2:])
		p := pair(g.data[slot.offset:][:length])
		if k, _ := p.split(); bytes.Equal(k, key) {
			return p
		}
	}
	return nil
}
