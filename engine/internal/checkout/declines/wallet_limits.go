package declines

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// This file describes limits for the customer portal.

// limitsForShopper returns the campaign's and rules' limits, and whether others cannot be
// described.
func (d Describer) limitsForShopper(p *pricing.Verdict) (all []wire.TermsLimit, opaque bool) {
	add := func(l wire.TermsLimit) {
		switch isUsed, isDescribable := measureFor(&p.Look.View, l.Measure); {
		case !isDescribable:
			opaque = true
		case isUsed && !slices.Contains(all, l):
			all = append(all, l)
		}
	}
	for i, l := range p.Limits {
		if l.Most != pricing.CountOnly && !needsChannel(l.Scope) {
			add(limitForShopper(p, i, l.Most))
		}
	}
	for _, l := range storedLimits(p) { // the portal has no device or store
		switch l.Scope {
		case wire.ScopePerIdentifier:
			opaque = true
		case wire.ScopePerBranch:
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
				add(limitForShopper(p, one.LimitIndexes[k], l.Most))
			}
		}
	}
	return all, opaque
}

// measureFor reports whether a code uses up limits of a measure, and whether the portal can describe them.
func measureFor(code *tables.CodeView, measure string) (isUsed, isDescribable bool) {
	switch measure {
	case wire.MeasureGiftAmount:
		return code.IsGift, !code.InPoints()
	case wire.MeasureDiscountAmount:
		return !code.IsGift || code.InPoints(), true
	}

	return true, domain.Measures[measure] < journal.MeasureUnits
}

// limitForShopper renders one limit with the maximum set by its campaign or rule.
func limitForShopper(p *pricing.Verdict, at int, maximum int64) wire.TermsLimit {
	l := p.Limits[at]
	out := wire.TermsLimit{Scope: l.Scope, Measure: l.Measure, Period: l.Period}
	isVisible := func(n int64) bool {
		return l.Scope != wire.ScopePerCampaign || l.Measure == wire.MeasureGiftAmount && n < p.Look.View.Balance
	}
	if isVisible(maximum) {
		out.Most = wire.Some(maximum)
	}
	if left := max(0, maximum-p.Counters[at].Used); left == 0 || left < maximum && isVisible(left) {
		out.Left = wire.Some(left)
	}
	return out
}

// exhaustedLimits lists exhausted lifetime limits, which a temporary decline would hide.
func (d Describer) exhaustedLimits(p *pricing.Verdict) (all []wire.UnmetCondition) {
	limits, _ := d.limitsForShopper(p)
	for _, l := range limits {
		if l.Period == "" && l.Left.Set && l.Left.Value == 0 {
			all = append(all, wire.UnmetCondition{Kind: wire.UnmetLimit, LimitScope: l.Scope})
		}
	}
	return all
}

// storedLimits returns the limits of an offer's campaign and tier, including those that were not loaded.
func storedLimits(p *pricing.Verdict) []catalog.Limit {
	switch {
	case p.Campaign == nil:
		return nil
	case p.Tier == nil:
		return p.Campaign.Limits
	}

	return p.Tier.CountedIn(p.Campaign)
}

// needsChannel reports whether a scope depends on the device or store.
func needsChannel(scope string) bool {
	return scope == wire.ScopePerIdentifier || scope == wire.ScopePerBranch
}
