package offers

import (
	"context"
	"encoding/binary"
	"fmt"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Campaign limits become usage of counters that are opaque to the shard. A counter's key covers the
// campaign, limit, period and subject but not the maximum, so raising a limit preserves its usage.

// limit is a campaign limit in the request's period.
type limit struct {
	*catalog.Limit
	within promo.Interval
	// date is the same calendar period in UTC. It keys the counter, so that a change of time zone
	// does not reset a budget. Only a counter unused since that change may expire at the period's
	// old end.
	date promo.Interval
}

// LimitAt binds a limit to the period that contains at.
func LimitAt(l *catalog.Limit, at int64, zone *time.Location) *limit {
	p := promo.Period(l.Period)
	within, _ := p.At(at, zone)
	date := within
	if p != promo.AllTime && zone != time.UTC {
		year, month, day := time.UnixMilli(within.From).In(zone).Date()
		date, _ = p.At(time.Date(year, month, day, 0, 0, 0, 0, time.UTC).UnixMilli(), time.UTC)
	}
	return &limit{Limit: l, within: within, date: date}
}

// scopes and measures map API names to shard values.
var scopes = map[string]shard.Scope{
	wire.ScopePerCode: shard.ScopeCode, wire.ScopePerCampaign: shard.ScopeCampaign, wire.ScopePerIdentifier: shard.ScopeIdentifier,
	wire.ScopePerCustomerPerCode: shard.ScopeCustomer, wire.ScopePerCustomerPerCampaign: shard.ScopeCustomerCampaign,
	wire.ScopePerBranch: shard.ScopeIdentifier, // the shard treats a store as an identifier
}

var measures = map[string]shard.Measure{
	wire.MeasureRedemptions: shard.MeasureUses, wire.MeasureDiscountAmount: shard.MeasureDiscount,
	wire.MeasureGiftAmount: shard.MeasureCredits, wire.MeasureOrderAmount: shard.MeasureOrder,
}

// loadLimits loads the limits that apply to a code, and their usage.
func (ld *loader) loadLimits(p *redeemable) {
	p.limits, p.usages, p.counters, p.reserved, p.missingIdentifier = p.limits[:0], p.usages[:0], p.counters[:0], p.reserved[:0], ""
	if p.wrongStore = p.exists && ld.isWrongStore(p); !p.exists {
		return
	}
	own := p.limitsOf(ld.readOnly)
	if len(own)+len(p.rules) == 0 && !p.Look.View.Referral {
		return
	}
	zone := ld.zoneOf(p.campaign)
	for i := range own {
		l, subject := &own[i], ""
		if ld.assume.AnyCustomer && byCustomer(l) || ld.assume.AnyChannel && scopes[l.Scope] == shard.ScopeIdentifier {
			continue
		}
		if l.Scope == wire.ScopePerBranch {
			if l, subject = limitOfBranch(own, l, ld.branch), ld.branch; l == nil {
				continue
			}
		}
		if l.Scope == wire.ScopePerIdentifier {
			typed := ld.req.Identifiers[l.Identifier]
			if typed == "" {
				p.missingIdentifier = l.Identifier
				continue
			}
			subject = normalizeIdentifier(ld.project, typed)
			l = ld.subtractLegacyUsage(p, l, zone, subject, typed)
		}
		ld.addLimit(p, LimitAt(l, ld.countsAt(), zone), subject)
	}
	ld.loadRuleLimits(p)
	if p.Look.View.Referral {
		ld.addReferralLimits(p)
	}
	if len(p.usages) == 0 {
		return
	}
	p.counters = ld.loadCounters(p.counters, p.Look.View.Campaign, p.usages)
	ld.loadReservedCounters(p)
}

func (ld *loader) addLimit(p *redeemable, l *limit, subject string) {
	p.limits = append(p.limits, l)
	p.usages = append(p.usages, ld.E.UsageFor(l, &p.Look.View, subject))
	ld.loadReservedPeriod(p, len(p.limits)-1, subject)
}

// loadCounters reads the counters, adding the usage of guests about to be merged.
func (ld *loader) loadCounters(meters []shard.MeterView, campaign uint32, takes []shard.Take) []shard.MeterView {
	state, customer := ld.group.State, &ld.customer
	meters = state.LookTakes(meters, campaign, takes, customer.ID, ld.session.name)
	for _, id := range state.Apart(customer.ID, customer.guests) {
		for i, m := range state.LookTakes(nil, campaign, takes, id, ld.session.name) {
			if takes[i].ByCustomer {
				meters[i].Used += m.Used
				meters[i].Reserved += m.Reserved
			}
		}
	}
	return meters
}

// UsageFor describes how a redemption of the code consumes l. subject is the identifier value, if
// any.
func (svc *Offers) UsageFor(l *limit, v *shard.CodeView, subject string) shard.Take {
	return shard.Take{Meter: svc.counterKey(l, v, subject), Measure: measures[l.Measure], Scope: scopes[l.Scope],
		ByCustomer: l.Scope == wire.ScopePerCustomerPerCode || l.Scope == wire.ScopePerCustomerPerCampaign,
		Limit:      l.Most, Until: l.within.Until}
}

// counterKey returns the key of a limit's counter. Zero selects the campaign's lifetime counters,
// which include usage from before the limit but no order amounts.
func (svc *Offers) counterKey(l *limit, v *shard.CodeView, subject string) coupon.Hash {
	if l.Scope == wire.ScopePerCampaign && l.Period == "" && l.Measure != wire.MeasureOrderAmount {
		return coupon.Hash{}
	}
	b := binary.LittleEndian.AppendUint32([]byte("scrip/1/meter"), v.Campaign)
	b = append(l.AppendIdentity(b), subject...)
	b = binary.LittleEndian.AppendUint64(b, uint64(l.date.From))
	b = binary.LittleEndian.AppendUint64(b, uint64(l.date.Until))
	if l.Scope != wire.ScopePerCode && l.Scope != wire.ScopePerCustomerPerCode {
		return svc.core.Secret.KeyHash(b)
	}
	b = binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint16(b, v.Slot), v.Ordinal)
	return svc.core.Secret.KeyHash(b).In(v.Slot) // colocated with its code
}

