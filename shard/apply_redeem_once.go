package shard

import (
	"bytes"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Deduplication by order (P3). Shops without idempotency keys resend a paid order whenever it
// changes, for weeks. A FlagOrder redemption is therefore indexed by code and order source ID until
// it is rolled back. The shard checks records in memory; the proposer checks the history as of
// Header.Seen. The index is derived from the records.
//
// A single-use code without an extra block points to its last redemption. Other codes have an entry
// in the slot's receipt index.

// orderIndexBytes is the budget cost of one index entry.
const orderIndexBytes = 11

// once reports whether the command is deduplicated by order.
func (h *Header) once() bool { return h.Flags&FlagOrder != 0 && h.Flags&(FlagDerived|FlagOnce) != 0 }

// onceFor is Header.once for one code. A card may pay for an order repeatedly under distinct keys.
func (s *Shard) onceFor(h *Header, slot uint16, ordinal uint32, row codeRow) bool {
	if !h.once() || row == nil {
		return false
	}
	if h.Flags&FlagDerived != 0 || h.Kind == KindPast {
		return true
	}
	s.view(slot, ordinal, row, &s.codeView)
	return !s.codeView.IsGift
}

func orderHash(ordinal uint32, source []byte) uint64 {
	return xxhash.Sum64(source) ^ codec.SeqHash(uint64(ordinal)|1<<40)
}

// redeemedFor returns the code's active redemption for an order, or nil, and decodes it into rec.
// If past is set, rolled-back historical redemptions also match, so that they are not imported
// twice.
func (s *Shard) redeemedFor(slot uint16, ordinal uint32, row codeRow, source []byte, past bool, rec *Record) record.Encoded {
	isActive := func(f record.Encoded) bool {
		if f == nil || f.Kind() != KindRedeem || DecodeRecord(f, rec) != nil || rec.Ordinal != ordinal || !bytes.Equal(rec.OrderNumber(), source) {
			return false
		}
		rollback := s.newestReversal(KindRollback, rec.ID)
		return rollback == nil || rollback.Flags()&RecordEnd == 0 || past && rec.IsPast()
	}
	if len(source) == 0 {
		return nil
	}
	if !row.has(flagExtra) {
		if f := s.journal.read(row.lastUse()); row.has(flagUsed) && isActive(f) {
			return f
		}
		return nil
	}
	oldest := uint64(0) // keeps the result independent of index order
	s.slots[slot].receipts.find(s.arenaOf(slot), orderHash(ordinal, source), func(seq uint64) bool {
		if (oldest == 0 || seq < oldest) && isActive(s.journal.read(seq)) {
			oldest = seq
		}
		return false
	})
	f := s.journal.read(oldest)
	if f == nil || !isActive(f) {
		return nil
	}
	return f
}

// dedupeByOrder deduplicates by order and reports whether r is final: a replay, KeyConflict for a
// different request, or LookAgain if the proposer may have missed archived records.
func (s *Shard) dedupeByOrder(h *Header, slot uint16, ordinal uint32, details []byte, amount int64, r *Reply) bool {
	row := s.codeRow(slot, ordinal)
	if !s.onceFor(h, slot, ordinal, row) {
		return false
	}
	var rec Record
	f := s.redeemedFor(slot, ordinal, row, DetailOf(details, TagOrderSource), h.Kind == KindPast, &rec)
	switch {
	case f == nil && h.Seen >= s.journal.archived:
		return false
	case f == nil:
		r.Outcome = coupon.LookAgain
		return true
	case !rec.SameOrder(h.FingerprintVersion, h.Fingerprint, amount):
		r.Outcome = coupon.KeyConflict
		return true
	case rec.Flags&RecordChild != 0: // reply with the parent
		if f = s.event(rec.Ref); f == nil || DecodeRecord(f, &rec) != nil {
			r.Outcome = coupon.LookAgain // archived; the proposer must read it
			return true
		}
	}
	r.replay(&rec)
	return true
}

// indexOrder indexes a redemption by its order. The stripe must be held.
func (s *Shard) indexOrder(slot uint16, rec *Record) {
	if source := rec.OrderNumber(); len(source) > 0 && s.codeRow(slot, rec.Ordinal).has(flagExtra) {
		s.slots[slot].receipts.add(s.arenaOf(slot), orderHash(rec.Ordinal, source), rec.Seq)
		s.grow(orderIndexCost(rec))
	}
}

// indexEncodedOrder is indexOrder for an encoded record.
func (s *Shard) indexEncodedOrder(slot uint16, f record.Encoded) {
	var rec Record
	if DecodeRecord(f, &rec) == nil {
		s.indexOrder(slot, &rec)
	}
}

// unindexOrder undoes indexOrder. The stripe must be held.
func (s *Shard) unindexOrder(f record.Encoded) {
	if f.Kind() != KindRedeem || f.Flags()&(RecordOrder|RecordDerived) == 0 {
		return
	}
	var rec Record
	if DecodeRecord(f, &rec) != nil {
		return
	}
	source := rec.OrderNumber()
	if len(source) > 0 && s.codeRow(rec.ID.Slot, rec.Ordinal).has(flagExtra) && s.slots[rec.ID.Slot].receipts.remove(s.arenaOf(rec.ID.Slot), orderHash(rec.Ordinal, source), rec.Seq) {
		s.grow(-orderIndexCost(&rec))
	}
}

// orderIndexCost returns the budget cost of r's order index entry. It is 0 for commands that predate
// FlagOrder, which must replay unchanged (S1).
func orderIndexCost(r *Record) int {
	if r.Flags&RecordOrder == 0 {
		return 0
	}
	return orderIndexBytes
}
