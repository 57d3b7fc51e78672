package shard

import (
	"cmp"
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// A redemption can carry the write that marks its order as paid (Order.Paid). The proposer cannot know
// the IDs of the records that precede that write, so the shard completes it.

// OrderWrite is a Sale that is committed together with a redemption.
type OrderWrite struct {
	Slot uint16
	Sale Sale // its Order is zero if the redemption is the order's first record
}

func (w *OrderWrite) append(dst []byte) []byte {
	return codec.AppendBytes(binary.LittleEndian.AppendUint16(dst, w.Slot), AppendSale(nil, &w.Sale))
}

func readOrderWrite(c *codec.Cursor, of *Order) *OrderWrite {
	w := &OrderWrite{Slot: c.U16()}
	err := w.Sale.fields(codec.NewDecoder(c.Bytes(longDetailsMax + tables.OverheadMax))).End()

	isOfRedemption := of.ReserveUntil == 0 && w.Sale.Project == of.Project
	if err != nil || w.Slot >= coupon.Slots || !isOfRedemption || !journal.HasField(w.Sale.Details, journal.TagOrderSource) {
		c.Fail("write of a paid order")
	}

	return w
}

// writePaidOrder follows the records of a redemption, the first of which is request. It lists the
// redemptions of the codes in TagChildren.
func (rd *redeemer) writePaidOrder(h *Header, o *redemption, request coupon.ID, hasParent bool) {
	codes := o.children
	if !hasParent {
		codes = []coupon.ID{request}
	}

	o.details = journal.AppendChildren(append(o.details[:0], o.Paid.Sale.Details...), codes)
	journal.ResolvePendingLines(o.details, request)

	sale := o.Paid.Sale
	sale.Order, sale.Details = cmp.Or(sale.Order, request), o.details

	rd.writeSale(h, o.Paid.Slot, &sale)
}

// writeSale writes an order as part of a redemption or a change.
func (rd *redeemer) writeSale(h *Header, slot uint16, sale *Sale) {
	if sale == nil {
		return
	}

	rec := rd.recorder.begin(h)
	setSale(rec, sale)
	rec.Key, rec.Flags = coupon.Hash{}, rec.Flags&journal.RecordForeign
	rd.recorder.append(slot, rec)
}

// Preview returns the records that q would write after the record last, given the codes of its parts. Their
// IDs are provisional; see PendingPart. If q has no parent record, parent is its only redemption.
func (q *Order) Preview(last uint64, now int64, codeOf func(part int) *tables.CodeView) (parent journal.Record, codes []journal.Record) {
	parent = journal.Record{
		Kind: journal.KindOrder, ID: coupon.ID{Seq: journal.PendingParentSeq}, Seq: last + 1, Stamp: now,
		Project: q.Project, Ordinal: q.Anchor, Customer: q.Customer, Currency: q.Currency, Order: q.Amount,
	}

	codes = make([]journal.Record, len(q.Parts))
	ids := make([]coupon.ID, len(q.Parts))

	for i := range q.Parts {
		ids[i] = coupon.ID{Slot: q.Parts[i].Slot, Seq: journal.PendingParentSeq + 1 + uint64(i)}
		codes[i] = previewPart(&parent, &q.Parts[i], codeOf(i))
		codes[i].ID, codes[i].Seq = ids[i], parent.Seq+1+uint64(i)

		parent.Discount += codes[i].Discount
		parent.Applied += codes[i].Applied
		parent.Gift += codes[i].Money()
	}

	if q.Name == 0 && len(codes) == 1 {
		codes[0].Flags &^= journal.RecordChild
		codes[0].Ref = coupon.ID{}

		return codes[0], codes
	}

	parent.Details = journal.AppendChildren(q.Details[:len(q.Details):len(q.Details)], ids)

	return parent, codes
}

func previewPart(parent *journal.Record, p *Part, v *tables.CodeView) journal.Record {
	rec := *parent
	rec.Kind, rec.Flags, rec.Ref, rec.Ordinal, rec.Campaign = journal.KindRedeem, journal.RecordChild, parent.ID, p.Ordinal, p.Campaign
	rec.Discount, rec.Applied, rec.Gift, rec.Lines, rec.Details = p.Discount, p.Applied, p.Gift, p.Lines, p.Details
	rec.Uses, rec.Balance = v.Used+1, v.Balance-p.Gift

	if v.IsGift {
		rec.Flags |= journal.RecordIsGift
		rec.Currency = v.Currency
	}

	return rec
}

// PendingPart returns the index of the part that an ID from Order.Preview refers to. For a committed
// record, ok is false.
func PendingPart(id coupon.ID) (part int, ok bool) {
	if id.Seq <= journal.PendingParentSeq {
		return 0, false
	}

	return int(id.Seq - journal.PendingParentSeq - 1), true
}
