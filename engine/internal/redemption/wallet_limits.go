package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// This file describes limits for the customer portal.

// limitsForShopper returns the campaign's and rules' limits, and whether others cannot be
// described.
func (ev *Evaluation) limitsForShopper(p *Part) (all []wire.TermsLimit, opaque bool) {
	v := &p.Look.View
	add := func(l wire.TermsLimit) {
		switch {
		case l.Measure == wire.MeasureGiftAmount && v.InPoints(), domain.Measures[l.Measure] >= shard.MeasureUnits:
			opaque = true
		// not consumed by this code
		case l.Measure == wire.MeasureGiftAmount && !v.IsGift, l.Measure == wire.MeasureDiscountAmount && v.IsGift && !v.InPoints():
		case !slices.Contains(all, l):
			all = append(all, l)
		}
	}
	for i, l := range p.limits {
		if l.Most != countOnly && l.Scope != wire.ScopePerIdentifier && l.Scope != wire.ScopePerBranch {
			add(p.limitForShopper(i, l.Most))
		}
	}
	for _, l := range p.limitsOf(true) { // the portal has no device or store
		if opaque = opaque || l.Scope == wire.ScopePerIdentifier; l.Scope == wire.ScopePerBranch {
			add(wire.TermsLimit{Scope: l.Scope, Measure: l.Measure, Period: l.Period})
		}
	}
	for _, one := range p.Rules {
		if one.Rules == nil {
			continue
		}
		for _, k := range one.Rules.FirmLimits() {
			if l := one.Rules.Limits()[k]; one.LimitIndexes[k] < 0 || l.Scope == wire.ScopePerIdentifier {
				opaque = true
			} else {
				add(p.limitForShopper(one.LimitIndexes[k], l.Most))
			}
		}
	}
	return all, opaque
}

// limitForShopper renders one limit with the maximum set by its campaign or rule.
func (p *Part) limitForShopper(at int, maximum int64) wire.TermsLimit {
	l := p.limits[at]
	out := wire.TermsLimit{Scope: l.Scope, Measure: l.Measure, Period: l.Period}
	isVisible := func(n int64) bool {
		return l.Scope != wire.ScopePerCampaign || l.Measure == wire.MeasureGiftAmount && n < p.Look.View.Balance
	}
	if isVisible(maximum) {
		out.Most = wire.Some(maximum)
	}
	if left := max(0, maximum-p.counters[at].Used); left == 0 || left < maximum && isVisible(left) {
		out.Left = wire.Some(left)
	}
	return out
}

// exhaustedLimits lists exhausted lifetime limits, which a temporary decline would hide.
func (ev *Evaluation) exhaustedLimits(p *Part) (all []wire.UnmetCondition) {
	limits, _ := ev.limitsForShopper(p)
	for _, l := range limits {
		if l.Period == "" && l.Left.Set && l.Left.Value == 0 {
			all = append(all, wire.UnmetCondition{Kind: wire.UnmetLimit, LimitScope: l.Scope})
		}
	}
	return all
}
