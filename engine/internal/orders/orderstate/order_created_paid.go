package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// MarkCreatedPaid gives a write that creates a paid order its second event. The mark is stored, so that
// every node and release lists the same events for a record. Imported history has one.
func MarkCreatedPaid(c *core.Call, sale *shard.Sale) {
	isCreatedPaid := sale.Order == coupon.ID{} && sale.Count > 0
	if !isCreatedPaid || journal.HasField(sale.Details, journal.TagPast) || core.CallerState(&c.Caller).DryRun {
		return
	}

	sale.Details = journal.AppendDetail(sale.Details, journal.TagCreatedPaid, []byte{1})
}
