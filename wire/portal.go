package wire

// Types for the customer portal at /my. All are Scrip extensions.

// PortalLinkCreate is the body of POST /v1/customers/{customerId}/portal-link.
type PortalLinkCreate struct {
	// TTL is the link's lifetime in seconds. It defaults to 15 minutes.
	TTL Opt[int64] `json:"ttl,omitzero"`
}

// PortalLink signs a customer in to the portal.
type PortalLink struct {
	// Path is relative to the server URL. It opens once as a page, or until ExpiresAt in a frame.
	Path       string `json:"path"`
	Token      string `json:"token"` // the end of Path
	CustomerID string `json:"customer_id"`
	ExpiresAt  Time   `json:"expires_at"`
	Object     string `json:"object"` // portal_link
}

// PortalEnter is the body of POST /portal/v1/session: the token of a link, or a ticket with its code.
type PortalEnter struct {
	Token  string `json:"token,omitempty"`
	Ticket string `json:"ticket,omitempty"`
	Code   string `json:"code,omitempty"`
}

// PortalCodeSend is the body of POST /portal/v1/codes.
type PortalCodeSend struct {
	Email string `json:"email"`
	// Project is the id or name of the shop's project; absent means the default one.
	Project string `json:"project,omitempty"`
}

// PortalTicket signs in together with the emailed code.
type PortalTicket struct {
	Ticket    string `json:"ticket"`
	ExpiresAt Time   `json:"expires_at"`
	Object    string `json:"object"` // portal_ticket
}

// PortalSession identifies the signed-in customer and the shop.
type PortalSession struct {
	CustomerID string `json:"customer_id"`
	Name       string `json:"name"`
	Email      string `json:"email"`
	Shop       string `json:"shop"` // project name, else email sender name, else empty
	ProjectID  string `json:"project_id"`
	Currency   string `json:"currency,omitempty"`
	TimeZone   string `json:"time_zone"`
	ExpiresAt  Time   `json:"expires_at"`
	// CustomerQR is a QR code of CustomerID for scanning at a register.
	CustomerQR string `json:"customer_qr"`
	Object     string `json:"object"` // portal_session
}

// Wallet holds a customer's codes and claimable offers.
type Wallet struct {
	Offers []WalletOffer `json:"offers"`
	Codes  []WalletCode  `json:"codes"`
	AsOf   Time          `json:"as_of"`
	Object string        `json:"object"` // wallet
	// HasMore reports that older codes were omitted.
	HasMore bool `json:"has_more,omitempty"`
}

// WalletOffer is a campaign from which the customer can claim a code.
type WalletOffer struct {
	CampaignID     string           `json:"campaign_id"`
	Name           string           `json:"name"`
	Description    string           `json:"description,omitempty"`
	Voucher        *CampaignVoucher `json:"voucher"`
	StartDate      Time             `json:"start_date,omitzero"`
	ExpirationDate Time             `json:"expiration_date,omitzero"`
	// Refusal is the reason it cannot be claimed now.
	Refusal *Error `json:"refusal,omitempty"`
	// DisplayName is the localized campaign name.
	DisplayName string `json:"display_name,omitempty"`
	// Terms describes the targets and order requirements.
	Terms *Terms `json:"terms,omitempty"`
	// ActivityDurationAfterPublishing is the code's lifetime after it is claimed, such as P7D.
	ActivityDurationAfterPublishing string `json:"activity_duration_after_publishing,omitempty"`
	// Times holds the valid days and hours.
	Times *WalletTimes `json:"times,omitempty"`
	// Unmet lists the rules or limits behind Refusal. The pointer keeps the type comparable.
	Unmet *[]UnmetCondition `json:"unmet,omitempty"`
	// ReferrerReward is the code that the owner of a referral code gets for each friend.
	ReferrerReward *CampaignVoucher `json:"referrer_reward,omitempty"`
}

// UnmetCondition is a condition that the customer currently fails regardless of the cart.
type UnmetCondition struct {
	Kind string `json:"kind" enum:"first_order,orders,spent,redemptions,age,birthday,birthdate,customer,limit,time,ended,channel,no_order,other"`
	// Actual is the customer's value. Least or Most is the bound it misses.
	Least  Opt[int64] `json:"least,omitzero"`
	Most   Opt[int64] `json:"most,omitzero"`
	Actual Opt[int64] `json:"actual,omitzero"`
	// LimitScope and LimitPeriod are as in Error.
	LimitScope  string `json:"limit_scope,omitempty"`
	LimitPeriod string `json:"limit_period,omitempty"`
	// Until is when a time-based condition will pass.
	Until Time `json:"until,omitzero"`
	// Message is the rule's custom message, if any.
	Message string `json:"message,omitempty"`
}

// Values of UnmetCondition.Kind.
const (
	UnmetFirstOrder  = "first_order" // the customer has ordered before
	UnmetOrders      = "orders"      // order count
	UnmetSpent       = "spent"       // order total, in minor units
	UnmetRedemptions = "redemptions" // redemption count
	UnmetAge         = "age"
	UnmetBirthday    = "birthday"  // valid only around the birthday
	UnmetBirthdate   = "birthdate" // the birthdate is unknown
	UnmetCustomer    = "customer"  // an undisclosed customer condition
	UnmetLimit       = "limit"     // usage or amount limit
	UnmetTime        = "time"      // valid at other times
	UnmetEnded       = "ended"     // no valid times remain
	UnmetChannel     = "channel"   // valid only in some sales channels
	UnmetNoOrder     = "no_order"  // no order can satisfy the rules
	UnmetOther       = "other"     // depends on checkout data, or on one of several conditions
)

