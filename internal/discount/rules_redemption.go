package discount

import (
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// clockTest tests the redemption time.
type clockTest struct {
	not      bool
	during   []span     // in one of these
	schedule []Schedule // or while one of these is open
}

// span is a half-open time range.
type span struct{ from, until edge }

// edge is an instant, or the start of a day in the evaluation zone.
type edge struct {
	at    int64 // unix milliseconds, or days since 1970
	isDay bool
}

func (e edge) in(zone *time.Location) int64 {
	if e.isDay {
		return startOfDay(e.at, zone)
	}
	return e.at
}

// meets evaluates t and returns the interval over which the result is constant.
func (t *clockTest) meets(at int64, zone *time.Location) (met bool, same Interval) {
	same = Always()
	for _, s := range t.during {
		outcome, part := Interval{From: s.from.in(zone), Until: s.until.in(zone)}.Judge(at)
		met, same = met || outcome == coupon.OK, same.Intersect(part)
	}
	for i := range t.schedule {
		open, part := t.schedule[i].At(at, 0, zone)
		met, same = met || open, same.Intersect(part)
	}
	return met != t.not, same
}

// evalRedemption evaluates a condition on a redemption's metadata, channel, time or usage.
func (c *condition) evalRedemption(q *RuleRequest) verdict {
	switch c.subject {
	case redemptionMetadata:
		return verdictOf(c.meetsMember(q, q.Metadata))
	case eventMetadata:
		if q.Event == nil {
			return isUnknown
		}
		return verdictOf(c.meetsMember(q, q.Event))
	case redemptionKey:
		return verdictOf(c.meetsText(q.AccessKey))
	case redemptionTime:
		for i := range c.clock {
			met, same := c.clock[i].meets(q.Now, q.zone())
			if q.narrow(same); !met {
				return isNotMet
			}
		}
		return isMet
	}
	if c.limit >= len(q.Room) {
		return isUnknown
	}
	return verdictOf(q.Room[c.limit].Free)
}

// meetsText compares names exactly.
func (c *condition) meetsText(names []string) bool {
	for i := range c.tests {
		t := &c.tests[i]
		found := slices.ContainsFunc(t.values, func(v value) bool { return slices.Contains(names, v.text) })
		if found == (t.operator == opIsNot) {
			return false
		}
	}
	return true
}

// RuleLimit is a usage or budget condition. Evaluation cannot guarantee capacity, so it is enforced
// with the redemption. Fields are as in wire.CampaignLimit.
type RuleLimit struct {
	Scope, Identifier, Period, Measure string
	Most                               int64 // maximum, including this redemption
}

// IdentifierAccessKey is the Identifier of a per-API-key limit.
const IdentifierAccessKey = "access key"

// RuleRoom is a limit's capacity for one request.
type RuleRoom struct {
	Free   bool // this redemption fits
	Nobody bool // the limit is per customer and the request has none
	// Unpriced is OK unless the order's amount is missing or in another currency.
	Unpriced coupon.Outcome
	Used     int64 // current usage
}

// Limits returns the usage and budget conditions, in the order of RuleRequest.Room.
func (r *Rules) Limits() []RuleLimit { return r.limits }

// Rely clears Free on the limits that a passing request does not depend on. Those left Free must
// still have capacity when the redemption is decided. Limits cannot be negated, so extra capacity
// never causes a decline.
func (r *Rules) Rely(q *RuleRequest) {
	for i := range q.Room {
		if !q.Room[i].Free {
			continue
		}
		q.Room[i].Free = false
		if r.verdict(&r.logic, q) != isMet {
			q.Room[i].Free = true
		}
	}
}
