package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// An empty selection is the parent record of a cart for which Scrip selected no promotion, or of a report
// that redeemed nothing. Other parents end with their last child. This one has none, so it ends with a
// KindOrderRollback of its own, which carries TagAutomatic and is indexed like the final rollback of a code
// (docs/adr/0056).

// IsEmptySelection reports whether r is a parent record with TagAutomatic and no children.
func (r *Record) IsEmptySelection() bool {
	return r.Kind == KindOrder && HasField(r.Details, TagAutomatic) && len(DetailOf(r.Details, TagChildren)) == 0
}

// EndsEmptySelection reports whether r rolls back or replaces an empty selection.
func (r *Record) EndsEmptySelection() bool {
	return r.Kind == KindOrderRollback && HasField(r.Details, TagAutomatic)
}

// SaleOrigin is the origin of an empty selection that Scrip adds to a paid order without an active request,
// before the order's first return, change or rollback.
type SaleOrigin struct {
	SoldAt    int64     // Unix milliseconds; starts the rollback window
	Continues coupon.ID // the request whose codes were all rolled back, or zero
}

const saleOriginBytes = 16

// AppendOpened makes details those of an opened sale. It needs format 8.
func AppendOpened(details []byte, o SaleOrigin) []byte {
	field := binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, uint64(o.SoldAt)), packID(o.Continues))

	return AppendDetail(AppendSaleWithoutCodes(details), TagOpened, field)
}

// AppendSaleWithoutCodes makes a parent without children an empty selection, although no promotions were
// selected for it. It needs format 8.
func AppendSaleWithoutCodes(details []byte) []byte {
	return AppendDetail(AppendDetail(details, TagAutomatic, []byte{0}), TagKeepsSale, []byte{1})
}

// Opened returns the origin of a sale that Scrip has opened.
func (r *Record) Opened() (o SaleOrigin, isOpened bool) {
	if r.Kind != KindOrder {
		return o, false
	}

	field := DetailOf(r.Details, TagOpened)
	if len(field) != saleOriginBytes {
		return o, false
	}

	return SaleOrigin{SoldAt: int64(binary.LittleEndian.Uint64(field)), Continues: unpackID(binary.LittleEndian.Uint64(field[8:]))}, true
}

// opensOutdatedSale reports whether a command opens the sale of an order that was updated after it was
// read. Unlike FlagPaid, this covers orders without a source ID.
func (s *Shard) opensOutdatedSale(h *Header, o *redemption) bool {
	if len(o.Parts) > 0 || !HasField(o.Details, TagOpened) {
		return false
	}

	order := Record{Details: o.Details}

	return !s.orderUnchanged(h.Seen, o.Project, order.OrderName())
}

// Members returns the records whose rollbacks determine the status of a request: the children of a
// parent, or else the redemption or empty selection itself.
func (r *Record) Members() []coupon.ID {
	if r.Kind == KindOrder && !r.IsEmptySelection() {
		return Children(nil, r)
	}

	return []coupon.ID{r.ID}
}

// ReversalKind returns the kind under which Shard.NewestReversal and ReversalTrace find r.
func (r *Record) ReversalKind() Kind {
	if r.EndsEmptySelection() {
		return KindRollback
	}

	return r.Kind
}

func (f encodedRecord) reversalKind() Kind {
	if f.kind() != KindOrderRollback {
		return f.kind()
	}

	var rec Record
	if DecodeRecord(f, &rec) != nil {
		return f.kind()
	}

	return rec.ReversalKind()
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

func (c *cursor) emptySelections() []Rollback {
	if c.Len() == 0 {
		return nil
	}

	named := make([]Rollback, c.Count(coupon.OrderRedemptionsMax))
	if len(named) == 0 {
		c.Fail("number of empty selections")
	}

	for i := range named {
		q := &named[i]
		c.rollback(q, false)

		isRepeated := slices.ContainsFunc(named[:i], func(other Rollback) bool { return other.Redemption == q.Redemption })
		if isRepeated || q.Amount != RollbackAll || q.verifyAttached(KindOrder, KindOrderRollback) != nil {
			c.Fail("empty selection")
		}
	}

	return named
}
