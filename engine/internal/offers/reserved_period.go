package offers

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// A reservation remains valid past midnight and counts in the period in which it was made. If the
// order has since outgrown it, the whole amount counts in the current period.

// counted is a limit in one period, with its usage.
type counted struct {
	limit *limit
	take  shard.Take
	meter shard.MeterView
}

// reservedTake is a limit that the session reserved in an earlier period.
type reservedTake struct {
	at        int // index in the code's limits
	then, now counted
	most      int64 // amount reserved
}

// findReserved searches earlier periods for the session's reservation of a limit. A session lasts
// at most a day, which can span two midnights at a DST change.
func (ld *loader) findReserved(p *redeemable, at int, subject string) {
	now := p.limits[at]
	if now.Period == "" || ld.session.name.IsZero() || ld.session.reserves() {
		return
	}
	v := &p.Look.View
	place := shard.Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign}
	zone := ld.E.ZoneOf(ld.project, p.campaign)
	for end := now.within.From; end > ld.Now-coupon.SessionSecondsMax*1000; {
		then := LimitAt(now.Limit, end-1, zone)
		take := ld.E.TakeOf(then, v, subject)
		if most := ld.group.State.Reserved(ld.session.name, &place, &take, ld.customer.ID); most >= 0 {
			p.reserved = append(p.reserved, reservedTake{at: at, then: counted{limit: then, take: take}, most: most})
			return
		}
		end = then.within.From
	}
}

func (ld *loader) lookReserved(p *redeemable) {
	for i := range p.reserved {
		k := &p.reserved[i]
		k.now = counted{p.limits[k.at], p.takes[k.at], p.meters[k.at]}
		k.then.meter = ld.lookTakes(nil, p.Look.View.Campaign, []shard.Take{k.then.take})[0]
	}
}

// choosePeriods counts the code in the reserved period if the reservation covers its cost.
func (p *part) choosePeriods() {
	for i := range p.reserved {
		k := &p.reserved[i]
		c := &k.now
		if k.then.take.Cost(&p.use) <= k.most {
			c = &k.then
		}
		p.limits[k.at], p.takes[k.at], p.meters[k.at] = c.limit, c.take, c.meter
	}
}

// isReserved reports whether l belongs to an earlier period.
func (p *part) isReserved(l *limit) bool {
	for i := range p.reserved {
		if p.reserved[i].then.limit == l {
			return true
		}
	}
	return false
}
