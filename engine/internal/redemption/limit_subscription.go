package redemption

import (
	"cmp"
	"math"
	"time"

	"github.com/scrip-engine/scrip/shard"
)

// enrolls reports whether only a customer's first redemption changes a counter of m.
func enrolls(m shard.Measure) bool { return m == shard.MeasureCustomers || m == shard.MeasureDuration }

// endlessTerm is about 292 years.
const endlessTerm = time.Duration(math.MaxInt64)

// resolveDurations sets the term of each limit in calendar months, which depends on the date of the
// customer's first use.
func (ld *loader) resolveDurations(p *Redeemable, zone *time.Location) {
	for i, limit := range p.limits {
		if p.usages[i].Measure != shard.MeasureDuration {
			continue
		}

		if ld.reconciled() != nil {
			limit.Term = endlessTerm // it was valid when it was first accepted
		} else {
			first := cmp.Or(p.counters[i].Used, ld.Now)
			limit.Term = time.Duration(monthsAfter(first, limit.Most, zone)-first) * time.Millisecond
		}

		p.usages[i].Limit = limit.Ceiling()
	}
}

// monthsAfter returns the start of the same day n months later, or of that month's last day. Ending
// at midnight keeps a renewal that is billed a little early from getting an extra discount.
func monthsAfter(at, n int64, zone *time.Location) int64 {
	year, month, day := time.UnixMilli(at).In(zone).Date()
	month += time.Month(n)
	last := time.Date(year, month+1, 0, 0, 0, 0, 0, time.UTC).Day()
	return time.Date(year, month, min(day, last), 0, 0, 0, 0, zone).UnixMilli()
}

// durationEnded reports whether the customer's months are over.
func (p *Part) durationEnded() bool {
	for i, t := range p.usages {
		if first := p.counters[i].Used; t.Measure == shard.MeasureDuration && first != 0 && p.facts.Now >= first+t.Limit {
			return true
		}
	}
	return false
}
