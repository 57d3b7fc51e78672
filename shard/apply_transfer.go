package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// TransferVersion is the first log version that supports Transfer.
const TransferVersion = 3

// Transfer moves points to the loyalty card at (Header.Slot, Ordinal) from another card of the same
// program and customer. It specifies a target balance, so it is idempotent without a key.
//
// A card with debt also receives enough to repay it. This applies to gift cards too.
type Transfer struct {
	Project     uint32
	Ordinal     uint32
	FromSlot    uint16
	FromOrdinal uint32
	// Free is the target unreserved balance. The source contributes as much as it can.
	Free int64
	// Replaces moves the entire unreserved balance of a disabled gift card to its replacement.
	// Details goes into both ledger entries and may contain only tags below TagOtherCard.
	Replaces bool
	Details  []byte
}

func (r *Transfer) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Project, &r.Ordinal, &r.FromOrdinal)
	c.U16(&r.FromSlot)
	c.Varint(&r.Free)
	c.Check(r.FromSlot < coupon.Slots && coupon.CheckAmount(r.Free) == nil, "transferred points")
	if c.More(r.Replaces) {
		c.Bits(&r.Replaces)
		c.Bytes(&r.Details, coupon.TailBytesMax/2)
		c.Check(r.Replaces, "kind of a transfer")
	}
	return c
}

// AppendTransfer appends the body to dst.
func AppendTransfer(dst []byte, r *Transfer) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// Spare returns the points that can be spent or transferred at time now.
func (v *CodeView) Spare(now int64) int64 {
	if !v.Found || v.Deleted || v.Disabled || !v.InPoints() || now < v.From || now >= v.Until {
		return 0
	}
	return v.free()
}

// applyTransfer writes a ledger entry for each card. The earliest-expiring points move first and
// keep their expiration.
func (s *Shard) applyTransfer(h *Header, body []byte, r *Reply) error {
	var q Transfer
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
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
	to.ReservedBalance = s.reservations.credits[record.PackPlace(to.Slot, to.Ordinal)]
	from.ReservedBalance = s.reservations.credits[record.PackPlace(from.Slot, from.Ordinal)]
	amount, outcome := s.transferAmount(&q, &to, &from)
	switch r.Outcome = outcome; {
	case amount <= 0:
		return nil
	case s.reserveExhausted(2 * recordOverheadMax):
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- no declines below this line ----
	if !q.Replaces && !to.InPoints() {
		q.Details = AppendDetail(nil, TagRepays, []byte{1})
	}
	s.recordDuePoints(h, fromRow, &from)
	left, moved := from.lots.Take(amount, 0)
	s.writeTransfer(h, fromRow, &from, left, -amount, record.AppendLots(appendOtherCard(q.Details, &to), moved))
	s.recordDuePoints(h, toRow, &to)
	r.fill(s.writeTransfer(h, toRow, &to, to.lots.Merge(moved), amount, record.AppendLots(appendOtherCard(q.Details, &from), moved)))
	s.repay(h, h.Slot, q.Ordinal)
	return nil
}

func (s *Shard) transferAmount(q *Transfer, to, from *CodeView) (int64, coupon.Outcome) {
	headroom := coupon.AmountMax - to.Issued
	repaysMoney := !q.Replaces && !to.InPoints() && to.Debt > 0
	switch {
	case to.Deleted || to.Project != q.Project || !to.IsGift || to.InPoints() == q.Replaces && !repaysMoney:
		return 0, coupon.NotFound
	case !q.Replaces && !s.sameMember(to, from):
		return 0, coupon.NotTheHolder
	case repaysMoney && (from.Deleted || from.Disabled || from.Currency != to.Currency):
		return 0, coupon.OK
	case repaysMoney:
		return min(to.Debt, from.free(), headroom), coupon.OK
	case !q.Replaces:
		return min(to.Debt+q.Free-(to.Balance-to.ReservedBalance), from.Spare(s.now), headroom), coupon.OK
	case from.Deleted || from.Project != q.Project || !from.IsGift || from.ID == to.ID:
		return 0, coupon.NotFound
	case from.Currency != to.Currency:
		return 0, coupon.CurrencyMismatch
	case !from.Disabled:
		return 0, coupon.LookAgain
	}
	return min(from.Balance-from.ReservedBalance, headroom), coupon.OK
}

// sameMember reports whether two distinct cards share a program and holder.
func (s *Shard) sameMember(a, b *CodeView) bool {
	return a.ID != b.ID && a.Campaign != 0 && a.Campaign == b.Campaign && a.Holder != (coupon.ID{}) && b.Holder != (coupon.ID{}) &&
		s.canonicalID(a.Holder) == s.canonicalID(b.Holder)
}

func appendOtherCard(details []byte, v *CodeView) []byte {
	return AppendDetail(details[:len(details):len(details)], TagOtherCard, binary.LittleEndian.AppendUint32(nil, record.PackPlace(v.Slot, v.Ordinal)))
}

// writeTransfer applies and records one side of a transfer. v is the card before the change. The
// stripe must be held.
func (s *Shard) writeTransfer(h *Header, row codeRow, v *CodeView, all record.Lots, amount int64, details []byte) *Record {
	extra := s.mutableExtra(v.Slot, v.Ordinal, row)
	extra.put(extraBalance, v.Balance+amount)
	extra.put(extraIssued, v.Issued+amount)
	extra.put(extraUpdated, s.now)
	if len(all) > 0 || len(v.lots) > 0 {
		s.setLots(v.Slot, v.Ordinal, row, all)
	}
	s.saveUndo(v.Slot, tableCodes, v.Ordinal, row)
	row.bump()
	rec := s.newLedgerRecord(h, v, KindBalance)
	rec.Actor, rec.Gift, rec.Balance, rec.Details = h.Actor, amount, v.Balance+amount, record.AppendDebt(details, 0, v.Debt)
	s.commit(v.Slot, rec)
	s.countCampaign(v.Campaign, func(c *campaignState) {
		addSaturating(&c.creditsIn, max(amount, 0))
		addSaturating(&c.creditsOut, max(-amount, 0))
	})
	return rec
}
