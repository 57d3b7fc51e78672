package shard

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
)

// Release lets go what a session has reserved, or only what it has of one code. Nothing of
// it is in the journal, since nothing was consumed. Where there is nothing to let go
// the answer is NotFound.
type Release struct {
	Session coupon.Hash
	// OneCode: only the code at (Header.Slot, Ordinal).
	OneCode bool
	Ordinal uint32
}

func (r *Release) fields(c *coder) *coder {
	c.hash(&r.Session)
	c.bool(&r.OneCode)
	c.u32(&r.Ordinal)
	c.check(!r.Session.IsZero(), "release without a session")
	return c
}

// AppendRelease appends the body to dst.
func AppendRelease(dst []byte, r *Release) []byte { return r.fields(writing(dst)).out }

// Reversal is the body of a KindOrderRollback, which undoes an order, and of a KindReturn,
// which takes goods of it back. Children name every redemption of the order, in
// any sequence, each as a rollback of its own would: with its amount, and with what the
// history has of it. Those that were given back before are passed over; when nothing
// is left of any the answer is AlreadyRolledBack.
//
// After a return (Goods) the codes stay used. Then the amount of each child is what it took
// for the goods: 0 for nothing, and less is given back where less is left. A redemption of
// one code alone is parent and only child. With FlagWhole the children are of several requests
// for one order, and a parent of one code alone is one of them.
type Reversal struct {
	Parent  coupon.ID // its slot is Header.Slot
	Project uint32
	Details []byte // of the whole
	// Archived is the parent's record when it was found in the history, as AppendArchived
	// makes it.
	Archived []byte
	Children []Rollback // 1 to coupon.RedeemablesMax; none for goods of an order whose codes were all taken off (Replace)
	Goods    bool       // a KindReturn
	// Before is the record of the newest return that the amounts know of; 0 for none.
	// When another one came since, the answer is LookAgain.
	Before uint64
}

// alone returns the parent among the children, where it is of one code that was redeemed alone; else nil.
func (r *Reversal) alone(h *Header) *Rollback {
	if r.Goods && (len(r.Children) == 1 || isWhole(h)) {
		for i := range r.Children {
			if r.Children[i].Redemption == r.Parent {
				return &r.Children[i]
			}
		}
	}
	return nil
}

// isWhole reports a return to all requests for an order.
func isWhole(h *Header) bool { return h.Kind == KindReturn && h.Flags&FlagWhole != 0 }

// AppendReversal appends the body to dst.
func AppendReversal(dst []byte, r *Reversal) []byte {
	if r.Goods {
		dst = binary.LittleEndian.AppendUint64(dst, r.Before)
	}
	dst = binary.LittleEndian.AppendUint64(dst, packID(r.Parent))
	dst = binary.LittleEndian.AppendUint32(dst, r.Project)
	dst = appendBytes(dst, r.Details)
	dst = appendBytes(dst, r.Archived)
	dst = binary.AppendUvarint(dst, uint64(len(r.Children)))
	for i := range r.Children {
		dst = AppendRollback(dst, &r.Children[i])
	}
	return dst
}

func decodeReversal(kind Kind, b []byte, r *Reversal) error {
	c := newCursor(b)
	children, goods, before := r.Children[:0], kind == KindReturn, uint64(0)
	if goods {
		before = c.U64()
	}
	*r = Reversal{Parent: c.id(), Project: c.U32(), Details: c.requestDetails(), Archived: c.Bytes(archivedBytesMax), Goods: goods, Before: before}
	n := c.Count(coupon.RedeemablesMax)
	for range n {
		children = append(children, Rollback{})
		c.rollback(&children[len(children)-1], goods)
	}
	r.Children = children
	if n == 0 && !goods {
		c.Fail("empty reversal")
	}
	if err := c.end(); err != nil {
		return err
	}
	for i := range children {
		if err := children[i].verifyArchived(); err != nil {
			return err
		}
		for k := range i {
			if children[i].Redemption == children[k].Redemption {
				return fmt.Errorf("a redemption is rolled back twice: %w", ErrFormat)
			}
		}
	}
	return r.verifyArchived()
}

// verifyArchived reports whether what is brought along is about the parent.
func (r *Reversal) verifyArchived() error {
	if len(r.Archived) == 0 {
		return nil
	}
	var rec Record
	if err := DecodeRecord(r.Archived, &rec); err != nil {
		return err
	}
	if rec.Kind != KindOrder || rec.ID != r.Parent {
		return fmt.Errorf("archived record of an order: %w", ErrFormat)
	}
	return nil
}
