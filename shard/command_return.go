package shard

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Release releases a reservation, or one code of it. It writes no record. The reply is NotFound if
// nothing is reserved.
type Release struct {
	Session coupon.Hash
	// OneCode releases only the code at (Header.Slot, Ordinal).
	OneCode bool
	Ordinal uint32
}

func (r *Release) fields(c *codec.Coder) *codec.Coder {
	c.Hash(&r.Session)
	c.Bool(&r.OneCode)
	c.U32(&r.Ordinal)
	c.Check(!r.Session.IsZero(), "release without a session")
	return c
}

// AppendRelease appends the body to dst.
func AppendRelease(dst []byte, r *Release) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// Reversal is the body of KindOrderRollback and KindReturn. Children holds a Rollback for every
// redemption of the order, in any sequence. Those already rolled back are skipped; if all are, the
// reply is AlreadyRolledBack.
//
// After a return (Goods) the codes remain used. Each child's amount is its share of the returned
// items, may be 0, and is capped at the remainder. A single-code redemption is both parent and
// child. With FlagWhole the children span several requests for one order.
type Reversal struct {
	Parent  coupon.ID // its slot is Header.Slot
	Project uint32
	Details []byte // for the parent record
	// Archived is the parent's record, encoded by AppendArchived, if it came from the history.
	Archived []byte
	Children []Rollback // up to ordersize.RedemptionsMax; more than coupon.RedeemablesMax need format 5
	Goods    bool       // a KindReturn
	// Before is the sequence of the last return reflected in the amounts, or 0. If there is a newer
	// one, the reply is LookAgain.
	Before uint64
	// Empty names the empty selection to roll back, which is the parent, or those that a return
	// covers. It needs format 5.
	Empty []Rollback
}

// hasRollbackTarget reports whether r names either children or, as an empty selection, its parent.
func (r *Reversal) hasRollbackTarget() bool {
	if len(r.Children) > 0 {
		return len(r.Empty) == 0
	}

	return len(r.Empty) == 1 && r.Empty[0].Redemption == r.Parent
}

// parentAsChild returns the child that is also the parent, or nil.
func (r *Reversal) parentAsChild(h *Header) *Rollback {
	if r.Goods && (len(r.Children) == 1 || spansRequests(h)) {
		for i := range r.Children {
			if r.Children[i].Redemption == r.Parent {
				return &r.Children[i]
			}
		}
	}
	return nil
}

func spansRequests(h *Header) bool { return h.Kind == journal.KindReturn && h.Flags&FlagWhole != 0 }

// AppendReversal appends the body to dst.
func AppendReversal(dst []byte, r *Reversal) []byte {
	if r.Goods {
		dst = binary.LittleEndian.AppendUint64(dst, r.Before)
	}
	dst = binary.LittleEndian.AppendUint64(dst, codec.PackID(r.Parent))
	dst = binary.LittleEndian.AppendUint32(dst, r.Project)
	dst = codec.AppendBytes(dst, r.Details)
	dst = codec.AppendBytes(dst, r.Archived)
	dst = binary.AppendUvarint(dst, uint64(len(r.Children)))
	for i := range r.Children {
		dst = AppendRollback(dst, &r.Children[i])
	}
	return appendEmptySelections(dst, r.Empty)
}

func decodeReversal(kind journal.Kind, b []byte, r *Reversal) error {
	c := codec.NewCursor(b)
	children, isReturn, before := r.Children[:0], kind == journal.KindReturn, uint64(0)
	if isReturn {
		before = c.U64()
	}
	*r = Reversal{Parent: c.ID(), Project: c.U32(), Details: readRequestDetails(&c), Archived: c.Bytes(journal.ArchivedBytesMax), Goods: isReturn, Before: before}
	n := c.Count(ordersize.RedemptionsMax)
	for range n {
		children = append(children, Rollback{})
		readRollback(&c, &children[len(children)-1], isReturn)
	}
	r.Children = children
	r.Empty = readEmptySelections(&c)
	if !isReturn && !r.hasRollbackTarget() {
		c.Fail("empty reversal")
	}
	if err := c.End(); err != nil {
		return err
	}
	for i := range children {
		if err := children[i].verifyArchived(); err != nil {
			return err
		}
		for k := range i {
			if children[i].Redemption == children[k].Redemption {
				return fmt.Errorf("a redemption is rolled back twice: %w", codec.ErrFormat)
			}
		}
	}
	return r.verifyArchived()
}

// verifyArchived checks that the attached record is the parent's.
func (r *Reversal) verifyArchived() error {
	if len(r.Archived) == 0 {
		return nil
	}
	var rec journal.Record
	if err := journal.DecodeRecord(r.Archived, &rec); err != nil {
		return err
	}
	if rec.Kind != journal.KindOrder || rec.ID != r.Parent {
		return fmt.Errorf("archived record of an order: %w", codec.ErrFormat)
	}
	return nil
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

func readEmptySelections(c *codec.Cursor) []Rollback {
	if c.Len() == 0 {
		return nil
	}

	named := make([]Rollback, c.Count(coupon.OrderRedemptionsMax))
	if len(named) == 0 {
		c.Fail("number of empty selections")
	}

	for i := range named {
		q := &named[i]
		readRollback(c, q, false)

		isRepeated := slices.ContainsFunc(named[:i], func(other Rollback) bool { return other.Redemption == q.Redemption })
		if isRepeated || q.Amount != RollbackAll || q.verifyAttached(journal.KindOrder, journal.KindOrderRollback) != nil {
			c.Fail("empty selection")
		}
	}

	return named
}
