package domain

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// StackingRules returns a project's rules with defaults applied. Each limit is capped by its
// enclosing one.
func StackingRules(p *catalog.Project) wire.StackingRules {
	s, out, defaults := &p.Stacking, wire.DefaultStackingRules(), DefaultsOf(p)
	within := func(requested, byDefault, whole int64) int64 {
		if requested == 0 {
			requested = byDefault
		}
		return min(requested, whole)
	}
	out.RedeemablesLimit = within(s.Redeemables, out.RedeemablesLimit, wire.RedeemablesMax)
	out.ApplicableLimit = within(s.Applicable, defaults.applicable, out.RedeemablesLimit)
	out.ApplicablePerCategory = within(s.PerCategory, defaults.perCategory, out.ApplicableLimit)
	out.ApplicableExclusive = within(s.Exclusive, out.ApplicableExclusive, out.ApplicableLimit)
	out.ApplicableExclusivePerCategory = within(s.ExclusivePerCategory, out.ApplicableExclusivePerCategory, out.ApplicableExclusive)
	out.ExclusiveCategories = append(out.ExclusiveCategories, s.ExclusiveCategories...)
	out.JointCategories = append(out.JointCategories, s.JointCategories...)
	out.CategoryHierarchy = s.Hierarchy
	out.NoEffectRule = cmp.Or(s.NoEffect, wire.NoEffectRedeem)
	out.GiftCards = wire.CardsLast
	out.ConflictRule = s.Conflict
	out.ProductsMode = cmp.Or(s.Products, wire.ProductsStack)
	if s.Mode != "" {
		out.ApplicationMode = s.Mode
	}
	if s.Sorting != "" {
		out.SortingRule = s.Sorting
	}
	return out
}

// IsPartial reports whether declined codes are omitted instead of failing the request.
func IsPartial(req *wire.RedeemRequest, rules *wire.StackingRules) bool {
	return cmp.Or(req.Options.ApplicationMode, rules.ApplicationMode) == wire.ModePartial
}

// StackingPolicy returns a project's stacking rules for pricing. A count limit includes automatic
// promotions if the project has set it to something other than its default.
func StackingPolicy(p *catalog.Project) selection.Policy {
	defaults := StackingRules(&catalog.Project{Defaults: p.Defaults})
	isCustom := func(limit, byDefault int64) bool {
		return limit != 0 && limit != byDefault && limit < wire.RedeemablesMax
	}

	return selection.Policy{
		StackingRules:    new(StackingRules(p)),
		LimitsTotal:      isCustom(p.Stacking.Applicable, defaults.ApplicableLimit),
		LimitsCategories: isCustom(p.Stacking.PerCategory, defaults.ApplicablePerCategory),
	}
}
