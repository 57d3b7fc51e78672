package orderstate

import (
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// AppendUnlistedGifts adds ledger.Request.Unlisted to the details of an order change. It needs format 7.
func AppendUnlistedGifts(details []byte, gifts []wire.OrderItem) []byte {
	if len(gifts) == 0 {
		return details
	}

	return journal.AppendLong(details, journal.TagUnlisted, wire.AppendItems(nil, gifts))
}

func unlistedGiftsOf(change *journal.Record) ([]wire.OrderItem, error) {
	field := journal.DetailOf(change.Details, journal.TagUnlisted)
	if field == nil {
		return nil, nil
	}

	return wire.DecodeItems(field)
}
