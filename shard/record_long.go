package shard

import (
	"encoding/binary"
	"slices"

	"github.com/klauspost/compress/s2"
)

// Lines of an order repeat themselves: 500 usual ones are 190 KB of JSON, and a fifth of
// that as a Snappy block. So a long field of the details is kept as one, under its tag with the
// highest bit set. Who proposes packs, who reads unpacks, and Apply does neither.

// packed marks the tag of a field whose value is a Snappy block.
const packed Tag = 1 << 7

// packFrom is the length from which on a field is packed. What packing a shorter one would
// save is not worth its microseconds: most orders have a handful of lines.
const packFrom = 1 << 10

// AppendLong is AppendDetail for a field that may be long.
func AppendLong(dst []byte, tag Tag, v []byte) []byte {
	if len(v) < packFrom {
		return AppendDetail(dst, tag, v)
	}
	// The block is written behind the longest length that it may have, then moved.
	const room = 1 + binary.MaxVarintLen32
	dst = slices.Grow(dst, room+s2.MaxEncodedLen(len(v)))
	block := s2.EncodeSnappy(dst[len(dst)+room:cap(dst)], v)
	if len(block) >= len(v) {
		return AppendDetail(dst, tag, v)
	}
	return appendBytes(append(dst, byte(tag|packed)), block)
}

// WithField returns a copy of details that has one field, as AppendDetail or AppendLong writes it, in place of that with its tag.
func WithField(details, field []byte) (out []byte) {
	for c := newCursor(details); c.Len() > 0 && c.err() == nil; {
		from := len(details) - c.Len()
		tag := Tag(c.U8())
		if c.Bytes(recordBytesMax); tag&^packed == Tag(field[0])&^packed {
			out = append(out, field...)
		} else {
			out = append(out, details[from:len(details)-c.Len()]...)
		}
	}
	return out
}

// unpack returns the value of a packed field, or nil where it is none.
func unpack(block []byte) []byte {
	if n, err := s2.DecodedLen(block); err != nil || n > longDetailsMax {
		return nil
	}
	v, err := s2.Decode(nil, block)
	if err != nil {
		return nil
	}
	return v
}

// AnyField reports whether is says so of a field of details. The value of a packed one is a block.
func AnyField(details []byte, is func(tag Tag, v []byte, isPacked bool) bool) bool {
	for c := newCursor(details); c.Len() > 0; {
		t := Tag(c.U8())
		v := c.Bytes(recordBytesMax)
		if c.err() != nil {
			return false
		}
		if tag := t &^ packed; is(tag, v, t != tag) {
			return true
		}
	}
	return false
}

// ChangeDetails copies details, with what change makes of the fields that it is asked about; it returns nil for a field that
// goes. Details that cannot be read end where that is.
func ChangeDetails(details []byte, asks func(Tag) bool, change func(Tag, []byte) []byte) []byte {
	out := make([]byte, 0, len(details))
	for c := newCursor(details); c.Len() > 0; {
		t := Tag(c.U8())
		v := c.Bytes(recordBytesMax)
		if c.err() != nil {
			break
		}
		tag := t &^ packed
		if !asks(tag) {
			out = appendBytes(append(out, byte(t)), v)
			continue
		}
		if t != tag {
			v = unpack(v)
		}
		out = AppendLong(out, tag, change(tag, v))
	}
	return out
}
