package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// applyReversal applies a KindOrderRollback or KindReturn, ignoring fences. It writes a parent
// record, which is the receipt, and a rollback for each redemption with value left. A return's
// rollbacks are partial: the codes remain used.
func (s *Shard) applyReversal(h *Header, body []byte, r *Reply) error {
	q := &s.reversalBody
	if err := decodeReversal(h.Kind, body, q); err != nil {
		return err
	}
	if q.Parent.Slot != h.Slot || !s.ownsAll(q.Children) || !s.ownsAll(q.Empty) {
		r.Outcome = coupon.Moved
		return nil
	}
	var order Record
	known, missed := s.loadOrder(h, q, &order)
	if known {
		if f := s.receipt(s.now, h.Kind, h.Slot, codec.PackID(q.Parent), h.Key); f != nil {
			return s.replayReceipt(f, h, r)
		}
	}
	if r.Outcome = s.lookupOutcome(h, known, missed); r.Outcome != coupon.OK {
		return nil
	}
	if q.Goods && s.hasNewerReturn(q) || spansRequests(h) && !s.paymentsUnchanged(h.Seen, order.Project, order.Details) {
		r.Outcome = coupon.LookAgain
		return nil
	}
	if s.planRefunds(h, q, &order, r); r.Outcome != coupon.OK {
		return nil
	}
	if s.isRefundOutdated(h.Seen, &order, q.Details) {
		r.Outcome = coupon.LookAgain
		return nil
	}
	if s.reserveExhausted(len(body) + q.overhead()) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- no declines below this line ----
	if !q.Goods && order.IsEmptySelection() {
		s.rollBackEmptySelection(h, q, &order, r)
	} else {
		s.reverseAll(h, q, &order, r)
	}
	return nil
}

// overhead extends recordOverheadMax in proportion to the children that only format 7 allows.
func (r *Reversal) overhead() int {
	return recordOverheadMax * max(len(r.Children), coupon.OrderRedemptionsMax) / coupon.OrderRedemptionsMax
}

func (s *Shard) ownsAll(rollbacks []Rollback) bool {
	return !slices.ContainsFunc(rollbacks, func(q Rollback) bool { return !s.owns(q.Redemption.Slot) })
}

// loadOrder is Shard.loadRedemption for a parent record.
func (s *Shard) loadOrder(h *Header, q *Reversal, rec *Record) (known, missed bool) {
	if child := q.parentAsChild(h); child != nil {
		known, missed = s.loadRedemption(child, h.Seen, rec)
		return known && rec.Flags&RecordChild == 0 && rec.Project == q.Project, missed
	}
	f, missed := s.recordOrAttached(q.Parent, q.Archived, h.Seen)
	if missed {
		return false, true
	}
	return f != nil && f.Kind() == KindOrder && DecodeRecord(f, rec) == nil && rec.Project == q.Project, false
}

// hasNewerReturn reports whether another return followed the computation of the amounts. The proposer has
// seen any archived return, or the order lookup would have missed.
func (s *Shard) hasNewerReturn(q *Reversal) bool {
	if f := s.newestReversal(KindReturn, q.Parent); f != nil {
		return f.Seq() != q.Before
	}
	return q.Before > s.journal.archived
}

// reversedSince reports whether red was rolled back after the record seen. The proposer has seen
// any archived rollback, or the redemption lookup would have missed.
func (s *Shard) reversedSince(red coupon.ID, seen uint64) bool {
	f := s.newestReversal(KindRollback, red)
	return f != nil && f.Seq() > seen
}

