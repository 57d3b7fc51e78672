package tables

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

const (
	// orderRowBytes holds an entry of the creation order: a 12-bit slot above a 20-bit ordinal.
	orderRowBytes  = 4
	orderPageCodes = retired.CreationPageCodes
	orderPageBytes = orderPageCodes * orderRowBytes
)

// creationOrder lists the places of all codes in order of creation. It is shared state. Entries never
// change, but a full page can be trimmed, which moves it to the journal. No rule reads it.
type creationOrder struct {
	pages []arena.Ref // zero if trimmed
	n     uint32
}

// entries returns the issued part of a page, or nil if it is trimmed.
func (o *creationOrder) entries(a *arena.Arena, page uint32) []byte {
	if o.pages[page] == 0 {
		return nil
	}

	return a.At(o.pages[page], int(min(orderPageCodes, o.n-page*orderPageCodes))*orderRowBytes)
}

func (o *creationOrder) place(a *arena.Arena, i uint32) (place journal.CodePlace, isResident bool) {
	entries := o.entries(a, i/orderPageCodes)
	if entries == nil {
		return place, false
	}

	return journal.Unpack(binary.LittleEndian.Uint32(entries[i%orderPageCodes*orderRowBytes:])), true
}

func (o *creationOrder) bytes() (n int64) {
	for _, ref := range o.pages {
		if ref != 0 {
			n += orderPageBytes
		}
	}

	return n
}

func (t *Codes) appendToOrder(place journal.CodePlace) {
	o := &t.order
	if o.n%orderPageCodes == 0 {
		o.pages = append(o.pages, allocBlob(t.common, orderPageBytes))
	}

	page := t.common.At(o.pages[len(o.pages)-1], orderPageBytes)
	binary.LittleEndian.PutUint32(page[o.n%orderPageCodes*orderRowBytes:], journal.Pack(place))

	o.n++
	t.rowBytes += orderRowBytes
}

// CanTrim reports whether a page of the creation log is full and resident.
func (t *Codes) CanTrim(page uint32) bool {
	return page < t.order.n/orderPageCodes && t.order.pages[page] != 0
}

// Trim removes a page of the creation log from memory. It returns the batch, which the journal's next
// record must hold.
func (t *Codes) Trim(page uint32) (batch []byte) {
	t.locks.holdShared()

	batch = t.extendChain(retired.CreationChain, retired.NewCreationPage(page, t.order.entries(t.common, page)))

	t.memory.freeBlob(t.common, t.order.pages[page], orderPageBytes)
	t.order.pages[page] = 0
	t.rowBytes -= orderPageBytes

	return batch
}

// CreationLog lists the issues and codes in order of creation, as of one moment. It remains valid
// without a View, and its methods open their own.
type CreationLog struct {
	table  *Codes
	issues uint32
	codes  uint32
}

// Issue describes a command that issued codes.
type Issue struct {
	Campaign uint32
	Stamp    int64
	Seq      uint64 // of its record
}

// CreationLog returns the issues and codes so far.
func (t *Codes) CreationLog() CreationLog {
	return CreationLog{table: t, issues: t.issues.n, codes: t.order.n}
}

// Issues returns the number of issues.
func (l *CreationLog) Issues() uint32 { return l.issues }

// Codes returns the number of codes, which are ordered by issue.
func (l *CreationLog) Codes() uint32 { return l.codes }

// Issue returns the i-th issue.
func (l *CreationLog) Issue(i uint32) Issue {
	defer l.table.locks.viewShared().Close()

	row := l.table.issueAt(i)

	return Issue{Campaign: row.campaign(), Stamp: row.stamp(), Seq: row.seq()}
}

// SkipToCampaign returns the first issue of a campaign from i on, or else the end of i's page or of the log.
func (l *CreationLog) SkipToCampaign(campaign, i uint32) uint32 {
	defer l.table.locks.viewShared().Close()

	t, page := l.table, i/issuePageRows
	end := min((page+1)*issuePageRows, l.issues)

	if page < t.issues.packed && !packedIssues(t.issues.page(t.common, page)).hasCampaign(campaign) {
		return end
	}

	for i < end && t.issueAt(i).campaign() != campaign {
		i++
	}

	return i
}

