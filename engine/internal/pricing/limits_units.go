package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
)

// Unlike a budget, a unit limit grants what remains: an order for three of the last two units gets
// the discount on two. The shard checks the count, and an order that loses a race is evaluated again.

// Uncounted represents the units of a redemption that was made without a unit limit.
const Uncounted = money.AmountMax

// UnitGrant describes how unit limits affected a code.
type UnitGrant struct {
	Counted bool // the redemption records its units
	Partial bool // some eligible units get no discount
	Blocked bool // partial, and other sessions have reserved some of the missing units
}

func IsUnitLimit(t shard.Take) bool { return t.Measure == journal.MeasureUnits }

// unitsLeft returns the units that the code may discount, with and without other sessions' reservations.
func (u *limiter) unitsLeft(p *Verdict) (free, unused int64) {
	free, unused = money.AmountMax, money.AmountMax
	p.choosePeriods()
	for i := range p.Usages {
		if t := &p.Usages[i]; IsUnitLimit(*t) {
			left := t.Limit - p.Counters[i].Used - u.pending(p, t)
			free, unused = min(free, left-p.Counters[i].Reserved), min(unused, left)
		}
	}
	switch {
	case p.ReservedUnits > 0:
		free, unused = min(free, p.ReservedUnits), min(unused, p.ReservedUnits)
	case p.Held != nil:
		free, unused = heldUnitsLeft(u.cart, p, free, unused)
	}

	return max(free, 0), unused
}

// heldUnitsLeft corrects the result of unitsLeft for an offer of a changed order.
func heldUnitsLeft(cart *Cart, p *Verdict, free, unused int64) (int64, int64) {
	held := p.Held
	keepsTerms := cart.in.Change.isAsSold() && !cart.cartChange().addsUnits()
	lacksCounter := p.MissingIdentifier != ""

	switch {
	case held.IsAlternative && keepsTerms:
		return cmp.Or(held.Terms.Units, money.AmountMax), unused
	case held.IsAlternative:
		return free, unused
	case held.WasLimited && keepsTerms, lacksCounter:
		return held.Units, held.Units
	}

	return max(free, held.Units), unused
}

// limitUnits restricts d to the units that the code's limits leave, and sets its usage.
func (u *limiter) limitUnits(p *Verdict, d *discount.Discount) *discount.Discount {
	if !slices.ContainsFunc(p.Usages, IsUnitLimit) && (p.Held == nil || p.Held.Units == Uncounted) {
		return d
	}
	free, unused := u.unitsLeft(p)
	all, limited := d.AtMostUnits(money.AmountMax), d.AtMostUnits(free)
	wanted := u.cart.Stack.CountUnits(all)
	if !u.cart.HasOrder {
		wanted = 1 // so that a qualification omits a sold-out offer
	}
	p.Units = UnitGrant{Counted: true, Partial: wanted > free, Blocked: wanted > free && unused > free}
	if p.IsReported() { // already granted, so any excess is listed as over the limit
		p.Units = UnitGrant{Counted: true, Partial: wanted > free && coversReport(u.cart, p, limited)}
	}
	if !p.Units.Partial {
		p.Use.Units = wanted
		return all
	}
	p.Use.Units = u.cart.Stack.CountUnits(limited)
	if p.Use.Units == 0 && p.Held == nil {
		p.Use.Units = free + 1 // the exhausted limit declines the code
		return all
	}
	return limited
}

// limitToPreviousUnits restricts a retained code to the units that it had before the order change.
func limitToPreviousUnits(cart *Cart, p *Verdict) *discount.Discount {
	if p.Held.Units == Uncounted || p.Discount == nil {
		return p.Discount
	}
	d := p.Discount.AtMostUnits(p.Held.Units)
	p.Use.Units = cart.Stack.CountUnits(d)
	return d
}
