package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
	"github.com/scrip-engine/scrip/internal/prefetch"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Each code in a batch misses the CPU cache on its slot, index page, row and text. Prefetching each
// level for the whole batch overlaps the misses. It never affects results.

// prefetchMax is the batch size, chosen to fill about half of an L1 cache.
const prefetchMax = 32

// PrefetchIndex prefetches the slot and index page for a later Look.
func (s *Shard) PrefetchIndex(h coupon.Hash) {
	prefetch.Line(&s.slots[h.Slot()].text)
	p := s.rlock(h.Slot())
	s.slots[h.Slot()].codeIndex.fetch(s.arenaOf(h.Slot()), h.Lo)
	p.mu.RUnlock()
}

// Prefetch prefetches the rows and texts of codes.
func (s *Shard) Prefetch(hashes []coupon.Hash) {
	for len(hashes) > 0 {
		n := min(len(hashes), prefetchMax)
		s.prefetchLookups(hashes[:n])
		hashes = hashes[n:]
	}
}

func (s *Shard) prefetchLookups(hashes []coupon.Hash) {
	var ordinals [prefetchMax]uint32
	for i, h := range hashes {
		p := s.rlock(h.Slot())
		// Nearly always the only code with these 28 bits.
		v, _ := s.slots[h.Slot()].codeIndex.find(s.arenaOf(h.Slot()), h.Lo, func(uint64) bool { return true })
		if row := s.codeRow(h.Slot(), uint32(v)); row != nil {
			ordinals[i] = uint32(v)
			prefetch.Line(&row[0])
		}
		p.mu.RUnlock()
	}
	for i, h := range hashes {
		p := s.rlock(h.Slot())
		if row := s.codeRow(h.Slot(), ordinals[i]); row != nil {
			s.slots[h.Slot()].text.fetch(s.arenaOf(h.Slot()), row.text())
		}
		p.mu.RUnlock()
	}
}

type codePlace struct {
	slot    uint16
	ordinal uint32
}

// prefetchTexts fetches the texts of codes that exist.
func (s *Shard) prefetchTexts(codes []codePlace) {
	for _, c := range codes {
		prefetch.Line(&s.slots[c.slot].codes)
		prefetch.Line(&s.slots[c.slot].text)
	}
	for _, c := range codes {
		p := s.rlock(c.slot)
		prefetch.Line(&s.codeRow(c.slot, c.ordinal)[0])
		p.mu.RUnlock()
	}
	for _, c := range codes {
		p := s.rlock(c.slot)
		s.slots[c.slot].text.fetch(s.arenaOf(c.slot), s.codeRow(c.slot, c.ordinal).text())
		p.mu.RUnlock()
	}
}

// prefetchCommands prefetches the rows that the redemptions in cmds will use.
func (s *Shard) prefetchCommands(cmds [][]byte) {
	for _, cmd := range cmds {
		if slot, _, ok := placeOfRedeem(cmd); ok {
			t := &s.slots[slot]
			prefetch.Line(&t.codes)
			prefetch.Line(&t.receipts)
		}
	}
	for _, cmd := range cmds {
		slot, ordinal, ok := placeOfRedeem(cmd)
		if !ok {
			continue
		}
		if row := s.codeRow(slot, ordinal); row != nil {
			prefetch.Line(&row[0])
		}
		t := &s.slots[slot]
		t.receipts.fetch(t.a, record.ReceiptHash(codec.HashAt(cmd[headerKeyAt:]), uint64(ordinal)))
		if t.events.rows.n > 0 {
			prefetch.Line(&t.events.rows.at(t.a, t.events.rows.n-1, eventRowBytes)[0])
		}
	}
	s.prefetchCheckouts(cmds)
}

