package promo

import (
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Non-order requirements, for the customer portal. Customers see their own counts and the valid
// times, but not conditions on their address, metadata or segments.

// musts visits each condition or disjunction that is required for l to have the wanted value.
func (l *logic) musts(should verdict, visit func(l *logic, should verdict)) {
	switch {
	case l.join == joinNot:
		l.parts[0].musts(-should, visit)
	case l.join == isCondition, len(l.parts) > 1 && (l.join == joinAnd) != (should == isMet):
		visit(l, should)
	default:
		for i := range l.parts {
			l.parts[i].musts(should, visit)
		}
	}
}

// asks reports whether any condition in l has a matching subject.
func (r *Rules) asks(l *logic, about func(subject) bool) bool {
	if l.join == isCondition {
		return about(r.conditions[l.leaf].subject)
	}
	return slices.ContainsFunc(l.parts, func(part logic) bool { return r.asks(&part, about) })
}

// Unmet returns the conditions that fail regardless of the cart.
func (r *Rules) Unmet(q *RuleRequest) (all []wire.UnmetCondition) {
	r.logic.musts(isMet, func(l *logic, should verdict) {
		switch v := r.verdict(l, q); {
		case v == should, v == isOpen && r.asks(l, subject.ofOrder):
		case l.join == isCondition:
			c := &r.conditions[l.leaf]
			one := r.unmet(c, q, should)
			one.Message = c.message.For(q.Languages)
			all = append(all, one)
		case r.asks(l, func(s subject) bool { return !s.ofCustomer() }):
			all = append(all, wire.UnmetCondition{Kind: wire.UnmetOther})
		default:
			all = append(all, wire.UnmetCondition{Kind: wire.UnmetCustomer})
		}
	})
	return all
}

var pastKinds = map[string]string{pastOrders: wire.UnmetOrders, pastSpent: wire.UnmetSpent, pastRedemptions: wire.UnmetRedemptions}

func (r *Rules) unmet(c *condition, q *RuleRequest, should verdict) wire.UnmetCondition {
	who, _ := q.customer()
	kind := wire.UnmetOther
	switch {
	case c.subject == takenLimit:
		l := r.limits[c.limit]
		return wire.UnmetCondition{Kind: wire.UnmetLimit, LimitScope: l.Scope, LimitPeriod: l.Period}
	case c.subject == redemptionTime:
		kind = wire.UnmetTime
	case c.subject == redemptionKey:
		kind = wire.UnmetChannel
	case !c.subject.ofCustomer():
	case who == nil:
		kind = wire.UnmetCustomer
	case c.subject == customerPast && c.property == pastFirst:
		if c.wantsFirst() != (should == isMet) {
			return wire.UnmetCondition{Kind: wire.UnmetOrders, Least: wire.Some[int64](1), Actual: wire.Some[int64](0)}
		}
		kind = wire.UnmetFirstOrder
	case c.subject == customerPast:
		n, _ := c.past(q)
		return c.outOfBounds(pastKinds[c.property], n, should)
	case c.subject == customerAge, c.subject == customerField && c.property == "birthdate":
		born, known := dayIn(customerValue(who, 0, "birthdate"), q.zone())
		switch {
		case !known:
			kind = wire.UnmetBirthdate
		case c.subject == customerAge:
			return c.outOfBounds(wire.UnmetAge, yearsBetween(born, civil(q.today())), should)
		case len(c.dates) > 0 && len(c.tests) == 0 && should == isMet:
			kind = wire.UnmetBirthday
		default:
			kind = wire.UnmetCustomer
		}
	default:
		kind = wire.UnmetCustomer
	}
	return wire.UnmetCondition{Kind: kind}
}

// outOfBounds returns the bound that actual misses, or UnmetCustomer if there is no simple one.
func (c *condition) outOfBounds(kind string, actual int64, should verdict) wire.UnmetCondition {
	var span wire.Need
	out := wire.UnmetCondition{Kind: kind, Actual: wire.Some(actual)}
	switch shaped := bound(&span, c.tests, actual, false); {
	case !shaped:
	case should == isMet && actual < span.Least.Or(actual):
		out.Least = span.Least
	case should == isMet && actual > span.Most.Or(actual):
		out.Most = span.Most
	case should == isNotMet && span.Most.Set: // the value must exceed the range
		out.Least = wire.Some(span.Most.Value + 1)
	case should == isNotMet && span.Least.Value > 0:
		out.Most = wire.Some(span.Least.Value - 1)
	}
	if !out.Least.Set && !out.Most.Set {
		return wire.UnmetCondition{Kind: wire.UnmetCustomer}
	}
	return out
}

// AsksMore reports whether a condition could decline the customer without being described by Needs,
// Times, FirmLimits or Unmet.
func (r *Rules) AsksMore(q *RuleRequest) (more bool) {
	r.logic.musts(isMet, func(l *logic, should verdict) {
		switch {
		case more:
		case r.verdict(l, q) != should:
			more = r.asks(l, subject.ofOrder) &&
				slices.ContainsFunc(r.needs(l, q, should), func(n wire.Need) bool { return n.Kind == wire.NeedOther && n.Message == "" })
		default: // met now, but perhaps not at checkout or tomorrow
			more = l.join != isCondition || !r.conditions[l.leaf].isToldOrLasts(q, should)
		}
	})
	return more
}

// isToldOrLasts reports whether a satisfied condition is shown to the customer or will stay
// satisfied.
func (c *condition) isToldOrLasts(q *RuleRequest, should verdict) bool {
	switch {
	case c.subject == takenLimit, c.subject == customerHolds, c.message.For(q.Languages) != "":
		return true
	// listed as a need, or already ordered
	case c.subject == customerPast && c.property == pastFirst:
		return true
	case c.subject == customerPast, c.subject == customerAge: // these only grow
		var span wire.Need
		return bound(&span, c.tests, 0, false) && (should == isMet && !span.Most.Set || should == isNotMet && !span.Least.Set)
	case c.subject == redemptionTime:
		return (should == isMet || len(c.clock) == 1) && !slices.ContainsFunc(c.clock, func(t clockTest) bool {
			return c.property != clockWeekday && (t.not == (should == isMet) || len(t.during) > 1)
		})
	}
	return false
}

// FirmLimits returns the indexes in Limits of those that apply unconditionally.
func (r *Rules) FirmLimits() (places []int) {
	r.logic.musts(isMet, func(l *logic, _ verdict) {
		if l.join == isCondition && r.conditions[l.leaf].subject == takenLimit {
			places = append(places, r.conditions[l.leaf].limit)
		}
	})
	return places
}

// eachClock visits the required time conditions.
func (r *Rules) eachClock(visit func(c *condition, should verdict)) {
	r.logic.musts(isMet, func(l *logic, should verdict) {
		if l.join == isCondition && r.conditions[l.leaf].subject == redemptionTime {
			visit(&r.conditions[l.leaf], should)
		}
	})
}

// NotBefore returns at if the time conditions are met then. Otherwise it returns a lower bound on
// when they will be, or coupon.ForEver.
func (r *Rules) NotBefore(at int64, zone *time.Location) int64 {
	next := at
	r.eachClock(func(c *condition, should verdict) {
		if q := (RuleRequest{Now: at, Zone: zone}); c.aboutRedemption(&q) != should {
			next = max(next, q.Same().Until)
		}
	})
	return next
}

// Times returns the rules' days and hours, and when they expire for good (coupon.ForEver if never).
func (r *Rules) Times(zone *time.Location) (all []wire.Schedule, until int64) {
	until = coupon.ForEver
	r.eachClock(func(c *condition, should verdict) {
		for i := 0; i < len(c.clock) && (should == isMet || len(c.clock) == 1); i++ {
			t := &c.clock[i]
			switch within := t.not != (should == isMet); {
			case c.property == clockWeekday:
				all = append(all, wire.Schedule{ValidityDayOfWeek: daysShown(t.schedule[0].Days, within)})
			case !within:
			case c.property == clockHours:
				all = append(all, wire.Schedule{ValidityHours: hoursShown(t.schedule)})
			default:
				last := int64(coupon.SinceEver)
				for _, s := range t.during {
					last = max(last, s.until.in(zone))
				}
				until = min(until, last)
			}
		}
	})
	return all, until
}

// daysShown lists the days in the set, or its complement.
func daysShown(some Weekdays, among bool) (days []int64) {
	for day := time.Sunday; day <= time.Saturday; day++ {
		if some.Has(day) == among {
			days = append(days, int64(day))
		}
	}
	return days
}

func hoursShown(all []Schedule) *wire.ValidityHours {
	clock := func(seconds int64) string { return fmt.Sprintf("%02d:%02d", seconds%daySeconds/3600, seconds%3600/60) }
	out := new(wire.ValidityHours)
	for _, s := range all {
		for _, h := range s.Hours {
			out.Daily = append(out.Daily, wire.DailyHours{StartTime: clock(h.From), ExpirationTime: clock(h.Until), DaysOfWeek: daysShown(h.Days, true)})
		}
	}
	return out
}
