package redemption

import (
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Usage and budget conditions use the same counters as campaign limits, which the shard checks
// atomically with the redemption. Every redemption counts, but only the limits that its rule result
// relies on can decline it.

// countOnly is the maximum of a limit that only counts.
const countOnly = coupon.AmountMax

// loadRuleLimits adds the rules' limits after the campaign's, sharing equivalent counters.
func (ld *loader) loadRuleLimits(p *loadedCode) {
	for i := range p.Rules {
		rule := &p.Rules[i]
		if rule.Rules == nil {
			continue
		}
		for _, l := range rule.Rules.Limits() {
			rule.LimitIndexes = append(rule.LimitIndexes, ld.addRuleLimit(p, &l))
		}
	}
}

func (ld *loader) addRuleLimit(p *loadedCode, l *promo.RuleLimit) int {
	want := catalog.Limit{Scope: l.Scope, Identifier: l.Identifier, Period: l.Period, Measure: l.Measure, Most: countOnly}
	if p.Campaign == nil { // a standalone code is its own campaign
		switch l.Scope {
		case wire.ScopePerCampaign:
			want.Scope = wire.ScopePerCode
		case wire.ScopePerCustomerPerCampaign:
			want.Scope = wire.ScopePerCustomerPerCode
		}
	}
	if byCustomer(&want) && ld.Customer.EffectiveID() == (coupon.ID{}) || want.Measure == wire.MeasureGiftAmount && p.isForeignCard(ld.Project) {
		return -1
	}
	for i, k := range p.limits {
		if shareCounter(k.Limit, &want) {
			return i
		}
	}
	if len(p.usages) >= shard.TakesMax {
		return -1
	}
	subject := ""
	if l.Identifier == promo.IdentifierAccessKey {
		if key := ld.View.Key(ld.Call.Caller.Key); key != nil {
			subject = key.ID
		}
	}
	ld.addLimit(p, offerterms.LimitAt(&want, ld.countsAt(), ld.zoneOf(p.Campaign)), subject)
	return len(p.usages) - 1
}

func shareCounter(a, b *catalog.Limit) bool {
	return a.Scope == b.Scope && a.Identifier == b.Identifier && a.Period == b.Period && a.Measure == b.Measure
}

func byCustomer(l *catalog.Limit) bool {
	return l.Scope == wire.ScopePerCustomerPerCode || l.Scope == wire.ScopePerCustomerPerCampaign
}

// zoneOf returns the time zone of a campaign, or the project's if c is nil.
func (in *Input) zoneOf(c *catalog.Campaign) *time.Location {
	if c == nil {
		return in.Service.domain.ZoneOf(in.Project, new(catalog.Campaign))
	}
	return in.Service.domain.ZoneOf(in.Project, c)
}

// ruleCapacity reports whether each of a rule's limits has capacity for this redemption.
func (ev *Evaluation) ruleCapacity(p *Part, rule *PartRule) (room []promo.RuleRoom) {
	for i, l := range rule.Rules.Limits() {
		at := rule.LimitIndexes[i]
		if l.Measure == wire.MeasureGiftAmount && p.isForeignCard(ev.Project) {
			room = append(room, promo.RuleRoom{Unpriced: coupon.CurrencyMismatch})
			continue
		}
		if at < 0 {
			room = append(room, promo.RuleRoom{Nobody: ev.Customer.EffectiveID() == (coupon.ID{})})
			continue
		}
		if p.use.Foreign && p.usages[at].Measure == shard.MeasureDiscount {
			room = append(room, promo.RuleRoom{Unpriced: coupon.CurrencyMismatch})
			continue
		}
		if p.usages[at].Measure == shard.MeasureOrder && ev.checkPriced() != coupon.OK {
			room = append(room, promo.RuleRoom{Unpriced: ev.checkPriced()})
			continue
		}
		used := p.adjustedCounters[at].Used
		cost := p.usages[at].Cost(&p.use)
		room = append(room, promo.RuleRoom{Free: cost == 0 || used <= l.Most-cost, Used: used})
	}
	return room
}

// isRuleLimit reports whether a limit comes from a rule. Its decline means a lost race, so the rules are
// evaluated again.
func (p *Part) isRuleLimit(take uint8) bool {
	return take > 0 && int(take) <= len(p.usages) && p.usages[take-1].Limit != p.limits[take-1].Ceiling()
}
