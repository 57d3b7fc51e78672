package wire

// ValidationRule is a set of conditions on the orders and redemptions of the campaigns it is
// assigned to.
type ValidationRule struct {
	ID   string   `json:"id"`
	Name Nullable `json:"name"`
	// Rules maps keys to conditions. The "logic" member combines them.
	Rules Raw `json:"rules"`
	// BundleRules is always null, but clients read it.
	BundleRules *struct{} `json:"bundle_rules"`
	// Error is the fallback message for conditions without their own.
	Error            *RuleError  `json:"error,omitempty"`
	ApplicableTo     RuleTargets `json:"applicable_to"`
	Type             string      `json:"type"`
	ContextType      string      `json:"context_type"`
	AssignmentsCount int64       `json:"assignments_count"`
	CreatedAt        Time        `json:"created_at"`
	UpdatedAt        Time        `json:"updated_at,omitzero"`
	Object           string      `json:"object"` // validation_rules
	// Notices warn about the request that produced this response. They are not stored.
	Notices []string `json:"notices,omitempty"`
}

// RuleError is the decline message shown to customers.
type RuleError struct {
	Message string `json:"message,omitempty"`
	// Messages maps language tags such as de or pt-BR to translations. Scrip extension.
	Messages map[string]string `json:"messages,omitempty"`
}

// RuleTargets selects the items discounted under a rule. Each element is a RuleTarget.
type RuleTargets struct {
	Excluded    []Raw `json:"excluded"`
	Included    []Raw `json:"included"`
	IncludedAll bool  `json:"included_all"`
}

// RuleTargetsAsked is RuleTargets in a request. Without Included, all items are included. The
// pointers keep the type comparable.
type RuleTargetsAsked struct {
	// IncludedAll also includes items not in Included.
	IncludedAll Opt[bool]     `json:"included_all,omitzero"`
	Included    *[]RuleTarget `json:"included,omitempty" most:"200"`
	Excluded    *[]RuleTarget `json:"excluded,omitempty" most:"200"`
}

// Values of RuleTarget.Effect, beside EffectApplyToEvery, EffectApplyToCheapest and EffectApplyToMostExpensive.
const (
	EffectApplyFromCheapest      = "APPLY_FROM_CHEAPEST"
	EffectApplyFromMostExpensive = "APPLY_FROM_MOST_EXPENSIVE"
)

// RuleTarget names a product, a SKU or a collection, and which units of its lines are discounted.
type RuleTarget struct {
	Object   string `json:"object,omitempty" enum:"product,sku,products_collection"`
	ID       string `json:"id,omitempty" max:"255"`
	SourceID string `json:"source_id,omitempty" max:"255"`
	Effect   string `json:"effect,omitempty" enum:"APPLY_TO_EVERY,APPLY_TO_CHEAPEST,APPLY_TO_MOST_EXPENSIVE,APPLY_FROM_CHEAPEST,APPLY_FROM_MOST_EXPENSIVE"`
	// QuantityLimit caps the units of each line, AggregatedQuantityLimit those of all together.
	QuantityLimit           Opt[int64] `json:"quantity_limit,omitzero"`
	AggregatedQuantityLimit Opt[int64] `json:"aggregated_quantity_limit,omitzero"`
	// Repeat and Target accept only their defaults, 1 and ITEM. Strict has no effect.
	Repeat Opt[int64] `json:"repeat,omitzero"`
	Target string     `json:"target,omitempty" enum:"ITEM" later:"UNIT"`
	Strict Opt[bool]  `json:"strict,omitzero"`
}

// Values of ValidationRule.Type and ContextType.
const (
	RuleExpression    = "expression"
	RuleContextGlobal = "global"
)

// ValidationRuleCreate is the body of POST /v1/validation-rules.
type ValidationRuleCreate struct {
	Name         string            `json:"name,omitempty" max:"255"`
	Rules        Raw               `json:"rules,omitempty"`
	Error        *RuleError        `json:"error,omitempty"`
	ApplicableTo *RuleTargetsAsked `json:"applicable_to,omitempty"`
	Type         string            `json:"type,omitempty" enum:"expression,basic,advanced,complex"`
	ContextType  string            `json:"context_type,omitempty" max:"255"`
}

