package redemption

import (
	"time"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// Usage and budget conditions use the same counters as campaign limits, which the shard checks
// atomically with the redemption. Every redemption counts, but only the limits that its rule result
// relies on can decline it.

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

func (ld *loader) addRuleLimit(p *loadedCode, l *discount.RuleLimit) int {
	want := catalog.Limit{Scope: l.Scope, Identifier: l.Identifier, Period: l.Period, Measure: l.Measure, Most: pricing.CountOnly}
	if p.Campaign == nil { // a standalone code is its own campaign
		switch l.Scope {
		case wire.ScopePerCampaign:
			want.Scope = wire.ScopePerCode
		case wire.ScopePerCustomerPerCampaign:
			want.Scope = wire.ScopePerCustomerPerCode
		}
	}
	if byCustomer(&want) && ld.Customer.EffectiveID() == (coupon.ID{}) || want.Measure == wire.MeasureGiftAmount && p.IsForeignCard(ld.Project) {
		return -1
	}
	for i, k := range p.Limits {
		if shareCounter(k.Limit, &want) {
			return i
		}
	}
	if len(p.Usages) >= journal.TakesMax {
		return -1
	}
	subject := ""
	if l.Identifier == discount.IdentifierAccessKey {
		if key := ld.View.Key(ld.Call.Caller.Key); key != nil {
			subject = key.ID
		}
	}
	ld.addLimit(p, offerterms.LimitAt(&want, ld.countsAt(), ld.zoneOf(p.Campaign)), subject)
	return len(p.Usages) - 1
}

func shareCounter(a, b *catalog.Limit) bool {
	return a.Scope == b.Scope && a.Identifier == b.Identifier && a.Period == b.Period && a.Measure == b.Measure
}

func byCustomer(l *catalog.Limit) bool {
	return l.Scope == wire.ScopePerCustomerPerCode || l.Scope == wire.ScopePerCustomerPerCampaign
}

// zoneOf returns the time zone of a campaign, or the project's if c is nil.
func (in *requestState) zoneOf(c *catalog.Campaign) *time.Location {
	return in.Service.domain.ZoneOf(in.Project, c)
}

// isRuleLimit reports whether a limit comes from a rule. Its decline means a lost race, so the rules are
// evaluated again.
func isRuleLimit(p *pricing.Verdict, take uint8) bool {
	return take > 0 && int(take) <= len(p.Usages) && p.Usages[take-1].Limit != p.Limits[take-1].Ceiling()
}
