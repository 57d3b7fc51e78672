package journal

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Reconciliation recreates records lost in a restore. The new records store the old IDs, which
// clients still hold.

// AppendFormer appends a record's IDs from before a restore: its own, then its parent's. Zero IDs
// are skipped.
func AppendFormer(details []byte, ids ...coupon.ID) []byte {
	var b []byte
	for _, id := range ids {
		if id != (coupon.ID{}) {
			b = binary.LittleEndian.AppendUint64(b, codec.PackID(id))
		}
	}
	return AppendDetail(details, TagFormer, b)
}

// Former returns the n IDs stored by AppendFormer.
func (r *Record) Former() (ids [2]coupon.ID, n int) {
	for b := DetailOf(r.Details, TagFormer); len(b) >= 8 && n < len(ids); b = b[8:] {
		ids[n] = codec.UnpackID(binary.LittleEndian.Uint64(b))
		n++
	}
	return ids, n
}
