package offers

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// What a customer's own page says of the offer that was just tried, without an order.

// RefusalOfAnyOrder is why a till would refuse her code whatever she buys; nil if it would not. What lasts is told
// before what passes: she would come back on Monday with a code that is used up.
func (r *Redemption) RefusalOfAnyOrder() *wire.Error {
	p := &r.Parts[0]
	found := p.facts.Evaluated
	if found != coupon.VoucherNotActiveNow && found != coupon.RedemptionRules && !aboutOrder(found) {
		return r.refusalWith(p, found)
	}
	lasting := coupon.OK
	if p.broken.refusal == coupon.CustomerRules {
		lasting = coupon.CustomerRules
	}
	// Without a rule, RedemptionRules asks for what a checkout says: what points are spent on, or her device.
	if refusal := r.refusalWith(p, lasting); refusal != nil || found == coupon.RedemptionRules && p.broken.refusal == coupon.OK {
		return refusal
	}
	return r.refusalWith(p, found)
}

// refusalWith asks the checks of the shard about the smallest use: one that costs nothing fits into a budget that is spent.
func (r *Redemption) refusalWith(p *part, evaluated coupon.Outcome) *wire.Error {
	facts, least := p.facts, p.use
	facts.Evaluated = evaluated
	if r.supposeCost(p, &least); p.Look.View.IsGift {
		least.Gift = 1
	} else {
		least.Applied = max(least.Applied, 1) // points pay, too
	}
	if p.check, p.take = shard.ExaminePart(&p.Look.View, &facts, &least, p.found, nil); !p.check.Refuses {
		return nil
	}
	return r.refusalOf(p, &p.check)
}

// TimesForShopper are the days and hours of the offer; nil where it is open at all of them.
func (r *Redemption) TimesForShopper() *wire.WalletTimes {
	p := &r.Parts[0]
	if len(p.windows) == 0 {
		return nil
	}
	out := &wire.WalletTimes{TimeZone: r.zoneOf(p).String()}
	if p.campaign != nil && len(p.campaign.Schedule) > 0 {
		out.Schedules = append(out.Schedules, ScheduleShown(p.campaign.Schedule))
	}
	if p.terms != nil && p.terms.schedule != nil {
		out.Schedules = append(out.Schedules, ScheduleShown(p.terms.Schedule))
	}
	if at, _ := r.nextOpen(p); p.closed {
		out.OpensAt = wire.Time(at)
	}
	return out
}
