package journal

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Merged identifies a customer to merge and their expected version.
type Merged struct {
	ID      coupon.ID
	Version uint32
}

// AppendMerged appends TagMerged.
func AppendMerged(details []byte, merged []Merged) []byte {
	var ids []byte
	for _, m := range merged {
		ids = binary.LittleEndian.AppendUint64(ids, codec.PackID(m.ID))
	}
	return AppendDetail(details, TagMerged, ids)
}

// MergedInto appends to dst the IDs that rec merged into its customer.
func MergedInto(dst []coupon.ID, rec *Record) []coupon.ID {
	for b := DetailOf(rec.Details, TagMerged); len(b) >= 8; b = b[8:] {
		dst = append(dst, codec.UnpackID(binary.LittleEndian.Uint64(b)))
	}
	return dst
}
