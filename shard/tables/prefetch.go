package tables

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/sys/arena"
	"github.com/scrip-engine/scrip/internal/sys/prefetch"
)

// Each code in a batch misses the CPU cache on its slot, index page, row and text. Prefetching each
// level for the whole batch overlaps the misses. It never affects results.

// PrefetchMax is the batch size, chosen to fill about half of an L1 cache.
const PrefetchMax = 32

// PrefetchIndex prefetches the slot and index page for a later Find. It opens its own view.
func (t *Codes) PrefetchIndex(h coupon.Hash) {
	s := &t.slots[h.Slot()]
	prefetch.Line(&s.rows)
	prefetch.Line(&s.texts)
	prefetch.Line(&t.receipts.slots[h.Slot()])

	view := t.locks.viewSlot(h.Slot())
	s.index.fetch(s.arena, h.Lo)
	view.Close()
}

// PrefetchLookups prefetches the rows and texts of up to PrefetchMax codes. It opens its own views.
func (t *Codes) PrefetchLookups(hashes []coupon.Hash) {
	var places [PrefetchMax]journal.CodePlace

	for i, h := range hashes {
		s := &t.slots[h.Slot()]
		view := t.locks.viewSlot(h.Slot())

		// Nearly always the only code with these 28 bits.
		ordinal, _ := s.index.find(s.arena, h.Lo, func(uint64) bool { return true })
		places[i] = journal.CodePlace{Slot: h.Slot(), Ordinal: uint32(ordinal)}
		t.At(h.Slot(), uint32(ordinal)).Prefetch()

		view.Close()
	}

	t.prefetchTexts(places[:len(hashes)])
}

// prefetchPlaces is PrefetchLookups by location.
func (t *Codes) prefetchPlaces(places []journal.CodePlace) {
	for _, place := range places {
		prefetch.Line(&t.slots[place.Slot].rows)
		prefetch.Line(&t.slots[place.Slot].texts)
	}

	for _, place := range places {
		view := t.locks.viewSlot(place.Slot)
		t.At(place.Slot, place.Ordinal).Prefetch()
		view.Close()
	}

	t.prefetchTexts(places)
}

func (t *Codes) prefetchTexts(places []journal.CodePlace) {
	for _, place := range places {
		view := t.locks.viewSlot(place.Slot)

		if code := t.At(place.Slot, place.Ordinal); code.Exists() {
			s := code.slot()
			s.texts.fetch(s.arena, code.row.text())
		}

		view.Close()
	}
}

// Prefetch prefetches the code's row, if it exists.
func (c Code) Prefetch() {
	if c.Exists() {
		prefetch.Line(c.row)
	}
}

// PrefetchAdd prefetches the memory that Add will write.
func (t *Codes) PrefetchAdd(codes []NewCode) {
	for i := range codes {
		s := &t.slots[codes[i].Hash.Slot()]
		prefetch.Line(&s.rows)
		prefetch.Line(&s.texts)
	}

	for i := range codes {
		h := codes[i].Hash
		s := &t.slots[h.Slot()]
		s.index.fetch(s.arena, h.Lo)

		if n := s.rows.n; n%rowsPerPage != 0 {
			t.At(h.Slot(), n-1).Prefetch()
		}

		if n := s.texts.n; n%textChunkBytes != 0 {
			s.texts.fetch(s.arena, n)
		}
	}
}

// PrefetchKey prefetches the index entry for OfCode.
func (t *Receipts) PrefetchKey(code journal.CodePlace, key coupon.Hash) {
	s := &t.slots[code.Slot]
	s.keys.fetch(s.arena, journal.ReceiptHash(key, uint64(code.Ordinal)))
}

// PrefetchOrder prefetches the index entry for OfOrder.
func (t *Receipts) PrefetchOrder(code journal.CodePlace, source []byte) {
	s := &t.slots[code.Slot]
	s.keys.fetch(s.arena, orderHash(code.Ordinal, source))
}

// PrefetchPaid prefetches the entry for Paid.
func (t *Conflicts) PrefetchPaid(project uint32, number []byte) {
	bucket, _ := PaidPlace(project, number)
	prefetch.Line(&t.paid[bucket])
}

// NameDepth is the number of dependent loads in a name lookup: slot, directory and page.
const NameDepth = 3