// prefetchCheckouts prepares for the orders and customers of redemptions. Each name of a new customer
// is looked up in a different slot, which then gets a row.
func (s *Shard) prefetchCheckouts(cmds [][]byte) {
	var buf [2 * prefetchMax]coupon.Hash
	names := buf[:0]
	type creation struct {
		code codePlace
		slot uint16 // of the customer
	}
	created := make([]creation, 0, prefetchMax)
	for _, cmd := range cmds {
		slot, ordinal, ok := placeOfRedeem(cmd)
		if !ok {
			continue
		}
		r, q := &s.redeemBody, &s.customerBody
		creates, err := readRedeem(cmd[HeaderBytes:], r, q, false)
		if err != nil {
			continue // apply reports it
		}
		if number := DetailOf(r.Details, TagOrderSource); number != nil {
			s.PrefetchOrder(r.Project, number)
			prefetch.Line(&s.newest[orderBucket(r.Project, number)])
			s.slots[slot].receipts.fetch(s.slots[slot].a, orderHash(ordinal, number))
		}
		if !creates {
			s.prefetchUse(codePlace{slot, ordinal}, r.Customer)
			continue
		}
		created = append(created, creation{codePlace{slot, ordinal}, q.Source.Slot()})
		names = append(names, q.Source)
		if len(q.Names) > 0 {
			names = append(names, q.Names[0].Hash)
		}
	}
	for depth := range nameDepth {
		for _, h := range names {
			t := &s.slots[h.Slot()]
			t.fetchName(h, depth)
			t.customers.fetchEnd(t.a, customerRowBytes, depth)
			t.names.fetchEnd(t.a, nameRowBytes, depth)
			t.events.rows.fetchEnd(t.a, eventRowBytes, depth)
		}
	}
	for _, c := range created {
		id := s.nextID(c.slot, uint32(s.slots[c.slot].events.len())+1)
		s.namesOf.fetch(s.common, codec.SeqHash(codec.PackID(id)))
		s.prefetchUse(c.code, id)
	}
}

func (s *Shard) prefetchUse(code codePlace, customer coupon.ID) {
	t := &s.slots[code.slot]
	t.useIndex.fetch(t.a, useHash(code.ordinal, codec.PackID(customer)))
	prefetch.Line(&s.newest[customerBucket(customer)])
}

// PrefetchOrder loads the entry that Paid will read into the CPU cache.
func (s *Shard) PrefetchOrder(project uint32, number []byte) {
	at, _ := paidPlace(project, number)
	prefetch.Line(&s.paid.Load()[at])
}

// PrefetchNames loads the index entries that Named will read into the CPU cache.
func (s *Shard) PrefetchNames(names []Name) {
	for depth := range nameDepth {
		for _, n := range names {
			p := s.rlock(n.Hash.Slot())
			s.slots[n.Hash.Slot()].fetchName(n.Hash, depth)
			p.mu.RUnlock()
		}
	}
}

// nameDepth is the number of dependent loads in a name lookup: slot, directory and page.
const nameDepth = 3

func (t *slot) fetchName(h coupon.Hash, depth int) {
	prefetch.Line(&t.a)
	for _, x := range [...]*index{&t.customerIndex, &t.nameIndex} {
		switch {
		case depth == 0:
			prefetch.Line(x)
		case depth == 1 && len(x.dir) > 0:
			prefetch.Line(&x.dir[x.pageOf(short(h.Lo))])
		default:
			x.fetch(t.a, h.Lo)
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

// prefetchImport prefetches the memory that importOne will write.
func (s *Shard) prefetchImport(codes []NewCode) {
	for i := range codes {
		t := &s.slots[codes[i].Hash.Slot()]
		prefetch.Line(&t.codes)
		prefetch.Line(&t.text)
	}
	for i := range codes {
		h := codes[i].Hash
		t := &s.slots[h.Slot()]
		t.codeIndex.fetch(t.a, h.Lo)
		if n := t.codes.n; n%rowsPerChunk != 0 {
			prefetch.Line(&t.codes.at(t.a, n-1, codeRowBytes)[0])
		}
		if n := t.text.n; n%textChunkBytes != 0 {
			t.text.fetch(t.a, n)
		}
	}
}

// placeOfRedeem extracts the code's location from a Redeem without decoding it.
func placeOfRedeem(cmd []byte) (slot uint16, ordinal uint32, ok bool) {
	if len(cmd) < HeaderBytes+5 || layoutOf(cmd) != CommandVersion || Kind(binary.LittleEndian.Uint16(cmd[2:])) != KindRedeem {
		return 0, 0, false
	}
	slot = binary.LittleEndian.Uint16(cmd[6:])
	return slot, binary.LittleEndian.Uint32(cmd[HeaderBytes+1:]), slot < coupon.Slots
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
