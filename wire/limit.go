package wire

// CampaignLimit caps a campaign's usage. A redemption must satisfy all limits. A limit is
// identified by scope, identifier, period and measure, so changing its value preserves its usage.
// Scrip extension.
type CampaignLimit struct {
	Scope string `json:"scope" enum:"per_campaign,per_customer_per_campaign,per_code,per_customer_per_code,per_identifier,per_branch"`
	// Identifier names the identifier for ScopePerIdentifier.
	Identifier string `json:"identifier,omitempty" max:"64"`
	// Period is absent for a lifetime limit.
	Period string `json:"period,omitempty" enum:"day,week,month"`
	// Exactly one measure is set. Amounts are in minor units, and OrderAmount is before discounts.
	Redemptions    Opt[int64] `json:"redemptions,omitzero"`
	DiscountAmount Opt[int64] `json:"discount_amount,omitzero"`
	GiftAmount     Opt[int64] `json:"gift_amount,omitzero"`
	OrderAmount    Opt[int64] `json:"order_amount,omitzero"`
	// Units caps the discounted units. An order with more gets the discount on those that remain.
	Units Opt[int64] `json:"units,omitzero"`
	// Customers caps the distinct customers.
	Customers Opt[int64] `json:"customers,omitzero"`
	// DurationInMonths ends a customer's discount this many months after the day of their first use.
	DurationInMonths Opt[int64] `json:"duration_in_months,omitzero"`
	// BranchID overrides a ScopePerBranch limit for one store. It may be NoBranch.
	BranchID string `json:"branch_id,omitempty" max:"255"`
}

// LimitUsage is a limit's usage in the current period.
type LimitUsage struct {
	CampaignLimit
	Used int64 `json:"used"`
	// Locked is the usage reserved by sessions.
	Locked int64 `json:"locked"`
	// UsedUp reports that the remainder cannot cover one use: it is zero or below the amount off.
	UsedUp bool `json:"used_up,omitempty"`
	// AllReserved reports that the limit is not used up, but its unreserved part cannot cover one
	// use.
	AllReserved bool `json:"all_reserved,omitempty"`
	// From and Until are the start and end of the period.
	From  Time `json:"from,omitzero"`
	Until Time `json:"until,omitzero"`
}

// Limit scopes, also reported in Error.LimitScope.
const (
	// ScopePerCode counts all uses of one code.
	ScopePerCode = "per_code"
	// ScopePerCustomerPerCode counts one customer's uses of one code.
	ScopePerCustomerPerCode = "per_customer_per_code"
	// ScopePerCustomerPerCampaign counts one customer's uses of a campaign.
	ScopePerCustomerPerCampaign = "per_customer_per_campaign"
	// ScopePerCampaign counts all uses of a campaign.
	ScopePerCampaign = "per_campaign"
	// ScopePerIdentifier counts a campaign's uses per value of a request identifier, such as a
	// device, address or email hash.
	ScopePerIdentifier = "per_identifier"
	// ScopePerBranch counts a campaign's uses per store.
	ScopePerBranch = "per_branch"
	// ScopeSessionsPerCustomer is the project's limit on a customer's open sessions.
	ScopeSessionsPerCustomer = "sessions_per_customer"
)

// Limit measures, named after the fields of CampaignLimit.
const (
	MeasureRedemptions    = "redemptions"
	MeasureDiscountAmount = "discount_amount" // minor units taken off orders
	MeasureGiftAmount     = "gift_amount"     // minor units taken from gift cards
	MeasureOrderAmount    = "order_amount"    // order totals before discounts, in minor units
	MeasureUnits          = "units"
	MeasureCustomers      = "customers"
	MeasureMonths         = "duration_in_months"
)

// Limit periods, in the campaign's time zone. Weeks start on Monday.
const (
	PeriodDay   = "day"
	PeriodWeek  = "week"
	PeriodMonth = "month"
)

// NoBranch is the BranchID for redemptions outside any store, such as online. Real IDs are longer.
const NoBranch = "brn_none"
