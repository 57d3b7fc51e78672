package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Queue messages are deduplicated permanently: by the shard while the record is in memory, and
// afterward by the consumer, which checks the history before proposing. A message is recorded
// atomically with its change. A duplicate that was checked before then arrives under the same key
// within one command lifetime (P3).

// messageAnchor is constant because slot and key identify a message.
const messageAnchor = 0

// applyMessage applies the inner command and records the message if that wrote a record. A message
// without a command is only recorded.
func (s *Shard) applyMessage(h *Header, body []byte, r *Reply) error {
	var m Message
	command, err := decodeMessage(body, &m)
	if err != nil {
		return err
	}
	if s.reserveExhausted(len(m.Answer) + recordOverheadMax) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	if len(command) == 0 {
		if s.now > h.NotAfter {
			r.Outcome = coupon.TooLate
			return nil
		}
		if f := s.message(h.Slot, h.Key); f != nil {
			return s.replayReceipt(f, h, r)
		}
		r.fill(s.recordMessage(h, &m, coupon.ID{}))
		return nil
	}
	inner := &s.inner
	if body, err = DecodeHeader(command, inner); err != nil {
		return err
	}
	if !s.owns(inner.Slot) || inner.Epoch != s.cfg.Epoch {
		r.Outcome = coupon.Moved
		return nil
	}
	if f := s.carriedReceipt(inner); f != nil {
		return s.replayReceipt(f, inner, r)
	}
	before := s.journal.rows.len()
	if err := s.decide(inner, body, r); err != nil {
		return err
	}
	if s.journal.rows.len() > before && s.message(h.Slot, h.Key) == nil {
		s.recordMessage(h, &m, r.ID)
	}
	return nil
}

// recordMessage writes the record of a message, referring to the record of its change.
func (s *Shard) recordMessage(h *Header, m *Message, changeID coupon.ID) *Record {
	rec := s.newRecord(h)
	rec.Project, rec.Ref, rec.Details = m.Project, changeID, m.Answer
	p := s.lock(h.Slot)
	defer p.mu.Unlock()
	s.commit(h.Slot, rec)
	s.indexMessage(h.Slot, s.journal.at(rec.Seq))
	return rec
}

// indexMessage indexes a message until its record is archived. The stripe must be held.
func (s *Shard) indexMessage(slot uint16, f record.Encoded) {
	s.slots[slot].receipts.add(s.arenaOf(slot), record.ReceiptHash(f.Key(), messageAnchor), f.Seq())
}

func (s *Shard) message(slot uint16, key coupon.Hash) (found record.Encoded) {
	s.slots[slot].receipts.find(s.arenaOf(slot), record.ReceiptHash(key, messageAnchor), func(seq uint64) bool {
		if f := s.journal.read(seq); f != nil && f.Kind() == KindMessage && f.Key() == key {
			found = f
		}
		return found != nil
	})
	return found
}

// Message reads the in-memory record of a message and reports whether it exists.
func (s *Shard) Message(slot uint16, key coupon.Hash, rec *Record) bool {
	if slot >= coupon.Slots || key.IsZero() {
		return false
	}
	p := s.rlock(slot)
	defer p.mu.RUnlock()
	return s.message(slot, key).CopyTo(rec)
}

// MessageTrace returns the history index key of a message.
func MessageTrace(slot uint16, key coupon.Hash) uint64 {
	return ReceiptTrace(KindMessage, slot, messageAnchor, key)
}
