package codec

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// AppendBytes appends b with its length as a uvarint.
func AppendBytes(dst, b []byte) []byte {
	dst = binary.AppendUvarint(dst, uint64(len(b)))
	return append(dst, b...)
}

// BoolByte returns 1 for true and 0 for false.
func BoolByte(b bool) byte {
	if b {
		return 1
	}
	return 0
}

// AppendHash appends the 16 bytes of h.
func AppendHash(dst []byte, h coupon.Hash) []byte {
	dst = binary.BigEndian.AppendUint64(dst, h.Hi)
	return binary.BigEndian.AppendUint64(dst, h.Lo)
}

// HashAt reads the hash at the start of b.
func HashAt(b []byte) coupon.Hash {
	return coupon.Hash{Hi: binary.BigEndian.Uint64(b), Lo: binary.BigEndian.Uint64(b[8:])}
}

// PackID puts an id into one word: slot in the top 16 bits. Zero is no id,
// since sequences start at 1.
func PackID(id coupon.ID) uint64 { return uint64(id.Slot)<<48 | id.Seq }

// UnpackID reverses PackID.
func UnpackID(v uint64) coupon.ID {
	return coupon.ID{Slot: uint16(v >> 48), Seq: v & (1<<48 - 1)}
}

// SeqHash spreads small numbers over the bits that an index uses: the finaliser
// of SplitMix64 (Steele, Lea, Flood, OOPSLA 2014).
func SeqHash(v uint64) uint64 {
	v += 0x9e3779b97f4a7c15
	v = (v ^ v>>30) * 0xbf58476d1ce4e5b9
	v = (v ^ v>>27) * 0x94d049bb133111eb
	return v ^ v>>31
}
