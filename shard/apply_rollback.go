package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/invariant"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// applyRollback refunds a redemption's uses, gift card credits, points and limit usage, the last in
// its original period. It restores the recorded amounts without reevaluating and ignores fences.
func (s *Shard) applyRollback(h *Header, body []byte, r *Reply) error {
	var q Rollback
	if err := decodeRollback(body, &q); err != nil {
		return err
	}
	if q.Redemption.Slot != h.Slot {
		r.Outcome = coupon.Moved
		return nil
	}
	b := &s.refund
	known, missed := s.loadRedemption(&q, h.Seen, &b.red)
	if known {
		if f := s.receipt(s.now, KindRollback, h.Slot, codec.PackID(q.Redemption), h.Key); f != nil {
			return s.replayReceipt(f, h, r)
		}
	}
	if r.Outcome = s.lookupOutcome(h, known, missed); r.Outcome != coupon.OK {
		return nil
	}
	if r.Outcome = s.refundable(h, &q, b); r.Outcome != coupon.OK {
		return nil
	}
	if s.isRefundOutdated(h.Seen, &b.red, q.Details) {
		r.Outcome = coupon.LookAgain
		return nil
	}
	if s.reserveExhausted(recordOverheadMax) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- no declines below this line ----
	var stripes stripeSet
	b.stripesOf(&stripes)
	s.lockAll(&stripes)
	defer s.unlockAll(&stripes)
	s.recordDuePointsFor(h, b)
	rec := s.newRecord(h)
	row := s.writeRollback(b, &q, rec)
	s.countCampaign(b.red.Campaign, func(c *campaignState) { c.addRefund(b) })
	r.fill(rec)
	r.Version = row.version()
	s.repay(h, b.red.ID.Slot, b.red.Ordinal)
	return nil
}

func (s *Shard) lookupOutcome(h *Header, known, missed bool) coupon.Outcome {
	switch {
	case s.now > h.NotAfter:
		return coupon.TooLate
	case missed:
		return coupon.LookAgain
	case !known:
		return coupon.NotFound
	}
	return coupon.OK
}

// refund is the part of a redemption that a rollback or return restores: discount for a discount or
// a payment with points, otherwise credits.
type refund struct {
	red       Record
	amount    int64
	units     int64 // released to unit limits
	refunded  int64 // by earlier rollbacks
	retained  int64 // historical credits that remain paid; see retainHistoricalPayments
	isReturn  bool  // the code remains used
	exhausted bool  // nothing was left to refund

	useRemains bool // other redemptions still share its use; set by writeRollback
}

func (rf *refund) originalAmount() int64 {
	if rf.red.IsDiscount() {
		return rf.red.Applied
	}
	return rf.red.Gift
}

func (rf *refund) isGift() bool { return rf.red.Flags&RecordIsGift != 0 }

// isFinal reports whether the refund completes the rollback.
func (rf *refund) isFinal() bool { return !rf.isReturn && rf.refunded+rf.amount == rf.originalAmount() }

// isNoop reports whether the refund has no effect and needs no record.
func (rf *refund) isNoop() bool {
	return rf.exhausted || rf.isReturn && rf.amount == 0 && rf.units == 0
}

func (rf *refund) credits() int64 {
	if rf.isGift() {
		return rf.red.CreditsFor(rf.refunded+rf.amount) - rf.red.CreditsFor(rf.refunded) - rf.retained
	}
	return 0
}

// lots returns the expiring points that the refund restores.
func (rf *refund) lots() record.Lots {
	return record.LotsOf(&rf.red).Refunded(rf.red.Gift, rf.red.CreditsFor(rf.refunded), rf.credits())
}

func (rf *refund) discount() int64 {
	switch {
	case rf.red.IsDiscount():
		return rf.amount
	case rf.isFinal():
		return rf.red.Applied
	}
	return 0
}

func (rf *refund) stripesOf(stripes *stripeSet) {
	stripes.add(rf.red.ID.Slot)
	if rf.red.Flags&RecordChild != 0 {
		stripes.add(rf.red.Ref.Slot) // the order's key may be released; see indexRollback
	}
	record.EachUsage(&rf.red, func(t record.Usage) { stripes.add(t.Meter.Slot()) })
}

