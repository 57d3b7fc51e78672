package wire

// Values of EarnedPoints.Type and CalculationType, and of EarningRule.Event.
const (
	EarnFixed        = "FIXED"
	EarnProportional = "PROPORTIONAL"

	EarnByOrderAmount      = "ORDER_AMOUNT"
	EarnByOrderTotal       = "ORDER_TOTAL_AMOUNT"
	EarnByOrderMetadata    = "ORDER_METADATA"
	EarnByItemsQuantity    = "ORDER_ITEMS_QUANTITY"
	EarnByItemsAmount      = "ORDER_ITEMS_AMOUNT"
	EarnByItemsTotalAmount = "ORDER_ITEMS_SUBTOTAL_AMOUNT"
	EarnByEventMetadata    = "CUSTOM_EVENT_METADATA"
)

// EarningRule gives the members of a program points for their orders, or for custom events.
type EarningRule struct {
	ID               string        `json:"id"`
	ValidationRuleID Nullable      `json:"validation_rule_id"`
	Loyalty          EarnedPoints  `json:"loyalty"`
	Event            string        `json:"event"` // order.paid, or the name of a custom event
	Source           EarningSource `json:"source"`
	Active           bool          `json:"active"`
	StartDate        Time          `json:"start_date,omitzero"`
	ExpirationDate   Time          `json:"expiration_date,omitzero"`
	// PendingPoints delays an order's points. If absent, they are credited immediately.
	PendingPoints *PendingPeriod `json:"pending_points,omitempty"`
	// ExpirationRules overrides the program's point expiration.
	ExpirationRules *PointsExpiration `json:"expiration_rules,omitempty"`
	// TierMapping is the tier's effect on the points, when listed for a tier. Scrip extension.
	TierMapping *TierMapping `json:"tier_mapping,omitempty"`
	Schedule
	Metadata     Raw    `json:"metadata"`
	AutomationID string `json:"automation_id"` // same as ID; required by strict clients
	CreatedAt    Time   `json:"created_at"`
	UpdatedAt    Time   `json:"updated_at,omitzero"`
	Object       string `json:"object"` // earning_rule
	// Notices warn about the request that produced this response. They are not stored.
	Notices []string `json:"notices,omitempty"`
}

// EarningSource holds a rule's program and customer-facing banner.
type EarningSource struct {
	Banner     string `json:"banner,omitempty"`
	ObjectID   string `json:"object_id"`
	ObjectType string `json:"object_type"` // campaign
}

// EarnedPoints defines how many points an order earns.
type EarnedPoints struct {
	Type string `json:"type,omitempty" enum:"FIXED,PROPORTIONAL"`
	// Points applies to FIXED.
	Points Opt[int64] `json:"points,omitzero" loose:"true"`
	// CalculationType selects the basis of PROPORTIONAL points and the field below that holds the
	// rate.
	CalculationType string         `json:"calculation_type,omitempty" enum:"ORDER_AMOUNT,ORDER_TOTAL_AMOUNT,ORDER_METADATA,ORDER_ITEMS_QUANTITY,ORDER_ITEMS_AMOUNT,ORDER_ITEMS_SUBTOTAL_AMOUNT,CUSTOM_EVENT_METADATA" later:"CUSTOMER_METADATA"`
	Order           *EarnedByOrder `json:"order,omitempty"`
	OrderItems      *EarnedByItems `json:"order_items,omitempty"`
	CustomEvent     *EarnedByEvent `json:"custom_event,omitempty"`
}

// EarnedByEvent has the rate for a number in the metadata of a custom event.
type EarnedByEvent struct {
	Metadata *EarningRate `json:"metadata,omitempty"`
}

// EarnedByOrder has the rate for the order as a whole: before its discounts, after them, or for a
// number in its metadata.
type EarnedByOrder struct {
	Amount      *EarningRate `json:"amount,omitempty"`
	TotalAmount *EarningRate `json:"total_amount,omitempty"`
	Metadata    *EarningRate `json:"metadata,omitempty"`
}

// EarnedByItems has the rate for certain lines: for units, or amounts before or after the discounts
// of the lines.
type EarnedByItems struct {
	Quantity       *EarningRate `json:"quantity,omitempty"`
	Amount         *EarningRate `json:"amount,omitempty"`
	SubtotalAmount *EarningRate `json:"subtotal_amount,omitempty"`
}

