package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Referral codes have two implicit limits. The shard counts them like a campaign's own, so they
// apply across concurrent requests, reservations and merged customers, and a rollback frees them.

// referralsPerOrder allows one referral code on an order, across all programs.
func referralsPerOrder() *catalog.Limit {
	return &catalog.Limit{Scope: wire.ScopePerIdentifier, Identifier: "order", Measure: wire.MeasureRedemptions, Most: 1}
}

const secondReferral = "An order accepts only one referral code"

// addReferralLimits adds the implicit limits of a referral code after all others.
func (ld *loader) addReferralLimits(p *redeemable) {
	if len(ld.E.core.Shards) > 1 { // counters do not span shards
		return
	}
	// A friend can collect any number of codes, so per_customer counts the whole program.
	if most := p.Look.View.PerCustomer; most > 0 && !ld.assume.AnyCustomer {
		perFriend := &catalog.Limit{Scope: wire.ScopePerCustomerPerCampaign, Measure: wire.MeasureRedemptions, Most: most}
		l := LimitAt(perFriend, ld.countsAt(), ld.zoneOf(p.campaign))
		p.addImplicitLimit(l, ld.E.TakeOf(l, &p.Look.View, ""))
	}
	if o := ld.req.Order; o != nil && !wire.Unnamed(o.SourceID) {
		l := LimitAt(referralsPerOrder(), ld.countsAt(), ld.zoneOf(p.campaign))
		take := ld.E.TakeOf(l, &p.Look.View, "")
		take.Meter = ld.referralMeter()
		p.addImplicitLimit(l, take)
	}
}

// referralMeter names the counter of referral codes on the request's order.
func (in *input) referralMeter() coupon.Hash {
	return in.E.core.Secret.Hash(in.project.ID, coupon.DomainName, []byte("referred order\x00"+in.req.Order.SourceID))
}

// addImplicitLimit adds a limit unless the campaign or a rule already uses its counter.
func (p *redeemable) addImplicitLimit(l *limit, take shard.Take) {
	if len(p.takes) < shard.TakesMax && !take.IsAmong(p.takes) {
		p.limits = append(p.limits, l)
		p.takes = append(p.takes, take)
	}
}

// exceedsReferrals reports whether a code was declined because its order has another referral code.
func (ev *Evaluation) exceedsReferrals(p *part) bool {
	return ev.isSecondReferral(p) || p.take > 0 && ev.req.Order != nil && p.takes[p.take-1].Meter == ev.referralMeter()
}

// isSecondReferral reports whether the request already applies or retains another referral code.
// This also covers orders without a source ID, which have no counter.
func (ev *Evaluation) isSecondReferral(p *part) bool {
	return p.Look.View.Referral && slices.ContainsFunc(ev.sorted, func(other *part) bool {
		return other != p && other.Look.View.Referral && (other.was != nil || slices.Contains(ev.chosen, other))
	})
}
