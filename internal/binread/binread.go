package binread

import "encoding/binary"

// Reader decodes a byte slice. Returned slices alias it.
type Reader struct {
	left  []byte
	fault string
}

// New returns a Reader of b.
func New(b []byte) Reader { return Reader{left: b} }

// Len returns the number of unread bytes, or 0 after a failure.
func (r *Reader) Len() int { return len(r.left) }

// Rest returns the unread bytes, or nil after a failure.
func (r *Reader) Rest() []byte { return r.left }

// Ok reports that every read so far has succeeded.
func (r *Reader) Ok() bool { return r.fault == "" }

// Fault describes the first failure, or returns "".
func (r *Reader) Fault() string { return r.fault }

// Fail marks the input as invalid.
func (r *Reader) Fail(fault string) {
	if r.fault == "" {
		r.fault = fault
	}
	r.left = nil
}

// End is like Fault, but also fails on trailing bytes.
func (r *Reader) End() string {
	if len(r.left) != 0 {
		r.Fail("trailing bytes")
	}
	return r.fault
}

// Take reads n bytes.
func (r *Reader) Take(n int) []byte {
	if n < 0 || len(r.left) < n {
		r.Fail("short")
		return nil
	}
	v := r.left[:n:n]
	r.left = r.left[n:]
	return v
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
	if b := r.left; len(b) > 0 && b[0] < 0x80 {
		r.left = b[1:]
		return uint64(b[0])
	}
	v, n := binary.Uvarint(r.left)
	if n <= 0 {
		r.Fail("varint")
		return 0
	}
	r.left = r.left[n:]
	return v
}

// Varint reads a signed varint.
func (r *Reader) Varint() int64 {
	zigzag := r.Uvarint()
	return int64(zigzag>>1) ^ -int64(zigzag&1)
}

// Bytes reads a length, which is at most limit, and that many bytes.
func (r *Reader) Bytes(limit int) []byte {
	n := r.Uvarint()
	if n > uint64(limit) {
		r.Fail("length")
		return nil
	}
	return r.Take(int(n))
}

// Count reads a number of items, at most limit, of which each has at least one byte.
func (r *Reader) Count(limit int) int {
	n := r.Uvarint()
	if n > uint64(limit) || n > uint64(len(r.left)) {
		r.Fail("count")
		return 0
	}
	return int(n)
}
