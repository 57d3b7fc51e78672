package offers

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// What a session has reserved before midnight holds good after it, and counts in the day,
// week or month in which it was reserved: the customer was told that it would be there. An
// order that has grown since takes more than was promised, and takes all of it now.

// counted is one limit in one period, with what is taken of it there.
type counted struct {
	limit *limit
	take  shard.Take
	meter shard.MeterView
}

// reservedTake is a limit of which the session has reserved something in a period before this.
type reservedTake struct {
	at        int // among the limits of the code
	then, now counted
	most      int64 // what it has reserved
}

// findReserved notes what the session has reserved of the limit at a place, in a period that it
// may have begun in: none lasts longer than a day, which may reach past two midnights where
// the clocks were put forward.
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

// lookReserved reads the meters of what was noted.
func (ld *loader) lookReserved(p *redeemable) {
	for i := range p.reserved {
		k := &p.reserved[i]
		k.now = counted{p.limits[k.at], p.takes[k.at], p.meters[k.at]}
		k.then.meter = ld.lookTakes(nil, p.Look.View.Campaign, []shard.Take{k.then.take})[0]
	}
}

// choosePeriods has the code count where it was reserved, as far as that is enough for what
// it comes to in this order.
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

// isReserved reports whether a limit is one that counts in a period before this.
func (p *part) isReserved(l *limit) bool {
	for i := range p.reserved {
		if p.reserved[i].then.limit == l {
			return true
		}
	}
	return false
}