// EarningRate awards Points for each full multiple of Every.
type EarningRate struct {
	Every  Opt[int64] `json:"every,omitzero" loose:"true"`
	Points Opt[int64] `json:"points,omitzero" loose:"true"`
	// Property is the order metadata key to count.
	Property string `json:"property,omitempty" max:"255"`
	// Object and ID select one target; ApplicableTo selects several.
	Object       string          `json:"object,omitempty" enum:"products_collection,product,sku"`
	ID           string          `json:"id,omitempty" max:"255"`
	ApplicableTo []EarningTarget `json:"applicable_to,omitempty"`
}

// EarningTarget names a product, a SKU or a collection.
type EarningTarget struct {
	Object string `json:"object,omitempty" enum:"products_collection,product,sku"`
	ID     string `json:"id,omitempty" max:"255"`
}

// EarningRuleCreate is an element of the body of POST /v1/loyalties/{id}/earning-rules.
type EarningRuleCreate struct {
	Event            string              `json:"event,omitempty" max:"255"`
	Loyalty          *EarnedPoints       `json:"loyalty,omitempty"`
	ValidationRuleID string              `json:"validation_rule_id,omitempty" max:"255"`
	Source           *EarningSourceAsked `json:"source,omitempty"`
	Active           Opt[bool]           `json:"active,omitzero"`
	StartDate        Time                `json:"start_date,omitzero" day:"whole"`
	ExpirationDate   Time                `json:"expiration_date,omitzero" day:"whole"`
	PendingPoints    *PendingPeriod      `json:"pending_points,omitempty"`
	ExpirationRules  *PointsExpiration   `json:"expiration_rules,omitempty"`
	Schedule
	Metadata Raw `json:"metadata,omitempty"`
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// EarningSourceAsked is EarningSource in a request.
type EarningSourceAsked struct {
	Banner string `json:"banner,omitempty"`
}

// EarningRuleUpdate is the body of PUT /v1/loyalties/{id}/earning-rules/{id}. Loyalty is replaced
// as a whole; null clears a field.
type EarningRuleUpdate struct {
	Loyalty          *EarnedPoints         `json:"loyalty,omitempty"`
	ValidationRuleID Opt[string]           `json:"validation_rule_id,omitzero" null:"keep" max:"255"`
	Source           *EarningSourceAsked   `json:"source,omitempty"`
	Active           Opt[bool]             `json:"active,omitzero"`
	StartDate        Opt[Time]             `json:"start_date,omitzero" null:"keep" day:"whole"`
	ExpirationDate   Opt[Time]             `json:"expiration_date,omitzero" null:"keep" day:"whole"`
	PendingPoints    Opt[PendingPeriod]    `json:"pending_points,omitzero" null:"keep"`
	ExpirationRules  Opt[PointsExpiration] `json:"expiration_rules,omitzero" null:"keep"`
	ScheduleUpdate
	Metadata Opt[Raw] `json:"metadata,omitzero" null:"keep"`
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// PendingPeriod is the number of days that points stay pending.
type PendingPeriod struct {
	PeriodType  string     `json:"period_type,omitempty" enum:"DAY"`
	PeriodValue Opt[int64] `json:"period_value,omitzero"`
}

// Days is the number of days; 0 for none.
func (p *PendingPeriod) Days() int64 {
	if p == nil {
		return 0
	}
	return p.PeriodValue.Value
}

// PointsEstimateRequest is the body of POST /v1/loyalties/{id}/qualifications. An order with only
// an ID or source ID refers to the stored order.
type PointsEstimateRequest struct {
	Customer *Customer `json:"customer,omitempty"`
	Order    *Order    `json:"order,omitempty"`
}

// PointsEstimate holds the points an order would earn if paid now.
type PointsEstimate struct {
	Campaign EstimatedProgram `json:"campaign"`
	Points   int64            `json:"points_estimation"`
	// Member reports whether the customer has a card. Non-members earn only with auto_join. Scrip
	// extension.
	Member bool `json:"member"`
}

// EstimatedProgram names the program of an estimate.
type EstimatedProgram struct {
	ID     string `json:"id"`
	Name   string `json:"name"`
	Object string `json:"object"` // campaign
}
