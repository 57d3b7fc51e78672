package tables

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// issueRow describes a command that issued codes, 28 bytes:
//
//	 0 campaign u32   4 project u32   8 stamp i64   16 journal sequence u64
//	24 rules u8 (low bit: fold; rest: version)   25 ID generation u16
type issueRow [issueRowBytes]byte

const (
	issueRowBytes  = 28
	issuePageRows  = 256
	issuePageBytes = issuePageRows * issueRowBytes

	// newIssuePageBytes is the size of a page until it has more rows than that.
	newIssuePageBytes = rowsPerChunk * issueRowBytes
	// issuePageRefBytes is the size of an issuePage.
	issuePageRefBytes = 8
)

func (b issueRow) campaign() uint32 { return binary.LittleEndian.Uint32(b[:]) }
func (b issueRow) project() uint32  { return binary.LittleEndian.Uint32(b[4:]) }
func (b issueRow) stamp() int64     { return int64(binary.LittleEndian.Uint64(b[8:])) }
func (b issueRow) seq() uint64      { return binary.LittleEndian.Uint64(b[16:]) }

func (b issueRow) generation() uint16 { return binary.LittleEndian.Uint16(b[25:]) }

func (b *issueRow) setStamp(stamp int64) { binary.LittleEndian.PutUint64(b[8:], uint64(stamp)) }
func (b *issueRow) setSeq(seq uint64)    { binary.LittleEndian.PutUint64(b[16:], seq) }

// issueList holds all issues in order. It is shared state. Their values never change, but its leading pages
// can be packed.
type issueList struct {
	pages  []issuePage
	packed uint32 // pages
	n      uint32
}

// issuePage is a blob of issueRows, or a packedIssues.
type issuePage struct {
	ref  arena.Ref
	size uint32
}

func (l *issueList) page(a *arena.Arena, number uint32) []byte {
	return a.At(l.pages[number].ref, int(l.pages[number].size))
}

func (l *issueList) at(a *arena.Arena, i uint32) issueRow {
	number, position := i/issuePageRows, i%issuePageRows
	if number < l.packed {
		return packedIssues(l.page(a, number)).at(position)
	}

	return issueRow(l.page(a, number)[position*issueRowBytes:])
}

func (l *issueList) add(m *memory, row issueRow) (issue uint32) {
	a, number, offset := m.common(), l.n/issuePageRows, l.n%issuePageRows*issueRowBytes

	switch offset {
	case 0:
		l.pages = append(l.pages, issuePage{ref: allocBlob(a, newIssuePageBytes), size: newIssuePageBytes})
	case newIssuePageBytes:
		small := l.pages[number].ref
		l.pages[number] = issuePage{ref: allocBlob(a, issuePageBytes), size: issuePageBytes}

		copy(l.page(a, number), a.At(small, newIssuePageBytes))
		m.freeBlob(a, small, newIssuePageBytes)
	}

	copy(l.page(a, number)[offset:], row[:])
	l.n++

	return l.n - 1
}

func (l *issueList) bytes() (n int64) {
	for _, page := range l.pages {
		n += int64(page.size)
	}

	return n
}

func (l issueList) clone() issueList {
	l.pages = slices.Clone(l.pages)
	return l
}

// AddIssue adds the row shared by the codes that the journal's next record issues.
func (t *Codes) AddIssue(project, campaign uint32, rules coupon.CodeRules) (issue uint32) {
	var row issueRow
	binary.LittleEndian.PutUint32(row[:], campaign)
	binary.LittleEndian.PutUint32(row[4:], project)
	row.setStamp(t.clock.Now())
	row.setSeq(t.journal.Last() + 1)
	row[24] = rules.Version<<1 | codec.BoolByte(rules.Fold)
	binary.LittleEndian.PutUint16(row[25:], t.journal.Generation())

	t.locks.holdShared()
	t.rowBytes += issueRowBytes

	return t.issues.add(t.memory, row)
}

func (t *Codes) issueAt(i uint32) issueRow { return t.issues.at(t.common, i) }

// UnpackedIssuePages returns the range of the pages of issues that are full and not packed.
func (t *Codes) UnpackedIssuePages() (from, to uint32) {
	return t.issues.packed, t.issues.n / issuePageRows
}

// PackIssues compresses the first of the UnpackedIssuePages. A code must have been retired, since only
// those snapshots can hold packed pages.
func (t *Codes) PackIssues() {
	l := &t.issues
	plain := l.pages[l.packed]
	packed := packIssues(l.page(t.common, l.packed))

	t.locks.holdShared()

	l.pages[l.packed] = t.storePacked(packed)
	l.packed++

	t.memory.freeBlob(t.common, plain.ref, issuePageBytes)
	t.rowBytes -= issuePageBytes
}

// storePacked copies a page to the arena, and counts its cost.
func (t *Codes) storePacked(packed packedIssues) issuePage {
	ref := allocBlob(t.common, len(packed))
	copy(t.common.At(ref, len(packed)), packed)
	t.rowBytes += int64(len(packed) + issuePageRefBytes)

	return issuePage{ref: ref, size: uint32(len(packed))}
}

// write needs no lock, which would stall redemptions: l is a clone, and its pages are pinned.
func (l *issueList) write(w *snapshotWriter, a *arena.Arena) {
	w.u32(l.n)

	if w.hasPublications() {
		w.u32(l.packed)
	}

	for number := range uint32(len(l.pages)) {
		if number < l.packed {
			w.bytes(l.page(a, number))
		} else {
			rows := min(issuePageRows, l.n-number*issuePageRows)
			w.raw(l.page(a, number)[:rows*issueRowBytes])
		}

		w.flush(false)
	}
}

func (t *Codes) readIssues(r *snapshotReader) {
	l, issues, packedPages := &t.issues, r.u32(), uint32(0)
	if r.hasPublications() {
		packedPages = r.u32()
	}

	if packedPages > issues/issuePageRows {
		r.fail("number of packed issues")
	}

	for l.packed < packedPages && r.err == nil {
		packed := packedIssues(r.bytes(packedIssuesBytesMax))
		if !packed.isValid() {
			r.fail("packed issues")
			return
		}

		l.pages = append(l.pages, t.storePacked(packed))
		l.packed++
		l.n += issuePageRows
	}

	for l.n < issues && r.err == nil {
		l.add(t.memory, issueRow(r.raw(issueRowBytes)))
		t.rowBytes += issueRowBytes
	}
}
