package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// What an Excess has charged to each limit, and its cost, are kept in meters of their own: its holdings. A
// statement moves each holding to its new total, and the limit by the same difference. Racing returns and
// rollbacks therefore cannot release more than was charged.

// holdingOf returns the name of the holding of a limit's meter. The holding of the cost is Account itself.
func (e *Excess) holdingOf(meter coupon.Hash) coupon.Hash {
	return coupon.Hash{Hi: codec.SeqHash(e.Account.Hi ^ codec.SeqHash(meter.Hi)), Lo: codec.SeqHash(e.Account.Lo ^ meter.Lo)}.In(e.Account.Slot())
}

// excessFence returns the highest fence of the campaigns whose limits the statements have.
func (s *Shard) excessFence(all []Excess) (fence uint64) {
	for i := range all {
		if c := s.campaignOf(all[i].Campaign); c != nil {
			fence = max(fence, c.fence)
		}
	}

	return fence
}

func (b *stripeSet) addExcess(all []Excess, customer coupon.ID) {
	for i := range all {
		e := &all[i]
		b.add(e.Account.Slot())

		for k := range e.Usages {
			b.add(e.Usages[k].meterOf(e.Campaign, customer).Slot())
		}
	}
}

// countExcess applies the statements of an order, and completes them in its details. It must precede all
// other changes to the counters. The stripes must be held.
func (s *Shard) countExcess(o *redemption) {
	for i := range o.excess {
		e := &o.excess[i]
		s.holdCost(e, e.cost())

		for k := range e.Usages {
			usage := &e.Usages[k]
			room := s.roomOf(o, e.Campaign, &usage.Take)

			if usage.ByCustomer {
				usage.Meter, usage.ByCustomer = usage.meterOf(e.Campaign, o.customer), false
			}

			s.holdUsage(e, usage, room)
		}
	}

	o.Details = withExcess(o.Details, o.excess)
}

// lowerExcess applies the statements in the details of a return, rollback or write, which raise nothing. It
// returns the details of the record. The stripes must be held.
func (s *Shard) lowerExcess(details []byte) []byte {
	all := ExcessOf(details)
	if all == nil {
		return details
	}

	for i := range all {
		e := &all[i]
		s.holdCost(e, min(e.cost(), s.metered(e.Account)))

		for k := range e.Usages {
			s.holdUsage(e, &e.Usages[k], 0)
		}
	}

	return withExcess(details, all)
}

// lowerExcessOfSale is lowerExcess for an order write, before its stripe is held.
func (s *Shard) lowerExcessOfSale(rec *Record) {
	if !HasField(rec.Details, TagExcess) {
		return
	}

	var stripes stripeSet

	stripes.addExcess(ExcessOf(rec.Details), coupon.ID{})

	s.lockAll(&stripes)
	defer s.unlockAll(&stripes)

	rec.Details = s.lowerExcess(rec.Details)
}

func (e *Excess) cost() int64 {
	if e.IsForeign {
		return 0
	}

	return e.Amount
}

func (s *Shard) holdCost(e *Excess, cost int64) {
	e.CostChange = cost - s.metered(e.Account)
	s.charge(e.Account, e.CostChange, AlwaysUntil)
}

// roomOf returns what a limit has left after the order's redemptions and other sessions' reservations. It
// omits what an order change frees, because its retained codes may take that again unchecked.
func (s *Shard) roomOf(o *redemption, campaign uint32, t *Take) int64 {
	customers := []coupon.ID{o.customer}
	if t.ByCustomer {
		customers = s.customerIDs(o.customer)
	}

	room := t.Limit

	for _, customer := range customers {
		name := t.meterOf(campaign, customer)
		own := o.meters[name]

		room = max(room-s.usedOf(campaign, t, name), 0)
		room = max(room-own.requested-(s.reservations.meter(name)-own.own), 0)
	}

	return room
}

// holdUsage moves a holding to what is wanted, but raises it by at most room.
func (s *Shard) holdUsage(e *Excess, usage *ExcessUsage, room int64) {
	meter := usage.meterOf(e.Campaign, coupon.ID{})
	holding := e.holdingOf(meter)
	held := s.metered(holding)

	usage.Counted, usage.Limit = min(usage.Wanted, held+room), 0
	change := usage.Counted - held

	until := usage.Until
	if until == AlwaysUntil {
		until = campaignLifetime(e.Campaign)
	}

	s.charge(holding, change, until)

	if usage.Meter.IsZero() {
		s.countCampaign(e.Campaign, func(c *campaignState) { c.addExcess(usage.Measure, change) })
	} else {
		s.charge(meter, change, until)
	}
}

// addExcess changes the counter of a lifetime limit.
func (c *Counters) addExcess(m Measure, change int64) {
	switch {
	case m == MeasureUses:
		c.redeemed += change
	case change > 0:
		addSaturating(&c.applied, change)
	default:
		addSaturating(&c.appliedBack, -change)
	}
}
