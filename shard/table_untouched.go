package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// The text of an unused code can be reused as soon as it is deleted, which makes imports
// reversible. A retry of its creation must still not recreate it (P3), so that receipt is indexed
// by key alone and matched by text.

// checkUnused returns OK if code v is unreserved and was not redeemed, assigned or adjusted after
// creation, and otherwise the reason. The stripe must be held.
func (s *Shard) checkUnused(slot uint16, ordinal uint32, row codeRow, v *CodeView) coupon.Outcome {
	changes := row.version() - 1
	if row.has(flagDeleted) {
		changes--
	}
	recent := s.time.Load() < v.Created+coupon.KeyMemoryMillis // its records are in memory or were archived early
	switch {
	case v.Holder != (coupon.ID{}) && changes > 0: // a holder set at creation does not count
		return coupon.NotTheHolder
	case s.reservations.uses[record.PackPlace(slot, ordinal)] > 0:
		return coupon.LockedBySession
	case changes == 0:
		return coupon.OK
	case !recent && v.Used > 0:
		return coupon.QuantityExceeded
	case !recent && v.IsGift:
		return coupon.InvalidAmount
	}
	t := &s.slots[slot]
	for i := t.events.len(); i > uint64(t.archived); i-- {
		seq := eventSeq(t.events.at(t.a, i-1, eventRowBytes))
		if seq <= v.IssueSeq {
			break
		}
		switch f := s.journal.read(seq); {
		case f != nil && (f.Kind() == KindEnable || f.Kind() == KindUpdate) && f.Anchor() == uint64(ordinal):
			changes--
		case f == nil || f.Kind() != KindRedeem && f.Kind() != KindBalance || f.Anchor() != uint64(ordinal):
		case f.Kind() == KindRedeem:
			return coupon.QuantityExceeded
		default:
			return coupon.InvalidAmount
		}
	}
	// A change that memory does not account for may be a use that was archived early.
	switch {
	case changes == 0 || !s.HasArchivedKeys() || v.IssueSeq >= s.early.seq.Load():
		return coupon.OK
	case v.IsGift && v.Used == 0:
		return coupon.InvalidAmount
	}
	return coupon.QuantityExceeded
}

// IsTextFree reports whether q's text is available for a new code. l is scratch space.
func (s *Shard) IsTextFree(q *Query, l *Look) bool {
	slot := q.Hash.Slot()
	p := s.rlock(slot)
	defer p.mu.RUnlock()
	s.meta.RLock()
	defer s.meta.RUnlock()
	ordinal, exists := s.find(slot, q, l)
	return !exists || s.checkIssue(slot, ordinal, s.codeRow(slot, ordinal), true, &l.View) == coupon.OK
}

// indexCreation indexes a code's creation receipt so that it survives reuse of the text. The
// stripe must be held.
func (s *Shard) indexCreation(slot uint16, row codeRow) {
	f := s.journal.read(s.issueAt(row.issue()).seq())
	if f == nil || f.Kind() != KindCreate || f.Key().IsZero() {
		return
	}
	_, exists := s.slots[slot].receipts.find(s.arenaOf(slot), record.ReceiptHash(f.Key(), f.Anchor()), func(seq uint64) bool { return seq == f.Seq() })
	if !exists {
		s.indexReceipt(slot, f)
	}
}

// receiptOfText returns the creation receipt of a deleted code whose text was reused.
func (s *Shard) receiptOfText(now int64, slot uint16, project uint32, rules coupon.CodeRules, folded []byte, key coupon.Hash, scratch *[]byte) record.Encoded {
	if key.IsZero() {
		return nil
	}
	var found record.Encoded
	s.slots[slot].receipts.find(s.arenaOf(slot), record.ReceiptHash(key, record.CreationAnchor), func(seq uint64) bool {
		f := s.journal.read(seq)
		if f == nil || !s.isReceiptFor(now, f, KindCreate, key) || !s.sameText(slot, f.Ordinal(), project, rules, folded, scratch) {
			return false
		}
		found = f
		return true
	})
	return found
}

func (s *Shard) campaignEnded(campaign uint32) bool {
	c := s.campaignOf(campaign)
	return c != nil && c.Ended
}
