package tables

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// index is a multimap from hashes to row ordinals or journal sequences. It stores only 28 hash
// bits, so callers must verify matches.
//
// It uses extendible hashing. The top bits select one of 2^depth directory entries, and the
// following bits a position in an open-addressing page. Pages grow by a quarter and split when
// full, so an insertion moves at most pageEntriesMax entries and split pages are 67% to 85% full.
// An entry is 6 or 8 bytes:
//
//	28 bits hash | 20 or 36 bits value + 1   (0 = empty)
type index struct {
	dir   []page
	n     uint32
	bytes uint32 // of all pages
	depth uint8
	wide  bool // 8-byte entries
}

// page is one page of an index; several directory entries share it until it
// splits.
type page struct {
	ref   arena.Ref
	n     uint32 // entries
	cap   uint32
	depth uint8 // leading hash bits that all its entries share
}

const (
	hashBits = 28
	// pageEntriesMax limits the work of one insertion to a few microseconds.
	pageEntriesMax = 640
	pageEntriesMin = 4
	// depthMax bounds the directory: 2^18 pages of 512 entries are 134 million
	// entries in one slot. A page that cannot split any more, since its entries
	// share 18 bits, grows by doubling up to what a block holds.
	depthMax = 18

	narrowValueMax = 1<<20 - 2
	wideValueMax   = 1<<36 - 2
)

func (x *index) entryBytes() int {
	if x.wide {
		return 8
	}
	return 6
}

func (x *index) pageBytes(capacity uint32) int { return int(capacity) * x.entryBytes() }

func (x *index) load(p []byte, i int) uint64 {
	if x.wide {
		return binary.LittleEndian.Uint64(p[i*8:])
	}
	b := p[i*6 : i*6+6]
	return uint64(binary.LittleEndian.Uint32(b)) | uint64(binary.LittleEndian.Uint16(b[4:]))<<32
}

// isVacant reports whether the entry at a byte offset is empty. In both widths, the first six bytes
// include the whole value.
func isVacant(p []byte, at int) bool {
	head := p[at : at+6 : at+6]

	return binary.LittleEndian.Uint32(head) == 0 && binary.LittleEndian.Uint16(head[4:]) == 0
}

// hashAt returns the hash bits of the entry at a byte offset. They are its last bits in both widths.
func hashAt(p []byte, at, size int) uint64 {
	end := at + size

	return uint64(binary.LittleEndian.Uint32(p[end-4:end:end]) >> (32 - hashBits))
}

func (x *index) store(p []byte, i int, e uint64) {
	if x.wide {
		binary.LittleEndian.PutUint64(p[i*8:], e)
		return
	}
	b := p[i*6 : i*6+6]
	binary.LittleEndian.PutUint32(b, uint32(e))
	binary.LittleEndian.PutUint16(b[4:], uint16(e>>32))
}

func (x *index) valueBits() uint {
	if x.wide {
		return 36
	}
	return 20
}

func short(h uint64) uint64 { return h >> (64 - hashBits) }

// expand returns a hash whose short form is s.
func expand(s uint32) uint64 { return uint64(s) << (64 - hashBits) }

// pageOf returns the directory position for a 28-bit hash.
func (x *index) pageOf(s uint64) int { return int(s >> (hashBits - uint64(x.depth))) }

// home returns an entry's first probe position.
func home(s uint64, p *page) int {
	rest := uint32(s<<(32-hashBits)) << p.depth
	return int(uint64(rest) * uint64(p.cap) >> 32)
}

// find calls yes for each value stored under h until it returns true, and
// returns that value. No allocation when yes does not escape.
func (x *index) find(a *arena.Arena, h uint64, yes func(v uint64) bool) (uint64, bool) {
	if len(x.dir) == 0 {
		return 0, false
	}
	s := short(h)
	p := &x.dir[x.pageOf(s)]
	if p.cap == 0 {
		return 0, false
	}

	b, size := a.At(p.ref, x.pageBytes(p.cap)), x.entryBytes()

	// A page of a few entries can be full, so the search also ends where it began.
	start := home(s, p) * size

	for at := start; !isVacant(b, at); {
		if hashAt(b, at, size) == s {
			if v := x.load(b, at/size)&(1<<x.valueBits()-1) - 1; yes(v) {
				return v, true
			}
		}

		if at += size; at == len(b) {
			at = 0
		}
		if at == start {
			break
		}
	}

	return 0, false
}

