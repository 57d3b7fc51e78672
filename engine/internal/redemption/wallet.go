package redemption

import (
	"iter"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// This file describes an offer, evaluated without an order, for the customer portal.

// DeclineForAnyOrder returns why the code would be declined for every order, or nil. Permanent
// reasons take precedence, so that a customer does not wait for an exhausted code.
func (ev *Evaluation) DeclineForAnyOrder() *wire.Error {
	p := &ev.Parts[0]
	found := p.facts.Evaluated
	if found != coupon.VoucherNotActiveNow && found != coupon.RedemptionRules && !dependsOnOrder(found) {
		return ev.declineForMinUse(p, found)
	}
	lasting := coupon.OK
	if p.violation.outcome == coupon.CustomerRules {
		lasting = coupon.CustomerRules
	}
	// Without a rule, RedemptionRules only lacks checkout input, such as a reward or device.
	if decline := ev.declineForMinUse(p, lasting); decline != nil || found == coupon.RedemptionRules && p.violation.outcome == coupon.OK {
		return decline
	}
	return ev.declineForMinUse(p, found)
}

// declineForMinUse runs the shard's checks for a minimal nonzero use, since a free one would fit an
// exhausted budget.
func (ev *Evaluation) declineForMinUse(p *Part, evaluated coupon.Outcome) *wire.Error {
	facts, least := p.facts, p.use
	facts.Evaluated = evaluated
	if ev.assumeMinCost(p, &least); p.Look.View.IsGift {
		least.Gift = 1
	} else {
		least.Applied = max(least.Applied, 1) // includes paying with points
	}
	if p.check, p.failedLimit = shard.ExaminePart(&p.Look.View, &facts, &least, p.adjustedCounters, nil); !p.check.Refuses {
		return nil
	}
	return ev.renderDecline(p, &p.check)
}

// UnmetForShopper lists all rules and limits behind a decline. The decline itself has only the
// first, which an order might satisfy.
func (ev *Evaluation) UnmetForShopper(decline *wire.Error) *[]wire.UnmetCondition {
	if all := ev.unmet(decline); len(all) > 0 {
		return &all
	}
	return nil
}

func (ev *Evaluation) unmet(decline *wire.Error) (all []wire.UnmetCondition) {
	p := &ev.Parts[0]
	if decline == nil || decline.Key == wire.KeyLockedBySession {
		return nil
	}
	if p.isScopedCard() && dependsOnOrder(p.check.Outcome) {
		return []wire.UnmetCondition{{Kind: wire.UnmetNoOrder}}
	}
	early := p.check.Outcome == coupon.VoucherNotActive
	if decline.LimitPeriod != "" {
		all = append(all, wire.UnmetCondition{Kind: wire.UnmetLimit, LimitScope: decline.LimitScope, LimitPeriod: decline.LimitPeriod})
	} else if o := p.check.Outcome; !early && o != coupon.VoucherNotActiveNow && o != coupon.RedemptionRules && o != coupon.CustomerRules && !dependsOnOrder(o) {
		return nil
	}
	for q, rules := range ev.readableRules(p) {
		all = append(all, rules.Unmet(q)...)
	}
	for _, spent := range ev.exhaustedLimits(p) {
		if !slices.ContainsFunc(all, func(u wire.UnmetCondition) bool { return u.Kind == spent.Kind && u.LimitPeriod == "" }) {
			all = append(all, spent)
		}
	}
	if early { // current hours and periods are irrelevant before the start
		all = slices.DeleteFunc(all, func(u wire.UnmetCondition) bool { return u.Kind == wire.UnmetTime || u.LimitPeriod != "" })
	}
	for i := range all {
		switch entry := &all[i]; {
		case entry.LimitPeriod != "":
			within, _ := promo.Period(entry.LimitPeriod).At(ev.Now, ev.zoneOf(p.Campaign)) // the period is always valid
			at, _ := ev.opensByRules(p, within.Until)
			entry.Until = wire.Time(at)
		case entry.Kind == wire.UnmetTime:
			at, never := ev.opensByRules(p, ev.Now)
			if entry.Until = wire.Time(at); never {
				entry.Kind = wire.UnmetEnded
			}
		}
	}
	return all
}

// readableRules yields a code's compiled rules with their requests.
func (ev *Evaluation) readableRules(p *Part) iter.Seq2[*promo.RuleRequest, *promo.Rules] {
	return func(yield func(*promo.RuleRequest, *promo.Rules) bool) {
		for i := range p.Rules {
			if rule := &p.Rules[i]; rule.Rules != nil {
				if q := ev.RuleRequest(p, rule); !yield(&q, rule.Rules) {
					return
				}
			}
		}
	}
}

// hasOpaqueConditions reports whether a rule has conditions that the portal cannot describe, such as an end
// date on a loyalty card.
func (ev *Evaluation) hasOpaqueConditions(p *Part) bool {
	for q, rules := range ev.readableRules(p) {
		if rules.AsksMore(q) {
			return true
		}
	}
	return p.Look.View.InPoints() && ev.ExpiryForShopper(0) != 0
}

// opensByRules is nextOpen including the rules' time conditions.
func (ev *Evaluation) opensByRules(p *Part, from int64) (at int64, never bool) {
	for range opensStepsMax {
		if from >= min(p.facts.CampaignUntil, p.Look.View.Until) {
			return 0, true
		}
		if at, never = ev.nextOpen(p, from); at == 0 {
			return 0, never
		}
		from = at
		for q, rules := range ev.readableRules(p) {
			from = max(from, rules.NotBefore(at, q.Zone))
		}
		if from == at {
			return at, false
		}
	}
	return 0, false
}

// TimesForShopper returns the offer's days and hours, or nil if it is always open.
func (ev *Evaluation) TimesForShopper() *wire.WalletTimes {
	p := &ev.Parts[0]
	out := &wire.WalletTimes{TimeZone: ev.zoneOf(p.Campaign).String()}
	if p.Campaign != nil && len(p.Campaign.Schedule) > 0 {
		out.Schedules = append(out.Schedules, domain.RenderSchedule(p.Campaign.Schedule))
	}
	if p.terms != nil && p.terms.CompiledSchedule != nil {
		out.Schedules = append(out.Schedules, domain.RenderSchedule(p.terms.Schedule))
	}
	for q, rules := range ev.readableRules(p) {
		named, _ := rules.Times(q.Zone)
		out.Schedules = append(out.Schedules, named...)
	}
	if len(out.Schedules) == 0 {
		return nil
	}
	if at, _ := ev.opensByRules(p, ev.Now); at > ev.Now {
		out.OpensAt = wire.Time(at)
	}
	return out
}

// ExpiryForShopper returns end or an earlier date set by a rule; 0 means none.
func (ev *Evaluation) ExpiryForShopper(end wire.Time) wire.Time {
	for q, rules := range ev.readableRules(&ev.Parts[0]) {
		if _, until := rules.Times(q.Zone); until != coupon.ForEver && (end == 0 || wire.Time(until) < end) {
			end = wire.Time(until)
		}
	}
	return end
}

// UsesLeft returns the customer's remaining uses under per-code and per-customer lifetime limits.
func (ev *Evaluation) UsesLeft() (left wire.Opt[int64]) {
	p := &ev.Parts[0]
	within := func(maximum, used int64) { left = wire.Some(max(0, min(maximum-used, left.Or(maximum)))) }
	v := &p.Look.View
	if v.Limit != shard.Unlimited {
		within(v.Limit, v.Used)
	}
	if v.PerCustomer > 0 && !ev.assume.AnyCustomer {
		within(v.PerCustomer, v.CustomerUses)
	}
	own := []string{wire.ScopePerCode, wire.ScopePerCustomerPerCode, wire.ScopePerCustomerPerCampaign}
	for i, l := range p.limits {
		if l.Measure == wire.MeasureRedemptions && l.Period == "" && slices.Contains(own, l.Scope) && p.usages[i].Limit != countOnly {
			within(p.usages[i].Limit, p.adjustedCounters[i].Used)
		}
	}
	return left
}

// ReservedUntil returns when a code's last reservation expires, or 0.
func (svc *Service) ReservedUntil(code *shard.CodeView) (until int64) {
	if code.Reserved == 0 && code.ReservedBalance == 0 {
		return 0
	}
	state := svc.core.ShardOf(code.Slot).State
	var reservation shard.ReservationView
	for _, held := range state.ReservedCodes(nil, 0, code.Slot, code.Ordinal) {
		if state.Reservation(held.Session, &reservation) {
			until = max(until, reservation.Until)
		}
	}
	return until
}
