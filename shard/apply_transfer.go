package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
)

// TransferVersion is the active version of the log since which points can move between cards.
const TransferVersion = 3

// Transfer moves points to the loyalty card at (Header.Slot, Ordinal) from another card of the same program and customer.
// It says how many the card is to have, and not how many move. So it needs no key: sent twice, it moves nothing twice.
type Transfer struct {
	Project     uint32
	Ordinal     uint32
	FromSlot    uint16
	FromOrdinal uint32
	// Free is how many points the card shall have that nobody has reserved. The other card gives what it can of that.
	Free int64
}

func (r *Transfer) fields(c *coder) *coder {
	c.u32(&r.Project, &r.Ordinal, &r.FromOrdinal)
	c.u16(&r.FromSlot)
	c.varint(&r.Free)
	c.check(r.FromSlot < coupon.Slots && coupon.CheckAmount(r.Free) == nil, "points that move")
	return c
}

// AppendTransfer appends the body to dst.
func AppendTransfer(dst []byte, r *Transfer) []byte { return r.fields(writing(dst)).out }

// Spare is how many points a card can give to another one at a time: those that its holder could spend.
func (v *CodeView) Spare(now int64) int64 {
	if !v.Found || v.Deleted || v.Disabled || !v.InPoints() || now < v.From || now >= v.Until {
		return 0
	}
	return v.free()
}

// IsTransfer reports one of the two changes of balances that a Transfer leaves.
func (r *Record) IsTransfer() bool { return r.Kind == KindBalance && HasField(r.Details, TagOtherCard) }

// applyTransfer leaves an entry in the ledger of each card. What ends first moves first, and keeps its end.
func (s *Shard) applyTransfer(h *Header, body []byte, r *Reply) error {
	var q Transfer
	if err := q.fields(reading(body)).end(); err != nil {
		return err
	}
	if !s.owns(q.FromSlot) {
		r.Outcome = coupon.Moved
		return nil
	}
	var both stripeSet
	both.add(h.Slot)
	both.add(q.FromSlot)
	s.lockAll(&both)
	defer s.unlockAll(&both)
	toRow, fromRow := s.codeRow(h.Slot, q.Ordinal), s.codeRow(q.FromSlot, q.FromOrdinal)
	if toRow == nil || fromRow == nil {
		r.Outcome = coupon.NotFound
		return nil
	}
	var to, from CodeView
	s.view(h.Slot, q.Ordinal, toRow, &to)
	s.view(q.FromSlot, q.FromOrdinal, fromRow, &from)
	if !s.admit(h, to.Fence, r) {
		return nil
	}
	to.ReservedBalance = s.reservations.credits[packPlace(to.Slot, to.Ordinal)]
	from.ReservedBalance = s.reservations.credits[packPlace(from.Slot, from.Ordinal)]
	points := min(q.Free-(to.Balance-to.ReservedBalance), from.Spare(s.now), coupon.AmountMax-to.Issued)
	switch {
	case to.Deleted || to.Project != q.Project || !to.InPoints():
		r.Outcome = coupon.NotFound
		return nil
	case !s.ofOneMember(&to, &from):
		r.Outcome = coupon.NotTheHolder
		return nil
	case points <= 0:
		return nil
	case s.spent(2 * recordRoom):
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- nothing refuses below this line ----
	s.noteEnded(h, fromRow, &from)
	left, moved := from.lots.take(points, 0)
	s.transferred(h, fromRow, &from, left, -points, appendLots(otherCard(&to), moved))
	s.noteEnded(h, toRow, &to)
	r.fill(s.transferred(h, toRow, &to, to.lots.and(moved), points, appendLots(otherCard(&from), moved)))
	return nil
}

// ofOneMember reports two cards of one program that one customer holds.
func (s *Shard) ofOneMember(a, b *CodeView) bool {
	return a.ID != b.ID && a.Campaign != 0 && a.Campaign == b.Campaign && a.Holder != (coupon.ID{}) && b.Holder != (coupon.ID{}) &&
		s.lead(a.Holder) == s.lead(b.Holder)
}

func otherCard(v *CodeView) []byte {
	return AppendDetail(nil, TagOtherCard, binary.LittleEndian.AppendUint32(nil, packPlace(v.Slot, v.Ordinal)))
}

// transferred changes one of the two cards, which v shows as it was, and writes its record. The stripe is held.
func (s *Shard) transferred(h *Header, row codeRow, v *CodeView, all lots, points int64, details []byte) *Record {
	extra := s.ownExtra(v.Slot, v.Ordinal, row)
	extra.put(extraBalance, v.Balance+points)
	extra.put(extraIssued, v.Issued+points)
	extra.put(extraUpdated, s.now)
	if len(all) > 0 || len(v.lots) > 0 {
		s.setLots(v.Slot, v.Ordinal, row, all)
	}
	s.touch(v.Slot, tableCodes, v.Ordinal, row)
	row.bump()
	rec := s.byItself(h, v, KindBalance)
	rec.Actor, rec.Gift, rec.Balance, rec.Details = h.Actor, points, v.Balance+points, details
	s.commit(v.Slot, rec)
	s.countCampaign(v.Campaign, func(c *campaignState) {
		count(&c.creditsIn, max(points, 0))
		count(&c.creditsOut, max(-points, 0))
	})
	return rec
}