// refundable computes the amounts of b and checks that the refund is allowed.
func (s *Shard) refundable(h *Header, q *Rollback, b *refund) coupon.Outcome {
	b.refunded, b.retained, b.units, b.exhausted = 0, 0, 0, false
	f := s.newestReversal(KindRollback, q.Redemption)
	if f == nil && len(q.Back) > 0 {
		f = record.Encoded(q.Back)
	}
	if f != nil {
		if b.exhausted = f.Flags()&RecordEnd != 0; b.exhausted {
			return coupon.AlreadyRolledBack
		}
		b.refunded = f.Applied()
	}
	b.setUnits(q, f)
	if !b.setAmount(q.Amount) || s.now >= h.ValidUntil || s.refundOverflows(b) {
		return coupon.InvalidRollback // exceeds the remainder, or the rollback window has closed
	}
	return coupon.OK
}

// setAmount sets the refund amount and reports whether it is valid. A return is capped at the remainder.
// Other refunds must not exceed it, and must cover a discount in full.
func (rf *refund) setAmount(amount int64) bool {
	left := rf.originalAmount() - rf.refunded
	switch {
	case amount == RollbackAll:
		rf.amount = left
	case rf.isReturn:
		rf.amount = min(amount, left)
	case rf.red.PaysWithPoints(): // a rollback's amount is in points
		rf.amount = left
		return amount == rf.credits()
	default:
		rf.amount = amount
		return amount == left || amount < left && !rf.red.IsDiscount()
	}
	return true
}

// loadRedemption reads a redemption from the journal or, if archived, from the command. missed is set
// if the proposer may not have seen all archived records.
func (s *Shard) loadRedemption(q *Rollback, seen uint64, rec *Record) (known, missed bool) {
	f, missed := s.recordOrAttached(q.Redemption, q.Archived, seen)
	if missed {
		return false, true
	}
	known = f != nil && f.Kind() == KindRedeem && DecodeRecord(f, rec) == nil && rec.Project == q.Project
	return known && s.codeRow(q.Redemption.Slot, rec.Ordinal) != nil, false
}

// recordOrAttached returns a record from the journal or, if it is archived, the command's copy.
func (s *Shard) recordOrAttached(id coupon.ID, attached []byte, seen uint64) (f record.Encoded, missed bool) {
	if !s.isArchived(id) {
		return s.event(id), false
	}

	return attached, len(attached) == 0 || seen < s.journal.archived
}

// event returns the in-memory record with the ID, or nil. The stripe must be held.
func (s *Shard) event(id coupon.ID) record.Encoded {
	if id.Slot >= coupon.Slots {
		return nil
	}
	t := &s.slots[id.Slot]
	n := uint32(id.Seq) // drop the generation
	if n <= t.archived || uint64(n) > t.events.len() {
		return nil
	}
	f := s.journal.read(eventSeq(t.events.at(t.a, uint64(n)-1, eventRowBytes)))
	if f == nil || f.ID() != id {
		return nil
	}
	return f
}

// writeRollback writes one rollback and restores all counters except the campaign's. The stripes must be
// held.
func (s *Shard) writeRollback(b *refund, q *Rollback, rec *Record) codeRow {
	red, end, slot := &b.red, b.isFinal(), b.red.ID.Slot
	row := s.codeRow(slot, red.Ordinal)
	invariant.Check(row != nil, "S6: a redemption whose code is gone")
	v := &s.codeView
	s.view(slot, red.Ordinal, row, v)
	rec.Project, rec.Campaign, rec.Ordinal, rec.Customer = red.Project, red.Campaign, red.Ordinal, red.Customer
	rec.Currency, rec.Order, rec.Gift, rec.Ref, rec.Details = red.Currency, red.Order, b.credits(), q.Redemption, q.Details
	rec.Flags |= red.Flags&(RecordIsGift|RecordForeign) | statusFlags(rec.Flags, v)
	rec.Uses, rec.Balance = v.Used, v.Balance+v.Ended+b.credits() // an earlier refund may have restored expired points
	if red.IsDiscount() {
		rec.Discount = b.discount()
	}
	rec.Applied = b.refunded + b.amount // total refunded
	if end {
		rec.Applied = red.Gift // the final rollback of a discount omits the total
		rec.Flags |= RecordEnd
	}
	if red.IsPast() { // consumed no use of the code
		rec.Details = AppendDetail(rec.Details[:len(rec.Details):len(rec.Details)], TagPast, DetailOf(red.Details, TagPast))
	} else if end {
		rec.Uses--
	}
	invariant.Check(rec.Uses >= 0, "S5: more uses rolled back than redeemed")
	refundedLots := b.lots()
	rec.Details = record.AppendLots(rec.Details[:len(rec.Details):len(rec.Details)], refundedLots)
	rec.Details = record.AppendDebt(rec.Details, 0, v.Debt)
	s.commit(slot, rec)
	s.restoreUse(slot, row, v, rec)
	if len(refundedLots) > 0 {
		s.setLots(slot, v.Ordinal, row, v.lots.Merge(refundedLots))
	}
	if end && red.Customer != (coupon.ID{}) && v.wasCounted(red) {
		s.addUse(slot, red.Ordinal, red.Customer, -1)
	}
	s.refundMeters(b)
	s.indexRollback(rec)
	s.indexReceipt(slot, s.journal.at(rec.Seq))
	return row
}

