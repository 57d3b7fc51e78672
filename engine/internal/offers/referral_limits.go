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
	if maximum := p.Look.View.PerCustomer; maximum > 0 && !ld.assume.AnyCustomer {
		perFriend := &catalog.Limit{Scope: wire.ScopePerCustomerPerCampaign, Measure: wire.MeasureRedemptions, Most: maximum}
		l := LimitAt(perFriend, ld.countsAt(), ld.zoneOf(p.campaign))
		p.addImplicitLimit(l, ld.E.UsageFor(l, &p.Look.View, ""))
	}
	if o := ld.req.Order; o != nil && !wire.Unnamed(o.SourceID) {
		l := LimitAt(referralsPerOrder(), ld.countsAt(), ld.zoneOf(p.campaign))
		take := ld.E.UsageFor(l, &p.Look.View, "")
		take.Meter = ld.referralCounter()
		p.addImplicitLimit(l, take)
	}
}

// referralCounter names the counter of referral codes on the request's order.
func (in *input) referralCounter() coupon.Hash {
	return in.E.core.Secret.Hash(in.project.ID, coupon.DomainName, []byte("referred order\x00"+in.req.Order.SourceID))
}

// addImplicitLimit adds a limit unless the campaign or a rule already uses its counter.
func (p *redeemable) addImplicitLimit(l *limit, take shard.Take) {
	if len(p.usages) < shard.TakesMax && !take.IsAmong(p.usages) {
		p.limits = append(p.limits, l)
		p.usages = append(p.usages, take)
	}
}

// exceedsReferrals reports whether a code was declined because its order has another referral code.
func (ev *Evaluation) exceedsReferrals(p *part) bool {
	return ev.isSecondReferral(p) || p.failedLimit > 0 && ev.req.Order != nil && p.usages[p.failedLimit-1].Meter == ev.referralCounter()
}

// isSecondReferral reports whether the request already applies or retains another referral code.
// This also covers orders without a source ID, which have no counter.
func (ev *Evaluation) isSecondReferral(p *part) bool {
	return p.Look.View.Referral && slices.ContainsFunc(ev.sorted, func(other *part) bool {
		return other != p && other.Look.View.Referral && (other.previous != nil || slices.Contains(ev.chosen, other))
	})
}
