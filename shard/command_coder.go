package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// coder encodes or decodes a body. Each command lists its fields once, in a fields method, so both
// directions agree. Encoding does not modify the command.
//
// Header, Redeem, Order, Customer, Rollback and Record have hand-written codecs, which are a few
// percent faster.
type coder struct {
	in     cursor
	out    []byte
	writes bool
}

// newEncoder returns a coder that appends to dst. Its decoding counterpart requires a zero target.
func newEncoder(dst []byte) *coder { return &coder{out: dst, writes: true} }
func newDecoder(b []byte) *coder   { return &coder{in: newCursor(b)} }

func (c *coder) end() error { return c.in.end() }

// check fails decoding unless ok.
func (c *coder) check(ok bool, fault string) {
	if !ok {
		c.in.Fail(fault)
	}
}

// more reports whether optional trailing fields, which older commands lack, are present.
func (c *coder) more(present bool) bool {
	if c.writes {
		return present
	}
	return c.in.Len() > 0
}

func (c *coder) u8(v *uint8) {
	if c.writes {
		c.out = append(c.out, *v)
		return
	}
	*v = c.in.U8()
}

func (c *coder) u16(v *uint16) {
	if c.writes {
		c.out = binary.LittleEndian.AppendUint16(c.out, *v)
		return
	}
	*v = c.in.U16()
}

func (c *coder) u32(all ...*uint32) {
	for _, v := range all {
		if c.writes {
			c.out = binary.LittleEndian.AppendUint32(c.out, *v)
			continue
		}
		*v = c.in.U32()
	}
}

func (c *coder) u64(v *uint64) {
	if c.writes {
		c.out = binary.LittleEndian.AppendUint64(c.out, *v)
		return
	}
	*v = c.in.U64()
}

func (c *coder) i64(v *int64) {
	if c.writes {
		c.out = binary.LittleEndian.AppendUint64(c.out, uint64(*v))
		return
	}
	*v = c.in.i64()
}

func (c *coder) varint(all ...*int64) {
	for _, v := range all {
		if c.writes {
			c.out = binary.AppendVarint(c.out, *v)
			continue
		}
		*v = c.in.Varint()
	}
}

func (c *coder) uvarint(v *uint64) {
	if c.writes {
		c.out = binary.AppendUvarint(c.out, *v)
		return
	}
	*v = c.in.Uvarint()
}

// natural is varint for numbers that are never negative.
func (c *coder) natural(v *int64) {
	n := uint64(*v)
	if c.uvarint(&n); !c.writes {
		*v = int64(n)
	}
}

func (c *coder) bool(v *bool) {
	if c.writes {
		c.out = append(c.out, boolByte(*v))
		return
	}
	*v = c.in.U8() != 0
}

// bits packs booleans into one byte, lowest bit first.
func (c *coder) bits(all ...*bool) {
	var b byte
	if c.writes {
		for i, v := range all {
			b |= boolByte(*v) << i
		}
		c.out = append(c.out, b)
		return
	}
	b = c.in.U8()
	for i, v := range all {
		*v = b&(1<<i) != 0
	}
	c.check(b>>len(all) == 0, "unknown switch")
}

func (c *coder) id(v *coupon.ID) {
	if c.writes {
		c.out = binary.LittleEndian.AppendUint64(c.out, packID(*v))
		return
	}
	*v = c.in.id()
}

func (c *coder) hash(v *coupon.Hash) {
	if c.writes {
		c.out = appendHash(c.out, *v)
		return
	}
	*v = c.in.hash()
}

func (c *coder) bytes(v *[]byte, limit int) {
	if c.writes {
		c.out = appendBytes(c.out, *v)
		return
	}
	*v = c.in.Bytes(limit)
}

// length codes the length of a list. Decoding resizes and zeroes it, reusing its memory.
func length[T any](c *coder, list *[]T, limit int) {
	if c.writes {
		c.out = binary.AppendUvarint(c.out, uint64(len(*list)))
		return
	}
	n := c.in.Count(limit)
	*list = slices.Grow((*list)[:0], n)[:n]
	clear(*list)
}

func (c *coder) locations(locations *[]CodePlace, limit int) {
	length(c, locations, limit)
	for i := range *locations {
		p := &(*locations)[i]
		packed := p.pack()
		if c.u32(&packed); !c.writes {
			p.Slot, p.Ordinal = unpackPlace(packed)
		}
	}
}
