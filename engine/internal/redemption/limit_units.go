package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// Unlike a budget, a unit limit grants what remains: an order for three of the last two units gets
// the discount on two. The shard checks the count, and an order that loses a race is evaluated again.

// Uncounted represents the units of a redemption that was made without a unit limit.
const Uncounted = coupon.AmountMax

const someUnitsAtFullPrice = "The discount applies to only some of the eligible units, because its unit limit is reached"

// unitGrant describes how unit limits affected a code.
type unitGrant struct {
	counted bool // the redemption records its units
	partial bool // some eligible units get no discount
	blocked bool // partial, and other sessions have reserved some of the missing units
}

func isUnitLimit(t shard.Take) bool { return t.Measure == shard.MeasureUnits }

// loadReservedUnits reads the units that the redeeming session has reserved. It gets no more, since
// the customer has been charged the quoted total.
func (ld *loader) loadReservedUnits(p *loadedCode) {
	p.reservedUnits = 0
	if ld.session.name.IsZero() || ld.session.reserves() || ld.quote || ld.replaces != nil {
		return
	}
	v := &p.Look.View
	place := shard.Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign}
	for i := range p.usages {
		if isUnitLimit(p.usages[i]) {
			ld.endSpeculation()
			p.reservedUnits = max(p.reservedUnits, ld.Group.State.Reserved(ld.session.name, &place, &p.usages[i], ld.Customer.ID))
		}
	}
	for _, earlier := range p.reserved {
		if isUnitLimit(earlier.then.usage) {
			p.reservedUnits = max(p.reservedUnits, earlier.amount)
		}
	}
}

// unitsLeft returns the units that the code may discount, with and without other sessions' reservations.
func (ev *Evaluation) unitsLeft(p *Part) (free, unused int64) {
	free, unused = coupon.AmountMax, coupon.AmountMax
	p.choosePeriods()
	for i := range p.usages {
		if t := &p.usages[i]; isUnitLimit(*t) {
			left := t.Limit - p.counters[i].Used - ev.pendingUsage[t.MeterKey(p.Look.View.Campaign, p.facts.Customer)]
			free, unused = min(free, left-p.counters[i].Reserved), min(unused, left)
		}
	}
	switch {
	case p.reservedUnits > 0:
		free, unused = min(free, p.reservedUnits), min(unused, p.reservedUnits)
	case p.isAlternative():
		if ev.replaces.isAsSold() && !ev.cartChange().addsUnits() {
			free = cmp.Or(p.previous.terms.Units, coupon.AmountMax)
		}
	case p.previous != nil && p.previous.wasLimited && ev.replaces.isAsSold() && !ev.cartChange().addsUnits():
		return p.previous.units, p.previous.units
	case p.previous != nil && p.missingIdentifier != "": // its counter is unknown
		return p.previous.units, p.previous.units
	case p.previous != nil:
		free = max(free, p.previous.units)
	}
	return max(free, 0), unused
}

// limitUnits restricts d to the units that the code's limits leave, and sets its usage.
func (ev *Evaluation) limitUnits(p *Part, d *promo.Discount) *promo.Discount {
	if !slices.ContainsFunc(p.usages, isUnitLimit) && (p.previous == nil || p.previous.units == Uncounted) {
		return d
	}
	free, unused := ev.unitsLeft(p)
	all, limited := d.AtMostUnits(coupon.AmountMax), d.AtMostUnits(free)
	wanted := ev.Stack.CountUnits(all)
	if !ev.Cart.HasOrder {
		wanted = 1 // so that a qualification omits a sold-out offer
	}
	p.units = unitGrant{counted: true, partial: wanted > free, blocked: wanted > free && unused > free}
	if ev.req.Sold { // already granted, so any excess is listed as over the limit
		p.units = unitGrant{counted: true, partial: wanted > free && ev.coversReport(p, limited)}
	}
	if !p.units.partial {
		p.use.Units = wanted
		return all
	}
	p.use.Units = ev.Stack.CountUnits(limited)
	if p.use.Units == 0 && p.previous == nil {
		p.use.Units = free + 1 // the exhausted limit declines the code
		return all
	}
	return limited
}

// limitToPreviousUnits restricts a retained code to the units that it had before the order change.
func (ev *Evaluation) limitToPreviousUnits(p *Part) *promo.Discount {
	if p.previous.units == Uncounted || p.discount == nil {
		return p.discount
	}
	d := p.discount.AtMostUnits(p.previous.units)
	p.use.Units = ev.Stack.CountUnits(d)
	return d
}

// HeldUnits returns the units that an active redemption counts after its returns, or Uncounted.
func HeldUnits(g *core.ShardGroup, red *shard.Record) (int64, error) {
	units, counted := red.Units()
	if !counted {
		return Uncounted, nil
	}
	var last shard.Record
	found, err := domain.NewestRollback(g, red, &last)
	if found {
		units, _ = last.Units()
	}
	return units, err
}
