package binread

import "encoding/binary"

// Reader decodes a byte slice. Returned slices alias it.
type Reader struct {
	data  []byte
	next  int // index of the first unread byte; cheaper to advance than a slice
	fault string
}

// New returns a Reader of b.
func New(b []byte) Reader { return Reader{data: b} }

// Len returns the number of unread bytes, or 0 after a failure.
func (r *Reader) Len() int { return len(r.data) - r.next }

// Rest returns the unread bytes, or nil after a failure.
func (r *Reader) Rest() []byte { return r.data[r.next:] }

// Ok reports that every read so far has succeeded.
func (r *Reader) Ok() bool { return r.fault == "" }

// Fault describes the first failure, or returns "".
func (r *Reader) Fault() string { return r.fault }

// Fail marks the input as invalid.
func (r *Reader) Fail(fault string) {
	if r.fault == "" {
		r.fault = fault
	}
	r.data, r.next = nil, 0
}

// End is like Fault, but also fails on trailing bytes.
func (r *Reader) End() string {
	if r.Len() != 0 {
		r.Fail("trailing bytes")
	}
	return r.fault
}

// Take reads n bytes.
func (r *Reader) Take(n int) []byte {
	if n < 0 || r.Len() < n {
		r.Fail("short")
		return nil
	}
	start := r.next
	r.next += n
	return r.data[start:r.next:r.next]
}

// U8 reads one byte.
func (r *Reader) U8() uint8 {
	if v := r.Take(1); v != nil {
		return v[0]
	}
	return 0
}

// U16 reads two bytes.
func (r *Reader) U16() uint16 {
	if v := r.Take(2); v != nil {
		return binary.LittleEndian.Uint16(v)
	}
	return 0
}

// U32 reads four bytes.
func (r *Reader) U32() uint32 {
	if v := r.Take(4); v != nil {
		return binary.LittleEndian.Uint32(v)
	}
	return 0
}

// U64 reads eight bytes.
func (r *Reader) U64() uint64 {
	if v := r.Take(8); v != nil {
		return binary.LittleEndian.Uint64(v)
	}
	return 0
}

// Uvarint reads an unsigned varint.
func (r *Reader) Uvarint() uint64 {
	const lastShift = 63 // of the tenth byte, which has room for one bit

	data := r.data

	if next := uint(r.next); next < uint(len(data)) && data[next] < 0x80 {
		r.next++
		return uint64(data[next])
	}

	var value uint64

	for next, shift := uint(r.next), uint(0); next < uint(len(data)); next, shift = next+1, shift+7 {
		b := data[next]
		if shift == lastShift && b > 1 {
			break
		}

		if b < 0x80 {
			r.next = int(next + 1)
			return value | uint64(b)<<(shift&lastShift)
		}

		value |= uint64(b&0x7f) << (shift & lastShift)
	}

	r.Fail("varint")

	return 0
}

// Uvarints fills dst with unsigned varints. It is faster than Uvarint if most have one or two bytes.
func (r *Reader) Uvarints(dst []uint64) {
	data, next := r.data, uint(r.next)

	for i := range dst {
		if next+1 < uint(len(data)) {
			first, second := uint64(data[next]), uint64(data[next+1])

			if first < 0x80 {
				dst[i], next = first, next+1
				continue
			}

			if second < 0x80 {
				dst[i], next = first&0x7f|second<<7, next+2
				continue
			}
		}

		r.next = int(next)
		dst[i] = r.Uvarint()
		data, next = r.data, uint(r.next)
	}

	r.next = int(next)
}

// Varint reads a signed varint.
func (r *Reader) Varint() int64 { return Signed(r.Uvarint()) }

// Signed converts a signed varint that was read as an unsigned one.
func Signed(zigzag uint64) int64 { return int64(zigzag>>1) ^ -int64(zigzag&1) }

// Bytes reads a length, which is at most limit, and that many bytes.
func (r *Reader) Bytes(limit int) []byte {
	var n uint64

	if next := uint(r.next); next < uint(len(r.data)) && r.data[next] < 0x80 {
		n = uint64(r.data[next])
		r.next++
	} else {
		n = r.Uvarint()
	}

	if n > uint64(limit) {
		r.Fail("length")
		return nil
	}
	return r.Take(int(n))
}

// Count reads a number of items, at most limit, of which each has at least one byte.
func (r *Reader) Count(limit int) int {
	n := r.Uvarint()
	if n > uint64(limit) || n > uint64(r.Len()) {
		r.Fail("count")
		return 0
	}
	return int(n)
}
