package codec

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Coder encodes or decodes a body. Each command lists its fields once, in a fields method, so both
// directions agree. Encoding does not modify the command.
//
// Header, Redeem, Order, Customer, Rollback and Record have hand-written codecs, which are a few
// percent faster.
type Coder struct {
	In     Cursor
	Out    []byte
	Writes bool
}

// NewEncoder returns a coder that appends to dst. Its decoding counterpart requires a zero target.
func NewEncoder(dst []byte) *Coder { return &Coder{Out: dst, Writes: true} }
func NewDecoder(b []byte) *Coder   { return &Coder{In: NewCursor(b)} }

func (c *Coder) End() error { return c.In.End() }

// Check fails decoding unless ok.
func (c *Coder) Check(ok bool, fault string) {
	if !ok {
		c.In.Fail(fault)
	}
}

// More reports whether optional trailing fields, which older commands lack, are present.
func (c *Coder) More(present bool) bool {
	if c.Writes {
		return present
	}
	return c.In.Len() > 0
}

func (c *Coder) U8(v *uint8) {
	if c.Writes {
		c.Out = append(c.Out, *v)
		return
	}
	*v = c.In.U8()
}

func (c *Coder) U16(v *uint16) {
	if c.Writes {
		c.Out = binary.LittleEndian.AppendUint16(c.Out, *v)
		return
	}
	*v = c.In.U16()
}

func (c *Coder) U32(all ...*uint32) {
	for _, v := range all {
		if c.Writes {
			c.Out = binary.LittleEndian.AppendUint32(c.Out, *v)
			continue
		}
		*v = c.In.U32()
	}
}

func (c *Coder) U64(v *uint64) {
	if c.Writes {
		c.Out = binary.LittleEndian.AppendUint64(c.Out, *v)
		return
	}
	*v = c.In.U64()
}

func (c *Coder) I64(v *int64) {
	if c.Writes {
		c.Out = binary.LittleEndian.AppendUint64(c.Out, uint64(*v))
		return
	}
	*v = c.In.I64()
}

func (c *Coder) Varint(all ...*int64) {
	for _, v := range all {
		if c.Writes {
			c.Out = binary.AppendVarint(c.Out, *v)
			continue
		}
		*v = c.In.Varint()
	}
}

func (c *Coder) Uvarint(v *uint64) {
	if c.Writes {
		c.Out = binary.AppendUvarint(c.Out, *v)
		return
	}
	*v = c.In.Uvarint()
}

// Natural is varint for numbers that are never negative.
func (c *Coder) Natural(v *int64) {
	n := uint64(*v)
	if c.Uvarint(&n); !c.Writes {
		*v = int64(n)
	}
}

func (c *Coder) Bool(v *bool) {
	if c.Writes {
		c.Out = append(c.Out, BoolByte(*v))
		return
	}
	*v = c.In.U8() != 0
}

// Bits packs booleans into one byte, lowest bit first.
func (c *Coder) Bits(all ...*bool) {
	var b byte
	if c.Writes {
		for i, v := range all {
			b |= BoolByte(*v) << i
		}
		c.Out = append(c.Out, b)
		return
	}
	b = c.In.U8()
	for i, v := range all {
		*v = b&(1<<i) != 0
	}
	c.Check(b>>len(all) == 0, "unknown switch")
}

func (c *Coder) ID(v *coupon.ID) {
	if c.Writes {
		c.Out = binary.LittleEndian.AppendUint64(c.Out, PackID(*v))
		return
	}
	*v = c.In.ID()
}

func (c *Coder) Hash(v *coupon.Hash) {
	if c.Writes {
		c.Out = AppendHash(c.Out, *v)
		return
	}
	*v = c.In.Hash()
}

func (c *Coder) Bytes(v *[]byte, limit int) {
	if c.Writes {
		c.Out = AppendBytes(c.Out, *v)
		return
	}
	*v = c.In.Bytes(limit)
}

// Length codes the length of a list. Decoding resizes and zeroes it, reusing its memory.
func Length[T any](c *Coder, list *[]T, limit int) {
	if c.Writes {
		c.Out = binary.AppendUvarint(c.Out, uint64(len(*list)))
		return
	}
	n := c.In.Count(limit)
	*list = slices.Grow((*list)[:0], n)[:n]
	clear(*list)
}

func (c *Coder) Text(v *string, limit int) {
	b := []byte(*v)
	c.Bytes(&b, limit)
	*v = string(b)
}
