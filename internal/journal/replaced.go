package journal

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Replaced links a rollback to the redemptions that replaced it (TagReplaced).
type Replaced struct {
	By   coupon.ID // the new parent record
	Next coupon.ID // the code's new redemption; zero if it was removed
}

// Replaced returns the TagReplaced field, if present.
func (r *Record) Replaced() (by Replaced, ok bool) {
	b := DetailOf(r.Details, TagReplaced)
	if r.ReversalKind() != KindRollback || len(b) != 16 {
		return by, false
	}
	return Replaced{codec.UnpackID(binary.LittleEndian.Uint64(b)), codec.UnpackID(binary.LittleEndian.Uint64(b[8:]))}, true
}

// AppendReplaced appends TagReplaced.
func AppendReplaced(details []byte, by Replaced) []byte {
	b := binary.LittleEndian.AppendUint64(make([]byte, 0, 16), codec.PackID(by.By))
	return AppendDetail(details, TagReplaced, binary.LittleEndian.AppendUint64(b, codec.PackID(by.Next)))
}

// AppendChanged marks the details of a Sale as changing together with its redemptions.
func AppendChanged(details []byte) []byte { return AppendDetail(details, TagGoesOn, []byte{1}) }

// IsChanged reports whether r was marked by AppendChanged. Its amount is then a changed purchase,
// not a correction.
func (r *Record) IsChanged() bool { return r.Kind == KindSale && HasField(r.Details, TagGoesOn) }

// GoesOnFrom returns the redemption that r replaced (TagGoesOn), or zero.
func (r *Record) GoesOnFrom() coupon.ID {
	if b := DetailOf(r.Details, TagGoesOn); r.Kind == KindRedeem && len(b) == 8 {
		return codec.UnpackID(binary.LittleEndian.Uint64(b))
	}
	return coupon.ID{}
}
