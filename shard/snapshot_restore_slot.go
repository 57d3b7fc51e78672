package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

func (s *Shard) readSlot(r *snapshotReader, slot uint16) {
	if r.u16() != slot {
		r.fail("order of slots")
		return
	}
	codes, uses, customers, events, archived := r.u32(), r.u32(), r.u32(), r.u32(), r.u32()
	var meters, freeMeter, names uint32
	if r.version > 1 {
		meters, freeMeter, names = r.u32(), r.u32(), r.u32()
	}
	if archived > events || uint64(archived) > s.journal.archived || codes > codesPerSlotMax+1 || max(customers, names) > customersPerSlotMax+1 {
		r.fail("size of a slot")
		return
	}
	t := &s.slots[slot]
	t.codeIndex.reserve(t.a, codes)
	s.bloomKeys = s.bloomKeys[:0]
	for i := uint32(0); i < codes && r.err == nil; i++ {
		s.readCode(r, slot)
	}
	s.flushBloomKeys()
	for i := uint32(0); i < uses && r.err == nil; i++ {
		n, row := t.uses.add(t.a, useRowBytes)
		s.grow(useBytes)
		copy(row, r.raw(useRowBytes))
		u := useRow(row)
		t.useIndex.add(t.a, useHash(u.code(), u.customer()), uint64(n))
	}
	r.lastCustomer = 0
	for i := uint32(0); i < customers && r.err == nil; i++ {
		s.readCustomer(r, slot)
	}
	t.archived = archived
	t.events.skip(t.a, uint64(archived), eventRowBytes)
	for i := archived; i < events && r.err == nil; i++ {
		copy(t.events.add(t.a, eventRowBytes), r.raw(eventRowBytes))
	}
	s.readMeters(r, slot, meters, freeMeter)
	s.readNames(r, slot, names)
}

func (s *Shard) readCode(r *snapshotReader, slot uint16) {
	t := &s.slots[slot]
	ordinal, b := t.codes.add(t.a, codeRowBytes)
	row := codeRow(b)
	row.setIssue(r.u32())
	if row.issue() >= s.issues.n {
		r.fail("issue")
		row.setIssue(0)
		return
	}
	row.setVersion(r.u32())
	hash := r.u32()
	text := r.bytes(coupon.CodeBytesMax)
	if len(text) == 0 {
		r.fail("text")
		return
	}
	row.setText(t.text.add(t.a, text))
	s.grow(codeBytes + len(text))
	use := r.u64()
	if use&^(flagDisabled|flagDeleted|flagUsed|flagExtra|flagWithdrawn|useMask) != 0 || use&flagExtra != 0 && use&(useMask|flagUsed) != 0 {
		r.fail("flags of a code")
		return
	}
	if use&flagExtra != 0 {
		use |= uint64(s.readExtra(r, slot))
	}
	if r.err != nil {
		return
	}
	row.setUse(use)
	if extra := s.extraOf(slot, row); extra != nil {
		s.scheduleExpiry(slot, ordinal, 0, nextDueTime(extra.lots(), extra.pendings()))
	}
	r.codes++
	if !row.has(flagExtra) {
		r.lastUse = max(r.lastUse, row.lastUse())
	}
	if hash == noHash {
		return
	}
	if hash >= 1<<hashBits {
		r.fail("hash of a code")
		return
	}
	s.bloomKeys = append(s.bloomKeys, uint64(slot)<<hashBits|uint64(hash))
	t.codeIndex.add(t.a, uint64(hash)<<(64-hashBits), uint64(ordinal))
}

func (s *Shard) readExtra(r *snapshotReader, slot uint16) uint32 {
	marked := r.u32()
	size := marked &^ extraMarks
	if size < extraFixedBytes || size > extraFixedBytes+discountBytesMax+2*coupon.MetadataBytesMax+coupon.NameBytesMax+historyBytesMax+debtBytes+pinRowBytes+pendingsBytesMax+record.LotsBytesMax {
		r.fail("extra")
		return 0
	}
	ref := s.allocBlob(slot, int(size))
	s.grow(int(size))
	s.extraBytes += int64(size)
	b := extraBlock(s.arenaOf(slot).At(ref, int(size)))
	binary.LittleEndian.PutUint32(b, marked)
	copy(b[4:], r.raw(int(size)-4))
	if !b.valid() {
		r.fail("extra")
	}
	return uint32(ref)
}

// balanceMax exceeds any real balance. Pending points can raise one above coupon.AmountMax.
const balanceMax = 1 << 62

// valid validates a block from a snapshot. The issued total can be negative if a historical refund
// was later debited.
func (b extraBlock) valid() bool {
	past, lots, pending := b.history(), b.lots(), b.pendings()
	size := extraFixedBytes + len(past) + len(b.debtField()) + len(b.pin()) + pending.size() + lots.Size()
	for i := range 4 {
		size += int(binary.LittleEndian.Uint16(b[extraLengths+2*i:]))
	}
	balance, issued := b.i64(extraBalance), b.i64(extraIssued)
	if binary.LittleEndian.Uint32(b)&hasLots != 0 && !lots.Valid(balance) || binary.LittleEndian.Uint32(b)&hasPending != 0 && !pending.valid() {
		return false
	}
	if binary.LittleEndian.Uint32(b)&hasPIN != 0 && !b.pin().valid() || !b.validDebt() {
		return false
	}
	return size == b.size() && b.mask()&^(specMaskAll|specHistory) == 0 && (b.mask()&specHistory == 0 || past.valid()) && boundedLimits(b.i64(extraLimit), b.i64(extraPerCustomer), min(max(issued, 0), coupon.AmountMax)) &&
		b.i64(extraUsed) >= 0 && balance >= 0 && max(balance, issued) <= balanceMax && issued >= -balanceMax &&
		codec.UnpackID(uint64(b.i64(extraHolder))).Slot < coupon.Slots
}

