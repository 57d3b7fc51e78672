package journal

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// An order's name, usually its source ID, links its sale and redemption records.

// OrderID returns the earliest record of the order that r references, or r's own ID. The public
// order ID derives from it.
func (r *Record) OrderID() coupon.ID {
	if r.Kind == KindSale && r.Ref != (coupon.ID{}) || r.Kind == KindRedeem && r.Flags&RecordChild != 0 {
		return r.Ref
	}
	return r.ID
}

// OrderName returns the name shared by all records of the order.
func (r *Record) OrderName() []byte {
	for _, tag := range [...]Tag{TagOrderSource, TagOrderName} {
		if name := DetailOf(r.Details, tag); len(name) > 0 {
			return name
		}
	}
	return NameOfOrder(r.OrderID())
}

// NameOfOrder returns the name of an order without a source ID, given its first record.
func NameOfOrder(id coupon.ID) []byte { return nameAfter(orderNameOfRecord, id) }

// FirstRecordOf is the inverse of NameOfOrder. It returns false for any other name.
func FirstRecordOf(name []byte) (coupon.ID, bool) {
	if len(name) != 1+8 || name[0] != orderNameOfRecord {
		return coupon.ID{}, false
	}

	return codec.UnpackID(binary.BigEndian.Uint64(name[1:])), true
}

// Synthetic names start with a byte that cannot occur in request strings.
const (
	orderNameOfRecord byte = 0xff // followed by the order's first record
	orderNameOfBefore byte = 0xfe // followed by the customer, for imported order totals
)

func nameAfter(kind byte, id coupon.ID) []byte {
	return binary.BigEndian.AppendUint64([]byte{kind}, codec.PackID(id))
}

// NameOfEarlierOrders returns the TagOrderName of a customer's imported order totals.
func NameOfEarlierOrders(customer coupon.ID) []byte { return nameAfter(orderNameOfBefore, customer) }

// IsEarlierOrders reports whether r holds imported order totals, which order lists omit.
func (r *Record) IsEarlierOrders() bool {
	name := DetailOf(r.Details, TagOrderName)
	return r.Kind == KindSale && len(name) > 0 && name[0] == orderNameOfBefore
}

// IsPast reports whether r is a historical order or redemption, or a reversal of one. It counts for
// its customer but earns and triggers nothing.
func (r *Record) IsPast() bool { return HasField(r.Details, TagPast) }

// undated is the TagPast value for an unknown date.
const undated = 1

// AppendPast marks a record as historical. placed is its original time, or 0 if unknown.
func AppendPast(details []byte, placed int64) []byte {
	return AppendDetail(details, TagPast, binary.AppendUvarint(nil, uint64(max(placed, undated))))
}

// PastSince returns the original time of a historical record, if known.
func (r *Record) PastSince() (int64, bool) {
	if !r.IsPast() {
		return 0, false
	}
	placed, n := binary.Uvarint(DetailOf(r.Details, TagPast))
	return int64(placed), n > 0 && placed > undated
}

// Counted is an order's contribution to its customer's totals.
type Counted struct {
	Customer       coupon.ID
	Orders, Amount int64
	// Settled is set once the order has been paid or cancelled. From then on the sale counts
	// instead of its redemptions.
	Settled bool
}

// Counted returns a sale's contribution as of r.
func (r *Record) Counted() Counted {
	c := Counted{Customer: r.Customer}
	if r.Kind != KindSale {
		return c
	}
	if r.Uses > 0 {
		c.Orders, c.Amount = r.Uses, r.Summed(r.Order)
	}
	c.Settled = c.Customer != (coupon.ID{}) && (r.Uses > 0 || r.Balance != 0 || r.Before().Settled)
	return c
}

func (n *Counted) fields(c *codec.Coder) *codec.Coder {
	c.ID(&n.Customer)
	c.Bool(&n.Settled)
	c.Varint(&n.Orders, &n.Amount)
	return c
}

// AppendBefore appends the order's previous contribution unless it is zero.
func AppendBefore(details []byte, n Counted) []byte {
	if n == (Counted{}) {
		return details
	}
	return AppendDetail(details, TagBefore, n.fields(codec.NewEncoder(nil)).Out)
}

// Before returns a sale's contribution before r.
func (r *Record) Before() (before Counted) {
	if b := DetailOf(r.Details, TagBefore); r.Kind == KindSale && len(b) > 0 {
		before.fields(codec.NewDecoder(b))
	}
	return before
}

// GivesBack reports whether r cancels an order and requests a rollback of its redemptions.
func (r *Record) GivesBack() bool { return r.Kind == KindSale && r.Balance&2 != 0 }

// KeepsCodes reports whether a cancellation leaves the order's discounts redeemed.
func (r *Record) KeepsCodes() bool { return HasField(r.Details, TagKeepsCodes) }

// IsCancelled reports whether r is a cancelled order.
func (r *Record) IsCancelled() bool { return r.Kind == KindSale && r.Balance&1 != 0 }
