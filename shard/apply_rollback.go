package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/invariant"
)

// applyRollback gives a redemption back: the use, the customer's use, the
// credits, and what it took under limits, in the period in which it took it. It
// restores what the redemption recorded, not what would be computed today, and
// passes every fence: undoing is not redeeming.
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
	known, missed := s.redemption(&q, h.Seen, &b.red)
	if known {
		if f := s.receipt(s.now, KindRollback, h.Slot, packID(q.Redemption), h.Key); f != nil {
			return s.settle(f, h, r)
		}
	}
	if r.Outcome = s.found(h, known, missed); r.Outcome != coupon.OK {
		return nil
	}
	if r.Outcome = s.refundable(h, &q, b); r.Outcome != coupon.OK {
		return nil
	}
	if s.spent(recordRoom) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- nothing refuses below this line ----
	var stripes stripeSet
	b.stripesOf(&stripes)
	s.lockAll(&stripes)
	defer s.unlockAll(&stripes)
	s.noteEndedOf(h, b)
	rec := s.newRecord(h)
	row := s.giveBack(b, &q, rec)
	s.countCampaign(b.red.Campaign, func(c *campaignState) { c.giveBack(b) })
	r.fill(rec)
	r.Version = row.version()
	s.repay(h, b.red.ID.Slot, b.red.Ordinal)
	return nil
}