func (s *Shard) readCustomer(r *snapshotReader, slot uint16) {
	t := &s.slots[slot]
	ordinal, b := t.customers.add(t.a, customerRowBytes)
	s.grow(customerRowBytes)
	copy(b, r.raw(customerRowBytes))
	row := customerRow(b)
	if uint32(row.seq()) <= r.lastCustomer {
		r.fail("order of customers")
	}
	r.lastCustomer = uint32(row.seq())
	if _, n := row.data(); n > 0 {
		if n > customerBytesMax {
			r.fail("customer")
			return
		}
		ref := s.allocBlob(slot, n)
		s.grow(n)
		s.profileBytes += int64(n)
		copy(s.arenaOf(slot).At(ref, n), r.raw(n))
		row.put32(40, uint32(ref))
	}
	if row.flags()&customerErased == 0 {
		t.customerIndex.add(t.a, row.source().Lo, uint64(ordinal))
	}
}

// readJournal loads the records and rebuilds the receipt and rollback indexes.
func (s *Shard) readJournal(r *snapshotReader) {
	var rec Record
	n := r.u64()
	for seq := s.journal.archived + 1; seq <= n && r.err == nil; seq++ {
		size := r.u32()
		if size < record.HeaderBytes || size > record.BytesMax {
			r.fail("record")
			return
		}
		b := append(make([]byte, 0, size), 0, 0, 0, 0)
		binary.LittleEndian.PutUint32(b, size)
		b = append(b, r.raw(int(size)-4)...)
		if err := DecodeRecord(b, &rec); err != nil {
			r.err = err
			return
		}
		if rec.Seq != seq || !s.validReferences(&rec) {
			r.fail("record offset")
			return
		}
		s.journal.appendEncoded(b)
		s.trackConflicts(&rec)
		s.accountRecord(b, 1)
		s.reindex(&rec)
	}
	if s.journal.chain != r.chain || n < s.journal.archived {
		r.fail("digest of the journal")
	}
	if r.lastUse > n || r.codes != uint64(s.order.n) {
		r.fail("uses or order of codes")
	}
	for _, at := range s.sweepAt {
		if at <= s.journal.archived || at > n+1 {
			r.fail("sweep")
		}
	}
}

// validReferences reports whether the event, code and customer that rec references exist.
func (s *Shard) validReferences(rec *Record) bool {
	t := &s.slots[rec.ID.Slot]
	n := uint32(rec.ID.Seq)
	if n <= t.archived || uint64(n) > t.events.len() || eventSeq(t.events.at(t.a, uint64(n)-1, eventRowBytes)) != rec.Seq || rec.Stamp > stampMax {
		return false
	}
	switch rec.Kind {
	case KindRollback:
		return rec.Ordinal < t.codes.n && rec.Ref.Slot == rec.ID.Slot
	case KindOrderRollback, KindReturn:
		return (rec.Ordinal < t.codes.n || rec.Ordinal == NoCode) && rec.Ref.Slot == rec.ID.Slot
	case KindOrder:
		return (rec.Ordinal < t.codes.n || rec.Ordinal == NoCode) && !slices.ContainsFunc(Children(nil, rec), func(id coupon.ID) bool { return id.Slot >= coupon.Slots })
	case KindRedeem, KindCreate, KindEnable, KindUpdate, KindDelete, KindBalance, KindExpire, KindPending:
		return rec.Ordinal < t.codes.n
	case KindCustomer, KindForget:
		if rec.Flags&RecordCreated == 0 { // the record may be in the slot of another identifier
			t = &s.slots[rec.Customer.Slot]
		}
		return rec.Ordinal < t.customers.n
	case KindImport, KindCampaign, KindClaim, KindSale, KindHappening, KindMessage:
		return true
	case KindPublish:
		return !slices.ContainsFunc(Published(nil, rec), func(p CodePlace) bool { return s.codeRow(p.Slot, p.Ordinal) == nil })
	}
	return false
}

func (s *Shard) reindex(rec *Record) {
	slot := rec.ID.Slot
	switch rec.ReversalKind() {
	case KindRollback:
		s.indexRollback(rec)
	case KindReturn:
		s.indexReversal(rec)
	case KindRedeem:
		row := s.codeRow(slot, rec.Ordinal)
		if !row.has(flagExtra) && row.lastUse() == rec.Seq {
			return // the row points to this receipt
		}
		s.indexOrder(slot, rec)
	case KindCreate:
		if row := s.codeRow(slot, rec.Ordinal); row.has(flagDeleted) || s.campaignEnded(rec.Campaign) {
			s.indexCreation(slot, row)
		}
		return // else it is found by its code
	case KindForget, KindEnable, KindUpdate, KindDelete, KindBalance, KindPending, KindCustomer, KindOrder, KindOrderRollback, KindPublish, KindSale, KindHappening:
	case KindClaim:
		s.indexClaim(slot, s.journal.at(rec.Seq))
		return
	case KindMessage:
		s.indexMessage(slot, s.journal.at(rec.Seq))
		return
	default:
		return // the rest has no receipt
	}
	s.indexReceipt(slot, s.journal.at(rec.Seq))
}
