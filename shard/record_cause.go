package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
)

// Cause says why the money on a gift card was changed (TagCause). An accountant books each differently.
type Cause uint8

// Causes. They are in the journal for ever.
const (
	CauseUnsaid      Cause = 0
	CauseSale        Cause = 1 // an order pays for the card
	CauseSaleEnded   Cause = 2 // it does not any more
	CauseGoodwill    Cause = 3
	CauseReplacement Cause = 4 // it is in no tag: see Transfer
)

// CauseVersion is the active version of the log since which records may say a cause.
const CauseVersion = 3

// AppendCause appends the field. order is zero but for a sale and its end.
func AppendCause(details []byte, cause Cause, order coupon.ID) []byte {
	if cause == CauseUnsaid {
		return details
	}
	return AppendDetail(details, TagCause, binary.AppendUvarint([]byte{byte(cause)}, packID(order)))
}

// Cause reads why a balance in money was changed.
func (r *Record) Cause() (cause Cause, order coupon.ID) {
	if r.Kind != KindBalance || r.Currency == coupon.Points.Numeric() {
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
	return Cause(b[0]), unpackID(packed)
}
