package tables

import (
	"iter"
	"math"
	"math/bits"

	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// codeRows holds the resident rows of a slot by ordinal. A row moves when another one in its page is
// removed or inserted, but not when one is added.
type codeRows struct {
	pages []codePage
	n     uint32 // ordinals issued
	bytes int64  // of the pages' blocks

	captured uint32 // of those, the ones in the open snapshot
	undo     undoLog
}

// codePage stores the resident rows of 32 ordinals consecutively, in a block of the next power of two.
// A code thus keeps less than one more row in memory.
type codePage struct {
	ref arena.Ref // zero if no row is present
	// present has a bit for each ordinal that is not retired, including those that are yet to be issued.
	present uint32
}

const rowsPerPage = 32

func pageBit(ordinal uint32) uint32 { return 1 << (ordinal % rowsPerPage) }

// offset returns the position in the block at which an ordinal's row is, or would be.
func (p codePage) offset(ordinal uint32) int {
	return bits.OnesCount32(p.present&(pageBit(ordinal)-1)) * codeRowBytes
}

func (p codePage) usedBytes() int { return bits.OnesCount32(p.present) * codeRowBytes }

func (p codePage) blockBytes() int {
	if p.present == 0 {
		return 0
	}

	return codeRowBytes << bits.Len(uint(bits.OnesCount32(p.present)-1))
}

// at returns a row, or nil if the ordinal is retired or was not issued.
func (t *codeRows) at(a *arena.Arena, ordinal uint32) *codeRow {
	if ordinal >= t.n {
		return nil
	}

	p := t.pages[ordinal/rowsPerPage]
	if p.present&pageBit(ordinal) == 0 {
		return nil
	}

	offset := p.offset(ordinal)

	return (*codeRow)(a.At(p.ref, offset+codeRowBytes)[offset:])
}

func (t *codeRows) isRetired(ordinal uint32) bool {
	return ordinal < t.n && t.pages[ordinal/rowsPerPage].present&pageBit(ordinal) == 0
}

// add issues the next ordinal. The caller must set all fields of its row.
func (t *codeRows) add(a *arena.Arena) (uint32, *codeRow) {
	if t.n%rowsPerPage == 0 {
		t.pages = append(t.pages, codePage{ref: a.Alloc(rowsPerPage * codeRowBytes), present: math.MaxUint32})
		t.bytes += rowsPerPage * codeRowBytes
	}

	t.n++

	return t.n - 1, t.at(a, t.n-1)
}

// skipTo issues the ordinals below n as retired.
func (t *codeRows) skipTo(a *arena.Arena, n uint32) {
	for t.n < n {
		if isWholePage := t.n%rowsPerPage == 0 && n-t.n >= rowsPerPage; isWholePage {
			t.pages = append(t.pages, codePage{})
			t.n += rowsPerPage

			continue
		}

		ordinal, _ := t.add(a)
		t.remove(a, ordinal)
	}
}

// remove retires a resident ordinal.
func (t *codeRows) remove(a *arena.Arena, ordinal uint32) {
	p := &t.pages[ordinal/rowsPerPage]

	rows, offset := a.At(p.ref, p.usedBytes()), p.offset(ordinal)
	copy(rows[offset:], rows[offset+codeRowBytes:])

	t.resize(a, p, p.present&^pageBit(ordinal))
}

// insert makes a retired ordinal resident. The caller must set all fields of its row.
func (t *codeRows) insert(a *arena.Arena, ordinal uint32) *codeRow {
	p := &t.pages[ordinal/rowsPerPage]
	t.resize(a, p, p.present|pageBit(ordinal))

	rows, offset := a.At(p.ref, p.usedBytes()), p.offset(ordinal)
	copy(rows[offset+codeRowBytes:], rows[offset:])

	return (*codeRow)(rows[offset:])
}

// resize sets the ordinals that are present in a page, and moves its leading rows if they need another block.
func (t *codeRows) resize(a *arena.Arena, p *codePage, present uint32) {
	old := *p
	p.present = present

	if p.blockBytes() == old.blockBytes() {
		return
	}

	t.bytes += int64(p.blockBytes() - old.blockBytes())

	p.ref = 0
	if present != 0 {
		p.ref = a.Alloc(p.blockBytes())
	}

	if kept := min(p.usedBytes(), old.usedBytes()); kept > 0 {
		copy(a.At(p.ref, kept), a.At(old.ref, kept))
	}

	if old.present != 0 {
		a.Free(old.ref, old.blockBytes())
	}
}

// resident yields the resident ordinals in [from, to), in order.
func (t *codeRows) resident(from, to uint32) iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		for first := from - from%rowsPerPage; first < to; first += rowsPerPage {
			for left := t.pages[first/rowsPerPage].present; left != 0; left &= left - 1 {
				ordinal := first + uint32(bits.TrailingZeros32(left))
				if ordinal >= to || ordinal >= from && !yield(ordinal) {
					return
				}
			}
		}
	}
}

func (t *codeRows) capture() {
	t.captured = t.n
	t.undo.open()
}

// isCaptured reports whether the open snapshot has yet to write an ordinal's slot, and includes the ordinal.
func (t *codeRows) isCaptured(ordinal uint32) bool { return t.undo.isOpen && ordinal < t.captured }

// save must precede each change to a row.
func (t *codeRows) save(ordinal uint32, row *codeRow) {
	if t.isCaptured(ordinal) {
		t.undo.save(ordinal, row[:])
	}
}
