package tables

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// noHash replaces the index hash of a code whose text was reused.
const noHash = 1<<32 - 1

func (l *CreationLog) writeIssues(w *snapshotWriter) {
	w.immutableRows(l.table.common, &l.issues, issueRowBytes)
}
func (l *CreationLog) writeOrder(w *snapshotWriter) {
	w.immutableRows(l.table.common, &l.order, orderRowBytes)
}

func (t *Codes) readCreationLog(r *snapshotReader) {
	r.immutableRows(t.common, &t.issues, issueRowBytes)
	r.immutableRows(t.common, &t.order, orderRowBytes)

	t.rowBytes += int64(t.issues.n) * issueRowBytes
}

func (t *Codes) captureSlot(slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	s.rows.capture()
	s.extraUndo.open()
	s.hashUndo.open()

	h.codes = s.rows.n
}

func (t *Codes) releaseSlot(slot uint16) {
	s := &t.slots[slot]
	s.rows.undo.close()
	s.extraUndo.close()
	s.hashUndo.close()
}

func (t *Codes) writeSlot(w *snapshotWriter, slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	w.hashes = slices.Grow(w.hashes[:0], int(h.codes))[:h.codes]

	view := t.locks.viewSlot(slot)
	s.originalHashes(w.hashes)
	view.Close()

	w.eachRow(slot, h.codes, func(i uint32) { s.writeCode(w, i, w.hashes[i]) })
}

// originalHashes fills hashes with the 28 bits under which each code of the snapshot is found.
func (s *codeSlot) originalHashes(hashes []uint32) {
	for i := range hashes {
		hashes[i] = noHash
	}

	put := func(hash, ordinal uint64) {
		if ordinal < uint64(len(hashes)) {
			hashes[ordinal] = uint32(hash)
		}
	}

	s.index.entries(s.arena, put)

	for ordinal, hash := range s.hashUndo.saved { // order: each entry has its own place
		put(short(codec.HashAt(hash).Lo), uint64(ordinal))
	}
}

func (s *codeSlot) writeCode(w *snapshotWriter, ordinal, hash uint32) {
	row := (*codeRow)(s.rows.original(s.arena, ordinal, codeRowBytes))

	w.u32(row.issue())
	w.u32(row.version())
	w.u32(hash)
	w.bytes(s.texts.at(s.arena, row.text()))

	if !row.has(flagExtra) {
		w.u64(row.use())
		return
	}

	w.u64(row.use() &^ useMask)
	w.raw(s.extraUndo.original(uint32(row.extra()), s.extraAt(row.extra())))
}

func (t *Codes) readSlot(r *snapshotReader, slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	s.index.reserve(s.arena, h.codes)

	for i := uint32(0); i < h.codes && r.err == nil; i++ {
		t.readCode(r, slot)
	}

	r.codes += uint64(h.codes)
	t.flushFilterKeys()
}

func (t *Codes) readCode(r *snapshotReader, slot uint16) {
	issue, version, hash := r.u32(), r.u32(), r.u32()
	if issue >= t.issues.n {
		r.fail("issue")
		return
	}

	text := r.bytes(coupon.CodeBytesMax)
	if len(text) == 0 {
		r.fail("text")
		return
	}

	code := t.addRow(slot, issue, text)
	code.row.setVersion(version)
	t.readState(r, code)

	switch s := &t.slots[slot]; {
	case r.err != nil, hash == noHash:
	case hash >= 1<<hashBits:
		r.fail("hash of a code")
	default:
		t.filterKeys = append(t.filterKeys, uint64(slot)<<hashBits|uint64(hash))
		s.index.add(s.arena, uint64(hash)<<(64-hashBits), uint64(code.place.Ordinal))
	}
}

// readState reads a code's flags, and its last use or extra block.
func (t *Codes) readState(r *snapshotReader, code Code) {
	const knownBits = flagDisabled | flagDeleted | flagUsed | flagExtra | flagWithdrawn | useMask

	use := r.u64()
	hasExtra := use&flagExtra != 0

	if use&^knownBits != 0 || hasExtra && use&(useMask|flagUsed) != 0 {
		r.fail("flags of a code")
		return
	}

	if !hasExtra {
		code.row.setUse(use)
		r.lastUse = max(r.lastUse, code.row.lastUse())

		return
	}

	if ref, extra := t.readExtra(r, code.slot()); r.err == nil {
		code.row.setUse(use | uint64(ref))
		t.schedule(code.place, 0, nextDueTime(extra.lots(), extra.pendings()))
	}
}

func (t *Codes) readExtra(r *snapshotReader, s *codeSlot) (arena.Ref, extraBlock) {
	marked := r.u32()

	size := int(marked &^ extraMarks)
	if size < extraFixedBytes || size > extraBytesMax {
		r.fail("extra")
		return 0, nil
	}

	ref, extra := t.allocExtra(s, size)
	binary.LittleEndian.PutUint32(extra, marked)
	copy(extra[4:], r.raw(size-4))

	if !extra.hasValidSections() || !extra.hasValidAmounts() {
		r.fail("extra")
	}

	return ref, extra
}

// verify checks the restored codes against the journal and the order of creation.
func (t *Codes) verify(r *snapshotReader) {
	if r.lastUse > t.journal.Last() || r.codes != uint64(t.order.n) {
		r.fail("uses or order of codes")
	}
}

const extraBytesMax = extraFixedBytes + DiscountBytesMax + 2*coupon.MetadataBytesMax + coupon.NameBytesMax +
	historyBytesMax + debtBytes + pinRowBytes + pendingsBytesMax + record.LotsBytesMax

// balanceMax exceeds any real balance. Pending points can raise one above coupon.AmountMax.
const balanceMax = 1 << 62

// hasValidSections validates the variable part of a block from a snapshot.
func (b extraBlock) hasValidSections() bool {
	history, lots, pending := b.history(), b.lots(), b.pendings()
	marks := binary.LittleEndian.Uint32(b)

	size := extraFixedBytes + len(history) + len(b.debtField()) + len(b.pin()) + pending.Size() + lots.Size()
	for i := range 4 {
		size += int(binary.LittleEndian.Uint16(b[extraLengths+2*i:]))
	}

	switch {
	case marks&hasLots != 0 && !lots.Valid(b.i64(extraBalance)),
		marks&hasPending != 0 && !pending.valid(),
		marks&hasPIN != 0 && !b.pin().valid(),
		b.mask()&specHistory != 0 && !history.valid():
		return false
	}

	return size == b.size() && b.validDebt()
}

// hasValidAmounts validates the fixed part of a block from a snapshot. The issued total can be
// negative if a historical refund was later debited.
func (b extraBlock) hasValidAmounts() bool {
	balance, issued := b.i64(extraBalance), b.i64(extraIssued)

	hasKnownFields := b.mask()&^(specMaskAll|specHistory) == 0
	hasValidUses := b.i64(extraUsed) >= 0 && BoundedLimits(b.i64(extraLimit), b.i64(extraPerCustomer), 0)
	hasValidFunds := balance >= 0 && max(balance, issued) <= balanceMax && issued >= -balanceMax

	return hasKnownFields && hasValidUses && hasValidFunds && b.holder().Slot < coupon.Slots
}
