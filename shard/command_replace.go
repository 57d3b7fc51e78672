package shard

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// Replace has an order redeem anew, in the place of all that it has redeemed: what is in Was is given back, and Order
// is redeemed, at one moment. So nobody else can take what the order has in between, and its own use is not in its way.
//
// A code that is in both stays with the order. Its use stays where it was counted: in the day of then, by the limit of
// then. Of money the same holds where the code takes no more than before (Keeps): such a code is not asked whether it
// could be redeemed today. If a budget counts what its order costs, it has the takes of its budgets, and these alone are
// asked. Parts of codes that stay have no Take of MeasureUses.
//
// A code of which all in Was is of the past Keeps only as a part of the past (TagPast), which takes nothing. Else it is asked
// and counted like a new one.
//
// Order has a Name, which is that of the order of the shop, and reserves nothing. It may have no parts: then nothing is
// redeemed any more.
type Replace struct {
	Order Order
	Was   []Rollback // what stands of the order's redemptions, each to be given back wholly
	// BackUntil is when the project's window for rollbacks closes for the first of them.
	BackUntil int64
	// Sale is the order as the shop has it from now on, where the shop has written it down; else nil.
	Sale     *Sale
	SaleSlot uint16
}

// replacedMax bounds the redemptions of an order that are replaced together.
const replacedMax = 3 * coupon.RedeemablesMax

// AppendReplace appends the body to dst.
func AppendReplace(dst []byte, r *Replace) []byte {
	dst = appendBytes(dst, AppendOrder(nil, &r.Order))
	keeps := uint64(0)
	for i := range r.Order.Parts {
		keeps |= uint64(boolByte(r.Order.Parts[i].Keeps)) << i
	}
	dst = binary.AppendUvarint(dst, keeps)
	dst = binary.LittleEndian.AppendUint64(dst, uint64(r.BackUntil))
	dst = binary.AppendUvarint(dst, uint64(len(r.Was)))
	for i := range r.Was {
		dst = AppendRollback(dst, &r.Was[i])
	}
	var sale []byte
	if r.Sale != nil {
		sale = AppendSale(nil, r.Sale)
	}
	return appendBytes(binary.LittleEndian.AppendUint16(dst, r.SaleSlot), sale)
}

// decodeReplace reads a Replace; its order is one that the caller reuses, as is the customer.
func decodeReplace(b []byte, r *Replace, order *Order, customer *Customer) error {
	c, was := newCursor(b), r.Was[:0]
	if err := decodeOrderOf(c.Bytes(replaceBytesMax), order, customer, 0); err != nil {
		return err
	}
	keeps := c.Uvarint()
	r.BackUntil, r.Sale = c.i64(), nil // not the order, which may be the caller's
	for range c.Count(replacedMax) {
		was = append(was, Rollback{})
		c.rollback(&was[len(was)-1], false)
	}
	r.Was, r.SaleSlot = was, c.U16()
	sale := c.Bytes(longDetailsMax + recordRoom)
	switch {
	case keeps>>len(order.Parts) != 0, order.Name == 0, order.ReserveUntil != 0, r.SaleSlot >= coupon.Slots, len(was) == 0:
		c.Fail("replacement order")
	}
	if err := c.end(); err != nil {
		return err
	}
	for i := range order.Parts {
		p := &order.Parts[i]
		if p.Keeps = keeps>>i&1 != 0; p.isPast() && (!p.Keeps || len(p.Takes) > 0) {
			return fmt.Errorf("a historical redemption consumes new value: %w", ErrFormat)
		}
	}
	if len(sale) > 0 {
		r.Sale = new(Sale)
		if err := r.Sale.fields(reading(sale)).end(); err != nil {
			return err
		}
	}
	return r.verifyWas()
}

func (r *Replace) verifyWas() error {
	for i := range r.Was {
		one := &r.Was[i]
		if err := one.verifyArchived(); err != nil {
			return err
		}
		if one.Amount != RollbackAll || slices.ContainsFunc(r.Was[:i], func(other Rollback) bool { return other.Redemption == one.Redemption }) {
			return fmt.Errorf("a redemption is replaced in part, or twice: %w", ErrFormat)
		}
	}
	return nil
}

// Replaced is what the rollback of a redemption says that was replaced when its order changed (TagReplaced).
type Replaced struct {
	By   coupon.ID // the record of what the order has redeemed since then
	Next coupon.ID // the redemption of the same code among that; zero where the code has left the order
}

// Replaced reads the field; false for a record that has none.
func (r *Record) Replaced() (by Replaced, ok bool) {
	b := DetailOf(r.Details, TagReplaced)
	if r.Kind != KindRollback || len(b) != 16 {
		return by, false
	}
	return Replaced{unpackID(binary.LittleEndian.Uint64(b)), unpackID(binary.LittleEndian.Uint64(b[8:]))}, true
}

func appendReplaced(details []byte, by Replaced) []byte {
	b := binary.LittleEndian.AppendUint64(make([]byte, 0, 16), packID(by.By))
	return AppendDetail(details, TagReplaced, binary.LittleEndian.AppendUint64(b, packID(by.Next)))
}

// AppendChanged notes in the details of a Sale that the order changes together with what it has redeemed.
func AppendChanged(details []byte) []byte { return AppendDetail(details, TagGoesOn, []byte{1}) }

// IsChanged reports an order of the shop that AppendChanged was used for: what it costs from then on is no correction, but
// what the customer bought.
func (r *Record) IsChanged() bool { return r.Kind == KindSale && HasField(r.Details, TagGoesOn) }

// GoesOnFrom is the redemption whose place one took when its order changed (TagGoesOn); zero for none.
func (r *Record) GoesOnFrom() coupon.ID {
	if b := DetailOf(r.Details, TagGoesOn); r.Kind == KindRedeem && len(b) == 8 {
		return unpackID(binary.LittleEndian.Uint64(b))
	}
	return coupon.ID{}
}
