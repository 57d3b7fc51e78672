package shard

import "github.com/scrip-engine/scrip/coupon"

// The journal record of a change is its idempotency receipt (P3). A single-use code without an
// extra block points to it from its row; all others use the slot's receipt index. Receipts expire
// by replicated time, whether or not they are still indexed.
//
// A multi-code order is indexed by the text of its first requested code, which may be created or
// deleted between retries. If that code exists, it gets a second entry, so that the key cannot also
// redeem it alone.

// receiptLive reports whether the record's key is unexpired at now.
func receiptLive(now int64, f encodedRecord) bool {
	memory := int64(coupon.KeyMemoryMillis)
	if f.flags()&RecordMinted != 0 {
		memory = coupon.MintedKeyMillis
	}
	return now < f.stamp()+memory
}

// keyKind returns the key namespace of a kind. Orders and single redemptions share one, so reusing
// a key conflicts.
func keyKind(kind Kind) Kind {
	if kind == KindOrder {
		return KindRedeem
	}
	return kind
}

// isReceiptFor reports whether f is the live receipt for (kind, key). A full rollback releases a derived
// key.
func (s *Shard) isReceiptFor(now int64, f encodedRecord, kind Kind, key coupon.Hash) bool {
	if keyKind(f.kind()) != keyKind(kind) || f.key() != key || !receiptLive(now, f) {
		return false
	}
	if f.flags()&RecordDerived == 0 {
		return true
	}
	rollback := s.newestReversal(KindRollback, f.id())
	return rollback == nil || rollback.flags()&RecordEnd == 0
}

// receiptOfCode finds the receipt for (kind, code, key), or nil.
func (s *Shard) receiptOfCode(now int64, kind Kind, slot uint16, ordinal uint32, row codeRow, key coupon.Hash) encodedRecord {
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
func (s *Shard) receipt(now int64, kind Kind, slot uint16, anchor uint64, key coupon.Hash) encodedRecord {
	if key.IsZero() {
		return nil
	}
	var found encodedRecord
	s.slots[slot].receipts.find(s.arenaOf(slot), receiptHash(key, anchor), func(seq uint64) bool {
		f := s.journal.read(seq)
		if !s.isReceiptFor(now, f, kind, key) || !f.anchoredAt(anchor) {
			return false
		}
		found = f
		return true
	})
	return found
}

// receiptOfOrder returns the receipt for the key under the order's name or first code, or nil.
func (s *Shard) receiptOfOrder(h *Header, o *Order) encodedRecord {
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
	return s.receipt(s.time.Load(), KindOrder, slot, name, key).copyTo(rec)
}

// anchoredAt reports whether the record's key belongs to an anchor.
func (f encodedRecord) anchoredAt(anchor uint64) bool {
	if anchor&nameBit != 0 {
		return f.named() == anchor
	}
	return f.anchor() == anchor
}

// receiptHash includes the anchor, so that one key reused for many codes does not cause collisions.
func receiptHash(key coupon.Hash, anchor uint64) uint64 { return key.Hi ^ seqHash(anchor) }

// replayReceipt makes a retry idempotent: it replies with the stored receipt, or with KeyConflict if
// the request differs.
func (s *Shard) replayReceipt(f encodedRecord, h *Header, r *Reply) error {
	v, fp := f.fingerprint()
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
func (s *Shard) indexReceipt(slot uint16, f encodedRecord) {
	key := f.key()
	if key.IsZero() || !s.isReceiptFor(s.now, f, f.kind(), key) {
		return
	}
	t, anchor := &s.slots[slot], f.anchor()
	if name := f.named(); name != 0 {
		t.receipts.add(t.a, receiptHash(key, name), f.seq())
		if anchor == uint64(NoCode) {
			return
		}
	}
	t.receipts.add(t.a, receiptHash(key, anchor), f.seq())
}

// unindexReceipt undoes Shard.indexReceipt. The stripe must be held.
func (s *Shard) unindexReceipt(f encodedRecord) {
	key := f.key()
	if key.IsZero() {
		return
	}
	t := &s.slots[f.id().Slot]
	t.receipts.remove(t.a, receiptHash(key, f.anchor()), f.seq())
	if name := f.named(); name != 0 {
		t.receipts.remove(t.a, receiptHash(key, name), f.seq())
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
			if s.now < f.stamp()+memory {
				break
			}
			if i == 0 || f.flags()&RecordMinted != 0 {
				s.expireReceipt(f)
			}
			s.sweepAt[i]++
		}
	}
}

func (s *Shard) expireReceipt(f encodedRecord) {
	if f.key().IsZero() || f.kind() == KindMessage { // messages stay indexed until archived
		return
	}
	p := s.lock(f.id().Slot)
	defer p.mu.Unlock()
	s.unindexReceipt(f)
}

// newestReversal returns the newest rollback or return of a record, or nil.
func (s *Shard) newestReversal(kind Kind, redemptionID coupon.ID) encodedRecord {
	var found encodedRecord
	s.slots[redemptionID.Slot].rollbacks.find(s.arenaOf(redemptionID.Slot), seqHash(redemptionID.Seq), func(seq uint64) bool {
		f := s.journal.read(seq)
		if f.reversalKind() != kind || f.anchor() != packID(redemptionID) {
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
		t.rollbacks.remove(t.a, seqHash(rec.Ref.Seq), old.seq())
	}
	t.rollbacks.add(t.a, seqHash(rec.Ref.Seq), rec.Seq)
}

// freeKey releases the derived key of a fully rolled-back redemption. An order's key is released
// with its last child. Both stripes must be held.
func (s *Shard) freeKey(f encodedRecord) {
	if f.flags()&RecordChild != 0 {
		var red, order Record
		if DecodeRecord(f, &red) != nil {
			return
		}
		f = s.event(red.Ref)
		if f == nil || f.flags()&RecordDerived == 0 || DecodeRecord(f, &order) != nil || !s.allRolledBack(Children(nil, &order)) {
			return
		}
	}
	if f.flags()&RecordDerived != 0 {
		s.unindexReceipt(f)
	}
}

func (s *Shard) allRolledBack(redemptions []coupon.ID) bool {
	for _, id := range redemptions {
		if rollback := s.newestReversal(KindRollback, id); rollback == nil || rollback.flags()&RecordEnd == 0 {
			return false
		}
	}
	return true
}

// seqHash spreads small numbers over the bits that an index uses: the finaliser
// of SplitMix64 (Steele, Lea, Flood, OOPSLA 2014).
func seqHash(v uint64) uint64 {
	v += 0x9e3779b97f4a7c15
	v = (v ^ v>>30) * 0xbf58476d1ce4e5b9
	v = (v ^ v>>27) * 0x94d049bb133111eb
	return v ^ v>>31
}
