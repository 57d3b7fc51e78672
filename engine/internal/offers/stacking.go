package offers

import (
	"cmp"
	"fmt"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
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
	out.GiftCards = s.GiftCards
	if s.Mode != "" {
		out.ApplicationMode = s.Mode
	}
	if s.Sorting != "" {
		out.SortingRule = s.Sorting
	}
	return out
}

// PatchStacking validates an update and converts it to a catalog patch. null resets all rules.
func PatchStacking(c *core.Call, v catalog.View, p *catalog.Project, requested wire.Opt[wire.StackingRulesUpdate]) (catalog.StackingPatch, error) {
	w := requested.Value
	if requested.Null {
		w = noStackingRules()
		if p.Stacking.NoEffect == "" { // older projects keep their default until it is set
			w.NoEffectRule = wire.Opt[string]{}
		}
	}
	if w.NoEffectRule.Null {
		w.NoEffectRule = wire.Some(DefaultsOf(p).NoEffect)
	}
	switch requested := w.GiftCards.Value == wire.CardsRequested || w.GiftCards.Null && EvaluationOf(p) == wire.EvaluationOfAll; {
	case requested && p.Stacking.GiftCards == "":
		w.GiftCards = wire.Opt[string]{} // older nodes do not support this rule
	case requested:
		w.GiftCards = wire.Cleared[string]()
	case w.GiftCards.Null:
		w.GiftCards = wire.Some(wire.CardsLast)
	}
	for _, n := range [...]struct {
		field string
		limit *wire.Opt[int64]
	}{
		{"redeemables_limit", &w.RedeemablesLimit},
		{"applicable_redeemables_limit", &w.ApplicableLimit},
		{"applicable_redeemables_per_category_limit", &w.ApplicablePerCategory},
		{"applicable_exclusive_redeemables_limit", &w.ApplicableExclusive},
		{"applicable_exclusive_redeemables_per_category_limit", &w.ApplicableExclusivePerCategory},
	} {
		if limit, ok := n.limit.Get(); ok && (limit < 1 || limit > wire.RedeemablesMax) {
			return catalog.StackingPatch{}, core.Field(c, wire.KeyInvalidPayload, "stacking_rules."+n.field,
				fmt.Sprintf("must be from 1 to %d", wire.RedeemablesMax))
		}
	}
	w.ExclusiveCategories, w.JointCategories = categoryNames(c, v, w.ExclusiveCategories), categoryNames(c, v, w.JointCategories)
	w.CategoryHierarchy = categoryNames(c, v, w.CategoryHierarchy)
	if err := checkCategories(c, p, &w); err != nil {
		return catalog.StackingPatch{}, err
	}
	return catalog.StackingPatch{
		Redeemables: PatchOf(w.RedeemablesLimit), Applicable: PatchOf(w.ApplicableLimit),
		PerCategory: PatchOf(w.ApplicablePerCategory), Exclusive: PatchOf(w.ApplicableExclusive),
		ExclusivePerCategory: PatchOf(w.ApplicableExclusivePerCategory),
		ExclusiveCategories:  PatchOf(w.ExclusiveCategories), JointCategories: PatchOf(w.JointCategories),
		Mode: PatchOf(w.ApplicationMode), Sorting: PatchOf(w.SortingRule), Hierarchy: PatchOf(w.CategoryHierarchy),
		NoEffect: PatchOf(w.NoEffectRule), GiftCards: PatchOf(w.GiftCards),
	}, nil
}

// checkCategories rejects duplicate and contradictory categories.
func checkCategories(c *core.Call, p *catalog.Project, w *wire.StackingRulesUpdate) error {
	exclusive, joint := p.Stacking.ExclusiveCategories, p.Stacking.JointCategories
	if w.ExclusiveCategories.Set {
		exclusive = w.ExclusiveCategories.Value
	}
	if w.JointCategories.Set {
		joint = w.JointCategories.Value
	}
	for _, l := range [...]NameList{
		{Field: "exclusive_categories", Names: exclusive},
		{Field: "joint_categories", Names: joint, Others: exclusive, As: "exclusive"},
		{Field: "category_hierarchy", Names: w.CategoryHierarchy.Value},
	} {
		l.Field, l.Max = "stacking_rules."+l.Field, catalog.CategoriesMax
		if err := l.Check(c); err != nil {
			return err
		}
	}
	return nil
}

func noStackingRules() wire.StackingRulesUpdate {
	number, names, word := wire.Cleared[int64](), wire.Cleared[[]string](), wire.Cleared[string]()
	return wire.StackingRulesUpdate{
		RedeemablesLimit: number, ApplicableLimit: number, ApplicablePerCategory: number,
		ApplicableExclusive: number, ApplicableExclusivePerCategory: number,
		ExclusiveCategories: names, JointCategories: names, ApplicationMode: word, SortingRule: word,
		CategoryHierarchy: names, NoEffectRule: word, GiftCards: word,
	}
}

// IsPartial reports whether declined codes are omitted instead of failing the request.
func IsPartial(req *wire.RedeemRequest, rules *wire.StackingRules) bool {
	return cmp.Or(req.Options.ApplicationMode, rules.ApplicationMode) == wire.ModePartial
}