// ValidationRuleUpdate is the body of PUT /v1/validation-rules/{id}. Rules are replaced as a
// whole. null clears a field.
type ValidationRuleUpdate struct {
	Name         Opt[string]       `json:"name,omitzero" null:"keep" max:"255"`
	Rules        Opt[Raw]          `json:"rules,omitzero" null:"keep"`
	Error        Opt[RuleError]    `json:"error,omitzero" null:"keep"`
	ApplicableTo *RuleTargetsAsked `json:"applicable_to,omitempty"`
	Type         string            `json:"type,omitempty" enum:"expression,basic,advanced,complex"`
	ContextType  string            `json:"context_type,omitempty" max:"255"`
	Copied
}

// ValidationRuleAssign is the body of POST /v1/validation-rules/{id}/assignments.
type ValidationRuleAssign struct {
	RelatedObjectType string `json:"related_object_type,omitempty" enum:"campaign,voucher,promotion_tier" later:"earning_rule,distribution,reward_assignment"`
	RelatedObjectID   string `json:"related_object_id,omitempty" max:"255"`
	// Voucher, Campaign and PromotionTier are shorthands for type and ID, used by the JavaScript
	// SDK.
	Voucher       string `json:"voucher,omitempty" max:"255"`
	Campaign      string `json:"campaign,omitempty" max:"255"`
	PromotionTier string `json:"promotion_tier,omitempty" max:"255"`
}

// ObjectCampaign is a RelatedObjectType, as ObjectVoucher and ObjectPromotionTier are.
const ObjectCampaign = "campaign"

// RuleAssignment attaches a validation rule to an object.
type RuleAssignment struct {
	ID                string `json:"id"`
	RuleID            string `json:"rule_id"`
	RelatedObjectID   string `json:"related_object_id"`
	RelatedObjectType string `json:"related_object_type"`
	CreatedAt         Time   `json:"created_at"`
	Object            string `json:"object"` // validation_rules_assignment
	// Notice warns that a new assignment keeps the offer from working. It is not stored.
	Notice string `json:"notice,omitempty"`
}

// RuleSamplesMax limits the orders in one rule test.
const RuleSamplesMax = 100

// ValidationRuleTest is the body of POST /v1/validation-rules/{id}/test. Scrip extension.
type ValidationRuleTest struct {
	// Rules and Error override the stored rule with a draft.
	Rules Raw        `json:"rules,omitempty"`
	Error *RuleError `json:"error,omitempty"`
	// Samples lists test orders. Last is the number of recent redemptions to test.
	Samples []RuleSample `json:"samples,omitempty"`
	Last    Opt[int64]   `json:"last,omitzero"`
}

// RuleSample is the input for evaluating a rule.
type RuleSample struct {
	Order    *Order    `json:"order,omitempty"`
	Customer *Customer `json:"customer,omitempty"`
	Metadata Raw       `json:"metadata,omitempty"`
	Now      Time      `json:"now,omitzero" day:"whole"` // defaults to now
}

// RuleValidation is the response to POST /v1/validation-rules/{ruleId}/validation, which older
// clients call with a RuleSample.
type RuleValidation struct {
	Valid        bool            `json:"valid"`
	RuleID       string          `json:"rule_id"`
	ApplicableTo DiscountTargets `json:"applicable_to"` // always empty; see the rule
	// Key and Details explain a decline. Scrip extension.
	Key     string `json:"key,omitempty"`
	Details string `json:"details,omitempty"`
}

// ValidationRuleTested is the response to a ValidationRuleTest.
type ValidationRuleTested struct {
	Object string           `json:"object"` // validation_rule_test
	Total  int64            `json:"total"`
	Passed int64            `json:"passed"`
	Data   []RuleTestResult `json:"data"`
}

// RuleTestResult holds the result and checks for one order.
type RuleTestResult struct {
	RedemptionID string         `json:"redemption_id,omitempty"`
	Valid        bool           `json:"valid"`
	Key          string         `json:"key,omitempty"` // decline reason
	Details      string         `json:"details,omitempty"`
	RuleKey      string         `json:"rule_key,omitempty"` // failed condition
	Checks       []ExplainCheck `json:"checks"`
}