// Place returns the location of the i-th code, unless its page is trimmed.
func (l *CreationLog) Place(i uint32) (place journal.CodePlace, isResident bool) {
	defer l.table.locks.viewShared().Close()
	return l.table.order.place(l.table.common, i)
}

// appendPlaces appends the locations of n codes from first on, up to the first trimmed page.
func (l *CreationLog) appendPlaces(dst []journal.CodePlace, first, n uint32) []journal.CodePlace {
	defer l.table.locks.viewShared().Close()

	for i := range n {
		place, isResident := l.table.order.place(l.table.common, first+i)
		if !isResident {
			break
		}

		dst = append(dst, place)
	}

	return dst
}

// EachText yields the texts of up to PrefetchMax issued codes from first on, and returns their number.
// It stops at the first one that is not in memory. yield runs within a View, and must not retain the text.
func (l *CreationLog) EachText(first, n uint32, yield func(text []byte)) (yielded uint32) {
	var buf [PrefetchMax]journal.CodePlace

	places := l.appendPlaces(buf[:0], first, n)
	l.table.prefetchPlaces(places)

	for _, place := range places {
		view := l.table.locks.viewSlot(place.Slot)

		code := l.table.At(place.Slot, place.Ordinal)
		if !code.Exists() {
			view.Close()
			break
		}

		yield(code.Text())
		view.Close()

		yielded++
	}

	return yielded
}

// SparsePages returns the full, resident pages of which at least half of the codes are retired. The
// others cost less than two entries per resident code.
func (l *CreationLog) SparsePages() (pages []uint32) {
	var places []journal.CodePlace

	for page := range l.codes / orderPageCodes {
		places = l.appendPlaces(places[:0], page*orderPageCodes, orderPageCodes)
		retiredCodes := 0

		for _, place := range places {
			view := l.table.locks.viewSlot(place.Slot)
			if l.table.IsRetired(place) {
				retiredCodes++
			}
			view.Close()
		}

		if 2*retiredCodes >= orderPageCodes {
			pages = append(pages, page)
		}
	}

	return pages
}

// capturedCreations is the creation log of a snapshot.
type capturedCreations struct {
	common *arena.Arena
	issues issueList     // its pages are pinned
	order  creationOrder // its pages are pinned
	head   retired.Link
}

func (t *Codes) captureCreations() capturedCreations {
	order := creationOrder{pages: slices.Clone(t.order.pages), n: t.order.n}
	return capturedCreations{common: t.common, issues: t.issues.clone(), order: order, head: t.ChainHead(retired.CreationChain)}
}

func (c *capturedCreations) writeIssues(w *snapshotWriter) {
	c.issues.write(w, c.common)
}

func (c *capturedCreations) writeOrder(w *snapshotWriter) {
	w.u32(c.order.n)

	if w.hasRetired() {
		w.link(c.head)
	}

	for page := range uint32(len(c.order.pages)) {
		entries := c.order.entries(c.common, page)
		if w.hasRetired() {
			w.bool(entries != nil)
		}

		w.raw(entries)
		w.flush(false)
	}
}

func (t *Codes) readCreationLog(r *snapshotReader) {
	t.readIssues(r)

	codes := r.u32()
	if r.hasRetired() {
		t.setChainHead(retired.CreationChain, r.link())
	}

	for t.order.n < codes && r.err == nil {
		t.readOrderPage(r, min(orderPageCodes, codes-t.order.n))
	}
}

func (t *Codes) readOrderPage(r *snapshotReader, codes uint32) {
	t.order.n += codes

	if isTrimmed := r.hasRetired() && r.u8() == 0; isTrimmed {
		t.order.pages = append(t.order.pages, 0)

		if codes < orderPageCodes {
			r.fail("last page of the creation log")
		}

		return
	}

	ref, size := allocBlob(t.common, orderPageBytes), int(codes)*orderRowBytes
	copy(t.common.At(ref, size), r.raw(size))

	t.order.pages = append(t.order.pages, ref)
	t.rowBytes += int64(size)
}
