package tables

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// noHash replaces the index hash of a code whose text was reused.
const noHash = retired.NoHash

func (t *Codes) captureSlot(slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	s.rows.capture()
	s.extraUndo.open()
	s.hashUndo.open()

	h.codes, h.retired, h.generations = s.rows.n, t.ChainHead(slot), s.generations
}

func (t *Codes) releaseSlot(slot uint16) {
	s := &t.slots[slot]
	s.rows.undo.close()
	s.extraUndo.close()
	s.hashUndo.close()
	s.moved = nil
}

// saveRetired must precede the removal of a code with an index hash.
func (s *codeSlot) saveRetired(ordinal, hash uint32) {
	if _, hasMoved := s.moved[ordinal]; hasMoved || !s.rows.isCaptured(ordinal) {
		return
	}

	if original := s.hashUndo.saved[ordinal]; original != nil {
		hash = ShortHash(codec.HashAt(original))
	}

	var w snapshotWriter
	s.writeCode(&w, ordinal, hash)
	s.noteMoved(ordinal, w.b)
}

// saveRevived must precede the revival of a code.
func (s *codeSlot) saveRevived(ordinal uint32) {
	if _, hasMoved := s.moved[ordinal]; !hasMoved && s.rows.isCaptured(ordinal) {
		s.noteMoved(ordinal, nil)
	}
}

func (s *codeSlot) noteMoved(ordinal uint32, original []byte) {
	if s.moved == nil {
		s.moved = map[uint32][]byte{}
	}

	s.moved[ordinal] = original
}

func (t *Codes) writeSlot(w *snapshotWriter, slot uint16, h *slotHeader) {
	s := &t.slots[slot]
	w.hashes = slices.Grow(w.hashes[:0], int(h.codes))[:h.codes]

	view := t.locks.viewSlot(slot)
	w.ordinals = s.appendOriginalOrdinals(w.ordinals[:0], h.codes)
	s.originalHashes(w.hashes, w.ordinals)
	view.Close()

	if w.hasRetired() {
		w.link(h.retired)
		h.generations.write(w)
		w.u32(uint32(len(w.ordinals)))
	}

	next := uint32(0)

	w.eachRow(slot, uint32(len(w.ordinals)), func(i uint32) {
		ordinal := w.ordinals[i]
		if w.hasRetired() {
			w.varint(int64(ordinal - next))
			next = ordinal + 1
		}

		if original := s.moved[ordinal]; original != nil {
			w.raw(original)
		} else {
			s.writeCode(w, ordinal, w.hashes[ordinal])
		}
	})
}

// appendOriginalOrdinals appends the ordinals that are resident in the snapshot, in order.
func (s *codeSlot) appendOriginalOrdinals(dst []uint32, issued uint32) []uint32 {
	for ordinal := range s.rows.resident(0, issued) {
		if _, hasMoved := s.moved[ordinal]; !hasMoved {
			dst = append(dst, ordinal)
		}
	}

	for ordinal, original := range s.moved { // order: sorted below
		if original != nil {
			dst = append(dst, ordinal)
		}
	}

	if len(s.moved) > 0 {
		slices.Sort(dst)
	}

	return dst
}

// originalHashes stores, by ordinal, the 28 bits under which each code of the snapshot is found. Those
// of the codes that have moved are undefined.
func (s *codeSlot) originalHashes(hashes, ordinals []uint32) {
	for _, ordinal := range ordinals {
		hashes[ordinal] = noHash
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

// writeCode writes a resident code as the snapshot has it.
func (s *codeSlot) writeCode(w *snapshotWriter, ordinal, hash uint32) {
	current := s.rows.at(s.arena, ordinal)
	row := (*codeRow)(s.rows.undo.original(ordinal, current[:]))

	w.u32(row.issue())
	w.u32(row.version())
	w.u32(hash)
	w.bytes(s.texts.at(s.arena, current.text())) // it may have moved

	if !row.has(flagExtra) {
		w.u64(row.use())
		return
	}

	w.u64(row.use() &^ useMask)
	w.raw(s.extraUndo.original(uint32(row.extra()), s.extraAt(row.extra())))
}

func (t *Codes) readSlot(r *snapshotReader, slot uint16, h *slotHeader) {
	s, resident := &t.slots[slot], h.codes

	if r.hasRetired() && !h.isEmpty() {
		t.setChainHead(slot, r.link())
		s.generations.read(r)
		resident = r.u32()
	}

	if resident > h.codes || resident < h.codes && t.ChainSeq(slot) == 0 {
		r.fail("retired codes")
		return
	}

	s.index.reserve(s.arena, resident)

	for i := uint32(0); i < resident && r.err == nil; i++ {
		if r.hasRetired() {
			s.readGap(r, h.codes)
		}

		t.readCode(r, slot)
	}

	s.rows.skipTo(s.arena, h.codes)
	t.retirement.codes.Add(int64(h.codes - resident))

	r.codes += uint64(h.codes)
	t.flushFilterKeys()
}

// readGap reads the number of retired ordinals before the next code.
func (s *codeSlot) readGap(r *snapshotReader, issued uint32) {
	gap := r.varint()
	if gap < 0 || gap >= int64(issued-s.rows.n) {
		r.fail("ordinal of a code")
		return
	}

	s.rows.skipTo(s.arena, s.rows.n+uint32(gap))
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

	s := &t.slots[slot]
	ordinal, row := s.rows.add(s.arena)

	if !r.hasRetired() {
		s.generations.note(ordinal, t.issueAt(issue).generation())
	}

	code := t.fillRow(journal.CodePlace{Slot: slot, Ordinal: ordinal}, row, issue, text)
	code.row.setVersion(version)
	t.readState(r, code)

	if hash != noHash && hash >= 1<<hashBits {
		r.fail("hash of a code")
	}

	if r.err == nil {
		t.indexCode(code.place, hash)
	}
}

// readState reads a code's flags, and its last use or extra block.
func (t *Codes) readState(r *snapshotReader, code Code) {
	use := r.u64()
	hasExtra := use&flagExtra != 0

	if use&^(knownFlags|useMask) != 0 || hasExtra && use&(useMask|flagUsed) != 0 {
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

	if r.hasRetired() != (t.LastRetirement() != 0) || !t.hasValidChains() {
		r.fail("chains of retired codes")
	}
}

// hasValidChains reports whether the unarchived part of each chain consists of its own batches.
func (t *Codes) hasValidChains() bool {
	for chain := range uint16(retired.Chains) {
		for seq := t.ChainSeq(chain); seq > t.journal.Archived(); {
			batch, ok := BatchOf(t.journal.Get(seq))
			if !ok || batch.Chain != chain || batch.Previous.Seq >= seq {
				return false
			}

			seq = batch.Previous.Seq
		}
	}

	return true
}

const extraBytesMax = extraFixedBytes + DiscountBytesMax + 2*coupon.MetadataBytesMax + coupon.NameBytesMax +
	historyBytesMax + debtBytes + pinRowBytes + pendingsBytesMax + journal.LotsBytesMax

// balanceMax exceeds any real balance. Pending points can raise one above money.AmountMax.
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
