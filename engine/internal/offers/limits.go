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

// readLimits loads the limits that apply to a code, and their usage.
func (ld *loader) readLimits(p *redeemable) {
	p.limits, p.takes, p.meters, p.reserved, p.lacks = p.limits[:0], p.takes[:0], p.meters[:0], p.reserved[:0], ""
	if p.elsewhere = p.there && ld.isElsewhere(p); !p.there {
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
				p.lacks = l.Identifier
				continue
			}
			subject = subjectOf(ld.project, typed)
			l = ld.lessTyped(p, l, zone, subject, typed)
		}
		ld.addLimit(p, LimitAt(l, ld.countsAt(), zone), subject)
	}
	ld.readRuleLimits(p)
	if p.Look.View.Referral {
		ld.addReferralLimits(p)
	}
	if len(p.takes) == 0 {
		return
	}
	p.meters = ld.lookTakes(p.meters, p.Look.View.Campaign, p.takes)
	ld.lookReserved(p)
}

func (ld *loader) addLimit(p *redeemable, l *limit, subject string) {
	p.limits = append(p.limits, l)
	p.takes = append(p.takes, ld.E.TakeOf(l, &p.Look.View, subject))
	ld.findReserved(p, len(p.limits)-1, subject)
}

// lookTakes reads the counters, adding the usage of guests about to be merged.
func (ld *loader) lookTakes(meters []shard.MeterView, campaign uint32, takes []shard.Take) []shard.MeterView {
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

// TakeOf describes how a redemption of the code consumes l. subject is the identifier value, if
// any.
func (e *Offers) TakeOf(l *limit, v *shard.CodeView, subject string) shard.Take {
	return shard.Take{Meter: e.meterOf(l, v, subject), Measure: measures[l.Measure], Scope: scopes[l.Scope],
		ByCustomer: l.Scope == wire.ScopePerCustomerPerCode || l.Scope == wire.ScopePerCustomerPerCampaign,
		Limit:      l.Most, Until: l.within.Until}
}

// meterOf returns the key of a limit's counter. Zero selects the campaign's lifetime counters,
// which include usage from before the limit but no order amounts.
func (e *Offers) meterOf(l *limit, v *shard.CodeView, subject string) coupon.Hash {
	if l.Scope == wire.ScopePerCampaign && l.Period == "" && l.Measure != wire.MeasureOrderAmount {
		return coupon.Hash{}
	}
	b := binary.LittleEndian.AppendUint32([]byte("scrip/1/meter"), v.Campaign)
	b = append(l.AppendIdentity(b), subject...)
	b = binary.LittleEndian.AppendUint64(b, uint64(l.date.From))
	b = binary.LittleEndian.AppendUint64(b, uint64(l.date.Until))
	if l.Scope != wire.ScopePerCode && l.Scope != wire.ScopePerCustomerPerCode {
		return e.core.Secret.KeyHash(b)
	}
	b = binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint16(b, v.Slot), v.Ordinal)
	return e.core.Secret.KeyHash(b).In(v.Slot) // colocated with its code
}

// LimitsUsed reports the usage of campaign-wide limits. Periods follow replicated time, like the
// next redemption.
func (e *Offers) LimitsUsed(ctx context.Context, call *core.Call, p *catalog.Project, c *catalog.Campaign) (out []wire.LimitUsage) {
	g, zone := e.core.Shards[0], e.ZoneOf(p, c)
	e.passPeriods(ctx, call, g, c, zone)
	for i := range c.Limits {
		// these require a single shard
		if l := LimitAt(&c.Limits[i], g.State.Now(), zone); l.Scope == wire.ScopePerCampaign {
			out = append(out, e.usageOf(c, l, ""))
		}
	}
	return out
}

// passPeriods advances replicated time if the log has been idle since a limit's period ended.
func (e *Offers) passPeriods(ctx context.Context, call *core.Call, g *core.ShardGroup, c *catalog.Campaign, zone *time.Location) {
	for i := range c.Limits {
		if LimitAt(&c.Limits[i], g.State.Now(), zone).within.Until <= e.core.Clock.UnixMilli() {
			e.tickToShow(ctx, call, g)
			return
		}
	}
}

// refusalOf converts a failed check to an error that names the code and limit.
func (ev *Evaluation) refusalOf(p *part, c *shard.Check) *wire.Error {
	e := ev.refusalOfCode(p, c)
	switch {
	case c == ev.full:
		e.LimitScope = wire.ScopeSessionsPerCustomer
		e.Details = "The customer has " + strconv.FormatInt(c.Actual, 10) + " open reservations"
	case c.Outcome == coupon.OrderRules && p.Look.View.IsGift && ev.takesNoCard():
		e.Details = noCardForCards
	case c.Outcome == coupon.RedemptionRules && p.elsewhere:
		e.Field, e.Details = "branch", ev.whereItHolds(p.campaign)
	case c.Outcome == coupon.RedemptionRules && p.lacks != "":
		e.Field, e.LimitScope = "identifiers."+p.lacks, wire.ScopePerIdentifier
		e.Details = fmt.Sprintf("The campaign has a limit per %s, but the request does not specify one", p.lacks)
	case c.Outcome == coupon.QuantityExceeded && ev.exceedsReferrals(p):
		e.LimitScope, e.Details = "", secondReferral
	case p.take > 0:
		l := p.limits[p.take-1]
		e.LimitScope, e.LimitPeriod = l.Scope, l.Period
		if l.Measure != wire.MeasureRedemptions {
			e.LimitMeasure = l.Measure
		}
		switch {
		case c.Outcome == coupon.MissingCustomer:
			e.Details = "The campaign has a per-customer limit. Send customer with an id, source_id, email or phone"
		case c.Wanted != 0:
			e.Details = strconv.FormatInt(c.Actual, 10) + " of " + strconv.FormatInt(c.Wanted, 10) + takenWords(l)
		}
	}
	e.ShopperMessage, e.Lacks = ev.forShopper(p, c, e), ev.lacksOf(p, c.Outcome)
	return e
}

// takenWords identifies a limit in a decline message.
func takenWords(l *limit) (text string) {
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