// found says whether what is to be given back was reached in time.
func (s *Shard) found(h *Header, known, missed bool) coupon.Outcome {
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

// refund is what a rollback, or the return of goods, gives back of a redemption: of a
// card's credits, else of the discount.
type refund struct {
	red    Record
	amount int64
	done   int64 // given back before
	stays  int64 // of the credits: what the card goes on having paid in the past, see leavePaid
	goods  bool  // only goods came back: the code stays used
	over   bool  // nothing was left to give back
}

// taken is what the redemption took.
func (b *refund) taken() int64 {
	if b.isGift() {
		return b.red.Gift
	}
	return b.red.Applied
}

func (b *refund) isGift() bool { return b.red.Flags&RecordIsGift != 0 }

// whole reports whether nothing of the redemption is left afterwards.
func (b *refund) whole() bool { return !b.goods && b.done+b.amount == b.taken() }

// nothing reports that the redemption stays as it is, and gets no record.
func (b *refund) nothing() bool { return b.over || b.goods && b.amount == 0 }

func (b *refund) credits() int64 {
	if b.isGift() {
		return b.amount - b.stays
	}
	return 0
}

func (b *refund) discount() int64 {
	switch {
	case !b.isGift():
		return b.amount
	case b.whole():
		return b.red.Applied
	}
	return 0
}

// stripesOf adds every slot that the refund changes.
func (b *refund) stripesOf(stripes *stripeSet) {
	stripes.add(b.red.ID.Slot)
	if b.red.Flags&RecordChild != 0 {
		stripes.add(b.red.Ref.Slot) // the order's key may become free: see noteRollback
	}
	eachTaken(&b.red, func(t taken) { stripes.add(t.meter.Slot()) })
}

// refundable finds out what is left of a redemption and whether that may be given back.
func (s *Shard) refundable(h *Header, q *Rollback, b *refund) coupon.Outcome {
	b.done, b.stays, b.over = 0, 0, false
	f := s.newestReversal(KindRollback, q.Redemption)
	if f == nil && len(q.Back) > 0 {
		f = front(q.Back)
	}
	if f != nil {
		if b.over = f.flags()&RecordEnd != 0; b.over {
			return coupon.AlreadyRolledBack
		}
		b.done = f.applied()
	}
	if !b.ask(q.Amount) || s.now >= h.ValidUntil || s.tooMuchBack(b) {
		return coupon.InvalidRollback // more than is left, or the project's window is over
	}
	return coupon.OK
}

// ask says how much goes back; false for more than is left. Goods give back what they
// can: what was given back by hand before is not given back with them again. Without
// goods a discount goes back whole.
func (b *refund) ask(amount int64) bool {
	left := b.taken() - b.done
	switch {
	case amount == RollbackAll:
		b.amount = left
	case b.goods:
		b.amount = min(amount, left)
	default:
		b.amount = amount
		return amount == left || amount < left && !b.red.IsDiscount()
	}
	return true
}

// redemption reads the record of a redemption of the project: from the journal, or
// when it was archived, as the command brought it along. missed reports that the command
// was made before, or without a look at, what was archived since.
func (s *Shard) redemption(q *Rollback, seen uint64, rec *Record) (known, missed bool) {
	f := s.event(q.Redemption)
	if s.isArchived(q.Redemption) {
		if f = front(q.Archived); len(f) == 0 || seen < s.journal.archived {
			return false, true
		}
	}
	known = f != nil && f.kind() == KindRedeem && DecodeRecord(f, rec) == nil && rec.Project == q.Project
	return known && s.codeRow(q.Redemption.Slot, rec.Ordinal) != nil, false
}

// event returns the journal record with a public id, or nil. The stripe is held.
func (s *Shard) event(id coupon.ID) front {
	if id.Slot >= coupon.Slots {
		return nil
	}
	t := &s.slots[id.Slot]
	n := uint32(id.Seq) // the generation stands above it
	if n <= t.archived || uint64(n) > t.events.len() {
		return nil
	}
	f := s.journal.read(eventSeq(t.events.at(t.a, uint64(n)-1, eventRowBytes)))
	if f == nil || f.id() != id {
		return nil
	}
	return f
}

// giveBack writes the record of one rollback and restores every counter of the shard but
// the campaign's. The stripes are held.
func (s *Shard) giveBack(b *refund, q *Rollback, rec *Record) codeRow {
	red, end, slot := &b.red, b.whole(), b.red.ID.Slot
	row := s.codeRow(slot, red.Ordinal)
	invariant.Check(row != nil, "S6: a redemption whose code is gone")
	v := &s.codeView
	s.view(slot, red.Ordinal, row, v)
	rec.Project, rec.Campaign, rec.Ordinal, rec.Customer = red.Project, red.Campaign, red.Ordinal, red.Customer
	rec.Currency, rec.Order, rec.Gift, rec.Ref, rec.Details = red.Currency, red.Order, b.credits(), q.Redemption, q.Details
	rec.Flags |= red.Flags&(RecordIsGift|RecordForeign) | stood(rec.Flags, v)
	rec.Uses, rec.Balance = v.Used, v.Balance+b.credits()
	if red.IsDiscount() {
		rec.Discount = b.discount()
	}
	if b.isGift() || !end { // the end of a discount never said it, and nobody asks then
		rec.Applied = b.done + b.amount // given back so far
	}
	if end {
		rec.Flags |= RecordEnd
	}
	if red.IsPast() { // it took no use of the code
		rec.Details = AppendDetail(rec.Details[:len(rec.Details):len(rec.Details)], TagPast, DetailOf(red.Details, TagPast))
	} else if end {
		rec.Uses--
	}
	invariant.Check(rec.Uses >= 0, "S5: more uses rolled back than redeemed")
	back := lotsOf(red).back(red.Gift, b.done, b.credits())
	rec.Details = appendLots(rec.Details[:len(rec.Details):len(rec.Details)], back)
	rec.Details = appendDebt(rec.Details, 0, v.Debt)
	s.commit(slot, rec)
	s.restoreUse(slot, row, v, rec)
	if len(back) > 0 {
		s.setLots(slot, v.Ordinal, row, v.lots.and(back))
	}
	if end && red.Customer != (coupon.ID{}) && v.countedThen(red) {
		s.addUse(slot, red.Ordinal, red.Customer, -1)
	}
	eachTaken(red, func(t taken) {
		if t.measure != measureShared || b.whole() && s.endsShare(t.meter, red.Ref) {
			s.charge(t.meter, -b.of(t.measure), 0)
		}
	})
	s.noteRollback(rec)
	s.remember(slot, s.journal.at(rec.Seq))
	return row
}

// noteEndedOf writes the record of what has ended on the card of a refund. The stripe is held.
func (s *Shard) noteEndedOf(h *Header, b *refund) {
	row := s.codeRow(b.red.ID.Slot, b.red.Ordinal)
	if extra := s.extraOf(b.red.ID.Slot, row); extra != nil && (extra.lots() != nil || extra.pendings() != nil) {
		s.view(b.red.ID.Slot, b.red.Ordinal, row, &s.codeView)
		s.noteEnded(h, row, &s.codeView)
	}
}

// stood says how the code stands, where the command asked for that.
func stood(flags uint16, v *CodeView) (out uint16) {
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

// of is how much of what the redemption took under a limit goes back: money as it comes,
// the use and the order when the redemption is over.
func (b *refund) of(m Measure) int64 {
	switch {
	case m == MeasureCredits:
		return b.credits()
	case m == MeasureDiscount:
		return b.red.Summed(b.discount())
	case !b.whole():
	case m == MeasureOrder || m == measureShared:
		return b.red.SummedOrder()
	default:
		return 1
	}
	return 0
}

func (s *Shard) restoreUse(slot uint16, row codeRow, v *CodeView, rec *Record) {
	if extra := s.extraOf(slot, row); extra != nil {
		s.touchExtra(slot, row.extra(), extra)
		extra.put(extraUsed, rec.Uses)
		extra.put(extraBalance, rec.Balance)
	}
	s.touch(slot, tableCodes, v.Ordinal, row)
	if !row.has(flagExtra) {
		row.setFlag(flagUsed, rec.Uses > 0)
	}
	row.bump()
}
