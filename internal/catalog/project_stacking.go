package catalog

// StackingRules control how codes combine on an order. The values are opaque here; zero values
// select the reader's defaults.
type StackingRules struct {
	Redeemables          int64    `json:"redeemables_limit,omitempty"`
	Applicable           int64    `json:"applicable_redeemables_limit,omitempty"`
	PerCategory          int64    `json:"applicable_redeemables_per_category_limit,omitempty"`
	Exclusive            int64    `json:"applicable_exclusive_redeemables_limit,omitempty"`
	ExclusivePerCategory int64    `json:"applicable_exclusive_redeemables_per_category_limit,omitempty"`
	ExclusiveCategories  []string `json:"exclusive_categories,omitempty"`
	JointCategories      []string `json:"joint_categories,omitempty"`
	Mode                 string   `json:"redeemables_application_mode,omitempty"`
	Sorting              string   `json:"redeemables_sorting_rule,omitempty"`
	Hierarchy            []string `json:"category_hierarchy,omitempty"`
	// NoEffect is empty in projects created by the first release, which had no such option.
	NoEffect string `json:"redeemables_no_effect_rule,omitempty"`
	// GiftCards selects when cards are charged; empty means request order.
	GiftCards string `json:"gift_cards,omitempty"`
	// Conflict chooses among discounts that cannot be combined; empty means the first.
	Conflict string `json:"conflict_rule,omitempty"`
	// Products limits the item discounts per unit; empty means no limit.
	Products string `json:"products_mode,omitempty"`
}

// StackingPatch updates StackingRules. Clearing a rule restores its default.
type StackingPatch struct {
	Redeemables          Patch[int64]    `json:"redeemables_limit,omitzero"`
	Applicable           Patch[int64]    `json:"applicable_redeemables_limit,omitzero"`
	PerCategory          Patch[int64]    `json:"applicable_redeemables_per_category_limit,omitzero"`
	Exclusive            Patch[int64]    `json:"applicable_exclusive_redeemables_limit,omitzero"`
	ExclusivePerCategory Patch[int64]    `json:"applicable_exclusive_redeemables_per_category_limit,omitzero"`
	ExclusiveCategories  Patch[[]string] `json:"exclusive_categories,omitzero"`
	JointCategories      Patch[[]string] `json:"joint_categories,omitzero"`
	Mode                 Patch[string]   `json:"redeemables_application_mode,omitzero"`
	Sorting              Patch[string]   `json:"redeemables_sorting_rule,omitzero"`
	Hierarchy            Patch[[]string] `json:"category_hierarchy,omitzero"`
	NoEffect             Patch[string]   `json:"redeemables_no_effect_rule,omitzero"`
	GiftCards            Patch[string]   `json:"gift_cards,omitzero"`
	Conflict             Patch[string]   `json:"conflict_rule,omitzero"`
	Products             Patch[string]   `json:"products_mode,omitzero"`
}

func (p *StackingPatch) check(c *checker) {
	c.atLeast("stacking_rules.redeemables_limit", p.Redeemables.value, 0)
	c.atLeast("stacking_rules.applicable_redeemables_limit", p.Applicable.value, 0)
	c.atLeast("stacking_rules.applicable_redeemables_per_category_limit", p.PerCategory.value, 0)
	c.atLeast("stacking_rules.applicable_exclusive_redeemables_limit", p.Exclusive.value, 0)
	c.atLeast("stacking_rules.applicable_exclusive_redeemables_per_category_limit", p.ExclusivePerCategory.value, 0)
	c.names("stacking_rules.exclusive_categories", p.ExclusiveCategories.value, CategoriesMax)
	c.names("stacking_rules.joint_categories", p.JointCategories.value, CategoriesMax)
	c.wordOrNone("stacking_rules.redeemables_application_mode", p.Mode.value)
	c.wordOrNone("stacking_rules.redeemables_sorting_rule", p.Sorting.value)
	c.names("stacking_rules.category_hierarchy", p.Hierarchy.value, CategoriesMax)
	c.wordOrNone("stacking_rules.redeemables_no_effect_rule", p.NoEffect.value)
	c.wordOrNone("stacking_rules.gift_cards", p.GiftCards.value)
	c.wordOrNone("stacking_rules.conflict_rule", p.Conflict.value)
	c.wordOrNone("stacking_rules.redeemables_products_application_mode", p.Products.value)
}

func (c *checker) names(field string, names []string, limit int) {
	c.require(len(names) <= limit, field, "too many")
	for _, name := range names {
		c.text(field, name, 1, RefBytesMax)
	}
}

func (p *StackingPatch) applyTo(s *StackingRules, changed *[]string) {
	p.Redeemables.applyTo(&s.Redeemables, "stacking_rules.redeemables_limit", changed)
	p.Applicable.applyTo(&s.Applicable, "stacking_rules.applicable_redeemables_limit", changed)
	p.PerCategory.applyTo(&s.PerCategory, "stacking_rules.applicable_redeemables_per_category_limit", changed)
	p.Exclusive.applyTo(&s.Exclusive, "stacking_rules.applicable_exclusive_redeemables_limit", changed)
	p.ExclusivePerCategory.applyTo(&s.ExclusivePerCategory, "stacking_rules.applicable_exclusive_redeemables_per_category_limit", changed)
	p.ExclusiveCategories.applyTo(&s.ExclusiveCategories, "stacking_rules.exclusive_categories", changed)
	p.JointCategories.applyTo(&s.JointCategories, "stacking_rules.joint_categories", changed)
	p.Mode.applyTo(&s.Mode, "stacking_rules.redeemables_application_mode", changed)
	p.Sorting.applyTo(&s.Sorting, "stacking_rules.redeemables_sorting_rule", changed)
	p.Hierarchy.applyTo(&s.Hierarchy, "stacking_rules.category_hierarchy", changed)
	p.NoEffect.applyTo(&s.NoEffect, "stacking_rules.redeemables_no_effect_rule", changed)
	p.GiftCards.applyTo(&s.GiftCards, "stacking_rules.gift_cards", changed)
	p.Conflict.applyTo(&s.Conflict, "stacking_rules.conflict_rule", changed)
	p.Products.applyTo(&s.Products, "stacking_rules.redeemables_products_application_mode", changed)
}
