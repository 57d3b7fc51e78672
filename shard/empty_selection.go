package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// opensOutdatedSale reports whether a command opens the sale of an order that was updated after it was
// read. Unlike FlagPaid, this covers orders without a source ID.
func (s *Shard) opensOutdatedSale(h *Header, o *redemption) bool {
	if len(o.Parts) > 0 || !HasField(o.Details, TagOpened) {
		return false
	}

	order := Record{Details: o.Details}

	return !s.orderUnchanged(h.Seen, o.Project, order.OrderName())
}

// loadEmptySelections returns the active ones among the empty selections that a command names.
func (s *Shard) loadEmptySelections(named []Rollback, seen uint64) (active []Record, outcome coupon.Outcome) {
	for i := range named {
		q := &named[i]

		f, missed := s.recordOrAttached(q.Redemption, q.Archived, seen)
		if missed || s.reversedSince(q.Redemption, seen) {
			return nil, coupon.LookAgain
		}

		var rec Record
		if f == nil || DecodeRecord(f, &rec) != nil || !rec.IsEmptySelection() || rec.Project != q.Project {
			return nil, coupon.NotFound
		}

		if len(q.Back) == 0 && s.newestReversal(KindRollback, rec.ID) == nil {
			active = append(active, rec)
		}
	}

	return active, coupon.OK
}

// endEmptySelection completes and commits the rollback of an empty selection. The stripe must be held.
func (s *Shard) endEmptySelection(selection, rec *Record, details []byte) {
	rec.Kind, rec.Ref = KindOrderRollback, selection.ID
	rec.Flags |= RecordEnd
	rec.Project, rec.Ordinal, rec.Customer = selection.Project, selection.Ordinal, selection.Customer
	rec.Currency, rec.Order = selection.Currency, selection.Order
	rec.Details = AppendDetail(slices.Clip(details), TagAutomatic, []byte{0})

	s.commit(selection.ID.Slot, rec)
	s.indexRollback(rec)
	s.indexReceipt(selection.ID.Slot, s.journal.at(rec.Seq))
}

// rollBackEmptySelection is reverseAll for the rollback of an empty selection.
func (s *Shard) rollBackEmptySelection(h *Header, q *Reversal, selection *Record, r *Reply) {
	var stripes stripeSet

	stripes.add(h.Slot)
	stripes.addExcess(ExcessOf(q.Details), coupon.ID{})

	s.lockAll(&stripes)
	defer s.unlockAll(&stripes)

	rec := s.newRecord(h)
	s.endEmptySelection(selection, rec, s.lowerExcess(q.Details))
	r.fill(rec)
}

// appendEmptySelections appends the optional last section of a Reversal or Replace.
func appendEmptySelections(dst []byte, named []Rollback) []byte {
	if len(named) == 0 {
		return dst
	}

	dst = binary.AppendUvarint(dst, uint64(len(named)))
	for i := range named {
		dst = AppendRollback(dst, &named[i])
	}

	return dst
}

func readEmptySelections(c *codec.Cursor) []Rollback {
	if c.Len() == 0 {
		return nil
	}

	named := make([]Rollback, c.Count(coupon.OrderRedemptionsMax))
	if len(named) == 0 {
		c.Fail("number of empty selections")
	}

	for i := range named {
		q := &named[i]
		readRollback(c, q, false)

		isRepeated := slices.ContainsFunc(named[:i], func(other Rollback) bool { return other.Redemption == q.Redemption })
		if isRepeated || q.Amount != RollbackAll || q.verifyAttached(KindOrder, KindOrderRollback) != nil {
			c.Fail("empty selection")
		}
	}

	return named
}
