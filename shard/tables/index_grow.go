package tables

import (
	"github.com/scrip-engine/scrip/internal/sys/arena"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
)

// reservedMax caps preallocation from an unverified count. It is one slot's share of 250 million
// codes.
const reservedMax = 1 << 16

// reserve presizes an empty index for n entries at the normal load factor. Pages still grow on
// demand.
func (x *index) reserve(a *arena.Arena, n uint32) {
	if n = min(n, reservedMax); n == 0 {
		return
	}
	depth := uint8(0)
	for n>>depth > pageEntriesMax*2/3 && depth < depthMax {
		depth++
	}
	x.depth, x.dir = depth, make([]page, 1<<depth)
	share := int(n >> depth)
	for i := range x.dir {
		x.dir[i] = x.newPage(a, max(share*4/3, pageEntriesMin), depth)
	}
}

// resize grows the page of s by a quarter.
func (x *index) resize(a *arena.Arena, s uint64) {
	old := x.dir[x.pageOf(s)]
	capacity := max(old.cap+old.cap/4, old.cap+1, pageEntriesMin)
	if old.depth == depthMax {
		capacity = max(capacity, old.cap*2)
	}
	p := x.newPage(a, int(capacity), old.depth)
	x.move(a, &old, [2]*page{&p, &p})
	x.setPage(s, p)
}

// split distributes the page of s over two, doubling the directory when the
// page was the only one under its entry.
func (x *index) split(a *arena.Arena, s uint64) {
	old := x.dir[x.pageOf(s)]
	if old.depth == x.depth {
		dir := make([]page, 2*len(x.dir))
		for i := range dir {
			dir[i] = x.dir[i/2]
		}
		x.dir = dir
		x.depth++
	}
	var n [2]int
	shift := x.splitBit(&old)
	x.each(a, &old, func(e uint64) { n[e>>shift&1]++ })
	var half [2]page
	for i := range half {
		half[i] = x.newPage(a, max(n[i]*3/2, pageEntriesMin), old.depth+1)
	}
	x.move(a, &old, [2]*page{&half[0], &half[1]})
	span := 1 << (x.depth - old.depth)
	first := x.pageOf(s) &^ (span - 1)
	for i := range span {
		x.dir[first+i] = half[i*2/span]
	}
}

// newPage allocates a page, using the whole block that the size class gives.
func (x *index) newPage(a *arena.Arena, capacity int, depth uint8) page {
	invariant.Check(capacity*x.entryBytes() <= arena.BlockBytesMax, "P10: half a million entries share 18 bits of a keyed hash")
	size := min(arena.SizeClass(capacity*x.entryBytes()), arena.BlockBytesMax)
	p := page{cap: uint32(size / x.entryBytes()), depth: depth}
	p.ref = a.Alloc(x.pageBytes(p.cap))
	x.bytes += uint32(x.pageBytes(p.cap))
	return p
}

// shrink rebuilds the index if its pages are less than a third full.
func (x *index) shrink(a *arena.Arena) {
	needed := max(x.n, pageEntriesMin) * uint32(x.entryBytes())
	if x.bytes <= 3*needed {
		return
	}

	old := *x
	*x = index{wide: old.wide}
	x.reserve(a, old.n)

	old.entries(a, func(hash, value uint64) { x.add(a, expand(uint32(hash)), value) })
	old.clear(a)
}

// clear removes all entries and frees their pages.
func (x *index) clear(a *arena.Arena) {
	for i := 0; i < len(x.dir); i += 1 << (x.depth - x.dir[i].depth) {
		if p := x.dir[i]; p.cap > 0 {
			a.Free(p.ref, x.pageBytes(p.cap))
		}
	}

	*x = index{wide: x.wide}
}
