package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// applyReversal applies a KindOrderRollback or KindReturn, ignoring fences. It writes a parent
// record, which is the receipt, and a rollback for each redemption with value left. A return's
// rollbacks are partial: the codes remain used.
func (rf *refunder) applyReversal(h *Header, body []byte, r *Reply) error {
	q := &rf.reversalBody
	if err := decodeReversal(h.Kind, body, q); err != nil {
		return err
	}

	if q.Parent.Slot != h.Slot || !rf.gate.ownsAll(q.Children) || !rf.gate.ownsAll(q.Empty) {
		r.Outcome = coupon.Moved
		return nil
	}

	if !rf.reviver.ofRedemptions(q.Children, r) {
		return nil
	}

	var order journal.Record

	known, missed := rf.loadOrder(h, q, &order)
	if f := rf.receipts.Find(h.Kind, h.Slot, codec.PackID(q.Parent), h.Key); known && f != nil {
		return replayReceipt(f, h, r)
	}

	r.Outcome = rf.lookupOutcome(h, known, missed)
	if r.Outcome == coupon.OK {
		r.Outcome, r.Part = rf.planRefunds(h, q, &order)
	}

	switch {
	case r.Outcome != coupon.OK:
	case rf.guards.isRefundOutdated(h.Seen, &order, q.Details):
		r.Outcome = coupon.LookAgain
	case rf.budget.ReserveExhausted(len(body) + q.overhead()):
		r.Outcome = coupon.CapacityExceeded
	case !q.Goods && order.IsEmptySelection():
		rec := rf.recorder.begin(h)
		rf.endEmptySelection(&order, rec, rf.excess.lower(q.Details))
		r.fill(rec)
	default:
		rf.reverseAll(h, q, &order, r)
	}

	return nil
}

// overhead extends OverheadMax in proportion to the children that only format 7 allows.
func (r *Reversal) overhead() int {
	return tables.OverheadMax * max(len(r.Children), coupon.OrderRedemptionsMax) / coupon.OrderRedemptionsMax
}

// loadOrder is loadRedemption for a parent record.
func (rf *refunder) loadOrder(h *Header, q *Reversal, rec *journal.Record) (known, missed bool) {
	if child := q.parentAsChild(h); child != nil {
		known, missed = rf.loadRedemption(child, h.Seen, rec)
		return known && rec.Flags&journal.RecordChild == 0 && rec.Project == q.Project, missed
	}

	f, missed := rf.recordOrAttached(q.Parent, q.Archived, h.Seen)
	if missed {
		return false, true
	}

	return f != nil && f.Kind() == journal.KindOrder && journal.DecodeRecord(f, rec) == nil && rec.Project == q.Project, false
}

// missedChange reports whether a return or payment followed the computation of the amounts.
func (rf *refunder) missedChange(h *Header, q *Reversal, order *journal.Record) bool {
	if q.Goods && rf.hasNewerReturn(q) {
		return true
	}

	return spansRequests(h) && !rf.guards.paymentsUnchanged(h.Seen, order.Project, order.Details)
}

// hasNewerReturn reports whether another return followed the computation of the amounts. The proposer has
// seen any archived return, or the order lookup would have missed.
func (rf *refunder) hasNewerReturn(q *Reversal) bool {
	if f := rf.receipts.NewestReversal(journal.KindReturn, q.Parent); f != nil {
		return f.Seq() != q.Before
	}

	return q.Before > rf.journal.Archived()
}

// reversedSince reports whether red was rolled back after the record seen. The proposer has seen
// any archived rollback, or the redemption lookup would have missed.
func (rf *refunder) reversedSince(red coupon.ID, seen uint64) bool {
	return rf.receipts.ReversedSince(journal.KindRollback, red, seen)
}

