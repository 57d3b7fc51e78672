package shard

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Scope identifies the limit or setting that caused a decline. The values are sent between nodes;
// only append.
type Scope uint8

const (
	ScopeNone             Scope = 0
	ScopeCode             Scope = 1 // of one code
	ScopeCampaign         Scope = 2 // of all codes of a campaign
	ScopeBoth             Scope = 3 // both code and campaign are disabled
	ScopeCustomer         Scope = 4 // of one code, by one customer
	ScopeCustomerCampaign Scope = 5 // of all codes of a campaign, by one customer
	ScopeIdentifier       Scope = 6 // per device, address or other caller-defined identifier
	ScopeSessions         Scope = 7 // a customer's open sessions
)

// Take charges a redemption against a limit other than the code's own. Usage accumulates in a
// meter, a counter identified by an opaque hash.
type Take struct {
	// Meter is a keyed hash of the limit, its subject and the start of the period. Per-code meters
	// are in the code's slot; see coupon.Hash.In. Zero selects the campaign's lifetime counters, so
	// that a limit added later includes earlier usage.
	Meter   coupon.Hash
	Measure journal.Measure
	Scope   Scope // reported on decline
	// ByCustomer selects one meter per customer. The shard mixes in the ID, since the command may
	// create the customer.
	ByCustomer bool
	Limit      int64 // inclusive maximum
	// Until is the end of the period, or AlwaysUntil. The meter is garbage collected some time
	// later.
	Until int64
	// Again is set if an earlier take already charged the order amount or customer to this meter.
	// It is derived, not logged.
	Again bool
	// PerOrder makes the order's parts of one campaign share a single use, until the last of them is
	// rolled back. Each is checked as if it were the only one. It needs MeasureUses and format 7.
	PerOrder bool
}

func (t *Take) cost(p *Part) int64 {
	switch t.Measure {
	case journal.MeasureDiscount:
		return p.counted()
	case journal.MeasureCredits:
		return p.Gift
	case journal.MeasureOrder:
		if t.Again {
			return 0
		}
		return p.countedOrder()
	case journal.MeasureUnits:
		return p.Units
	case journal.MeasureCustomers:
		if t.Again {
			return 0
		}
	case journal.MeasureDuration:
		return 0
	}
	return 1
}

// counted returns the discount as counted in totals and budgets.
func (p *Part) counted() int64 {
	if p.Foreign {
		return 0
	}
	return p.Applied
}

// countedOrder returns the order amount as counted in budgets.
func (p *Part) countedOrder() int64 {
	if p.Foreign {
		return 0
	}
	return p.Order
}

// countOrders sets Take.Again so that each meter counts an order once.
func countOrders(parts []Part) {
	for i := range parts {
		for k := range parts[i].Takes {
			t := &parts[i].Takes[k]
			t.Again = (t.Measure == journal.MeasureOrder || t.Measure == journal.MeasureCustomers) && (t.IsAmong(parts[i].Takes[:k]) ||
				slices.ContainsFunc(parts[:i], func(before Part) bool { return t.IsAmong(before.Takes) }))
		}
	}
}

// IsAmong reports whether takes has an entry with t's meter and measure.
func (t *Take) IsAmong(takes []Take) bool {
	return slices.ContainsFunc(takes, func(one Take) bool { return one.Measure == t.Measure && one.Meter == t.Meter })
}

// Cost returns the amount that t charges for p, in uses or minor units.
func (t *Take) Cost(p *Part) int64 { return t.cost(p) }

// MeterView is the state of a limit counter.
type MeterView struct {
	Used     int64
	Reserved int64 // by other sessions
}

// Combine returns the view of t for a customer with two IDs, given the view for each.
func (t *Take) Combine(a, b MeterView) MeterView {
	switch {
	case t.Measure == journal.MeasureDuration && a.Used != 0 && b.Used != 0, t.Measure == journal.MeasureCustomers:
		return MeterView{min(a.Used, b.Used), min(a.Reserved, b.Reserved)}
	case t.ByCustomer:
		return MeterView{a.Used + b.Used, a.Reserved + b.Reserved}
	}
	return a
}

// ExaminePart runs Examine and the limit checks on one code of an order. meters holds a view per
// take. It returns the first decline by precedence and the 1-based index of the responsible take,
// or 0.
func ExaminePart(v *tables.CodeView, f *Facts, p *Part, meters []MeterView, trace func(Check)) (first Check, take uint8) {
	f.GiftMax, f.GiftAsked, f.Open = p.GiftMax, p.GiftAsked, p.BasisMask&BasisOpen != 0
	return examineTakes(Examine(v, f, trace), f, p, meters, trace)
}

// ExamineTakes is like ExaminePart but checks only the limits, for a code retained by a Replace.
func ExamineTakes(f *Facts, p *Part, meters []MeterView) (first Check, take uint8) {
	return examineTakes(Check{Outcome: coupon.OK}, f, p, meters, nil)
}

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

// examineTake checks one limit. A zero cost passes even if the limit is already exceeded.
func examineTake(t *Take, p *Part, f *Facts, m MeterView) Check {
	c := Check{Outcome: coupon.QuantityExceeded, Scope: t.Scope, Actual: m.Used, Wanted: t.Limit}
	switch t.Measure {
	case journal.MeasureDiscount, journal.MeasureCredits, journal.MeasureOrder:
		c.Outcome = coupon.BudgetExceeded
	case journal.MeasureDuration:
		c.Outcome, c.Actual, c.Wanted = coupon.VoucherExpired, f.Now, cmp.Or(m.Used, f.Now)+t.Limit
		c.Refuses = c.Actual >= c.Wanted
	}
	cost := t.cost(p)
	switch {
	case (t.ByCustomer || t.Measure == journal.MeasureCustomers) && f.Customer == (coupon.ID{}):
		c.Outcome, c.Refuses = coupon.MissingCustomer, true
	case cost == 0:
	case m.Used > t.Limit-cost:
		c.Refuses = true
	case m.Reserved > t.Limit-cost-m.Used:
		c.Outcome, c.Refuses, c.Actual = coupon.LockedBySession, true, m.Used+m.Reserved
	}
	return c
}

// meterOf resolves the take's meter for a customer.
func (t *Take) meterOf(campaign uint32, customer coupon.ID) coupon.Hash {
	if t.Meter.IsZero() {
		return journal.CampaignMeter(campaign, t.Measure)
	}

	if !t.ByCustomer {
		return t.Meter
	}

	// Customers cannot collide: each half is a permutation of the IDs.
	id := codec.PackID(customer)
	name := coupon.Hash{Hi: codec.SeqHash(t.Meter.Hi ^ codec.SeqHash(id)), Lo: codec.SeqHash(t.Meter.Lo ^ id)}

	if t.Scope == ScopeCustomer {
		return name.In(t.Meter.Slot()) // in the code's slot
	}

	return name
}

// MeterKey returns the resolved meter of t. Takes with equal keys share a counter.
func (t *Take) MeterKey(campaign uint32, customer coupon.ID) coupon.Hash {
	return t.meterOf(campaign, customer)
}

// lifetime returns the time until which the take's meter is kept.
func (t *Take) lifetime(campaign uint32) int64 {
	if t.Until == tables.AlwaysUntil {
		return tables.CampaignLifetime(campaign)
	}

	return t.Until
}
