package wire

// CampaignPromotion is the kind of campaign whose offers need no code: it has tiers, and no
// vouchers.
const CampaignPromotion = "PROMOTION"

// Names of the lists of promotions.
const (
	ListTiers      = "tiers"
	ListPromotions = "promotions"
)

// PromotionTier is an offer that applies without a code.
type PromotionTier struct {
	ID     string `json:"id"`
	Name   string `json:"name"`
	Banner string `json:"banner"`
	// Action holds the discount.
	Action   PromotionAction `json:"action"`
	Metadata Raw             `json:"metadata"`
	// Hierarchy is the tier's position in its campaign, from 1.
	Hierarchy  int64              `json:"hierarchy"`
	CampaignID string             `json:"campaign_id"`
	Campaign   *PromotionCampaign `json:"campaign,omitempty"`
	Category   string             `json:"category,omitempty"`
	CategoryID Nullable           `json:"category_id"`
	Active     bool               `json:"active"`
	StartDate  Time               `json:"start_date,omitzero"`
	// ExpirationDate is the exclusive end of validity.
	ExpirationDate Time `json:"expiration_date,omitzero"`
	Schedule
	// Limits apply to this tier only. Scrip extension.
	Limits               []CampaignLimit   `json:"limits,omitempty"`
	Summary              *PromotionSummary `json:"summary,omitempty"`
	ValidationAssignment *Assignments      `json:"validation_rule_assignments,omitempty"`
	CreatedAt            Time              `json:"created_at,omitzero"`
	UpdatedAt            Time              `json:"updated_at,omitzero"`
	Object               string            `json:"object"` // promotion_tier
	Categories           []Category        `json:"categories,omitzero" none:"absent"`
	// Notices warn about the request that produced this response. They are not stored.
	Notices []string `json:"notices,omitempty"`
}

// PromotionAction holds a tier's discount.
type PromotionAction struct {
	Discount *Discount `json:"discount,omitempty"`
}

// PromotionCampaign is the campaign summary embedded in a tier.
type PromotionCampaign struct {
	ID             string `json:"id"`
	StartDate      Time   `json:"start_date,omitzero"`
	ExpirationDate Time   `json:"expiration_date,omitzero"`
	Active         bool   `json:"active"`
	Schedule
	Object string `json:"object"` // campaign
}

// PromotionSummary holds a tier's lifetime totals.
type PromotionSummary struct {
	Redemptions PromotionRedemptions `json:"redemptions"`
	Orders      *PromotionOrders     `json:"orders,omitempty"`
}

// PromotionRedemptions counts redemptions net of rollbacks.
type PromotionRedemptions struct {
	Total int64 `json:"total_redeemed"`
}

// PromotionOrders holds a tier's total discount in minor units.
type PromotionOrders struct {
	DiscountAmount int64 `json:"total_discount_amount"`
}