// WalletTimes holds the days and hours when a code is valid.
type WalletTimes struct {
	// Schedules lists the campaign, code and rule schedules. All must be open.
	Schedules []Schedule `json:"schedules"`
	TimeZone  string     `json:"time_zone"`
	// OpensAt is absent if the schedule is open or will not reopen.
	OpensAt Time `json:"opens_at,omitzero"`
}

// WalletCode is a customer's code. Unusable codes remain listed, with the reason.
type WalletCode struct {
	Voucher     *Voucher `json:"voucher"`
	Description string   `json:"description,omitempty"` // of its campaign
	// Refusal is why the code would be declined for any cart.
	Refusal *Error `json:"refusal,omitempty"`
	// QR and Barcode are inline black-on-white SVGs with quiet zones, for offline display. Codes
	// unsuitable for a linear barcode have none.
	QR      string `json:"qr,omitempty"`
	Barcode string `json:"barcode,omitempty"`
	// DisplayName, Terms and Times are as in WalletOffer.
	DisplayName string       `json:"display_name,omitempty"`
	Terms       *Terms       `json:"terms,omitempty"`
	Times       *WalletTimes `json:"times,omitempty"`
	// Program is set for loyalty cards.
	Program *WalletProgram `json:"program,omitempty"`
	// TimeZone is the zone of a loyalty card's expiration dates.
	TimeZone string `json:"time_zone,omitempty"`
	// Unmet is as in WalletOffer.
	Unmet *[]UnmetCondition `json:"unmet,omitempty"`
	// UsesLeft is the customer's remaining uses under all lifetime limits. Absent means unlimited.
	// For a referral code, it counts the uses of all friends.
	UsesLeft Opt[int64] `json:"uses_left,omitzero"`
	// ReservedUntil is when the code's last reservation expires.
	ReservedUntil Time `json:"reserved_until,omitzero"`
	// Pending lists pending points, earliest first.
	Pending *[]WalletPending `json:"pending,omitempty"`
	// ReplacedBy is the ID of a lost card's replacement.
	ReplacedBy string `json:"replaced_by,omitempty"`
	// ReferrerReward is as in WalletOffer.
	ReferrerReward *CampaignVoucher `json:"referrer_reward,omitempty"`
}

// WalletPending holds pending points and their activation time.
type WalletPending struct {
	Points  int64 `json:"points"`
	ComesAt Time  `json:"comes_at"`
}

// WalletProgram describes what a member's points can buy.
type WalletProgram struct {
	Rewards []WalletReward `json:"rewards"` // the cheapest first
	// Pays is the points' value as payment, if allowed, in minor units of the project's currency.
	Pays Opt[int64] `json:"pays_amount,omitzero"`
	// Tier is the name of the member's tier.
	Tier string `json:"tier,omitempty"`
}

// WalletReward is a reward priced for one member. Missing is 0 if they can afford it.
type WalletReward struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Points  int64  `json:"points"`
	Missing int64  `json:"missing"`
	// CampaignID and Terms describe the code that the reward issues.
	CampaignID string `json:"campaign_id,omitempty"`
	Terms      *Terms `json:"terms,omitempty"`
	// InTier is set if the member will reach a tier with a different price before they can afford
	// it.
	InTier *WalletTierPrice `json:"in_tier,omitempty"`
	// The remaining fields describe the code as if issued now. See WalletOffer.
	Voucher                         *CampaignVoucher  `json:"voucher,omitempty"`
	StartDate                       Time              `json:"start_date,omitzero"`
	ExpirationDate                  Time              `json:"expiration_date,omitzero"`
	ActivityDurationAfterPublishing string            `json:"activity_duration_after_publishing,omitempty"`
	Times                           *WalletTimes      `json:"times,omitempty"`
	Refusal                         *Error            `json:"refusal,omitempty"`
	Unmet                           *[]UnmetCondition `json:"unmet,omitempty"`
}

// WalletTierPrice is what a reward costs in a tier that a member has yet to reach.
type WalletTierPrice struct {
	Tier   string `json:"tier"`
	Points int64  `json:"points"`
	// ToTier and Missing are the points still needed for the tier and the reward.
	ToTier  int64 `json:"to_tier"`
	Missing int64 `json:"missing"`
}

// PortalClaim is the body of POST /portal/v1/claims.
type PortalClaim struct {
	CampaignID string `json:"campaign_id"`
}

// PortalCardAdd is the body of POST /portal/v1/cards.
type PortalCardAdd struct {
	Code string `json:"code"`
	PIN  string `json:"pin,omitempty"`
}

// PortalRewardPurchase is the body of POST /portal/v1/rewards.
type PortalRewardPurchase struct {
	VoucherID string `json:"voucher_id"` // of the loyalty card
	RewardID  string `json:"reward_id"`
	// Points is the price that the customer saw. Any other declines the purchase.
	Points int64 `json:"points"`
}

// PortalExport is a customer's personal data, which they or the shop export.
type PortalExport struct {
	Customer    *CustomerAnswer   `json:"customer"`
	Codes       []Voucher         `json:"codes"`
	Redemptions []RedemptionEntry `json:"redemptions"`
	Orders      []OrderCalculated `json:"orders"`
	Events      []Event           `json:"events"`
	// Incomplete names the lists that end at their limit.
	Incomplete []string `json:"incomplete,omitempty"`
	ExportedAt Time     `json:"exported_at"`
	Object     string   `json:"object"` // customer_export
}
