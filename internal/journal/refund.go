package journal

import (
	"encoding/binary"

	"github.com/cespare/xxhash/v2"
)

// TagRefund holds a hash of the order's name, followed by the cash to refund as a uvarint. The engine
// derives that amount from the order's records, so such a record counts as an update of the order. Of two
// concurrent requests that would refund the same cash, the second is evaluated again.

const (
	orderHashBytes = 8

	refundBytesMax    = 2 + orderHashBytes + binary.MaxVarintLen64
	flagBytes         = 3 // TagKeepsSale or TagUndone
	spentBytesMax     = 2 + binary.MaxVarintLen64
	cardsBackBytesMax = 2 + 3*binary.MaxVarintLen64

	// RefundFieldsBytesMax bounds the fields that a rollback has besides its request's.
	RefundFieldsBytesMax = refundBytesMax + flagBytes + spentBytesMax + cardsBackBytesMax
)

// AppendRefund states the cash that the shop refunds for a record of the named order. It needs format 8.
func AppendRefund(details, order []byte, amount int64) []byte {
	field := binary.LittleEndian.AppendUint64(nil, xxhash.Sum64(order))

	return AppendDetail(details, TagRefund, binary.AppendUvarint(field, uint64(amount)))
}

// Refund returns the cash that the shop refunds for r, and whether r states it.
func (r *Record) Refund() (amount int64, isStated bool) {
	field := DetailOf(r.Details, TagRefund)
	if len(field) <= orderHashBytes {
		return 0, false
	}

	value, n := binary.Uvarint(field[orderHashBytes:])

	return int64(value), n > 0
}

// AppendSpent states what a refund excludes because it was spent from sold gift cards. Unless that is zero,
// it needs format 9.
func AppendSpent(details []byte, amount int64) []byte {
	if amount == 0 {
		return details
	}

	return AppendDetail(details, TagSpent, binary.AppendUvarint(nil, uint64(amount)))
}

// Spent returns the cash that the shop keeps because it was spent from the gift cards that r takes back.
func (r *Record) Spent() int64 {
	amount, _ := binary.Uvarint(DetailOf(r.Details, TagSpent))

	return int64(amount)
}

// Undoes reports whether r is a rollback that takes back the gift cards and points of a paid order.
func (r *Record) Undoes() bool { return r.Kind != KindSale && HasField(r.Details, TagUndone) }

// RefundedOrder returns the hash of the name of the order for which details state a refund.
func RefundedOrder(details []byte) (name uint64, isStated bool) {
	field := DetailOf(details, TagRefund)
	if len(field) <= orderHashBytes {
		return 0, false
	}

	return binary.LittleEndian.Uint64(field), true
}