// PromotionTierCreate is the body of POST /v1/promotions/{campaignId}/tiers.
type PromotionTierCreate struct {
	Name           string           `json:"name" max:"255"`
	Banner         string           `json:"banner,omitempty"`
	Action         *PromotionAction `json:"action"`
	Metadata       Raw              `json:"metadata,omitempty"`
	Hierarchy      Opt[int64]       `json:"hierarchy,omitzero"`
	Category       string           `json:"category,omitempty" max:"255"`
	CategoryID     string           `json:"category_id,omitempty" max:"255"` // instead of Category
	Active         Opt[bool]        `json:"active,omitzero"`
	StartDate      Time             `json:"start_date,omitzero" day:"whole"`
	ExpirationDate Time             `json:"expiration_date,omitzero" day:"whole"`
	Schedule
	Limits []CampaignLimit `json:"limits,omitempty"`
	// ValidationRules has the id of a validation rule that redemptions must meet.
	ValidationRules []string `json:"validation_rules,omitempty" max:"255"`
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// PromotionTierUpdate is the body of PUT /v1/promotions/tiers/{id}. Fields present are replaced;
// null clears one.
type PromotionTierUpdate struct {
	Name              Opt[string]            `json:"name,omitzero" null:"keep" max:"255"`
	Banner            Opt[string]            `json:"banner,omitzero" null:"keep"`
	Action            *PromotionAction       `json:"action,omitempty"`
	Metadata          Opt[Raw]               `json:"metadata,omitzero" null:"keep"`
	Hierarchy         Opt[int64]             `json:"hierarchy,omitzero"`
	Category          Opt[string]            `json:"category,omitzero" null:"keep" max:"255"`
	CategoryID        Opt[string]            `json:"category_id,omitzero" null:"keep" max:"255"`
	Active            Opt[bool]              `json:"active,omitzero"`
	StartDate         Opt[Time]              `json:"start_date,omitzero" null:"keep" day:"whole"`
	ExpirationDate    Opt[Time]              `json:"expiration_date,omitzero" null:"keep" day:"whole"`
	ValidityTimeframe Opt[ValidityTimeframe] `json:"validity_timeframe,omitzero" null:"keep"`
	ValidityDayOfWeek Opt[[]int64]           `json:"validity_day_of_week,omitzero" null:"keep"`
	ValidityHours     Opt[ValidityHours]     `json:"validity_hours,omitzero" null:"keep"`
	Limits            Opt[[]CampaignLimit]   `json:"limits,omitzero" null:"keep"`
	Copied
	// ValidationRules holds the ID of the tier's own validation rule.
	ValidationRules Opt[[]string] `json:"validation_rules,omitzero" null:"keep" max:"255"`
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// PromotionTiers lists the tiers in a CampaignCreate.
type PromotionTiers struct {
	Tiers []PromotionTierCreate `json:"tiers,omitempty"`
}

// CampaignTiers lists the tiers in a campaign response.
type CampaignTiers struct {
	Object  string          `json:"object"` // list
	DataRef string          `json:"data_ref"`
	Tiers   []PromotionTier `json:"tiers"`
	Total   int64           `json:"total"`
	HasMore bool            `json:"has_more"`
}

// PromotionValidation is the response to POST /v1/promotions/validation: the applicable offers,
// each evaluated independently, best first.
type PromotionValidation struct {
	Valid      bool             `json:"valid"`
	Promotions []PromotionOffer `json:"promotions"`
	TrackingID string           `json:"tracking_id,omitempty"`
	// AsOf is the evaluation time. Scrip extension.
	AsOf Time `json:"as_of,omitzero"`
	// AutomaticPromotions is set by POST /v1/till/promotions if the request has that option and an
	// automatic campaign is eligible. Promotions then omits such campaigns. Scrip extension.
	AutomaticPromotions bool `json:"automatic_promotions,omitempty"`
}

// PromotionOffer is an applicable tier, and the order with only that tier applied.
type PromotionOffer struct {
	Valid                 bool             `json:"valid"`
	ID                    string           `json:"id"`
	Name                  string           `json:"name"`
	Banner                string           `json:"banner"`
	Discount              *Discount        `json:"discount"`
	DiscountAmount        int64            `json:"discount_amount"`
	AppliedDiscountAmount int64            `json:"applied_discount_amount"`
	Order                 *OrderCalculated `json:"order,omitempty"`
	Hierarchy             int64            `json:"hierarchy"`
	CampaignID            string           `json:"campaign_id"`
	Category              string           `json:"category,omitempty"`
	Metadata              Raw              `json:"metadata"`
	StartDate             Time             `json:"start_date,omitzero"`
	ExpirationDate        Time             `json:"expiration_date,omitzero"`
	Object                string           `json:"object"` // promotion_tier
}

// TierValidation is the response to POST /v1/promotions/tiers/{id}/validation. If the tier does not
// apply, Order is nil and Error is set.
type TierValidation struct {
	PromotionOffer
	TrackingID     string          `json:"tracking_id,omitempty"`
	ApplicableTo   DiscountTargets `json:"applicable_to,omitzero"` // as in RedeemableResult
	InapplicableTo DiscountTargets `json:"inapplicable_to,omitzero"`
	Reason         string          `json:"reason,omitempty"`
	Error          *Error          `json:"error,omitempty"`
}

// HierarchyManual applies a stack's tiers in listed order.
const HierarchyManual = "MANUAL"

// PromotionStack is a list of tiers that are redeemed together, by one id.
type PromotionStack struct {
	ID         string     `json:"id"`
	Name       string     `json:"name"`
	Tiers      StackTiers `json:"tiers"`
	CampaignID string     `json:"campaign_id"`
	// Strict clients require these. The tiers have their own categories, so both are empty.
	CategoryID Nullable   `json:"category_id"`
	Categories []Category `json:"categories"`
	CreatedAt  Time       `json:"created_at,omitzero"`
	UpdatedAt  Time       `json:"updated_at,omitzero"`
	Object     string     `json:"object"` // promotion_stack
}

// StackTiers are the tiers of a stack, in the order in which they are applied.
type StackTiers struct {
	IDs           []string `json:"ids"`
	HierarchyMode string   `json:"hierarchy_mode,omitempty" enum:"MANUAL"`
}

// PromotionStackCreate is the body of POST /v1/promotions/{campaignId}/stacks.
type PromotionStackCreate struct {
	Name  string      `json:"name" max:"255"`
	Tiers *StackTiers `json:"tiers"`
}

// PromotionStackUpdate is the body of PUT /v1/promotions/{campaignId}/stacks/{stackId}. Fields
// present are replaced.
type PromotionStackUpdate struct {
	Name  Opt[string] `json:"name,omitzero" null:"keep" max:"255"`
	Tiers *StackTiers `json:"tiers,omitempty"`
}