// refundMeters refunds the usage that a redemption's record lists. The stripes must be held.
func (s *Shard) refundMeters(b *refund) {
	red, end := &b.red, b.isFinal()
	b.useRemains = end && s.leaveSharedUse(red)

	record.EachUsage(red, func(t record.Usage) {
		if record.Enrolls(t.Measure) && end {
			s.unenroll(t)
		} else if t.Measure != record.MeasureShared || b.isFinal() && s.releaseShare(t.Meter, red.Ref) {
			s.charge(t.Meter, -b.amountIn(t.Measure), 0)
		}
	})
}

// recordDuePointsFor calls recordDuePoints for the refund's card. The stripe must be held.
func (s *Shard) recordDuePointsFor(h *Header, b *refund) {
	row := s.codeRow(b.red.ID.Slot, b.red.Ordinal)
	if extra := s.extraOf(b.red.ID.Slot, row); extra != nil && (extra.lots() != nil || extra.pendings() != nil) {
		s.view(b.red.ID.Slot, b.red.Ordinal, row, &s.codeView)
		s.recordDuePoints(h, row, &s.codeView)
	}
}

// statusFlags returns the code's status flags if RecordShown is set.
func statusFlags(flags uint16, v *CodeView) (out uint16) {
	if flags&RecordShown == 0 {
		return 0
	}
	if v.Disabled {
		out |= RecordOff
	}
	if v.Deleted {
		out |= RecordGone
	}
	return out
}

// amountIn returns the refund in measure m. Uses and order amounts are refunded only by the final
// rollback.
func (rf *refund) amountIn(m Measure) int64 {
	switch {
	case m == MeasureCredits:
		return rf.credits()
	case m == MeasureDiscount:
		return rf.red.Summed(rf.discount())
	case m == MeasureUnits:
		return rf.units
	case !rf.isFinal(), record.Enrolls(m):
	case m == record.MeasureSharedUse && rf.useRemains:
	case m == MeasureOrder || m == record.MeasureShared:
		return record.LimitedOrder(&rf.red)
	default:
		return 1
	}
	return 0
}

func (s *Shard) restoreUse(slot uint16, row codeRow, v *CodeView, rec *Record) {
	if extra := s.extraOf(slot, row); extra != nil {
		s.saveExtraUndo(slot, row.extra(), extra)
		extra.put(extraUsed, rec.Uses)
		extra.put(extraBalance, rec.Balance)
	}
	s.saveUndo(slot, tableCodes, v.Ordinal, row)
	if !row.has(flagExtra) {
		row.setFlag(flagUsed, rec.Uses > 0)
	}
	row.bump()
}

// setUnits computes the units that q releases. newest is the redemption's latest rollback, or nil.
func (rf *refund) setUnits(q *Rollback, newest record.Encoded) {
	held, counted := rf.red.Units()
	if !counted {
		return
	}
	var rollback Record
	if newest != nil && DecodeRecord(newest, &rollback) == nil {
		held, _ = rollback.Units()
	}
	retained, _ := record.UnitsOf(q.Details)
	rf.units = max(held-retained, 0)
}
