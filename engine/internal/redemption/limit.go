package redemption

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// loadLimits loads the limits that apply to a code, and their usage.
func (ld *loader) loadLimits(p *loadedCode) {
	p.limits, p.usages, p.counters, p.reserved, p.missingIdentifier = p.limits[:0], p.usages[:0], p.counters[:0], p.reserved[:0], ""
	if p.wrongStore = p.exists && ld.isWrongStore(p); !p.exists {
		return
	}
	isUnreserved := p.automatic && ld.session.reserves() && !ld.reservesPromotions()
	own := p.limitsOf(ld.readOnly || isUnreserved)
	if len(own)+len(p.Rules) == 0 && !p.Look.View.Referral {
		return
	}
	zone := ld.zoneOf(p.Campaign)
	ld.addOwnLimits(p, own, zone)
	ld.loadRuleLimits(p)
	if p.Look.View.Referral {
		ld.addReferralLimits(p)
	}
	if len(p.usages) == 0 {
		return
	}
	p.counters = ld.loadCounters(p.counters, p.Look.View.Campaign, p.usages[:ld.decisiveLimits(p)])
	p.counters = append(p.counters, make([]shard.MeterView, len(p.usages)-len(p.counters))...)
	ld.loadReservedCounters(p)
	ld.loadReservedUnits(p)
	ld.resolveDurations(p, zone)
}

// addOwnLimits adds the limits of a campaign or tier that apply to the request.
func (ld *loader) addOwnLimits(p *loadedCode, own []catalog.Limit, zone *time.Location) {
	skipsCustomer := ld.assume.AnyCustomer && !ld.assume.NewCustomer
	for i := range own {
		l, subject := &own[i], ""
		lacksCustomer := skipsCustomer && (byCustomer(l) || l.Measure == wire.MeasureCustomers)
		lacksIdentifier := ld.assume.AnyChannel && domain.Scopes[l.Scope] == shard.ScopeIdentifier
		if lacksCustomer || lacksIdentifier {
			continue
		}
		if l.Scope == wire.ScopePerBranch {
			if l, subject = LimitOfBranch(own, l, ld.branch), ld.branch; l == nil {
				continue
			}
		}
		if l.Scope == wire.ScopePerIdentifier {
			typed := ld.req.Identifiers[l.Identifier]
			if typed == "" {
				p.missingIdentifier = l.Identifier
				continue
			}
			subject = normalizeIdentifier(ld.Project, typed)
			l = ld.subtractLegacyUsage(p, l, zone, subject, typed)
		}
		ld.addLimit(p, ld.buf.limits.Make(1)[0].Bind(l, ld.countsAt(), zone), subject)
	}
}

func (ld *loader) addLimit(p *loadedCode, l *offerterms.Limit, subject string) {
	p.limits = append(p.limits, l)
	p.usages = append(p.usages, ld.Service.domain.UsageFor(l, &p.Look.View, subject))
	ld.loadReservedPeriod(p, len(p.limits)-1, subject)
}

// loadCounters reads the counters, adding the usage of guests about to be merged.
func (ld *loader) loadCounters(meters []shard.MeterView, campaign uint32, takes []shard.Take) []shard.MeterView {
	state, customer := ld.verified(), &ld.Customer
	meters = state.LookTakes(meters, campaign, takes, customer.ID, ld.session.name)
	for _, id := range state.Apart(customer.ID, customer.Guests) {
		for i, m := range state.LookTakes(nil, campaign, takes, id, ld.session.name) {
			meters[i] = takes[i].Combine(meters[i], m)
		}
	}
	return meters
}

// LimitsUsed reports the usage of campaign-wide limits. Periods follow replicated time, like the
// next redemption.
func (svc *Service) LimitsUsed(ctx context.Context, call *core.Call, p *catalog.Project, c *catalog.Campaign) (out []wire.LimitUsage) {
	g, zone := svc.core.Shards[0], svc.domain.ZoneOf(p, c)
	svc.AdvancePeriods(ctx, call, g, c, zone)
	for i := range c.Limits {
		// these require a single shard
		if l := offerterms.LimitAt(&c.Limits[i], g.State.Now(), zone); l.Scope == wire.ScopePerCampaign {
			out = append(out, svc.RenderLimitUsage(c, l, ""))
		}
	}
	return out
}

// AdvancePeriods advances replicated time if the log has been idle since a limit's period ended.
func (svc *Service) AdvancePeriods(ctx context.Context, call *core.Call, g *core.ShardGroup, c *catalog.Campaign, zone *time.Location) {
	for i := range c.Limits {
		if offerterms.LimitAt(&c.Limits[i], g.State.Now(), zone).Within.Until <= svc.core.Clock.UnixMilli() {
			svc.tryTick(ctx, call, g)
			return
		}
	}
}

// renderDecline converts a failed check to an error that names the code and limit.
func (ev *Evaluation) renderDecline(p *Part, c *shard.Check) *wire.Error {
	e := ev.renderCodeDecline(p, c)
	switch {
	case c == ev.sessionLimit:
		e.LimitScope = wire.ScopeSessionsPerCustomer
		e.Details = "The customer has " + strconv.FormatInt(c.Actual, 10) + " open reservations"
	case c.Outcome == coupon.OrderRules && p.Look.View.IsGift && ev.forbidsCardPayment():
		e.Details = orderstate.NoCardForCards
	case c.Outcome == coupon.RedemptionRules && p.wrongStore:
		e.Field, e.Details = "branch", ev.validStoresMessage(p.Campaign)
	case c.Outcome == coupon.RedemptionRules && p.missingIdentifier != "":
		e.Field, e.LimitScope = "identifiers."+p.missingIdentifier, wire.ScopePerIdentifier
		e.Details = fmt.Sprintf("The campaign has a limit per %s, but the request does not specify one", p.missingIdentifier)
	case c.Outcome == coupon.QuantityExceeded && ev.exceedsReferrals(p):
		e.LimitScope, e.Details = "", secondReferral
	case p.failedLimit > 0:
		l := p.limits[p.failedLimit-1]
		e.LimitScope, e.LimitPeriod = l.Scope, l.Period
		if l.Measure != wire.MeasureRedemptions {
			e.LimitMeasure = l.Measure
		}
		switch {
		case c.Outcome == coupon.MissingCustomer:
			e.Details = "The campaign has a per-customer limit. Send customer with an id, source_id, email or phone"
		case l.Measure == wire.MeasureMonths: // the details have the expiration
		case c.Wanted != 0:
			e.Details = strconv.FormatInt(c.Actual, 10) + " of " + strconv.FormatInt(c.Wanted, 10) + describeUsage(l)
		}
	}
	e.Lacks = ev.UnmetRequirements(p, c.Outcome)
	e.ShopperMessage = ev.shopperMessage(p, c, e)
	return e
}

// describeUsage identifies a limit in a decline message.
func describeUsage(l *offerterms.Limit) (text string) {
	switch text = " used"; l.Measure {
	case wire.MeasureRedemptions:
		text = " redemptions used"
	case wire.MeasureUnits:
		text = " units used"
	case wire.MeasureCustomers:
		return " customers already use this offer"
	}
	switch l.Scope {
	case wire.ScopePerCampaign:
		text += " by the whole campaign"
	case wire.ScopePerCustomerPerCode, wire.ScopePerCustomerPerCampaign:
		text += " by this customer"
	case wire.ScopePerBranch:
		text += " by this store"
	case wire.ScopePerIdentifier:
		text += " for this " + l.Identifier
	}
	switch l.Period {
	case "":
	case wire.PeriodDay:
		text += " today"
	default:
		text += " this " + l.Period
	}
	return text
}
