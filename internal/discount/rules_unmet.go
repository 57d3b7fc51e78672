package discount

import (
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Non-order requirements, for the customer portal. Customers see their own counts and the valid
// times, but not conditions on their address, metadata or segments.

// eachRequired visits each condition or disjunction that is required for l to have the wanted value.
func (l *logic) eachRequired(want verdict, visit func(l *logic, want verdict)) {
	switch {
	case l.join == joinNot:
		l.parts[0].eachRequired(-want, visit)
	case l.join == isCondition, len(l.parts) > 1 && (l.join == joinAnd) != (want == isMet):
		visit(l, want)
	default:
		for i := range l.parts {
			l.parts[i].eachRequired(want, visit)
		}
	}
}

// references reports whether any condition in l has a matching subject.
func (r *Rules) references(l *logic, about func(subject) bool) bool {
	if l.join == isCondition {
		return about(r.conditions[l.leaf].subject)
	}
	return slices.ContainsFunc(l.parts, func(part logic) bool { return r.references(&part, about) })
}

// Unmet returns the conditions that fail regardless of the cart.
func (r *Rules) Unmet(q *RuleRequest) (all []wire.UnmetCondition) {
	r.logic.eachRequired(isMet, func(l *logic, want verdict) {
		switch v := r.verdict(l, q); {
		case v == want, v == isUnknown && r.references(l, subject.ofOrder):
		case l.join == isCondition:
			c := &r.conditions[l.leaf]
			unmet := r.unmet(c, q, want)
			unmet.Message = c.message.For(q.Languages)
			all = append(all, unmet)
		case r.references(l, func(s subject) bool { return !s.ofCustomer() }):
			all = append(all, wire.UnmetCondition{Kind: wire.UnmetOther})
		default:
			all = append(all, wire.UnmetCondition{Kind: wire.UnmetCustomer})
		}
	})
	return all
}

var historyKinds = map[string]string{historyOrders: wire.UnmetOrders, historySpent: wire.UnmetSpent, historyRedemptions: wire.UnmetRedemptions}

func (r *Rules) unmet(c *condition, q *RuleRequest, want verdict) wire.UnmetCondition {
	customer, _ := q.customer()
	kind := wire.UnmetOther
	switch {
	case c.subject == limitUsage:
		l := r.limits[c.limit]
		return wire.UnmetCondition{Kind: wire.UnmetLimit, LimitScope: l.Scope, LimitPeriod: l.Period}
	case c.subject == redemptionTime:
		kind = wire.UnmetTime
	case c.subject == redemptionKey:
		kind = wire.UnmetChannel
	case !c.subject.ofCustomer():
	case customer == nil:
		kind = wire.UnmetCustomer
	case c.subject == customerHistory && c.property == historyFirstOrder:
		if c.wantsFirst() != (want == isMet) {
			return wire.UnmetCondition{Kind: wire.UnmetOrders, Least: wire.Some[int64](1), Actual: wire.Some[int64](0)}
		}
		kind = wire.UnmetFirstOrder
	case c.subject == customerHistory:
		n, _ := c.historyValue(q)
		return c.outOfBounds(historyKinds[c.property], n, want)
	case c.subject == customerAge, c.subject == customerField && c.property == "birthdate":
		born, known := dayIn(customerValue(customer, 0, "birthdate"), q.zone())
		switch {
		case !known:
			kind = wire.UnmetBirthdate
		case c.subject == customerAge:
			return c.outOfBounds(wire.UnmetAge, yearsBetween(born, civil(q.today())), want)
		case len(c.dates) > 0 && len(c.tests) == 0 && want == isMet:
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
func (c *condition) outOfBounds(kind string, actual int64, want verdict) wire.UnmetCondition {
	var span wire.Need
	out := wire.UnmetCondition{Kind: kind, Actual: wire.Some(actual)}
	switch shaped := setBounds(&span, c.tests, actual, false); {
	case !shaped:
	case want == isMet && actual < span.Least.Or(actual):
		out.Least = span.Least
	case want == isMet && actual > span.Most.Or(actual):
		out.Most = span.Most
	case want == isNotMet && span.Most.Set: // the value must exceed the range
		out.Least = wire.Some(span.Most.Value + 1)
	case want == isNotMet && span.Least.Value > 0:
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
	r.logic.eachRequired(isMet, func(l *logic, want verdict) {
		switch {
		case more:
		case r.verdict(l, q) != want:
			more = r.references(l, subject.ofOrder) &&
				slices.ContainsFunc(r.needs(l, q, want), func(n wire.Need) bool { return n.Kind == wire.NeedOther && n.Message == "" })
		default: // met now, but perhaps not at checkout or tomorrow
			more = l.join != isCondition || !r.conditions[l.leaf].isDisclosedOrStable(q, want)
		}
	})
	return more
}

// isDisclosedOrStable reports whether a satisfied condition is shown to the customer or will stay
// satisfied.
func (c *condition) isDisclosedOrStable(q *RuleRequest, want verdict) bool {
	switch {
	case c.waived != isUnknown, c.subject == limitUsage, c.subject == customerIsHolder, c.message.For(q.Languages) != "":
		return true
	// listed as a need, or already ordered
	case c.subject == customerHistory && c.property == historyFirstOrder:
		return true
	case c.subject == customerHistory, c.subject == customerAge: // these only grow
		var span wire.Need
		return setBounds(&span, c.tests, 0, false) && (want == isMet && !span.Most.Set || want == isNotMet && !span.Least.Set)
	case c.subject == redemptionTime:
		return (want == isMet || len(c.clock) == 1) && !slices.ContainsFunc(c.clock, func(t clockTest) bool {
			return c.property != clockWeekday && (t.not == (want == isMet) || len(t.during) > 1)
		})
	}
	return false
}

// FirmLimits returns the indexes in Limits of those that apply unconditionally.
func (r *Rules) FirmLimits() (indexes []int) {
	r.logic.eachRequired(isMet, func(l *logic, _ verdict) {
		if l.join == isCondition && r.conditions[l.leaf].subject == limitUsage {
			indexes = append(indexes, r.conditions[l.leaf].limit)
		}
	})
	return indexes
}

// eachClock visits the required time conditions.
func (r *Rules) eachClock(visit func(c *condition, want verdict)) {
	r.logic.eachRequired(isMet, func(l *logic, want verdict) {
		if l.join == isCondition && r.conditions[l.leaf].subject == redemptionTime {
			visit(&r.conditions[l.leaf], want)
		}
	})
}

// NotBefore returns at if the time conditions are met then. Otherwise it returns a lower bound on
// when they will be, or coupon.ForEver.
func (r *Rules) NotBefore(at int64, zone *time.Location) int64 {
	next := at
	r.eachClock(func(c *condition, want verdict) {
		if q := (RuleRequest{Now: at, Zone: zone}); c.evalRedemption(&q) != want {
			next = max(next, q.Same().Until)
		}
	})
	return next
}

// Times returns the rules' days and hours, and when they expire for good (coupon.ForEver if never).
func (r *Rules) Times(zone *time.Location) (all []wire.Schedule, until int64) {
	until = coupon.ForEver
	r.eachClock(func(c *condition, want verdict) {
		for i := 0; i < len(c.clock) && (want == isMet || len(c.clock) == 1); i++ {
			t := &c.clock[i]
			switch within := t.not != (want == isMet); {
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
