package journal

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/money"
)

// A shop can report an order with tax and gifts that its quote did not have. Limits on the order amount
// count the quoted amount, which they have reserved, and TagUnquoted has the rest. It needs format 8.

// AppendUnquoted appends TagUnquoted to the details of a redemption, unless amount is zero.
func AppendUnquoted(details []byte, amount int64) []byte {
	if amount == 0 {
		return details
	}

	return AppendDetail(details, TagUnquoted, binary.AppendUvarint(nil, uint64(amount)))
}

// Unquoted returns the value of TagUnquoted, or 0.
func (r *Record) Unquoted() int64 { return unquotedOf(r.Details) }

func unquotedOf(details []byte) int64 {
	amount, _ := binary.Uvarint(DetailOf(details, TagUnquoted))

	return int64(min(amount, money.AmountMax))
}

// LimitedOrder returns the order amount that limits count.
func LimitedOrder(r *Record) int64 { return LessUnquoted(r.SummedOrder(), r.Details) }

// LessUnquoted subtracts TagUnquoted from an order amount.
func LessUnquoted(order int64, details []byte) int64 {
	if unquoted := unquotedOf(details); unquoted > 0 {
		return max(order-unquoted, 0)
	}

	return order
}
