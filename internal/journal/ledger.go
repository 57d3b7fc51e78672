package journal

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// AppendDebt adds TagDebt to a copy of details, unless there is no debt to report.
func AppendDebt(details []byte, change, total int64) []byte {
	if change == 0 && total == 0 {
		return details
	}
	field := binary.AppendVarint(binary.AppendVarint(nil, change), total)
	return AppendDetail(details[:len(details):len(details)], TagDebt, field)
}

// Debt returns how the record changed the debt of its card, and the debt after it. The record of
// a credit has both a Balance and a debt: the repayment is a later record of the same command.
func (r *Record) Debt() (change, total int64) {
	if r.Flags&RecordIsGift == 0 {
		return 0, 0
	}
	field := DetailOf(r.Details, TagDebt)
	if field == nil {
		return 0, 0
	}
	c := codec.NewCursor(field)
	return c.Varint(), c.Varint()
}

// IsTransfer reports whether r is one of the two ledger entries of a Transfer.
func (r *Record) IsTransfer() bool { return r.Kind == KindBalance && HasField(r.Details, TagOtherCard) }

// OtherCard returns the counterpart of a transfer.
func (r *Record) OtherCard() (at CodePlace, ok bool) {
	b := DetailOf(r.Details, TagOtherCard)
	if r.Kind != KindBalance || len(b) != 4 {
		return at, false
	}
	at.Slot, at.Ordinal = UnpackPlace(binary.LittleEndian.Uint32(b))
	return at, true
}
