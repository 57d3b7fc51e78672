package orderstate

import (
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// AppendUnlistedGifts adds ledger.Request.Unlisted to the details of an order change. It needs format 7.
func AppendUnlistedGifts(details []byte, gifts []wire.OrderItem) []byte {
	if len(gifts) == 0 {
		return details
	}

	return shard.AppendLong(details, shard.TagUnlisted, wire.AppendItems(nil, gifts))
}

func unlistedGiftsOf(change *shard.Record) ([]wire.OrderItem, error) {
	field := shard.DetailOf(change.Details, shard.TagUnlisted)
	if field == nil {
		return nil, nil
	}

	return wire.DecodeItems(field)
}
