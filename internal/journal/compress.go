package journal

import (
	"bytes"
	"encoding/binary"
	"slices"

	"github.com/klauspost/compress/s2"

	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Order lines compress well: 500 typical lines are 190 KB of JSON and a fifth of that with Snappy.
// Proposers compress long fields and readers decompress them; Apply does neither.

// CompressedBit marks the tag of a field whose value is a Snappy block.
const CompressedBit Tag = 1 << 7

// compressMinBytes is the shortest field worth compressing.
const compressMinBytes = 1 << 10

// expandedBytesMax bounds a compressed field's value. Only the totals of a return in format 5, with an
// amount per offer and run of units, can exceed longDetailsMax.
const expandedBytesMax = 16 << 20

// sparseZerosMin is the number of zero bytes from which a shorter step is worth compressing.
const sparseZerosMin = 200

// isSparseStep reports whether v is a step that leaves most lines of a long order alone. It has a zero
// for each of those, and the order may have such a step for every line.
func isSparseStep(tag Tag, v []byte) bool {
	return tag == TagStep && len(v) >= sparseZerosMin && bytes.Count(v, []byte{0}) >= sparseZerosMin
}

// AppendLong is like AppendDetail but compresses long values.
func AppendLong(dst []byte, tag Tag, v []byte) []byte {
	if len(v) < compressMinBytes && !isSparseStep(tag, v) || len(v) > expandedBytesMax {
		return AppendDetail(dst, tag, v)
	}
	// Compress past the longest possible length prefix, then move the block down.
	const room = 1 + binary.MaxVarintLen32
	dst = slices.Grow(dst, room+s2.MaxEncodedLen(len(v)))
	block := s2.EncodeSnappy(dst[len(dst)+room:cap(dst)], v)
	if len(block) >= len(v) {
		return AppendDetail(dst, tag, v)
	}
	return codec.AppendBytes(append(dst, byte(tag|CompressedBit)), block)
}

// typicalGrowth is the spare capacity of copied details, such as for decrypted strings or a further field.
const typicalGrowth = 256

// WithField returns a copy of details in which the encoded field replaces the one with its tag.
func WithField(details, field []byte) (out []byte) {
	out = slices.Grow(out, len(details)+typicalGrowth)
	for c := codec.NewCursor(details); c.Len() > 0 && c.Err() == nil; {
		from := len(details) - c.Len()
		tag := Tag(c.U8())
		if c.Bytes(BytesMax); tag&^CompressedBit == Tag(field[0])&^CompressedBit {
			out = append(out, field...)
		} else {
			out = append(out, details[from:len(details)-c.Len()]...)
		}
	}
	return out
}

// decompress returns nil for an invalid block.
func decompress(block []byte) []byte { return decompressInto(nil, block) }

// decompressInto is decompress with a buffer to reuse.
func decompressInto(buffer, block []byte) []byte {
	if n, err := s2.DecodedLen(block); err != nil || n > expandedBytesMax {
		return nil
	}
	v, err := s2.Decode(buffer[:cap(buffer)], block)
	if err != nil {
		return nil
	}
	return v
}

// AnyField reports whether any field satisfies is. Compressed values are passed as stored.
func AnyField(details []byte, is func(tag Tag, v []byte, isPacked bool) bool) bool {
	for c := codec.NewCursor(details); c.Len() > 0; {
		t := Tag(c.U8())
		v := c.Bytes(BytesMax)
		if c.Err() != nil {
			return false
		}
		if tag := t &^ CompressedBit; is(tag, v, t != tag) {
			return true
		}
	}
	return false
}

// ChangeDetails copies details, passing the selected fields through change. A nil result drops the
// field. Copying stops at malformed data.
func ChangeDetails(details []byte, selects func(Tag) bool, change func(Tag, []byte) []byte) []byte {
	out := make([]byte, 0, len(details)+typicalGrowth)
	for c := codec.NewCursor(details); c.Len() > 0; {
		t := Tag(c.U8())
		v := c.Bytes(BytesMax)
		if c.Err() != nil {
			break
		}
		tag := t &^ CompressedBit
		if !selects(tag) {
			out = codec.AppendBytes(append(out, byte(t)), v)
			continue
		}
		if t != tag {
			v = decompress(v)
		}
		out = AppendLong(out, tag, change(tag, v))
	}
	return out
}

// CopyDetail is like DetailOf, but returns a copy that reuses the memory of buffer.
func CopyDetail(buffer, details []byte, tag Tag) []byte {
	v, isPacked := findField(details, tag)
	if isPacked {
		return decompressInto(buffer, v)
	}

	return append(buffer[:0], v...)
}