// PrefetchName prefetches one of the dependent loads of Owner.
func (t *Customers) PrefetchName(h coupon.Hash, depth int) {
	s := &t.slots[h.Slot()]
	prefetch.Line(&s.arena)

	switch depth {
	case 0:
		prefetch.Line(&s.index)
		prefetch.Line(&s.nameIndex)
	case 1:
		s.index.fetchDirectory(h.Lo)
		s.nameIndex.fetchDirectory(h.Lo)
	default:
		s.index.fetch(s.arena, h.Lo)
		s.nameIndex.fetch(s.arena, h.Lo)
	}
}

// The following methods are for the writer. They prefetch what a redemption uses in all tables.

// PrefetchSlot prepares for PrefetchRedemption.
func (s *Set) PrefetchSlot(slot uint16) {
	prefetch.Line(&s.Codes.slots[slot].rows)
	prefetch.Line(&s.Receipts.slots[slot].keys)
	prefetch.Line(&s.Journal.slots[slot].events)
}

// PrefetchRedemption prefetches a code, its receipt and the end of its slot's events.
func (s *Set) PrefetchRedemption(code journal.CodePlace, key coupon.Hash) {
	s.Codes.At(code.Slot, code.Ordinal).Prefetch()
	s.Receipts.PrefetchKey(code, key)

	events := &s.Journal.slots[code.Slot]
	events.events.rows.fetchEnd(events.arena, eventRowBytes, NameDepth-1)
}

// PrefetchOrder prefetches the entries of a redemption's order.
func (s *Set) PrefetchOrder(code journal.CodePlace, project uint32, number []byte) {
	s.Conflicts.PrefetchPaid(project, number)
	prefetch.Line(&s.Conflicts.newest[OrderBucket(project, number)])
	s.Receipts.PrefetchOrder(code, number)
}

// PrefetchUse prefetches the entries of a redemption's customer.
func (s *Set) PrefetchUse(code journal.CodePlace, customer coupon.ID) {
	uses := &s.Uses.slots[code.Slot]
	uses.index.fetch(uses.arena, useHash(code.Ordinal, codec.PackID(customer)))
	prefetch.Line(&s.Conflicts.newest[CustomerBucket(customer)])
}

// PrefetchFirstUse is PrefetchUse for the next customer of a slot.
func (s *Set) PrefetchFirstUse(code journal.CodePlace, slot uint16) {
	id := s.Journal.NextID(slot, 0)
	s.Customers.namesOf.fetch(s.Customers.common, ownerHash(id))
	s.PrefetchUse(code, id)
}

// PrefetchNewNames prefetches the lookups of new identifiers, and the rows that they will get.
func (s *Set) PrefetchNewNames(names []coupon.Hash) {
	for depth := range NameDepth {
		for _, name := range names {
			s.Customers.PrefetchName(name, depth)

			customers := &s.Customers.slots[name.Slot()]
			customers.rows.fetchEnd(customers.arena, customerRowBytes, depth)
			customers.names.fetchEnd(customers.arena, nameRowBytes, depth)
			s.Journal.slots[name.Slot()].events.rows.fetchEnd(customers.arena, eventRowBytes, depth)
		}
	}
}

// fetchEnd prefetches one of the dependent loads that lead to the end of the last row.
func (r *rows) fetchEnd(a *arena.Arena, rowBytes, depth int) {
	switch {
	case depth == 0:
		prefetch.Line(r)
	case r.n == 0:
	case depth == 1:
		prefetch.Line(&r.chunks[len(r.chunks)-1])
	default:
		prefetch.Line(&r.at(a, r.n-1, rowBytes)[rowBytes-1])
	}
}

// fetch prefetches the home position of h.
func (x *index) fetch(a *arena.Arena, h uint64) {
	if len(x.dir) == 0 {
		return
	}

	s := short(h)
	if p := &x.dir[x.pageOf(s)]; p.cap > 0 {
		prefetch.Line(&a.At(p.ref, x.pageBytes(p.cap))[home(s, p)*x.entryBytes()])
	}
}

func (t *texts) fetch(a *arena.Arena, off uint32) {
	prefetch.Line(&a.At(t.chunks[off/textChunkBytes], textChunkBytes)[off%textChunkBytes])
}

// fetchDirectory prepares for fetch.
func (x *index) fetchDirectory(h uint64) {
	if len(x.dir) > 0 {
		prefetch.Line(&x.dir[x.pageOf(short(h))])
	}
}
