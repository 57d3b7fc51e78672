package codec

import (
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// ErrFormat is wrapped by all errors for a malformed command, record or snapshot. In a committed
// entry it stops the group.
var ErrFormat = errors.New("unknown or damaged format")

// Cursor reads the variable part of commands and records. Errors are sticky.
type Cursor struct{ binread.Reader }

// NewCursor returns a cursor at the start of b.
func NewCursor(b []byte) Cursor { return Cursor{binread.New(b)} }

func (c *Cursor) I64() int64 { return int64(c.U64()) }

func (c *Cursor) Hash() coupon.Hash {
	if v := c.Take(16); v != nil {
		return HashAt(v)
	}
	return coupon.Hash{}
}

// ID reads a slot and a 48-bit sequence packed into one word.
func (c *Cursor) ID() coupon.ID {
	id := UnpackID(c.U64())
	if id.Slot >= coupon.Slots {
		c.Fail("slot of an id")
	}
	return id
}

func (c *Cursor) Err() error { return formatError(c.Fault()) }

// End is like Err but also rejects trailing bytes.
func (c *Cursor) End() error { return formatError(c.Reader.End()) }

func formatError(fault string) error {
	if fault == "" {
		return nil
	}
	return fmt.Errorf("%s: %w", fault, ErrFormat)
}

func (c *Cursor) Uvarint32() uint32 {
	v := c.Uvarint()
	if v > 1<<32-1 {
		c.Fail("32-bit number")
	}
	return uint32(v)
}
