package promo

import (
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// What rules ask beside an order, for the customer's own page. She learns what is counted of her, and when the code holds.
// She does not learn what a rule wants of her address, her metadata or her segments.

// musts calls visit for all that has to hold for l to come out as it should: conditions, and choices among several.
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

// asks reports whether a condition within l is about such a subject.
func (r *Rules) asks(l *logic, about func(subject) bool) bool {
	if l.join == isCondition {
		return about(r.conditions[l.leaf].subject)
	}
	return slices.ContainsFunc(l.parts, func(part logic) bool { return r.asks(&part, about) })
}

// Unmet is what stands in the way whatever is bought.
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

// pastKinds are what a rule counts of a customer's past.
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

// outOfBounds names the bound that a number of the customer's misses. Where the rule has no such bound she is just not meant.
func (c *condition) outOfBounds(kind string, actual int64, should verdict) wire.UnmetCondition {
	var span wire.Need
	out := wire.UnmetCondition{Kind: kind, Actual: wire.Some(actual)}
	switch shaped := bound(&span, c.tests, actual, false); {
	case !shaped:
	case should == isMet && actual < span.Least.Or(actual):
		out.Least = span.Least
	case should == isMet && actual > span.Most.Or(actual):
		out.Most = span.Most
	case should == isNotMet && span.Most.Set: // she has to get beyond it
		out.Least = wire.Some(span.Most.Value + 1)
	case should == isNotMet && span.Least.Value > 0:
		out.Most = wire.Some(span.Least.Value - 1)
	}
	if !out.Least.Set && !out.Most.Set {
		return wire.UnmetCondition{Kind: wire.UnmetCustomer}
	}
	return out
}

// AsksMore reports a condition that can refuse her, and of which neither Needs, Times, FirmLimits nor Unmet say anything.
func (r *Rules) AsksMore(q *RuleRequest) (more bool) {
	r.logic.musts(isMet, func(l *logic, should verdict) {
		switch {
		case more:
		case r.verdict(l, q) != should:
			more = r.asks(l, subject.ofOrder) &&
				slices.ContainsFunc(r.needs(l, q, should), func(n wire.Need) bool { return n.Kind == wire.NeedOther && n.Message == "" })
		default: // it is met here and now, but perhaps not at the till or tomorrow
			more = l.join != isCondition || !r.conditions[l.leaf].isToldOrLasts(q, should)
		}
	})
	return more
}

// isToldOrLasts reports, of a condition that is as it should be, that she reads of it or that it stays so.
func (c *condition) isToldOrLasts(q *RuleRequest, should verdict) bool {
	switch {
	case c.subject == takenLimit, c.subject == customerHolds, c.message.For(q.Languages) != "":
		return true
	case c.subject == customerPast && c.property == pastFirst: // it is a need, or she has ordered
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

// FirmLimits are the places, among Limits, of those that hold whatever else is met.
func (r *Rules) FirmLimits() (places []int) {
	r.logic.musts(isMet, func(l *logic, _ verdict) {
		if l.join == isCondition && r.conditions[l.leaf].subject == takenLimit {
			places = append(places, r.conditions[l.leaf].limit)
		}
	})
	return places
}

// eachClock calls visit for the conditions on the time that all have to come out as they should.
func (r *Rules) eachClock(visit func(c *condition, should verdict)) {
	r.logic.musts(isMet, func(l *logic, should verdict) {
		if l.join == isCondition && r.conditions[l.leaf].subject == redemptionTime {
			visit(&r.conditions[l.leaf], should)
		}
	})
}

// NotBefore is at, if the conditions on the time are met then. Else it is a later instant before which they are not, or
// coupon.ForEver.
func (r *Rules) NotBefore(at int64, zone *time.Location) int64 {
	next := at
	r.eachClock(func(c *condition, should verdict) {
		if q := (RuleRequest{Now: at, Zone: zone}); c.aboutRedemption(&q) != should {
			next = max(next, q.Same().Until)
		}
	})
	return next
}

// Times are the days and hours that the rules name, and the instant from which they are never met; coupon.ForEver for none.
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

// daysShown lists the days that are among some, or those that are not.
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
