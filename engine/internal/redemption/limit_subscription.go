package redemption

import (
	"cmp"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// enrolls reports whether only a customer's first redemption changes a counter of m.
func enrolls(m shard.Measure) bool { return m == shard.MeasureCustomers || m == shard.MeasureDuration }

// resolveDurations converts calendar months to the milliseconds that the shard checks.
func (ld *loader) resolveDurations(p *Redeemable, zone *time.Location) {
	for i := range p.usages {
		switch t := &p.usages[i]; {
		case t.Measure != shard.MeasureDuration:
		case ld.reconciled() != nil: // it was valid when it was first accepted
			t.Limit = coupon.AmountMax
		default:
			first := cmp.Or(p.counters[i].Used, ld.Now)
			t.Limit = monthsAfter(first, p.limits[i].Most, zone) - first
		}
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
