package declines

import (
	"iter"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// This file describes an offer, evaluated without an order, for the customer portal.

// DeclineForAnyOrder returns why the code would be declined for every order, or nil. Permanent
// reasons take precedence, so that a customer does not wait for an exhausted code.
func (d Describer) DeclineForAnyOrder() *wire.Error {
	p := &d.result.Verdicts[0]
	found := p.Facts.Evaluated
	if found != coupon.VoucherNotActiveNow && found != coupon.RedemptionRules && !pricing.DependsOnOrder(found) {
		return d.declineForMinUse(p, found)
	}
	lasting := coupon.OK
	if p.Violation.Outcome == coupon.CustomerRules {
		lasting = coupon.CustomerRules
	}
	// Without a rule, RedemptionRules only lacks checkout input, such as a reward or device.
	if decline := d.declineForMinUse(p, lasting); decline != nil || found == coupon.RedemptionRules && p.Violation.Outcome == coupon.OK {
		return decline
	}
	return d.declineForMinUse(p, found)
}

// declineForMinUse runs the shard's checks for a minimal nonzero use, since a free one would fit an
// exhausted budget.
func (d Describer) declineForMinUse(p *pricing.Verdict, evaluated coupon.Outcome) *wire.Error {
	facts, least := p.Facts, p.Use
	facts.Evaluated = evaluated
	if pricing.AssumeMinCost(d.cart, p, &least); p.Look.View.IsGift {
		least.Gift = 1
	} else {
		least.Applied = max(least.Applied, 1) // includes paying with points
	}
	if p.Check, p.FailedLimit = shard.ExaminePart(&p.Look.View, &facts, &least, p.AdjustedCounters, nil); !p.Check.Refuses {
		return nil
	}
	return d.Decline(p, &p.Check)
}

// UnmetForShopper lists all rules and limits behind a decline. The decline itself has only the
// first, which an order might satisfy.
func (d Describer) UnmetForShopper(decline *wire.Error) *[]wire.UnmetCondition {
	if all := d.unmet(decline); len(all) > 0 {
		return &all
	}
	return nil
}

func (d Describer) unmet(decline *wire.Error) (all []wire.UnmetCondition) {
	p := &d.result.Verdicts[0]
	if decline == nil || decline.Key == wire.KeyLockedBySession {
		return nil
	}
	if isScopedCard(p) && pricing.DependsOnOrder(p.Check.Outcome) {
		return []wire.UnmetCondition{{Kind: wire.UnmetNoOrder}}
	}
	early := p.Check.Outcome == coupon.VoucherNotActive
	if decline.LimitPeriod != "" {
		all = append(all, wire.UnmetCondition{Kind: wire.UnmetLimit, LimitScope: decline.LimitScope, LimitPeriod: decline.LimitPeriod})
	} else if !isConditional(p.Check.Outcome) {
		return nil
	}
	for q, rules := range d.readableRules(p) {
		all = append(all, rules.Unmet(q)...)
	}
	for _, spent := range d.exhaustedLimits(p) {
		if !slices.ContainsFunc(all, func(u wire.UnmetCondition) bool { return u.Kind == spent.Kind && u.LimitPeriod == "" }) {
			all = append(all, spent)
		}
	}
	if early { // current hours and periods are irrelevant before the start
		all = slices.DeleteFunc(all, func(u wire.UnmetCondition) bool { return u.Kind == wire.UnmetTime || u.LimitPeriod != "" })
	}

	d.addWaits(p, all)

	return all
}

// isConditional reports whether a decline comes from a start date, a schedule or a rule.
func isConditional(o coupon.Outcome) bool {
	switch o {
	case coupon.VoucherNotActive, coupon.VoucherNotActiveNow, coupon.RedemptionRules, coupon.CustomerRules:
		return true
	}

	return pricing.DependsOnOrder(o)
}

// addWaits sets the time until which each temporary condition stays unmet.
func (d Describer) addWaits(p *pricing.Verdict, all []wire.UnmetCondition) {
	for i := range all {
		switch entry := &all[i]; {
		case entry.LimitPeriod != "":
			within, _ := discount.Period(entry.LimitPeriod).At(d.in.Now, d.in.ZoneOf(p.Campaign)) // the period is always valid
			at, _ := d.opensByRules(p, within.Until)
			entry.Until = wire.Time(at)
		case entry.Kind == wire.UnmetTime:
			at, never := d.opensByRules(p, d.in.Now)
			if entry.Until = wire.Time(at); never {
				entry.Kind = wire.UnmetEnded
			}
		}
	}
}

// readableRules yields a code's compiled rules with their requests.
func (d Describer) readableRules(p *pricing.Verdict) iter.Seq2[*discount.RuleRequest, *discount.Rules] {
	return func(yield func(*discount.RuleRequest, *discount.Rules) bool) {
		for i := range p.Rules {
			if rule := &p.Rules[i]; rule.Rules != nil {
				if q := d.result.Rules().RuleRequest(p, rule); !yield(&q, rule.Rules) {
					return
				}
			}
		}
	}
}

// hasOpaqueConditions reports whether a rule has conditions that the portal cannot describe, such as an end
// date on a loyalty card.
func (d Describer) hasOpaqueConditions(p *pricing.Verdict) bool {
	for q, rules := range d.readableRules(p) {
		if rules.AsksMore(q) {
			return true
		}
	}
	return p.Look.View.InPoints() && d.ExpiryForShopper(0) != 0
}

// opensByRules is nextOpen including the rules' time conditions.
func (d Describer) opensByRules(p *pricing.Verdict, from int64) (at int64, never bool) {
	for range opensStepsMax {
		if from >= min(p.Facts.CampaignUntil, p.Look.View.Until) {
			return 0, true
		}
		if at, never = d.nextOpen(p, from); at == 0 {
			return 0, never
		}
		from = at
		for q, rules := range d.readableRules(p) {
			from = max(from, rules.NotBefore(at, q.Zone))
		}
		if from == at {
			return at, false
		}
	}
	return 0, false
}

// TimesForShopper returns the offer's days and hours, or nil if it is always open.
func (d Describer) TimesForShopper() *wire.WalletTimes {
	p := &d.result.Verdicts[0]
	out := &wire.WalletTimes{TimeZone: d.in.ZoneOf(p.Campaign).String()}
	if p.Campaign != nil && len(p.Campaign.Schedule) > 0 {
		out.Schedules = append(out.Schedules, domain.RenderSchedule(p.Campaign.Schedule))
	}
	if p.Terms != nil && p.Terms.CompiledSchedule != nil {
		out.Schedules = append(out.Schedules, domain.RenderSchedule(p.Terms.Schedule))
	}
	for q, rules := range d.readableRules(p) {
		named, _ := rules.Times(q.Zone)
		out.Schedules = append(out.Schedules, named...)
	}
	if len(out.Schedules) == 0 {
		return nil
	}
	if at, _ := d.opensByRules(p, d.in.Now); at > d.in.Now {
		out.OpensAt = wire.Time(at)
	}
	return out
}

// ExpiryForShopper returns end or an earlier date set by a rule; 0 means none.
func (d Describer) ExpiryForShopper(end wire.Time) wire.Time {
	for q, rules := range d.readableRules(&d.result.Verdicts[0]) {
		if _, until := rules.Times(q.Zone); until != coupon.ForEver && (end == 0 || wire.Time(until) < end) {
			end = wire.Time(until)
		}
	}
	return end
}

// UsesLeft returns the customer's remaining uses under per-code and per-customer lifetime limits.
func (d Describer) UsesLeft() (left wire.Opt[int64]) {
	p := &d.result.Verdicts[0]
	within := func(maximum, used int64) { left = wire.Some(max(0, min(maximum-used, left.Or(maximum)))) }
	v := &p.Look.View
	if v.Limit != tables.Unlimited {
		within(v.Limit, v.Used)
	}
	if v.PerCustomer > 0 && !d.in.Assume.AnyCustomer {
		within(v.PerCustomer, v.CustomerUses)
	}
	own := []string{wire.ScopePerCode, wire.ScopePerCustomerPerCode, wire.ScopePerCustomerPerCampaign}
	for i, l := range p.Limits {
		if l.Measure == wire.MeasureRedemptions && l.Period == "" && slices.Contains(own, l.Scope) && p.Usages[i].Limit != pricing.CountOnly {
			within(p.Usages[i].Limit, p.AdjustedCounters[i].Used)
		}
	}
	return left
}

func isScopedCard(p *pricing.Verdict) bool {
	return slices.ContainsFunc(p.Rules, func(rule pricing.Rule) bool { return p.CheckCardScope(&rule).Outcome != coupon.OK })
}
