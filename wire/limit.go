package wire

// CampaignLimit bounds what the codes of a campaign give. Ours. A campaign may have
// several; a redemption must be within all of them. Limits of one scope, identifier,
// period and measure are one limit: a new number counts on from what was taken.
type CampaignLimit struct {
	Scope string `json:"scope" enum:"per_campaign,per_customer_per_campaign,per_code,per_customer_per_code,per_identifier,per_branch"`
	// Identifier is the name of what ScopePerIdentifier counts by.
	Identifier string `json:"identifier,omitempty" max:"64"`
	// Period is absent for all time.
	Period string `json:"period,omitempty" enum:"day,week,month"`
	// One of the four: how many redemptions, how much taken off orders, how much taken
	// from gift cards, what the orders cost before discounts; amounts in minor units.
	Redemptions    Opt[int64] `json:"redemptions,omitzero"`
	DiscountAmount Opt[int64] `json:"discount_amount,omitzero"`
	GiftAmount     Opt[int64] `json:"gift_amount,omitzero"`
	OrderAmount    Opt[int64] `json:"order_amount,omitzero"`
	// BranchID gives one branch a number of its own, with ScopePerBranch. It may be NoBranch.
	BranchID string `json:"branch_id,omitempty" max:"255"`
}

// LimitUsage is how much of a limit is taken, in the present period.
type LimitUsage struct {
	CampaignLimit
	Used int64 `json:"used"`
	// Locked is what sessions have reserved. The rest of the limit is free.
	Locked int64 `json:"locked"`
	// UsedUp says that the rest is too little for one use: less than the amount off, or else nothing.
	UsedUp bool `json:"used_up,omitempty"`
	// AllReserved says that it is not used up, but what sessions leave of it is too little for one use.
	AllReserved bool `json:"all_reserved,omitempty"`
	// Until is the end of the period.
	Until Time `json:"until,omitzero"`
}

// The scopes of a limit. Error.LimitScope has that of a limit that is reached.
const (
	// ScopePerCode: all uses of one code.
	ScopePerCode = "per_code"
	// ScopePerCustomerPerCode: what one customer uses of one code.
	ScopePerCustomerPerCode = "per_customer_per_code"
	// ScopePerCustomerPerCampaign: what one customer uses of all codes of a campaign.
	ScopePerCustomerPerCampaign = "per_customer_per_campaign"
	// ScopePerCampaign: all uses of all its codes.
	ScopePerCampaign = "per_campaign"
	// ScopePerIdentifier: all uses of a campaign's codes under one value of an
	// identifier that requests name: a device, an address, the hash of an e-mail.
	ScopePerIdentifier = "per_identifier"
	// ScopePerBranch: all uses of a campaign's codes in one branch.
	ScopePerBranch = "per_branch"
	// ScopeSessionsPerCustomer is no limit of a campaign but the project's, of the
	// sessions that one customer has open.
	ScopeSessionsPerCustomer = "sessions_per_customer"
)

// The measures of a limit. Each is named after the field of CampaignLimit that has its number.
const (
	MeasureRedemptions    = "redemptions"
	MeasureDiscountAmount = "discount_amount" // minor units taken off orders
	MeasureGiftAmount     = "gift_amount"     // minor units taken from gift cards
	MeasureOrderAmount    = "order_amount"    // minor units that the orders cost before discounts
)

// Periods of a limit, by the clocks of the campaign's time zone. Weeks begin on
// Monday.
const (
	PeriodDay   = "day"
	PeriodWeek  = "week"
	PeriodMonth = "month"
)

// NoBranch stands in a limit for all that is redeemed in no branch, as in the web shop. No branch has so short an id.
const NoBranch = "brn_none"
