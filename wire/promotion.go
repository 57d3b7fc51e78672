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
	// Action is what it gives.
	Action   PromotionAction `json:"action"`
	Metadata Raw             `json:"metadata"`
	// Hierarchy is its place among the tiers of its campaign, 1 for the first.
	Hierarchy  int64              `json:"hierarchy"`
	CampaignID string             `json:"campaign_id"`
	Campaign   *PromotionCampaign `json:"campaign,omitempty"`
	Category   string             `json:"category,omitempty"`
	CategoryID Nullable           `json:"category_id"`
	Active     bool               `json:"active"`
	StartDate  Time               `json:"start_date,omitzero"`
	// ExpirationDate is the first instant at which it is over.
	ExpirationDate Time `json:"expiration_date,omitzero"`
	Schedule
	// Limits are ours: they count this tier alone.
	Limits               []CampaignLimit   `json:"limits,omitempty"`
	Summary              *PromotionSummary `json:"summary,omitempty"`
	ValidationAssignment *Assignments      `json:"validation_rule_assignments,omitempty"`
	CreatedAt            Time              `json:"created_at,omitzero"`
	UpdatedAt            Time              `json:"updated_at,omitzero"`
	Object               string            `json:"object"` // promotion_tier
	Categories           []Category        `json:"categories,omitzero"`
	// Notices warn about the request that produced this response. They are not stored.
	Notices []string `json:"notices,omitempty"`
}

// PromotionAction is what a tier gives.
type PromotionAction struct {
	Discount *Discount `json:"discount,omitempty"`
}

// PromotionCampaign is what a tier says of its campaign.
type PromotionCampaign struct {
	ID             string `json:"id"`
	StartDate      Time   `json:"start_date,omitzero"`
	ExpirationDate Time   `json:"expiration_date,omitzero"`
	Active         bool   `json:"active"`
	Schedule
	Object string `json:"object"` // campaign
}

// PromotionSummary is what became of a tier since its creation.
type PromotionSummary struct {
	Redemptions PromotionRedemptions `json:"redemptions"`
	Orders      *PromotionOrders     `json:"orders,omitempty"`
}

// PromotionRedemptions counts them without those that were rolled back.
type PromotionRedemptions struct {
	Total int64 `json:"total_redeemed"`
}

// PromotionOrders has what the tier took off orders, in minor units.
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

// PromotionTierUpdate is the body of PUT /v1/promotions/tiers/{id}. What it names is replaced
// as a whole; null clears a field.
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
	// ValidationRules has the id of the one validation rule of the tier's own.
	ValidationRules Opt[[]string] `json:"validation_rules,omitzero" null:"keep" max:"255"`
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// PromotionTiers are the tiers of a campaign in the campaign's own answer and request.
type PromotionTiers struct {
	Tiers []PromotionTierCreate `json:"tiers,omitempty"`
}

// CampaignTiers is the list of tiers that a campaign's answer has.
type CampaignTiers struct {
	Object  string          `json:"object"` // list
	DataRef string          `json:"data_ref"`
	Tiers   []PromotionTier `json:"tiers"`
	Total   int64           `json:"total"`
	HasMore bool            `json:"has_more"`
}

// PromotionValidation is the answer of POST /v1/promotions/validation: the offers that apply
// to an order now, each to the order as it came, the best first.
type PromotionValidation struct {
	Valid      bool             `json:"valid"`
	Promotions []PromotionOffer `json:"promotions"`
	TrackingID string           `json:"tracking_id,omitempty"`
	// AsOf is ours: the instant for which the answer holds.
	AsOf Time `json:"as_of,omitzero"`
}

// PromotionOffer is a tier that applies, and what the order would be with it alone.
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

// TierValidation is the answer of POST /v1/promotions/tiers/{id}/validation. Where the tier does not apply, it has
// no order, and Error says why.
type TierValidation struct {
	PromotionOffer
	TrackingID     string          `json:"tracking_id,omitempty"`
	ApplicableTo   DiscountTargets `json:"applicable_to,omitzero"` // as in RedeemableResult
	InapplicableTo DiscountTargets `json:"inapplicable_to,omitzero"`
	Reason         string          `json:"reason,omitempty"`
	Error          *Error          `json:"error,omitempty"`
}

// append leaves it to the standard encoder: tiers are rare among redemptions.
func (v *PromotionTier) append(w *writer) {
	text, err := marshalPlain(v)
	if err != nil {
		panic("encode promotion tier: " + err.Error())
	}
	w.buf = append(w.buf, text...)
}

// HierarchyManual is the order of the tiers in a stack: as they are listed.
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

// PromotionStackUpdate is the body of PUT /v1/promotions/{campaignId}/stacks/{stackId}. What it
// names is replaced as a whole.
type PromotionStackUpdate struct {
	Name  Opt[string] `json:"name,omitzero" null:"keep" max:"255"`
	Tiers *StackTiers `json:"tiers,omitempty"`
}
