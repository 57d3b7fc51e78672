package shard

import (
	"encoding/binary"
	"io"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// Snapshots are canonical: replicas at the same index write the same bytes. The format is
// little-endian:
//
//	"SHRD" u16 version | meta | issues | order | erasures | merges | 4,096 slots in order | reservations | cancelled | journal
//
// A slot is {slot u16, row counts u32 ×4, archived events u32, meters u32, first free meter u32,
// names u32, rows}. A code includes its text, extra block and 28 hash bits (none if its text was
// reused). Archived events and records are omitted. Indexes, receipts, rollbacks and reservation
// totals are rebuilt on load. Version 1 lacks meters, reservations, merges and names; version 2
// lacks cancelled orders.
const (
	snapshotMagic   = "SHRD"
	snapshotVersion = 3
	// snapshotVersionEarly adds earlyArchive. It is written only after early archiving, so that older
	// nodes can load snapshots until the upgrade is finalized.
	snapshotVersionEarly = 4
	// snapshotVersionSoft adds softFences, and is likewise written only if there are any.
	snapshotVersionSoft = 5
	// sliceRows is the number of rows copied per lock acquisition: tens of microseconds, well under
	// the 5 ms that a snapshot may stall Apply.
	sliceRows  = 512
	noHash     = 1<<32 - 1
	flushBytes = 256 << 10
)

type snapshotWriter struct {
	w      io.Writer
	b      []byte
	n      int64
	err    error
	slice  uint32 // rows under one lock
	hashes []uint32
	// between is a test hook that runs while no lock is held.
	between func()
}

func (w *snapshotWriter) u8(v byte)      { w.b = append(w.b, v) }
func (w *snapshotWriter) u16(v uint16)   { w.b = binary.LittleEndian.AppendUint16(w.b, v) }
func (w *snapshotWriter) u32(v uint32)   { w.b = binary.LittleEndian.AppendUint32(w.b, v) }
func (w *snapshotWriter) u64(v uint64)   { w.b = binary.LittleEndian.AppendUint64(w.b, v) }
func (w *snapshotWriter) i64(v int64)    { w.u64(uint64(v)) }
func (w *snapshotWriter) raw(b []byte)   { w.b = append(w.b, b...) }
func (w *snapshotWriter) bytes(b []byte) { w.b = codec.AppendBytes(w.b, b) }

// flush writes the buffer if it is full or all is set. No lock may be held.
func (w *snapshotWriter) flush(all bool) {
	if w.between != nil {
		w.between()
	}
	if w.err != nil || len(w.b) == 0 || !all && len(w.b) < flushBytes {
		return
	}
	n, err := w.w.Write(w.b)
	w.n += int64(n)
	w.err = err
	w.b = w.b[:0]
}

// WriteTo writes the snapshot. It may be called once, on any goroutine, and holds no lock during
// I/O. Errors come only from out.
func (snap *Snapshot) WriteTo(out io.Writer) (int64, error) {
	w := &snapshotWriter{w: out, slice: sliceRows}
	snap.write(w)
	return w.n, w.err
}

// version returns the oldest version that can hold the state.
func (snap *Snapshot) version() uint16 {
	switch {
	case len(snap.softFences) > 0:
		return snapshotVersionSoft
	case snap.earlySeq != 0:
		return snapshotVersionEarly
	}

	return snapshotVersion
}

func (snap *Snapshot) write(w *snapshotWriter) {
	version := snap.version()

	w.raw([]byte(snapshotMagic))
	w.u16(version)
	snap.writeMeta(w)

	if version >= snapshotVersionEarly {
		w.u64(snap.earlySeq)
		w.i64(snap.earlyUntil)
	}
	if version >= snapshotVersionSoft {
		snap.softFences.write(w)
	}

	snap.writeShared(w, &snap.issues, issueRowBytes)
	snap.writeShared(w, &snap.order, orderRowBytes)
	snap.writeShared(w, &snap.forgotten, erasureRowBytes)
	snap.writeShared(w, &snap.merges, mergeRowBytes)
	for slot := range coupon.Slots {
		snap.writeSlot(w, uint16(slot))
	}
	snap.writeReservations(w)
	snap.writeCancelled(w)
	snap.writeJournal(w)
	w.flush(true)
}

func (snap *Snapshot) writeMeta(w *snapshotWriter) {
	s := snap.s
	w.u16(s.cfg.First)
	w.u16(s.cfg.Last)
	w.u32(s.cfg.Epoch)
	w.i64(snap.now)
	w.u64(snap.sweepAt[0])
	w.u64(snap.sweepAt[1])
	w.u64(snap.archived)
	w.u64(snap.archivedChain)
	w.u64(snap.chain)
	w.i64(snap.budget)
	w.u16(snap.generation)
	w.u16(snap.hand.slot)
	w.u32(snap.hand.row)
	w.u32(uint32(len(snap.fences)))
	for _, v := range snap.fences {
		w.u64(v)
	}
	w.u32(uint32(len(snap.jobs)))
	for _, j := range snap.jobs {
		w.u64(j.id)
		w.u32(j.chunk)
		w.u64(j.created)
		w.u64(j.failed)
		w.u64(j.last)
	}
	w.u32(uint32(len(snap.campaigns)))
	for i := 0; i < len(snap.campaigns); i += int(w.slice) {
		s.meta.RLock()
		for _, c := range snap.campaigns[i:min(i+int(w.slice), len(snap.campaigns))] {
			snap.writeCampaign(w, c)
		}
		s.meta.RUnlock()
		w.flush(false)
	}
}

func (snap *Snapshot) writeCampaign(w *snapshotWriter, c *campaignState) {
	w.u8(codec.BoolByte(c != nil))
	if c == nil {
		return
	}
	at := *c
	if old, ok := snap.campaignUndo[c.Ordinal]; ok {
		at = old
	}
	referral := at.Referral
	at.Referral = false // encoded after the counters
	w.b = AppendCampaign(w.b, &at.Campaign)
	w.u64(at.fence)
	w.i64(at.endedAt)
	for _, v := range at.Counters.list() {
		w.i64(*v)
	}
	w.i64(int64(codec.BoolByte(referral)) | int64(at.countedFrom)<<1)
}

// list names the counters in the order of the snapshot.
func (c *Counters) list() [9]*int64 {
	return [9]*int64{&c.codes, &c.redeemed, &c.rolledBack, &c.applied, &c.appliedBack,
		&c.credits, &c.creditsBack, &c.creditsIn, &c.creditsOut}
}

// writeShared writes an append-only shard-wide table. It needs no lock, and taking meta would stall
// redemptions.
func (snap *Snapshot) writeShared(w *snapshotWriter, t *rows, size int) {
	w.u32(t.n)
	for i := uint32(0); i < t.n; i += rowsPerChunk {
		n := min(rowsPerChunk, t.n-i)
		w.raw(snap.s.common.At(t.chunks[i/rowsPerChunk], int(n)*size))
		w.flush(false)
	}
}

func (snap *Snapshot) writeSlot(w *snapshotWriter, slot uint16) {
	l := &snap.lens[slot]
	w.u16(slot)
	w.u32(l.codes)
	w.u32(l.uses)
	w.u32(l.customers)
	w.u32(l.events)
	w.u32(l.archived)
	w.u32(l.meters)
	w.u32(l.freeMeter)
	w.u32(l.names)
	if l.codes|l.uses|l.customers|l.events|l.meters|l.names == 0 {
		snap.slotDone(slot)
		return
	}
	hashes := snap.codeHashes(slot, w.hashes[:0])
	w.hashes = hashes
	snap.slices(w, slot, l.codes, func(i uint32) { snap.writeCode(w, slot, i, hashes[i]) })
	t := &snap.s.slots[slot]
	snap.slices(w, slot, l.uses, func(i uint32) {
		w.raw(snap.row(tableUses, slot, i, t.uses.at(t.a, i, useRowBytes)))
	})
	snap.slices(w, slot, l.customers, func(i uint32) { snap.writeCustomer(w, slot, i) })
	snap.slices(w, slot, l.events-l.archived, func(i uint32) {
		w.raw(t.events.at(t.a, uint64(l.archived+i), eventRowBytes))
	})
	snap.slices(w, slot, l.meters, func(i uint32) {
		w.raw(snap.row(tableMeters, slot, i, t.meters.at(t.a, i, meterRowBytes)))
	})
	snap.slices(w, slot, l.names, func(i uint32) {
		w.raw(snap.row(tableNames, slot, i, t.names.at(t.a, i, nameRowBytes)))
	})
	snap.slotDone(slot)
}

// slices calls row for each i < n under the slot's stripe, a slice at a time.
func (snap *Snapshot) slices(w *snapshotWriter, slot uint16, n uint32, row func(i uint32)) {
	for i := uint32(0); i < n; {
		p := snap.s.rlock(slot)
		for end := min(i+w.slice, n); i < end; i++ {
			row(i)
		}
		p.mu.RUnlock()
		w.flush(false)
	}
}

// slotDone ends copy-on-write for a slot.
func (snap *Snapshot) slotDone(slot uint16) {
	p := snap.s.lock(slot)
	defer p.mu.Unlock()
	snap.lens[slot].done = true
	for k := range p.undo { // order: deletions only
		if k.slot == slot {
			delete(p.undo, k)
		}
	}
}

// row returns a row as it was at the moment of the snapshot.
func (snap *Snapshot) row(t table, slot uint16, i uint32, now []byte) []byte {
	if old, ok := snap.s.stripes[slot%stripesCount].undo[undoKey{t, slot, i}]; ok {
		return old
	}
	return now
}

// codeHashes appends to hashes, from the index, the 28 bits under which each code is found.
func (snap *Snapshot) codeHashes(slot uint16, hashes []uint32) []uint32 {
	for range snap.lens[slot].codes {
		hashes = append(hashes, noHash)
	}
	p := snap.s.rlock(slot)
	defer p.mu.RUnlock()
	x := &snap.s.slots[slot].codeIndex
	put := func(ordinal uint64, h uint32) {
		if ordinal < uint64(len(hashes)) {
			hashes[ordinal] = h
		}
	}
	for i := range x.dir {
		x.each(snap.s.arenaOf(slot), &x.dir[i], func(e uint64) {
			put(e&narrowMask-1, uint32(e>>x.valueBits()))
		})
	}
	for k, b := range p.undo { // order: each entry has its own place
		if k.slot == slot && k.table == tableHashes {
			put(uint64(k.row), uint32(short(codec.HashAt(b).Lo)))
		}
	}
	return hashes
}

const narrowMask = 1<<20 - 1

func (snap *Snapshot) writeCode(w *snapshotWriter, slot uint16, i uint32, hash uint32) {
	s := snap.s
	t := &s.slots[slot]
	row := codeRow(snap.row(tableCodes, slot, i, t.codes.at(t.a, i, codeRowBytes)))
	w.u32(row.issue())
	w.u32(row.version())
	w.u32(hash)
	w.bytes(t.text.at(t.a, row.text()))
	if !row.has(flagExtra) {
		w.u64(row.use())
		return
	}
	w.u64(row.use() &^ useMask)
	live := s.extraOf(slot, row)
	extra := extraBlock(snap.row(tableExtras, slot, uint32(row.extra()), live))
	w.raw(extra)
}

func (snap *Snapshot) writeCustomer(w *snapshotWriter, slot uint16, i uint32) {
	s := snap.s
	row := customerRow(snap.row(tableCustomers, slot, i, s.slots[slot].customers.at(s.arenaOf(slot), i, customerRowBytes)))
	ref, n := row.data()
	at := len(w.b)
	w.raw(row)
	customerRow(w.b[at:]).put32(40, 0) // arena addresses are node-local
	if n > 0 {
		w.raw(s.arenaOf(slot).At(ref, n))
	}
}

func (snap *Snapshot) writeJournal(w *snapshotWriter) {
	w.u64(snap.journalLast)
	for seq := snap.archived + 1; seq <= snap.journalLast; seq++ {
		w.raw(snap.s.journal.readForSnapshot(seq))
		w.flush(false)
	}
}
