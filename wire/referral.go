package wire

// Values of ReferralProgram.ConversionEventType.
const (
	EventRedemption    = "redemption"   // the referee redeems the code
	EventOfCustomEvent = "custom_event" // the referee triggers CustomEvent
)

// ReferralProgram defines when a referral converts and each side's reward, in addition to the
// code's own discount.
type ReferralProgram struct {
	ConversionEventType string         `json:"conversion_event_type,omitempty" enum:"redemption,custom_event"`
	CustomEvent         *ReferralEvent `json:"custom_event,omitempty"`
	// ReferrerReward is a Scrip extension.
	ReferrerReward *ReferrerReward `json:"referrer_reward,omitempty"`
	RefereeReward  *RefereeReward  `json:"referee_reward,omitempty"`
}

// ReferralEvent names a custom event sent to POST /v1/events.
type ReferralEvent struct {
	Name string `json:"name" max:"255"`
}

// ReferrerReward is a code for each successful referral.
type ReferrerReward struct {
	// Campaign is the name or ID of the AUTO_UPDATE campaign that issues the codes. Responses use
	// the ID.
	Campaign string `json:"campaign"`
}

// RefereeReward is a credit to the referee's card.
type RefereeReward struct {
	Type   string     `json:"type,omitempty" enum:"GIFT_VOUCHER,LOYALTY_CARD"`
	Amount Opt[int64] `json:"amount,omitzero"` // minor units, or points
	// Currency must match the cards' currency. Scrip extension.
	Currency string       `json:"currency,omitempty" check:"currency"`
	Parent   *CardsSource `json:"related_object_parent"`
}

// CardsSource identifies the AUTO_UPDATE campaign that issues the cards.
type CardsSource struct {
	ID     string `json:"id,omitempty"`
	Name   string `json:"name,omitempty"`
	Object string `json:"object,omitempty" enum:"CAMPAIGN"`
}

// EventReferral identifies the referral code for a custom event.
type EventReferral struct {
	Code       string `json:"code,omitempty" max:"1024"`
	ReferrerID string `json:"referrer_id,omitempty" max:"255"` // the code's owner; optional with Code
}

// ReferralHolder is a referrer or referee of a referral code.
type ReferralHolder struct {
	ID               string `json:"id"`
	CreatedAt        Time   `json:"created_at"`
	RedeemableID     string `json:"redeemable_id"`
	RedeemableObject string `json:"redeemable_object"` // voucher
	CustomerID       string `json:"customer_id"`
	HolderRole       string `json:"holder_role"` // REFERRER or REFEREE
	CampaignID       string `json:"campaign_id"`
	CampaignType     string `json:"campaign_type"` // REFERRAL_PROGRAM
	VoucherType      string `json:"voucher_type"`
	Metadata         Raw    `json:"metadata"`
	Object           string `json:"object"` // redeemable_holder
}

// ReferralHoldersAdd is the body of POST /v1/referrals/members/{id}/holders.
type ReferralHoldersAdd struct {
	Holders  []Customer `json:"holders" most:"100"`
	Metadata Raw        `json:"metadata,omitempty"` // applied to every holder
}

// ReferralHoldersAdded is the response to ReferralHoldersAdd.
type ReferralHoldersAdded struct {
	Holders []ReferralHolder `json:"holders"`
}
