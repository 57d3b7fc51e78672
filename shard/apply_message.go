package shard

import "github.com/scrip-engine/scrip/coupon"

// A message of a queue is known for good: here while its record is in memory, and in the history by
// who reads the queue, who looks for it before he proposes anything. So this only has to hold:
// a message whose command has changed something is known from that moment on. Whoever has looked before that, and
// proposes the same once more, does it under the same key, and within the life of a command (P3).

// messageAnchor is the anchor of every message: its slot and its key say it all.
const messageAnchor = 0

// applyMessage carries out the command of a message, and remembers the message if that has changed something; or
// remembers one that has changed nothing.
func (s *Shard) applyMessage(h *Header, body []byte, r *Reply) error {
	var m Message
	command, err := decodeMessage(body, &m)
	if err != nil {
		return err
	}
	if s.spent(len(m.Answer) + recordRoom) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	if len(command) == 0 {
		if s.now > h.NotAfter {
			r.Outcome = coupon.TooLate
			return nil
		}
		if f := s.message(h.Slot, h.Key); f != nil {
			return s.settle(f, h, r)
		}
		r.fill(s.noteMessage(h, &m, coupon.ID{}))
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
		return s.settle(f, inner, r)
	}
	before := s.journal.rows.len()
	if err := s.decide(inner, body, r); err != nil {
		return err
	}
	if s.journal.rows.len() > before && s.message(h.Slot, h.Key) == nil {
		s.noteMessage(h, &m, r.ID)
	}
	return nil
}

// noteMessage writes the record of a message; did is that of what it has changed.
func (s *Shard) noteMessage(h *Header, m *Message, did coupon.ID) *Record {
	rec := s.newRecord(h)
	rec.Project, rec.Ref, rec.Details = m.Project, did, m.Answer
	p := s.lock(h.Slot)
	defer p.mu.Unlock()
	s.commit(h.Slot, rec)
	s.rememberMessage(h.Slot, s.journal.at(rec.Seq))
	return rec
}

// rememberMessage makes the way to the record of a message. It ends when the record is archived, and not before.
// The stripe is held.
func (s *Shard) rememberMessage(slot uint16, f front) {
	s.slots[slot].receipts.add(s.memoryOf(slot), receiptHash(f.key(), messageAnchor), f.seq())
}

// message finds the record of a message in memory, or nil.
func (s *Shard) message(slot uint16, key coupon.Hash) (found front) {
	s.slots[slot].receipts.find(s.memoryOf(slot), receiptHash(key, messageAnchor), func(seq uint64) bool {
		if f := s.journal.read(seq); f != nil && f.kind() == KindMessage && f.key() == key {
			found = f
		}
		return found != nil
	})
	return found
}

// Message reads the record of a message that is in memory, and reports whether there is one.
func (s *Shard) Message(slot uint16, key coupon.Hash, rec *Record) bool {
	if slot >= coupon.Slots || key.IsZero() {
		return false
	}
	p := s.rlock(slot)
	defer p.mu.RUnlock()
	return s.message(slot, key).copyTo(rec)
}

// MessageTrace is where the history has the record of a message.
func MessageTrace(slot uint16, key coupon.Hash) uint64 {
	return ReceiptTrace(KindMessage, slot, messageAnchor, key)
}
