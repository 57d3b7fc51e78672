package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// The journal record of a change is its idempotency receipt (P3). A single-use code without an
// extra block points to it from its row; all others use the slot's receipt index. Receipts expire
// by replicated time, whether or not they are still indexed.
//
// A multi-code order is indexed by the text of its first requested code, which may be created or
// deleted between retries. If that code exists, it gets a second entry, so that the key cannot also
// redeem it alone.

// receiptLive reports whether the record's key is unexpired at now.
func receiptLive(now int64, f record.Encoded) bool {
	memory := int64(coupon.KeyMemoryMillis)
	if f.Flags()&RecordMinted != 0 {
		memory = coupon.MintedKeyMillis
	}
	return now < f.Stamp()+memory
}

// isReceiptFor reports whether f is the live receipt for (kind, key). A full rollback releases a derived
// key.
func (s *Shard) isReceiptFor(now int64, f record.Encoded, kind Kind, key coupon.Hash) bool {
	if record.KeyKind(f.Kind()) != record.KeyKind(kind) || f.Key() != key || !receiptLive(now, f) {
		return false
	}
	if f.Flags()&RecordDerived == 0 {
		return true
	}
	rollback := s.newestReversal(KindRollback, f.ID())
	return rollback == nil || rollback.Flags()&RecordEnd == 0
}

// receiptOfCode finds the receipt for (kind, code, key), or nil.
func (s *Shard) receiptOfCode(now int64, kind Kind, slot uint16, ordinal uint32, row codeRow, key coupon.Hash) record.Encoded {
	if key.IsZero() {
		return nil
	}
	if kind == KindRedeem && !row.has(flagExtra) {
		if seq := row.lastUse(); seq != 0 {
			if f := s.journal.read(seq); f != nil && s.isReceiptFor(now, f, kind, key) {
				return f
			}
		}
	}
	return s.receipt(now, kind, slot, uint64(ordinal), key)
}

// receipt finds the receipt for (kind, anchor, key) in a slot, or nil.
func (s *Shard) receipt(now int64, kind Kind, slot uint16, anchor uint64, key coupon.Hash) record.Encoded {
	if key.IsZero() {
		return nil
	}
	var found record.Encoded
	s.slots[slot].receipts.find(s.arenaOf(slot), record.ReceiptHash(key, anchor), func(seq uint64) bool {
		f := s.journal.read(seq)
		if !s.isReceiptFor(now, f, kind, key) || !f.AnchoredAt(anchor) {
			return false
		}
		found = f
		return true
	})
	return found
}

// receiptOfOrder returns the receipt for the key under the order's name or first code, or nil.
func (s *Shard) receiptOfOrder(h *Header, o *Order) record.Encoded {
	if o.Name != 0 {
		if f := s.receipt(s.now, KindOrder, h.Slot, o.Name, h.Key); f != nil {
			return f
		}
	}
	if row := s.codeRow(h.Slot, o.Anchor); row != nil {
		return s.receiptOfCode(s.now, KindRedeem, h.Slot, o.Anchor, row, h.Key)
	}
	return nil
}

// OrderReceipt reads the receipt of a multi-code order by Order.Name and reports whether it exists.
func (s *Shard) OrderReceipt(slot uint16, name uint64, key coupon.Hash, rec *Record) bool {
	p := s.rlock(slot)
	defer p.mu.RUnlock()
	return s.receipt(s.time.Load(), KindOrder, slot, name, key).CopyTo(rec)
}

// replayReceipt makes a retry idempotent: it replies with the stored receipt, or with KeyConflict if
// the request differs.
func (s *Shard) replayReceipt(f record.Encoded, h *Header, r *Reply) error {
	v, fp := f.Fingerprint()
	if v == h.FingerprintVersion && fp != h.Fingerprint {
		r.Outcome = coupon.KeyConflict
		return nil
	}
	var rec Record
	if err := DecodeRecord(f, &rec); err != nil {
		return err
	}
	r.replay(&rec)
	return nil
}

