package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Excess returns the latest statement of each over-limit discount in the order's reports and changes. Returns,
// rollbacks and writes may have lowered it since. o may be nil.
func (o *ShopOrder) Excess() (all []shard.Excess) {
	if o == nil {
		return nil
	}

	for i := range o.Redemptions {
		all = RestateExcess(all, &o.Redemptions[i].Rec)
	}

	return all
}

// RestateExcess applies the statements of a record to earlier ones, which it modifies.
func RestateExcess(all []shard.Excess, rec *journal.Record) []shard.Excess {
	for _, stated := range shard.ExcessOf(rec.Details) {
		all = slices.DeleteFunc(all, func(earlier shard.Excess) bool { return earlier.Code == stated.Code })

		if stated.Amount > 0 {
			all = append(all, stated)
		}
	}

	return all
}

// AppendExcessOfRollback releases the over-limit discounts of a request in the details of its rollback. The order's
// last active request releases all of them.
func (o *ShopOrder) AppendExcessOfRollback(details []byte, request *journal.Record) ([]byte, error) {
	all := o.Excess()
	if len(all) == 0 || request.Kind != journal.KindOrder {
		return details, nil
	}

	for i := range o.Redemptions {
		other := &o.Redemptions[i]

		isActive, err := other.HasMember(ledger.Redemption.IsActive)
		if err != nil {
			return nil, err
		}

		if isActive && other.Rec.ID != request.ID {
			all = RestateExcess(nil, request)
			break
		}
	}

	return appendLoweredExcess(slices.Clip(details), all, nil, nil), nil
}

// appendLoweredExcess states that only some over-limit amounts remain, on some lines.
func appendLoweredExcess(details []byte, all []shard.Excess, remaining ledger.OverLimits, items []wire.OrderItem) []byte {
	for i := range all {
		now := remaining.Of(all[i].Code)
		all[i] = all[i].Lowered(now.Total(), now.Units(items))
	}

	return shard.AppendExcess(details, all)
}
