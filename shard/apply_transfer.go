package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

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
	c.Check(r.FromSlot < coupon.Slots && money.CheckAmount(r.Free) == nil, "transferred points")
	if c.More(r.Replaces) {
		c.Bits(&r.Replaces)
		c.Bytes(&r.Details, coupon.TailBytesMax/2)
		c.Check(r.Replaces, "kind of a transfer")
	}
	return c
}

// AppendTransfer appends the body to dst.
func AppendTransfer(dst []byte, r *Transfer) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// applyTransfer writes a ledger entry for each card. The earliest-expiring points move first and
// keep their expiration.
func (c *cardRules) applyTransfer(h *Header, body []byte, r *Reply) error {
	var q Transfer
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	if !c.gate.owns(q.FromSlot) {
		r.Outcome = coupon.Moved
		return nil
	}

	if !c.reviver.atAll([]journal.CodePlace{{Slot: h.Slot, Ordinal: q.Ordinal}, {Slot: q.FromSlot, Ordinal: q.FromOrdinal}}, r) {
		return nil
	}

	target, source := c.codes.At(h.Slot, q.Ordinal), c.codes.At(q.FromSlot, q.FromOrdinal)
	if !target.Exists() || !source.Exists() {
		r.Outcome = coupon.NotFound
		return nil
	}

	var to, from tables.CodeView
	target.Read(&to)
	source.Read(&from)

	if !c.gate.admit(h, to.Fence, r) {
		return nil
	}

	to.ReservedBalance = c.reservations.Credits(target.Place())
	from.ReservedBalance = c.reservations.Credits(source.Place())

	amount, outcome := c.transferAmount(&q, &to, &from)
	amount = min(amount, money.AmountMax-to.Issued)

	switch {
	case amount <= 0:
		r.Outcome = outcome
		return nil
	case c.budget.ReserveExhausted(2 * tables.OverheadMax):
		r.Outcome = coupon.CapacityExceeded
		return nil
	}

	// ---- no declines below this line ----
	if !q.Replaces && !to.InPoints() {
		q.Details = journal.AppendDetail(nil, journal.TagRepays, []byte{1})
	}

	c.ledger.recordDuePoints(h, source, &from)
	left, moved := tables.CardLots(&from).Take(amount, 0)
	c.writeTransfer(h, source, &from, left, -amount, journal.AppendLots(appendOtherCard(q.Details, &to), moved))

	c.ledger.recordDuePoints(h, target, &to)
	merged := tables.CardLots(&to).Merge(moved)
	r.fill(c.writeTransfer(h, target, &to, merged, amount, journal.AppendLots(appendOtherCard(q.Details, &from), moved)))

	c.ledger.repay(h, target)

	return nil
}

// transferAmount returns what should move, or 0 with a decline.
func (c *cardRules) transferAmount(q *Transfer, to, from *tables.CodeView) (int64, coupon.Outcome) {
	switch {
	case to.Deleted || to.Project != q.Project || !to.IsGift:
		return 0, coupon.NotFound
	case q.Replaces:
		return replacementAmount(to, from)
	case !to.InPoints() && to.Debt == 0: // money moves only to repay a debt
		return 0, coupon.NotFound
	case !c.sameMember(to, from):
		return 0, coupon.NotTheHolder
	case to.InPoints():
		missing := to.Debt + q.Free - (to.Balance - to.ReservedBalance)
		return min(missing, from.Spare(c.clock.Now())), coupon.OK
	case from.Deleted || from.Disabled || from.Currency != to.Currency:
		return 0, coupon.OK
	}

	return min(to.Debt, tables.Unreserved(from)), coupon.OK
}

// replacementAmount is transferAmount for a gift card that replaces another.
func replacementAmount(to, from *tables.CodeView) (int64, coupon.Outcome) {
	switch {
	case to.InPoints(), from.Deleted, from.Project != to.Project, !from.IsGift, from.ID == to.ID:
		return 0, coupon.NotFound
	case from.Currency != to.Currency:
		return 0, coupon.CurrencyMismatch
	case !from.Disabled:
		return 0, coupon.LookAgain
	}

	return tables.Unreserved(from), coupon.OK
}

// sameMember reports whether two distinct cards share a program and holder.
func (c *cardRules) sameMember(a, b *tables.CodeView) bool {
	shareProgram := a.ID != b.ID && a.Campaign != 0 && a.Campaign == b.Campaign
	haveHolders := a.Holder != (coupon.ID{}) && b.Holder != (coupon.ID{})

	return shareProgram && haveHolders && c.customers.Same(a.Holder, b.Holder)
}

func appendOtherCard(details []byte, v *tables.CodeView) []byte {
	return journal.AppendDetail(details[:len(details):len(details)], journal.TagOtherCard, binary.LittleEndian.AppendUint32(nil, journal.PackPlace(v.Slot, v.Ordinal)))
}

// writeTransfer applies and records one side of a transfer. v is the card before the change, and lots
// are its lots afterward.
func (c *cardRules) writeTransfer(h *Header, card tables.Code, v *tables.CodeView, lots journal.Lots, amount int64, details []byte) *journal.Record {
	card.SetBalance(v.Balance+amount, v.Issued+amount, c.clock.Now())
	card.IncrementVersion()

	if len(lots) > 0 || len(tables.CardLots(v)) > 0 {
		card.SetLots(lots)
	}

	rec := c.recorder.beginLedgerEntry(h, v, journal.KindBalance)
	rec.Actor, rec.Gift, rec.Balance, rec.Details = h.Actor, amount, v.Balance+amount, journal.AppendDebt(details, 0, v.Debt)

	c.recorder.append(v.Slot, rec)
	c.campaigns.CountAdjustment(v.Campaign, amount)

	return rec
}