// indexReceipt indexes f if it is a live receipt, so a key has at most one. The stripe must be held.
func (s *Shard) indexReceipt(slot uint16, f record.Encoded) {
	key := f.Key()
	if key.IsZero() || !s.isReceiptFor(s.now, f, f.Kind(), key) {
		return
	}
	t, anchor := &s.slots[slot], f.Anchor()
	if name := f.Named(); name != 0 {
		t.receipts.add(t.a, record.ReceiptHash(key, name), f.Seq())
		if anchor == uint64(NoCode) {
			return
		}
	}
	t.receipts.add(t.a, record.ReceiptHash(key, anchor), f.Seq())
}

// unindexReceipt undoes Shard.indexReceipt. The stripe must be held.
func (s *Shard) unindexReceipt(f record.Encoded) {
	key := f.Key()
	if key.IsZero() {
		return
	}
	t := &s.slots[f.ID().Slot]
	t.receipts.remove(t.a, record.ReceiptHash(key, f.Anchor()), f.Seq())
	if name := f.Named(); name != 0 {
		t.receipts.remove(t.a, record.ReceiptHash(key, name), f.Seq())
	}
}

// sweep removes expired receipts, with one cursor for client keys and one for generated keys. Its
// work is proportional to the records written, so commands cannot outpace it. No stripe may be
// held.
func (s *Shard) sweep(written int) {
	for i, memory := range [...]int64{coupon.KeyMemoryMillis, coupon.MintedKeyMillis} {
		for range sweepsPerRecord * max(written, 1) {
			if s.sweepAt[i] > s.journal.rows.len() {
				break
			}
			f := s.journal.at(s.sweepAt[i])
			if s.now < f.Stamp()+memory {
				break
			}
			if i == 0 || f.Flags()&RecordMinted != 0 {
				s.expireReceipt(f)
			}
			s.sweepAt[i]++
		}
	}
}

func (s *Shard) expireReceipt(f record.Encoded) {
	if f.Key().IsZero() || f.Kind() == KindMessage { // messages stay indexed until archived
		return
	}
	p := s.lock(f.ID().Slot)
	defer p.mu.Unlock()
	s.unindexReceipt(f)
}

// newestReversal returns the newest rollback or return of a record, or nil.
func (s *Shard) newestReversal(kind Kind, redemptionID coupon.ID) record.Encoded {
	var found record.Encoded
	s.slots[redemptionID.Slot].rollbacks.find(s.arenaOf(redemptionID.Slot), codec.SeqHash(redemptionID.Seq), func(seq uint64) bool {
		f := s.journal.read(seq)
		if f.ReversalKind() != kind || f.Anchor() != codec.PackID(redemptionID) {
			return false
		}
		found = f
		return true
	})
	return found
}

// indexRollback indexes a rollback. A final one releases the redemption's derived key. The stripe
// must be held.
func (s *Shard) indexRollback(rec *Record) {
	s.indexReversal(rec)
	if f := s.event(rec.Ref); f != nil && rec.Flags&RecordEnd != 0 {
		s.freeKey(f)
		if !rec.IsPast() {
			s.unindexOrder(f)
		}
	}
}

// indexReversal makes rec the newest of its kind for what it refers to. The stripe is held.
func (s *Shard) indexReversal(rec *Record) {
	t := &s.slots[rec.Ref.Slot]
	if old := s.newestReversal(rec.Kind, rec.Ref); old != nil {
		t.rollbacks.remove(t.a, codec.SeqHash(rec.Ref.Seq), old.Seq())
	}
	t.rollbacks.add(t.a, codec.SeqHash(rec.Ref.Seq), rec.Seq)
}

// freeKey releases the derived key of a fully rolled-back redemption. An order's key is released
// with its last child. Both stripes must be held.
func (s *Shard) freeKey(f record.Encoded) {
	if f.Flags()&RecordChild != 0 {
		var red, order Record
		if DecodeRecord(f, &red) != nil {
			return
		}
		f = s.event(red.Ref)
		if f == nil || f.Flags()&RecordDerived == 0 || DecodeRecord(f, &order) != nil || !s.allRolledBack(Children(nil, &order)) {
			return
		}
	}
	if f.Flags()&RecordDerived != 0 {
		s.unindexReceipt(f)
	}
}

func (s *Shard) allRolledBack(redemptions []coupon.ID) bool {
	for _, id := range redemptions {
		if rollback := s.newestReversal(KindRollback, id); rollback == nil || rollback.Flags()&RecordEnd == 0 {
			return false
		}
	}
	return true
}
