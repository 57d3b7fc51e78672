package redemption

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/shard"
)

// A reservation remains valid past midnight and counts in the period in which it was made. If the
// order has since outgrown it, the whole amount counts in the current period.

// periodUsage is a limit in one period, with its usage.
type periodUsage struct {
	limit   *offerterms.Limit
	usage   shard.Take
	counter shard.MeterView
}

// reservedUsage is a limit that the session reserved in an earlier period.
type reservedUsage struct {
	at        int // index in the code's limits
	then, now periodUsage
	amount    int64 // amount reserved
}

// loadReservedPeriod searches earlier periods for the session's reservation of a limit. A session lasts
// at most a day, which can span two midnights at a DST change.
func (ld *loader) loadReservedPeriod(p *loadedCode, at int, subject string) {
	now := p.limits[at]
	if now.Period == "" || ld.session.name.IsZero() || ld.session.reserves() {
		return
	}
	ld.endSpeculation()
	v := &p.Look.View
	place := shard.Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign}
	zone := ld.Service.domain.ZoneOf(ld.Project, p.Campaign)
	for end := now.Within.From; end > ld.Now-coupon.SessionSecondsMax*1000; {
		then := offerterms.LimitAt(now.Limit, end-1, zone)
		take := ld.Service.domain.UsageFor(then, v, subject)
		if maximum := ld.Group.State.Reserved(ld.session.name, &place, &take, ld.Customer.ID); maximum >= 0 {
			p.reserved = append(p.reserved, reservedUsage{at: at, then: periodUsage{limit: then, usage: take}, amount: maximum})
			return
		}
		end = then.Within.From
	}
}

func (ld *loader) loadReservedCounters(p *loadedCode) {
	for i := range p.reserved {
		k := &p.reserved[i]
		k.now = periodUsage{p.limits[k.at], p.usages[k.at], p.counters[k.at]}
		k.then.counter = ld.loadCounters(nil, p.Look.View.Campaign, []shard.Take{k.then.usage})[0]
	}
}

// choosePeriods counts the code in the reserved period if the reservation covers its cost.
func (p *Part) choosePeriods() {
	for i := range p.reserved {
		k := &p.reserved[i]
		c := &k.now
		if k.then.usage.Cost(&p.use) <= k.amount {
			c = &k.then
		}
		p.limits[k.at], p.usages[k.at], p.counters[k.at] = c.limit, c.usage, c.counter
	}
}

// isReserved reports whether l belongs to an earlier period.
func (p *Part) isReserved(l *offerterms.Limit) bool {
	for i := range p.reserved {
		if p.reserved[i].then.limit == l {
			return true
		}
	}
	return false
}
