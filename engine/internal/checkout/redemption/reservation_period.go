package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// A reservation remains valid past midnight and counts in the period in which it was made. If the
// order has since outgrown it, the whole amount counts in the current period.

// loadReservedPeriod searches earlier periods for the session's reservation of a limit. A session lasts
// at most a day, which can span two midnights at a DST change.
func (ld *loader) loadReservedPeriod(p *loadedCode, at int, subject string) {
	now := p.Limits[at]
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
		take.PerOrder = p.Usages[at].PerOrder
		if maximum := ld.Group.State.Reserved(ld.session.name, &place, &take, ld.Customer.ID); maximum >= 0 {
			p.Reserved = append(p.Reserved, pricing.ReservedUsage{At: at, Then: pricing.PeriodUsage{Limit: then, Usage: take}, Amount: maximum})
			return
		}
		end = then.Within.From
	}
}

func (ld *loader) loadReservedCounters(p *loadedCode) {
	for i := range p.Reserved {
		k := &p.Reserved[i]
		k.Now = pricing.PeriodUsage{Limit: p.Limits[k.At], Usage: p.Usages[k.At], Counter: p.Counters[k.At]}
		k.Then.Counter = ld.loadCounters(nil, p.Look.View.Campaign, []shard.Take{k.Then.Usage})[0]
	}
}

// isReserved reports whether l belongs to an earlier period.
func isReserved(p *pricing.Verdict, l *offerterms.Limit) bool {
	for i := range p.Reserved {
		if p.Reserved[i].Then.Limit == l {
			return true
		}
	}
	return false
}
