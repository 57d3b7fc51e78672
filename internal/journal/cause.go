package journal

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
)

// Cause is the accounting reason for a gift card balance change (TagCause).
type Cause uint8

// Causes are persisted and must not change.
const (
	CauseUnsaid      Cause = 0
	CauseSale        Cause = 1 // an order pays for the card
	CauseSaleEnded   Cause = 2 // the sale was reversed
	CauseGoodwill    Cause = 3
	CauseReplacement Cause = 4 // derived from a Transfer, never stored
)

// AppendCause appends TagCause. order is zero except for CauseSale and CauseSaleEnded.
func AppendCause(details []byte, cause Cause, order coupon.ID) []byte {
	if cause == CauseUnsaid {
		return details
	}
	return AppendDetail(details, TagCause, binary.AppendUvarint([]byte{byte(cause)}, codec.PackID(order)))
}

// Cause returns the reason for a monetary balance change.
func (r *Record) Cause() (cause Cause, order coupon.ID) {
	if r.Kind != KindBalance || r.Currency == money.Points.Numeric() {
		return CauseUnsaid, order
	}
	if r.IsTransfer() && !HasField(r.Details, TagRepays) {
		return CauseReplacement, order
	}
	b := DetailOf(r.Details, TagCause)
	if len(b) == 0 {
		return CauseUnsaid, order
	}
	packed, _ := binary.Uvarint(b[1:])
	return Cause(b[0]), codec.UnpackID(packed)
}
