package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Queue messages are deduplicated permanently: by the shard while the record is in memory, and
// afterward by the consumer, which checks the history before proposing. A message is recorded
// atomically with its change. A duplicate that was checked before then arrives under the same key
// within one command lifetime (P3).

// applyMessage applies the inner command and records the message if that wrote a record. A message
// without a command is only recorded.
func (k *keyRules) applyMessage(h *Header, body []byte, r *Reply) error {
	var m Message
	command, err := decodeMessage(body, &m)
	if err != nil {
		return err
	}

	if k.budget.ReserveExhausted(len(m.Answer) + tables.OverheadMax) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}

	if len(command) == 0 {
		if k.gate.isLate(h) {
			r.Outcome = coupon.TooLate
			return nil
		}

		if f := k.receipts.Message(h.Slot, h.Key); f != nil {
			return replayReceipt(f, h, r)
		}

		r.fill(k.recordMessage(h, &m, coupon.ID{}))
		return nil
	}

	inner := &k.inner
	if body, err = DecodeHeader(command, inner); err != nil {
		return err
	}

	if !k.gate.isRoutedHere(inner) {
		r.Outcome = coupon.Moved
		return nil
	}

	if f := k.gate.carriedReceipt(inner); f != nil {
		return replayReceipt(f, inner, r)
	}

	before := k.recorder.nextSeq()
	if err := k.decideInner(inner, body, r); err != nil {
		return err
	}

	if k.recorder.nextSeq() > before && k.receipts.Message(h.Slot, h.Key) == nil {
		k.recordMessage(h, &m, r.ID)
	}

	return nil
}

// recordMessage writes the record of a message, referring to the record of its change.
func (k *keyRules) recordMessage(h *Header, m *Message, changeID coupon.ID) *journal.Record {
	rec := k.recorder.begin(h)
	rec.Project, rec.Ref, rec.Details = m.Project, changeID, m.Answer
	k.receipts.AddMessage(k.recorder.append(h.Slot, rec))

	return rec
}

// MessageTrace returns the history index key of a message.
func MessageTrace(slot uint16, key coupon.Hash) uint64 {
	return journal.ReceiptTrace(journal.KindMessage, slot, tables.NoAnchor, key)
}
