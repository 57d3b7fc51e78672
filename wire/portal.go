package wire

// A customer has a page of her own, /my. What it asks for is ours.

// PortalLinkCreate is the body of POST /v1/customers/{customerId}/portal-link.
type PortalLinkCreate struct {
	// TTL is how many seconds the link opens; absent means a quarter of an hour.
	TTL Opt[int64] `json:"ttl,omitzero"`
}

// PortalLink lets a customer into her own page.
type PortalLink struct {
	// Path is behind the server's address: a page that opens once, or a frame that shows it until
	// ExpiresAt.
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

// PortalTicket opens together with the code that was sent by mail.
type PortalTicket struct {
	Ticket    string `json:"ticket"`
	ExpiresAt Time   `json:"expires_at"`
	Object    string `json:"object"` // portal_ticket
}

// PortalSession says who has entered, and where.
type PortalSession struct {
	CustomerID string `json:"customer_id"`
	Name       string `json:"name"`
	Email      string `json:"email"`
	Shop       string `json:"shop"` // the name of the project, or of the sender of mails; empty where neither has one
	ProjectID  string `json:"project_id"`
	Currency   string `json:"currency,omitempty"`
	TimeZone   string `json:"time_zone"`
	ExpiresAt  Time   `json:"expires_at"`
	// CustomerQR is the drawing of CustomerID that a till scans to know her.
	CustomerQR string `json:"customer_qr"`
	Object     string `json:"object"` // portal_session
}

// Wallet is what a customer has, and could have.
type Wallet struct {
	Offers []WalletOffer `json:"offers"`
	Codes  []WalletCode  `json:"codes"`
	AsOf   Time          `json:"as_of"`
	Object string        `json:"object"` // wallet
	// HasMore: she has older codes that are not listed.
	HasMore bool `json:"has_more,omitempty"`
}

// WalletOffer is a campaign of which the customer may take a code.
type WalletOffer struct {
	CampaignID     string           `json:"campaign_id"`
	Name           string           `json:"name"`
	Description    string           `json:"description,omitempty"`
	Voucher        *CampaignVoucher `json:"voucher"`
	StartDate      Time             `json:"start_date,omitzero"`
	ExpirationDate Time             `json:"expiration_date,omitzero"`
	// Refusal is why she cannot have one now.
	Refusal *Error `json:"refusal,omitempty"`
	// DisplayName is that of the campaign, in her language.
	DisplayName string `json:"display_name,omitempty"`
	// Terms say what it is for, and what it asks of an order.
	Terms *Terms `json:"terms,omitempty"`
	// ActivityDurationAfterPublishing is how long her code lasts once she has claimed it, as P7D.
	ActivityDurationAfterPublishing string `json:"activity_duration_after_publishing,omitempty"`
	// Times are the days and hours of its codes.
	Times *WalletTimes `json:"times,omitempty"`
	// Unmet is what stands behind Refusal, where rules or limits do. The pointer keeps offers comparable.
	Unmet *[]UnmetCondition `json:"unmet,omitempty"`
}

// UnmetCondition is one that a customer does not meet now, whatever she buys.
type UnmetCondition struct {
	Kind string `json:"kind" enum:"first_order,orders,spent,redemptions,age,birthday,birthdate,customer,limit,time,ended,channel,no_order,other"`
	// Actual is her number. One of Least and Most is the bound that it misses.
	Least  Opt[int64] `json:"least,omitzero"`
	Most   Opt[int64] `json:"most,omitzero"`
	Actual Opt[int64] `json:"actual,omitzero"`
	// LimitScope and LimitPeriod are as those of an Error.
	LimitScope  string `json:"limit_scope,omitempty"`
	LimitPeriod string `json:"limit_period,omitempty"`
	// Until is when it passes, where the clock decides that.
	Until Time `json:"until,omitzero"`
	// Message is the rule's own, if it has one.
	Message string `json:"message,omitempty"`
}

// Values of UnmetCondition.Kind.
const (
	UnmetFirstOrder  = "first_order" // she has ordered before
	UnmetOrders      = "orders"      // how many she had
	UnmetSpent       = "spent"       // what they came to, in minor units
	UnmetRedemptions = "redemptions" // how many she had
	UnmetAge         = "age"
	UnmetBirthday    = "birthday"  // it is for days around hers
	UnmetBirthdate   = "birthdate" // the shop does not know hers
	UnmetCustomer    = "customer"  // something else of her, which is the shop's own business
	UnmetLimit       = "limit"     // of uses or money
	UnmetTime        = "time"      // it holds at other times
	UnmetEnded       = "ended"     // its times do not come again
	UnmetChannel     = "channel"   // it holds for some ways to sell
	UnmetNoOrder     = "no_order"  // it is set up so that no order can use it
	UnmetOther       = "other"     // what a checkout has to say, or one of several conditions
)

// WalletTimes say on which days and at which hours a code holds.
type WalletTimes struct {
	// Schedules are those of the campaign, of the code and of their rules. All have to be open.
	Schedules []Schedule `json:"schedules"`
	TimeZone  string     `json:"time_zone"`
	// OpensAt is absent while it is open, and where it does not open again.
	OpensAt Time `json:"opens_at,omitzero"`
}

// WalletCode is a code of the customer's. What is over stays, with the reason.
type WalletCode struct {
	Voucher     *Voucher `json:"voucher"`
	Description string   `json:"description,omitempty"` // of its campaign
	// Refusal is why it would be refused now, whatever is bought.
	Refusal *Error `json:"refusal,omitempty"`
	// QR and Barcode are drawings (SVG), black on white with their margins: they show a code where
	// there is no network. A text that scanners do not read in one line has no barcode.
	QR      string `json:"qr,omitempty"`
	Barcode string `json:"barcode,omitempty"`
	// DisplayName, Terms and Times are as those of an offer.
	DisplayName string       `json:"display_name,omitempty"`
	Terms       *Terms       `json:"terms,omitempty"`
	Times       *WalletTimes `json:"times,omitempty"`
	// Program is that of a loyalty card.
	Program *WalletProgram `json:"program,omitempty"`
	// TimeZone is that of a loyalty card: the last day of its points is a day there.
	TimeZone string `json:"time_zone,omitempty"`
	// Unmet is as that of an offer.
	Unmet *[]UnmetCondition `json:"unmet,omitempty"`
	// UsesLeft is how often she can still use it, by all limits that do not begin again. Absent: there is none.
	UsesLeft Opt[int64] `json:"uses_left,omitzero"`
	// ReservedUntil is when the last reservation of it ends.
	ReservedUntil Time `json:"reserved_until,omitzero"`
	// Pending are the points that are to come, the next first.
	Pending *[]WalletPending `json:"pending,omitempty"`
	// ReplacedBy is the id of the card to which the money of a lost one has moved.
	ReplacedBy string `json:"replaced_by,omitempty"`
}

// WalletPending are points that a card gets at an instant.
type WalletPending struct {
	Points  int64 `json:"points"`
	ComesAt Time  `json:"comes_at"`
}

// WalletProgram is what the points of a member buy.
type WalletProgram struct {
	Rewards []WalletReward `json:"rewards"` // the cheapest first
	// Pays is what her points take off an order, where they can pay. It is in minor units of the project's currency.
	Pays Opt[int64] `json:"pays_amount,omitzero"`
	// Tier is the name of the one that she is in.
	Tier string `json:"tier,omitempty"`
}

// WalletReward is a reward at the price for one member. Missing is 0 where she has enough.
type WalletReward struct {
	Name    string `json:"name"`
	Points  int64  `json:"points"`
	Missing int64  `json:"missing"`
	// CampaignID is that of the code that it gives, and Terms say what that code asks of an order.
	CampaignID string `json:"campaign_id,omitempty"`
	Terms      *Terms `json:"terms,omitempty"`
	// InTier is there if she reaches a tier with another price before she has enough.
	InTier *WalletTierPrice `json:"in_tier,omitempty"`
	// The rest is what its code would say if she had it now, as of a WalletOffer.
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
	// ToTier is how many points she has to earn until she is in the tier, and Missing until she can have the reward.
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

// PortalExport is everything that is known of a customer.
type PortalExport struct {
	Customer    *CustomerAnswer   `json:"customer"`
	Codes       []Voucher         `json:"codes"`
	Redemptions []RedemptionEntry `json:"redemptions"`
	Orders      []OrderCalculated `json:"orders"`
	ExportedAt  Time              `json:"exported_at"`
	Object      string            `json:"object"` // customer_export
}
