package redemption

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Referral codes have two implicit limits. The shard counts them like a campaign's own, so they
// apply across concurrent requests, reservations and merged customers, and a rollback frees them.

// referralsPerOrder allows one referral code on an order, across all programs.
func referralsPerOrder() *catalog.Limit {
	return &catalog.Limit{Scope: wire.ScopePerIdentifier, Identifier: "order", Measure: wire.MeasureRedemptions, Most: 1}
}

// addReferralLimits adds the implicit limits of a referral code after all others.
func (ld *loader) addReferralLimits(p *loadedCode) {
	// A friend can collect any number of codes, so per_customer counts the whole program.
	if maximum := p.Look.View.PerCustomer; maximum > 0 && !ld.assume.AnyCustomer {
		perFriend := &catalog.Limit{Scope: wire.ScopePerCustomerPerCampaign, Measure: wire.MeasureRedemptions, Most: maximum}
		l := offerterms.LimitAt(perFriend, ld.countsAt(), ld.zoneOf(p.Campaign))
		p.addImplicitLimit(l, ld.Service.domain.UsageFor(l, &p.Look.View, ""))
	}
	if o := ld.req.Order; o != nil && !wire.Unnamed(o.SourceID) {
		l := offerterms.LimitAt(referralsPerOrder(), ld.countsAt(), ld.zoneOf(p.Campaign))
		take := ld.Service.domain.UsageFor(l, &p.Look.View, "")
		take.Meter = ld.Service.domain.ReferralCounter(ld.Project, o)
		p.addImplicitLimit(l, take)
	}
}

// addImplicitLimit adds a limit unless the campaign or a rule already uses its counter.
func (p *loadedCode) addImplicitLimit(l *offerterms.Limit, take shard.Take) {
	if len(p.Usages) < journal.TakesMax && !take.IsAmong(p.Usages) {
		p.Limits = append(p.Limits, l)
		p.Usages = append(p.Usages, take)
	}
}

// ReferralContent is a stored referral program.
type ReferralContent struct {
	wire.ReferralProgram
	// Mailbox treats any address of the referrer's mailbox as the referrer, regardless of
	// email_identity. Older programs do not set it.
	Mailbox bool `json:"mailbox,omitempty"`
}

// HasMailbox reports whether email belongs to the referrer's mailbox.
func (svc *Service) HasMailbox(campaign *catalog.Campaign, referrer coupon.ID, email string) bool {
	var program ReferralContent
	mailbox := coupon.EmailName(email, true)
	if mailbox == "" || campaign == nil || referrer.Slot >= coupon.Slots || json.Unmarshal(campaign.Referral, &program) != nil || !program.Mailbox {
		return false
	}
	var v tables.CustomerView
	var c wire.Customer
	return svc.domain.ProfileOf(campaign.Project, referrer, &v, &c) && mailbox == coupon.EmailName(c.Email, true)
}
