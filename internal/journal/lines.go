package journal

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// An order write that keeps the order's lines refers to the earlier record that stores them. That record
// is in the same log, has the same customer, and is never a reference itself.

const packedIDBytes = 8

// AppendLinesOf appends TagLinesOf, which requires format 7. In Order.Paid, holder may be an ID from
// Order.Preview.
func AppendLinesOf(details []byte, holder coupon.ID) []byte {
	return binary.LittleEndian.AppendUint64(append(details, byte(TagLinesOf), packedIDBytes), codec.PackID(holder))
}

// LinesOf returns the record that stores the lines of an order write, if that is another one.
func (r *Record) LinesOf() (holder coupon.ID, ok bool) {
	if r.Kind != KindSale {
		return coupon.ID{}, false
	}

	packed := DetailOf(r.Details, TagLinesOf)
	if len(packed) != packedIDBytes {
		return coupon.ID{}, false
	}

	return codec.UnpackID(binary.LittleEndian.Uint64(packed)), true
}

// AdoptLines adds the stored and decrypted lines of holder to r. It does not modify r's former buffers.
func (r *Record) AdoptLines(holder *Record) {
	r.Details = withLinesOf(r.Details, holder.Details)
	r.Decrypted = withLinesOf(r.Decrypted, holder.Decrypted)
}

func withLinesOf(details, holder []byte) []byte {
	lines, isPacked := findField(holder, TagItems)
	if lines == nil {
		return details
	}

	tag := TagItems
	if isPacked {
		tag |= CompressedBit
	}

	joined := make([]byte, 0, len(details)+1+binary.MaxVarintLen32+len(lines))

	return AppendDetail(append(joined, details...), tag, lines)
}

// ResolvePendingLines overwrites a provisional ID in TagLinesOf.
func ResolvePendingLines(details []byte, request coupon.ID) {
	packed := DetailOf(details, TagLinesOf)

	if len(packed) == packedIDBytes && codec.UnpackID(binary.LittleEndian.Uint64(packed)).Seq >= PendingParentSeq {
		binary.LittleEndian.PutUint64(packed, codec.PackID(request))
	}
}

// PendingParentSeq starts the provisional IDs. No slot has that many records in one generation.
const PendingParentSeq = coupon.SeqMax - 1<<16