// planRefunds computes rf.refunds for the order's redemptions. part is the child that was declined.
func (rf *refunder) planRefunds(h *Header, q *Reversal, order *journal.Record) (outcome coupon.Outcome, part uint8) {
	if rf.missedChange(h, q, order) {
		return coupon.LookAgain, 0
	}

	children := journal.Children(nil, order)
	if q.parentAsChild(h) != nil {
		children = append(children, q.Parent)
	}

	if !spansRequests(h) && len(children) != len(q.Children) {
		return coupon.NotFound, 0
	}

	selections, outcome := rf.loadEmptySelections(q.Empty, h.Seen)
	if outcome != coupon.OK {
		return outcome, 0
	}

	if len(selections) > 0 && rf.clock.Now() >= h.ValidUntil {
		return coupon.InvalidRollback, 0
	}

	codesRemoved := len(children)+len(q.Children)+len(q.Empty) == 0
	hasValue := codesRemoved || len(selections) > 0

	rf.refunds = slices.Grow(rf.refunds[:0], len(q.Children))[:len(q.Children)]

	for i := range q.Children {
		rf.refunds[i].isReturn = q.Goods

		switch outcome := rf.planRefund(h, &q.Children[i], children, &rf.refunds[i]); outcome {
		case coupon.OK:
			hasValue = true
		case coupon.AlreadyRolledBack:
		default:
			return outcome, uint8(i)
		}
	}

	if !hasValue {
		return coupon.AlreadyRolledBack, 0
	}

	return coupon.OK, 0
}

// planRefund computes the refund of one of an order's children.
func (rf *refunder) planRefund(h *Header, q *Rollback, children []coupon.ID, b *refund) coupon.Outcome {
	known, missed := rf.loadRedemption(q, h.Seen, &b.red)
	isGuarded := spansRequests(h) || h.Flags&FlagOrderGuard != 0

	switch {
	case missed, known && isGuarded && rf.reversedSince(q.Redemption, h.Seen):
		return coupon.LookAgain
	case !known, !spansRequests(h) && !slices.Contains(children, q.Redemption):
		return coupon.NotFound
	}

	return rf.refundable(h, q, b)
}

func (rf *refunder) reverseAll(h *Header, q *Reversal, order *journal.Record, r *Reply) {
	for i := range rf.refunds {
		if b := &rf.refunds[i]; !b.isNoop() {
			rf.recordDuePoints(h, b)
		}
	}

	r.fill(rf.recordReversal(h, q, order))

	for i := range rf.refunds {
		if b := &rf.refunds[i]; !b.isNoop() {
			child := rf.recorder.begin(h)
			child.Kind, child.Key = journal.KindRollback, coupon.Hash{}
			child.Flags = child.Flags&^(journal.RecordMinted|journal.RecordDerived) | journal.RecordChild
			rf.writeRollback(b, &q.Children[i], child)
		}
	}

	rf.finishRefunds(h, rf.refunds)
}

// recordReversal writes the parent record, which precedes its rollbacks.
func (rf *refunder) recordReversal(h *Header, q *Reversal, order *journal.Record) *journal.Record {
	rec := rf.recorder.begin(h)
	rec.Project, rec.Ordinal, rec.Customer, rec.Ref = order.Project, order.Ordinal, order.Customer, q.Parent
	rec.Currency, rec.Order = order.Currency, order.Order

	var ids []coupon.ID
	isFinal := !q.Goods

	for i := range rf.refunds {
		b := &rf.refunds[i]
		if b.isNoop() {
			continue
		}

		ids = append(ids, coupon.ID{Slot: b.red.ID.Slot})
		isFinal = isFinal && b.isFinal()

		rec.Gift += journal.Money(b.red.Currency, b.credits())
		if b.red.IsDiscount() {
			rec.Discount += b.discount()
		}
	}

	if isFinal {
		rec.Flags |= journal.RecordEnd
	}

	rf.recorder.planIDs(h.Slot, ids)
	rec.Details = journal.AppendChildren(slices.Clip(rf.excess.lower(q.Details)), ids)
	rec.Details = journal.AppendDetail(rec.Details, journal.TagPast, journal.DetailOf(order.Details, journal.TagPast))
	rf.recorder.appendReceipt(h.Slot, rec)

	if q.Goods {
		rf.receipts.AddReversal(rec)
	}

	return rec
}