// add stores v under h. It does not look for an equal entry.
func (x *index) add(a *arena.Arena, h uint64, v uint64) {
	if len(x.dir) == 0 {
		x.dir = []page{{}}
	}
	s := short(h)
	for {
		p := x.dir[x.pageOf(s)]
		if int(p.n)*20 < int(p.cap)*17 { // up to 85 % full
			break
		}
		if p.cap < pageEntriesMax || p.depth == depthMax {
			x.resize(a, s)
			continue
		}
		x.split(a, s)
	}
	p := x.dir[x.pageOf(s)]
	x.put(a.At(p.ref, x.pageBytes(p.cap)), &p, s<<x.valueBits()|(v+1))
	p.n++
	x.setPage(s, p)
	x.n++
}

// put places e in a page that has room.
func (x *index) put(b []byte, p *page, e uint64) {
	size := x.entryBytes()
	at := home(e>>x.valueBits(), p) * size

	for !isVacant(b, at) {
		if at += size; at == len(b) {
			at = 0
		}
	}

	x.store(b[at:], 0, e)
}

// setPage writes p to every directory entry that shares it.
func (x *index) setPage(s uint64, p page) {
	span := 1 << (x.depth - p.depth)
	first := x.pageOf(s) &^ (span - 1)
	for i := range span {
		x.dir[first+i] = p
	}
}

func (x *index) each(a *arena.Arena, p *page, f func(e uint64)) {
	if p.cap == 0 {
		return
	}
	b := a.At(p.ref, x.pageBytes(p.cap))
	for i := range int(p.cap) {
		if e := x.load(b, i); e != 0 {
			f(e)
		}
	}
}

// move rehashes old into two pages, which may be the same one, and frees it. The first hash bit that
// its entries do not share selects the page.
func (x *index) move(a *arena.Arena, old *page, to [2]*page) {
	if old.cap == 0 {
		return
	}

	from := a.At(old.ref, x.pageBytes(old.cap))
	memory := [...][]byte{a.At(to[0].ref, x.pageBytes(to[0].cap)), a.At(to[1].ref, x.pageBytes(to[1].cap))}
	shift := x.splitBit(old)

	for i := range int(old.cap) {
		if e := x.load(from, i); e != 0 {
			half := e >> shift & 1
			x.put(memory[half], to[half], e)
			to[half].n++
		}
	}

	a.Free(old.ref, len(from))
	x.bytes -= uint32(len(from))
}

// splitBit returns the position in an entry of the first hash bit that those of p need not share.
func (x *index) splitBit(p *page) uint { return x.valueBits() + hashBits - 1 - uint(p.depth) }

// remove deletes one entry (h, v), leaving no tombstone, and reports whether it existed.
func (x *index) remove(a *arena.Arena, h uint64, v uint64) bool {
	if len(x.dir) == 0 {
		return false
	}
	s := short(h)
	p := x.dir[x.pageOf(s)]
	if p.cap == 0 {
		return false
	}
	b := a.At(p.ref, x.pageBytes(p.cap))
	want := s<<x.valueBits() | (v + 1)
	i := home(s, &p)
	for k := 0; x.load(b, i) != want; k++ {
		if x.load(b, i) == 0 || k == int(p.cap) {
			return false
		}
		if i++; i == int(p.cap) {
			i = 0
		}
	}
	x.closeGap(b, &p, i)
	p.n--
	x.setPage(s, p)
	x.n--
	return true
}

// closeGap empties place i and moves later entries of the run back, as in
// Knuth, The Art of Computer Programming, vol. 3, section 6.4, algorithm R.
func (x *index) closeGap(b []byte, p *page, i int) {
	n := int(p.cap)
	for j := i; ; {
		x.store(b, i, 0)
		for {
			if j++; j == n {
				j = 0
			}
			e := x.load(b, j)
			if e == 0 {
				return
			}
			h := home(e>>x.valueBits(), p)
			inGap := i <= j && (h <= i || h > j) || i > j && h <= i && h > j
			if inGap {
				x.store(b, i, e)
				i = j
				break
			}
		}
	}
}

// entries calls yield with the 28 hash bits and the value of each entry.
func (x *index) entries(a *arena.Arena, yield func(hash, value uint64)) {
	bits := x.valueBits()

	for i := 0; i < len(x.dir); i += 1 << (x.depth - x.dir[i].depth) {
		x.each(a, &x.dir[i], func(e uint64) { yield(e>>bits, e&(1<<bits-1)-1) })
	}
}
