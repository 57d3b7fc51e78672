package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// Scope names the limit or the switch that refused. The numbers are in answers that
// other nodes read: append only.
type Scope uint8

const (
	ScopeNone             Scope = 0
	ScopeCode             Scope = 1 // of one code
	ScopeCampaign         Scope = 2 // of all codes of a campaign
	ScopeBoth             Scope = 3 // switched off: the code and its campaign
	ScopeCustomer         Scope = 4 // of one code, by one customer
	ScopeCustomerCampaign Scope = 5 // of all codes of a campaign, by one customer
	ScopeIdentifier       Scope = 6 // by one device, address or whatever the caller names
	ScopeSessions         Scope = 7 // the sessions that one customer has open
)

// Measure says what a limit counts. The numbers are in the log and the journal for
// ever.
type Measure uint8

const (
	MeasureNone     Measure = 0
	MeasureUses     Measure = 1 // redemptions
	MeasureDiscount Measure = 2 // what was taken off orders, in minor units
	MeasureCredits  Measure = 3 // what gift cards paid, in minor units
	MeasureOrder    Measure = 4 // what the orders cost before discounts, in minor units
	// measureShared is MeasureOrder where several codes of one order count it on the same meter. No take has it: the
	// records and reservations say it of every such code, see table_meter_shared.go.
	measureShared Measure = 5
)

// Take asks for what a redemption costs under one limit that is not the code's own:
// one use, its discount, its credits or its order, as Measure says. What the take counts on is a
// meter, which is a name for a sum: the shard does not know what it stands for.
type Take struct {
	// Meter is the meter's name: a keyed hash of everything that sets one sum apart
	// from another, which is the identity of the limit, who or what is limited, and the
	// start of the period. What counts for one code lives in the code's slot: see
	// coupon.Hash.In. Zero names the campaign's own counters, which count from its creation
	// on, so that a limit that is set later knows what was before.
	Meter   coupon.Hash
	Measure Measure
	Scope   Scope // what a refusal names
	// ByCustomer makes it one meter a customer: the shard mixes the id into the name,
	// since a customer may come into being with the very command.
	ByCustomer bool
	Limit      int64 // the most that the meter may come to
	// Until is the end of the period, AlwaysUntil for none. The meter is forgotten some
	// time afterwards, and nothing is taken from it any more.
	Until int64
	// Again: something before it in the order takes of the same meter by MeasureOrder, which has the
	// order once. It is not in the log: see countOrders.
	Again bool
}

// cost is what the take asks for.
func (t *Take) cost(p *Part) int64 {
	switch t.Measure {
	case MeasureDiscount:
		return p.counted()
	case MeasureCredits:
		return p.Gift
	case MeasureOrder:
		if t.Again {
			return 0
		}
		return p.countedOrder()
	}
	return 1
}

// counted is what the discount of the part counts in sums and budgets.
func (p *Part) counted() int64 {
	if p.Foreign {
		return 0
	}
	return p.Applied
}

// countedOrder is what the order of the part counts in budgets.
func (p *Part) countedOrder() int64 {
	if p.Foreign {
		return 0
	}
	return p.Order
}

// countOrders has each meter count an order once, whatever number of its codes take of it.
func countOrders(parts []Part) {
	for i := range parts {
		for k := range parts[i].Takes {
			t := &parts[i].Takes[k]
			t.Again = t.Measure == MeasureOrder && (t.IsAmong(parts[i].Takes[:k]) ||
				slices.ContainsFunc(parts[:i], func(before Part) bool { return t.IsAmong(before.Takes) }))
		}
	}
}

// IsAmong reports whether one of the takes counts the same on the same meter.
func (t *Take) IsAmong(takes []Take) bool {
	return slices.ContainsFunc(takes, func(one Take) bool { return one.Measure == t.Measure && one.Meter == t.Meter })
}

// Cost is what the take asks for, in uses or in minor units.
func (t *Take) Cost(p *Part) int64 { return t.cost(p) }

// MeterView is a meter at one instant.
type MeterView struct {
	Used     int64
	Reserved int64 // by other sessions
}

// ExaminePart runs the checks on one code of an order, as Examine does, and those
// of its limits: meters has a view for each of its takes. It returns the first refusal
// in order of precedence, and which take it was, from 1; 0 for none of them.
func ExaminePart(v *CodeView, f *Facts, p *Part, meters []MeterView, trace func(Check)) (first Check, take uint8) {
	f.GiftMax, f.GiftAsked, f.Open = p.GiftMax, p.GiftAsked, p.BasisMask&BasisOpen != 0
	return examineTakes(Examine(v, f, trace), f, p, meters, trace)
}

// ExamineTakes is ExaminePart for the limits alone, of a code that stays with its order whatever became of it.
func ExamineTakes(f *Facts, p *Part, meters []MeterView) (first Check, take uint8) {
	return examineTakes(Check{Outcome: coupon.OK}, f, p, meters, nil)
}

// examineTakes returns what refuses first: what was found before, or a limit.
func examineTakes(first Check, f *Facts, p *Part, meters []MeterView, trace func(Check)) (_ Check, take uint8) {
	for i := range p.Takes {
		c := examineTake(&p.Takes[i], p, f, meters[i])
		if trace != nil {
			trace(c)
		}
		if c.Refuses && (!first.Refuses || c.Outcome.Before(first.Outcome)) {
			first, take = c, uint8(i+1)
		}
	}
	return first, take
}

// examineTake: what costs nothing is never over a limit, not even over one that was
// lowered since.
func examineTake(t *Take, p *Part, f *Facts, m MeterView) Check {
	c := Check{Outcome: coupon.QuantityExceeded, Scope: t.Scope, Actual: m.Used, Wanted: t.Limit}
	if t.Measure != MeasureUses {
		c.Outcome = coupon.BudgetExceeded
	}
	cost := t.cost(p)
	switch {
	case t.ByCustomer && f.Customer == (coupon.ID{}):
		c.Outcome, c.Refuses = coupon.MissingCustomer, true
	case cost == 0:
	case m.Used > t.Limit-cost:
		c.Refuses = true
	case m.Reserved > t.Limit-cost-m.Used:
		c.Outcome, c.Refuses, c.Actual = coupon.LockedBySession, true, m.Used+m.Reserved
	}
	return c
}
