package campaigns

import (
	"cmp"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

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
		w.NoEffectRule = wire.Some(domain.DefaultsOf(p).NoEffect)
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
		Redeemables: domain.PatchOf(w.RedeemablesLimit), Applicable: domain.PatchOf(w.ApplicableLimit),
		PerCategory: domain.PatchOf(w.ApplicablePerCategory), Exclusive: domain.PatchOf(w.ApplicableExclusive),
		ExclusivePerCategory: domain.PatchOf(w.ApplicableExclusivePerCategory),
		ExclusiveCategories:  domain.PatchOf(w.ExclusiveCategories), JointCategories: domain.PatchOf(w.JointCategories),
		Mode: domain.PatchOf(w.ApplicationMode), Sorting: domain.PatchOf(w.SortingRule), Hierarchy: domain.PatchOf(w.CategoryHierarchy),
		NoEffect: domain.PatchOf(w.NoEffectRule), Conflict: patchConflictRule(p, w.ConflictRule),
		Products: patchProductsMode(p, w.ProductsMode),
	}, nil
}

// defaultConflictRule returns the stored rule of a new project, which null also restores.
func defaultConflictRule(p *catalog.Project) string {
	if p.Defaults == wire.DefaultsVoucherify {
		return ""
	}
	return wire.ConflictBestDeal
}

// patchConflictRule omits an unchanged rule.
func patchConflictRule(p *catalog.Project, requested wire.Opt[string]) catalog.Patch[string] {
	rule := requested.Value
	if requested.Null {
		rule = defaultConflictRule(p)
	} else if rule == wire.ConflictFirst {
		rule = ""
	}
	switch {
	case !requested.Set || rule == p.Stacking.Conflict:
		return catalog.Patch[string]{}
	case rule == "":
		return catalog.Clear[string]()
	}
	return catalog.Set(rule)
}

// patchProductsMode omits an unchanged mode.
func patchProductsMode(p *catalog.Project, requested string) catalog.Patch[string] {
	switch requested {
	case "", cmp.Or(p.Stacking.Products, wire.ProductsStack):
		return catalog.Patch[string]{}
	case wire.ProductsStack:
		return catalog.Clear[string]()
	}

	return catalog.Set(requested)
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
		CategoryHierarchy: names, NoEffectRule: word, ConflictRule: word, ProductsMode: wire.ProductsStack,
	}
}