// LimitsUsed reports the usage of campaign-wide limits. Periods follow replicated time, like the
// next redemption.
func (svc *Offers) LimitsUsed(ctx context.Context, call *core.Call, p *catalog.Project, c *catalog.Campaign) (out []wire.LimitUsage) {
	g, zone := svc.core.Shards[0], svc.ZoneOf(p, c)
	svc.advancePeriods(ctx, call, g, c, zone)
	for i := range c.Limits {
		// these require a single shard
		if l := LimitAt(&c.Limits[i], g.State.Now(), zone); l.Scope == wire.ScopePerCampaign {
			out = append(out, svc.renderLimitUsage(c, l, ""))
		}
	}
	return out
}

// advancePeriods advances replicated time if the log has been idle since a limit's period ended.
func (svc *Offers) advancePeriods(ctx context.Context, call *core.Call, g *core.ShardGroup, c *catalog.Campaign, zone *time.Location) {
	for i := range c.Limits {
		if LimitAt(&c.Limits[i], g.State.Now(), zone).within.Until <= svc.core.Clock.UnixMilli() {
			svc.tryTick(ctx, call, g)
			return
		}
	}
}

// renderDecline converts a failed check to an error that names the code and limit.
func (ev *Evaluation) renderDecline(p *part, c *shard.Check) *wire.Error {
	e := ev.renderCodeDecline(p, c)
	switch {
	case c == ev.sessionLimit:
		e.LimitScope = wire.ScopeSessionsPerCustomer
		e.Details = "The customer has " + strconv.FormatInt(c.Actual, 10) + " open reservations"
	case c.Outcome == coupon.OrderRules && p.Look.View.IsGift && ev.forbidsCardPayment():
		e.Details = noCardForCards
	case c.Outcome == coupon.RedemptionRules && p.wrongStore:
		e.Field, e.Details = "branch", ev.validStoresMessage(p.campaign)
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
		case c.Wanted != 0:
			e.Details = strconv.FormatInt(c.Actual, 10) + " of " + strconv.FormatInt(c.Wanted, 10) + describeUsage(l)
		}
	}
	e.ShopperMessage, e.Lacks = ev.shopperMessage(p, c, e), ev.unmetRequirements(p, c.Outcome)
	return e
}

// describeUsage identifies a limit in a decline message.
func describeUsage(l *limit) (text string) {
	if text = " used"; l.Measure == wire.MeasureRedemptions {
		text = " redemptions used"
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
