package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// What an Excess has charged to each limit, and its cost, are kept in meters of their own: its holdings. A
// statement moves each holding to its new total, and the limit by the same difference. Racing returns and
// rollbacks therefore cannot release more than was charged.

// holdingOf returns the name of the holding of a limit's meter. The holding of the cost is Account itself.
func (e *Excess) holdingOf(meter coupon.Hash) coupon.Hash {
	return coupon.Hash{Hi: codec.SeqHash(e.Account.Hi ^ codec.SeqHash(meter.Hi)), Lo: codec.SeqHash(e.Account.Lo ^ meter.Lo)}.In(e.Account.Slot())
}

func (e *Excess) cost() int64 {
	if e.IsForeign {
		return 0
	}

	return e.Amount
}

// excessRules applies statements of an Excess.
type excessRules struct {
	campaigns *tables.Campaigns
	meters    *tables.Meters
}

// fence returns the highest fence of the campaigns whose limits the statements have.
func (x *excessRules) fence(all []Excess) (fence uint64) {
	for i := range all {
		fence = max(fence, x.campaigns.CampaignFence(all[i].Campaign))
	}

	return fence
}

// count applies and completes the statements of an order. It must precede all other changes to the
// counters. roomOf returns what a limit has left.
func (x *excessRules) count(all []Excess, customer coupon.ID, roomOf func(campaign uint32, t *Take) int64) {
	for i := range all {
		e := &all[i]
		x.holdCost(e, e.cost())

		for k := range e.Usages {
			usage := &e.Usages[k]
			room := roomOf(e.Campaign, &usage.Take)

			if usage.ByCustomer {
				usage.Meter, usage.ByCustomer = usage.meterOf(e.Campaign, customer), false
			}

			x.holdUsage(e, usage, room)
		}
	}
}

// lower applies the statements in the details of a return, rollback or write, which raise nothing. It
// returns the details of the record.
func (x *excessRules) lower(details []byte) []byte {
	all := ExcessOf(details)
	if all == nil {
		return details
	}

	for i := range all {
		e := &all[i]
		x.holdCost(e, min(e.cost(), x.meters.Used(e.Account)))

		for k := range e.Usages {
			x.holdUsage(e, &e.Usages[k], 0)
		}
	}

	return withExcess(details, all)
}

func (x *excessRules) holdCost(e *Excess, cost int64) {
	e.CostChange = cost - x.meters.Used(e.Account)
	x.meters.Charge(e.Account, e.CostChange, tables.AlwaysUntil)
}

// holdUsage moves a holding to what is wanted, but raises it by at most room.
func (x *excessRules) holdUsage(e *Excess, usage *ExcessUsage, room int64) {
	meter := usage.meterOf(e.Campaign, coupon.ID{})
	holding := e.holdingOf(meter)
	held := x.meters.Used(holding)

	usage.Counted, usage.Limit = min(usage.Wanted, held+room), 0
	change, until := usage.Counted-held, usage.lifetime(e.Campaign)

	x.meters.Charge(holding, change, until)

	switch {
	case !usage.Meter.IsZero():
		x.meters.Charge(meter, change, until)
	case usage.Measure == journal.MeasureUses:
		x.campaigns.CountRedeemed(e.Campaign, change, 0, 0)
	case change > 0:
		x.campaigns.CountRedeemed(e.Campaign, 0, change, 0)
	default:
		x.campaigns.CountRefunded(e.Campaign, 0, -change, 0)
	}
}
