package redemption

import (
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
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
func (ld *loader) addReferralLimits(p *loadedCode) {
	if len(ld.Service.core.Shards) > 1 { // counters do not span shards
		return
	}
	// A friend can collect any number of codes, so per_customer counts the whole program.
	if maximum := p.Look.View.PerCustomer; maximum > 0 && !ld.assume.AnyCustomer {
		perFriend := &catalog.Limit{Scope: wire.ScopePerCustomerPerCampaign, Measure: wire.MeasureRedemptions, Most: maximum}
		l := offerterms.LimitAt(perFriend, ld.countsAt(), ld.zoneOf(p.Campaign))
		p.addImplicitLimit(l, ld.Service.domain.UsageFor(l, &p.Look.View, ""))
	}
	if o := ld.req.Order; o != nil && !wire.Unnamed(o.SourceID) {
		l := offerterms.LimitAt(referralsPerOrder(), ld.countsAt(), ld.zoneOf(p.Campaign))
		take := ld.Service.domain.UsageFor(l, &p.Look.View, "")
		take.Meter = ld.referralCounter()
		p.addImplicitLimit(l, take)
	}
}

// referralCounter names the counter of referral codes on the request's order.
func (in *Input) referralCounter() coupon.Hash {
	return in.Service.core.Secret.Hash(in.Project.ID, coupon.DomainName, []byte("referred order\x00"+in.req.Order.SourceID))
}

// addImplicitLimit adds a limit unless the campaign or a rule already uses its counter.
func (p *loadedCode) addImplicitLimit(l *offerterms.Limit, take shard.Take) {
	if len(p.usages) < shard.TakesMax && !take.IsAmong(p.usages) {
		p.limits = append(p.limits, l)
		p.usages = append(p.usages, take)
	}
}

// exceedsReferrals reports whether a code was declined because its order has another referral code.
func (ev *Evaluation) exceedsReferrals(p *Part) bool {
	return ev.isSecondReferral(p) || p.failedLimit > 0 && ev.req.Order != nil && p.usages[p.failedLimit-1].Meter == ev.referralCounter()
}

// isSecondReferral reports whether the request already applies or retains another referral code.
// This also covers orders without a source ID, which have no counter.
func (ev *Evaluation) isSecondReferral(p *Part) bool {
	return p.Look.View.Referral && slices.ContainsFunc(ev.sorted, func(other *Part) bool {
		return other != p && other.Look.View.Referral && (other.previous != nil || slices.Contains(ev.chosen, other))
	})
}

// ReferralContent is a stored referral program.
type ReferralContent struct {
	wire.ReferralProgram
	// Mailbox treats any address of the referrer's mailbox as the referrer, regardless of
	// email_identity. Older programs do not set it.
	Mailbox bool `json:"mailbox,omitempty"`
}

// isSelfReferral reports whether the customer shares the referrer's mailbox. The shard checks for the
// same customer.
func (ev *Evaluation) isSelfReferral(p *Part) bool {
	v := &p.Look.View
	if !v.Referral {
		return false
	}
	ev.endSpeculation()
	if v.Holder == (coupon.ID{}) {
		return false
	}
	profile := ev.customerProfile()
	return profile != nil && ev.Service.HasMailbox(p.Campaign, v.Holder, profile.Customer.Email)
}

// HasMailbox reports whether email belongs to the referrer's mailbox.
func (svc *Service) HasMailbox(campaign *catalog.Campaign, referrer coupon.ID, email string) bool {
	var program ReferralContent
	mailbox := coupon.EmailName(email, true)
	if mailbox == "" || campaign == nil || referrer.Slot >= coupon.Slots || json.Unmarshal(campaign.Referral, &program) != nil || !program.Mailbox {
		return false
	}
	var v shard.CustomerView
	var c wire.Customer
	return svc.domain.ProfileOf(campaign.Project, referrer, &v, &c) && mailbox == coupon.EmailName(c.Email, true)
}
