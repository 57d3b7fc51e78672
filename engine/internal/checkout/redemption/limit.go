package redemption

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// loadLimits loads the limits that apply to a code, and their usage.
func (ld *loader) loadLimits(p *loadedCode) {
	p.Limits, p.Usages, p.Counters, p.Reserved, p.MissingIdentifier = p.Limits[:0], p.Usages[:0], p.Counters[:0], p.Reserved[:0], ""
	if p.WrongStore = p.Exists && ld.isWrongStore(p); !p.Exists {
		return
	}
	isUnreserved := p.IsAutomatic() && ld.session.reserves() && !ld.reservesPromotions()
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
	if len(p.Usages) == 0 {
		return
	}
	p.Counters = ld.loadCounters(p.Counters, p.Look.View.Campaign, p.Usages[:ld.decisiveLimits(p)])
	p.Counters = append(p.Counters, make([]shard.MeterView, len(p.Usages)-len(p.Counters))...)
	ld.loadReservedCounters(p)
	ld.loadReservedUnits(p)
	ld.loadReservedOrder(p)
	ld.resolveDurations(p, zone)
}

// loadReservedOrder reads the order amount that the session of a report has reserved.
func (ld *loader) loadReservedOrder(p *loadedCode) {
	if !ld.req.Sold || ld.session.name.IsZero() {
		return
	}

	ld.endSpeculation()

	v := &p.Look.View
	place := shard.Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign}

	for i := range p.Usages {
		if take := &p.Usages[i]; take.Measure == journal.MeasureOrder {
			p.Report.ReservedOrder = max(p.Report.ReservedOrder, ld.Group.State.Reserved(ld.session.name, &place, take, ld.Customer.ID))
		}
	}

	for _, earlier := range p.Reserved {
		if earlier.Then.Usage.Measure == journal.MeasureOrder {
			p.Report.ReservedOrder = max(p.Report.ReservedOrder, earlier.Amount)
		}
	}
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
				p.MissingIdentifier = l.Identifier
				continue
			}
			subject = normalizeIdentifier(ld.Project, typed)
			l = ld.subtractLegacyUsage(p, l, zone, subject, typed)
		}
		ld.addLimit(p, ld.buf.limits.Make(1)[0].Bind(l, ld.countsAt(), zone), subject)
	}
}

func (ld *loader) addLimit(p *loadedCode, l *offerterms.Limit, subject string) {
	take := ld.Service.domain.UsageFor(l, &p.Look.View, subject)
	take.PerOrder = ld.isPerOrder(p, &take)

	p.Limits = append(p.Limits, l)
	p.Usages = append(p.Usages, take)
	ld.loadReservedPeriod(p, len(p.Limits)-1, subject)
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

// IsUsedUp reports whether a limit cannot cover another use. Budgets rarely reach zero, since an
// oversized discount is declined in full. Reservations do not count.
func (svc *Service) IsUsedUp(m *catalog.Campaign, measure string, maximum, used int64) bool {
	if measure != wire.MeasureDiscountAmount {
		return used >= maximum
	}

	return maximum-used < svc.minCost(m)
}

// minCost returns the least that one use takes from a campaign's budget.
func (svc *Service) minCost(m *catalog.Campaign) int64 {
	if d, _, err := discount.DecodeDiscount(m.Voucher.Discount); err == nil {
		return d.MinCost()
	}

	// A promotion's discounts are in its tiers.
	var least int64

	for _, d := range svc.domain.TiersOf(svc.core.Catalog.View(), m.Ordinal) {
		tier, isReadable := svc.domain.Tiers.Of(d)
		if !isReadable || tier.Off || tier.End != 0 && tier.End <= svc.core.Clock.UnixMilli() {
			continue
		}

		if cost := tier.CompiledDiscount.MinCost(); least == 0 || cost < least {
			least = cost
		}
	}

	return max(least, 1)
}