// planRefunds computes s.refunds for the order's redemptions.
func (s *Shard) planRefunds(h *Header, q *Reversal, order *Record, r *Reply) {
	children := Children(nil, order)
	if q.parentAsChild(h) != nil {
		children = append(children, q.Parent)
	}
	if !spansRequests(h) && len(children) != len(q.Children) {
		r.Outcome = coupon.NotFound
		return
	}
	s.refunds = slices.Grow(s.refunds[:0], len(q.Children))[:len(q.Children)]

	selections, outcome := s.loadEmptySelections(q.Empty, h.Seen)
	if len(selections) > 0 && s.now >= h.ValidUntil {
		outcome = coupon.InvalidRollback
	}
	if outcome != coupon.OK {
		r.Outcome = outcome
		return
	}

	codesRemoved := len(children)+len(q.Children)+len(q.Empty) == 0
	left := codesRemoved || len(selections) > 0
	for i := range q.Children {
		c, b := &q.Children[i], &s.refunds[i]
		b.isReturn = q.Goods
		known, missed := s.loadRedemption(c, h.Seen, &b.red)
		r.Part = uint8(i)
		switch {
		case missed || known && (spansRequests(h) || h.Flags&FlagOrderGuard != 0) && s.reversedSince(c.Redemption, h.Seen):
			r.Outcome = coupon.LookAgain
			return
		case !known || !spansRequests(h) && !slices.Contains(children, c.Redemption):
			r.Outcome = coupon.NotFound
			return
		}
		if r.Outcome = s.refundable(h, c, b); r.Outcome != coupon.OK && !b.exhausted {
			return
		}
		left = left || !b.exhausted
	}
	r.Outcome, r.Part = coupon.OK, 0
	if !left {
		r.Outcome = coupon.AlreadyRolledBack
	}
}

func (s *Shard) reverseAll(h *Header, q *Reversal, order *Record, r *Reply) {
	var stripes stripeSet
	stripes.add(h.Slot)
	stripes.addExcess(ExcessOf(q.Details), coupon.ID{})
	for i := range s.refunds {
		if !s.refunds[i].isNoop() {
			s.refunds[i].stripesOf(&stripes)
		}
	}
	s.lockAll(&stripes)
	defer s.unlockAll(&stripes)
	for i := range s.refunds {
		if !s.refunds[i].isNoop() {
			s.recordDuePointsFor(h, &s.refunds[i])
		}
	}
	var ids []coupon.ID
	rec := s.newRecord(h)
	if !q.Goods {
		rec.Flags |= RecordEnd
	}
	for i := range s.refunds {
		if b := &s.refunds[i]; !b.isNoop() {
			if !b.isFinal() {
				rec.Flags &^= RecordEnd
			}
			ids = append(ids, coupon.ID{Slot: b.red.ID.Slot})
			rec.Gift += record.Money(b.red.Currency, b.credits())
			if b.red.IsDiscount() {
				rec.Discount += b.discount()
			}
		}
	}
	s.planIDs(h.Slot, ids)
	rec.Project, rec.Ordinal, rec.Customer, rec.Ref = order.Project, order.Ordinal, order.Customer, q.Parent
	rec.Currency, rec.Order = order.Currency, order.Order
	rec.Details = record.AppendChildren(slices.Clip(s.lowerExcess(q.Details)), ids)
	rec.Details = AppendDetail(rec.Details, TagPast, DetailOf(order.Details, TagPast))
	s.commit(h.Slot, rec)
	if q.Goods {
		s.indexReversal(rec)
	}
	s.indexReceipt(h.Slot, s.journal.at(rec.Seq))
	r.fill(rec)
	for i := range s.refunds {
		if b := &s.refunds[i]; !b.isNoop() {
			child := s.newRecord(h)
			child.Kind, child.Key = KindRollback, coupon.Hash{}
			child.Flags = child.Flags&^(RecordMinted|RecordDerived) | RecordChild
			s.writeRollback(b, &q.Children[i], child)
		}
	}
	s.countReversals()
	s.repayFromRefunds(h)
}

// countReversals atomically applies all refunds to the campaign counters.
func (s *Shard) countReversals() {
	s.meta.Lock()
	defer s.meta.Unlock()
	for i := range s.refunds {
		b := &s.refunds[i]
		if c := s.campaignOf(b.red.Campaign); c != nil && !b.isNoop() {
			s.saveCampaignUndo(c)
			c.addRefund(b)
		}
	}
}
