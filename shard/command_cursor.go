package shard

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/binread"
)

// cursor reads the variable part of commands and records. Errors are sticky.
type cursor struct{ binread.Reader }

func newCursor(b []byte) cursor { return cursor{binread.New(b)} }

func (c *cursor) i64() int64 { return int64(c.U64()) }

func (c *cursor) hash() coupon.Hash {
	if v := c.Take(16); v != nil {
		return hashAt(v)
	}
	return coupon.Hash{}
}

// id reads a slot and a 48-bit sequence packed into one word.
func (c *cursor) id() coupon.ID {
	id := unpackID(c.U64())
	if id.Slot >= coupon.Slots {
		c.Fail("slot of an id")
	}
	return id
}

func (c *cursor) err() error { return formatError(c.Fault()) }

// end is like err but also rejects trailing bytes.
func (c *cursor) end() error { return formatError(c.End()) }

func formatError(fault string) error {
	if fault == "" {
		return nil
	}
	return fmt.Errorf("%s: %w", fault, ErrFormat)
}

func appendBytes(dst, b []byte) []byte {
	dst = binary.AppendUvarint(dst, uint64(len(b)))
	return append(dst, b...)
}

// packID puts an id into one word: slot in the top 16 bits. Zero is no id,
// since sequences start at 1.
func packID(id coupon.ID) uint64 { return uint64(id.Slot)<<48 | id.Seq }

func unpackID(v uint64) coupon.ID {
	return coupon.ID{Slot: uint16(v >> 48), Seq: v & (1<<48 - 1)}
}
