package wire

// Values of StackingRules.SortingRule.
const (
	SortRequested  = "REQUESTED_ORDER"    // in the order of the request
	SortCategory   = "CATEGORY_HIERARCHY" // by CategoryHierarchy, then request order
	SortItemsFirst = "ITEMS_FIRST"        // item discounts, gifts, order discounts, shipping, then payments
)

// Values of StackingRules.NoEffectRule, for a discount or gift card that takes nothing off an
// order with an amount.
const (
	NoEffectSkip   = "SKIP"          // skip it without consuming a use
	NoEffectRedeem = "REDEEM_ANYWAY" // consume a use
)

// CardsLast is the only value of StackingRules.GiftCards: cards pay after all discounts.
const CardsLast = "LAST"

// Values of StackingRules.ConflictRule.
const (
	ConflictBestDeal = "BEST_DEAL" // the combination that saves the most applies
	ConflictFirst    = "FIRST"     // exclusive discounts win, then earlier ones
)

// Values of StackingRules.ProductsMode.
const (
	ProductsStack = "STACK" // several item discounts may apply to one unit
	ProductsOnce  = "ONCE"  // only the first does
)

// RollbackWithOrder is the only value of StackingRules.RollbackOrderMode: a rollback restores the
// order total.
const RollbackWithOrder = "WITH_ORDER"

// StackingRules defines how redeemables combine. Strict clients require every field but the last.
type StackingRules struct {
	// RedeemablesLimit is the maximum per request.
	RedeemablesLimit int64 `json:"redeemables_limit"`
	// The other limits count applied redeemables. Those over a limit are skipped.
	ApplicableLimit                int64 `json:"applicable_redeemables_limit"`
	ApplicablePerCategory          int64 `json:"applicable_redeemables_per_category_limit"`
	ApplicableExclusive            int64 `json:"applicable_exclusive_redeemables_limit"`
	ApplicableExclusivePerCategory int64 `json:"applicable_exclusive_redeemables_per_category_limit"`
	// ExclusiveCategories combine only with JointCategories, which combine with all. Names are
	// those used by vouchers and campaigns.
	ExclusiveCategories []string `json:"exclusive_categories"`
	JointCategories     []string `json:"joint_categories"`
	ApplicationMode     string   `json:"redeemables_application_mode"` // ModeAll or ModePartial
	SortingRule         string   `json:"redeemables_sorting_rule"`     // SortRequested, SortCategory or SortItemsFirst
	// CategoryLimits, the two lists and RollbackOrderMode are not configurable.
	CategoryLimits           Raw      `json:"applicable_redeemables_category_limits"` // none
	NoEffectRule             string   `json:"redeemables_no_effect_rule"`             // NoEffectSkip or NoEffectRedeem
	NoEffectSkipCategories   []string `json:"no_effect_skip_categories"`              // none
	NoEffectRedeemCategories []string `json:"no_effect_redeem_anyway_categories"`     // none
	ProductsMode             string   `json:"redeemables_products_application_mode"`  // ProductsStack or ProductsOnce
	RollbackOrderMode        string   `json:"redeemables_rollback_order_mode"`        // RollbackWithOrder
	// CategoryHierarchy is the category order for SortCategory. Other codes come last. Scrip
	// extension.
	CategoryHierarchy []string `json:"category_hierarchy,omitempty"`
	// GiftCards is always CardsLast. Scrip extension.
	GiftCards string `json:"gift_cards,omitempty"`
	// ConflictRule chooses among discounts that cannot be combined. Empty means ConflictFirst. Scrip
	// extension.
	ConflictRule string `json:"conflict_rule,omitempty"`
}

// DefaultStackingRules returns rules that apply all redeemables in request order, all or nothing.
func DefaultStackingRules() StackingRules {
	return StackingRules{
		RedeemablesLimit: RedeemablesMax, ApplicableLimit: RedeemablesMax, ApplicablePerCategory: RedeemablesMax,
		ApplicableExclusive: 1, ApplicableExclusivePerCategory: 1,
		ExclusiveCategories: []string{}, JointCategories: []string{},
		ApplicationMode: ModeAll, SortingRule: SortRequested,
		NoEffectRule: NoEffectSkip, NoEffectSkipCategories: []string{},
		NoEffectRedeemCategories: []string{}, ProductsMode: ProductsStack, RollbackOrderMode: RollbackWithOrder,
	}
}

// StackingRulesUpdate changes the fields present; null restores the default.
type StackingRulesUpdate struct {
	RedeemablesLimit               Opt[int64]    `json:"redeemables_limit,omitzero" null:"keep"`
	ApplicableLimit                Opt[int64]    `json:"applicable_redeemables_limit,omitzero" null:"keep"`
	ApplicablePerCategory          Opt[int64]    `json:"applicable_redeemables_per_category_limit,omitzero" null:"keep"`
	ApplicableExclusive            Opt[int64]    `json:"applicable_exclusive_redeemables_limit,omitzero" null:"keep"`
	ApplicableExclusivePerCategory Opt[int64]    `json:"applicable_exclusive_redeemables_per_category_limit,omitzero" null:"keep"`
	ExclusiveCategories            Opt[[]string] `json:"exclusive_categories,omitzero" null:"keep"`
	JointCategories                Opt[[]string] `json:"joint_categories,omitzero" null:"keep"`
	ApplicationMode                Opt[string]   `json:"redeemables_application_mode,omitzero" null:"keep" enum:"ALL,PARTIAL"`
	SortingRule                    Opt[string]   `json:"redeemables_sorting_rule,omitzero" null:"keep" enum:"REQUESTED_ORDER,CATEGORY_HIERARCHY,ITEMS_FIRST"`
	CategoryHierarchy              Opt[[]string] `json:"category_hierarchy,omitzero" null:"keep"`
	NoEffectRule                   Opt[string]   `json:"redeemables_no_effect_rule,omitzero" null:"keep" enum:"REDEEM_ANYWAY,SKIP"`
	GiftCards                      Opt[string]   `json:"gift_cards,omitzero" null:"keep"`
	ConflictRule                   Opt[string]   `json:"conflict_rule,omitzero" null:"keep" enum:"BEST_DEAL,FIRST"`
	ProductsMode                   string        `json:"redeemables_products_application_mode,omitempty" enum:"STACK,ONCE"`
	// RollbackOrderMode may be sent back as it was read.
	RollbackOrderMode string `json:"redeemables_rollback_order_mode,omitempty" enum:"WITH_ORDER" later:"WITHOUT_ORDER"`
}
