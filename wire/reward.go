package wire

// Values of Reward.Type.
const (
	RewardCampaignType = "CAMPAIGN"
	RewardMaterialType = "MATERIAL"
	RewardCoinType     = "COIN"
)

// Reward is a benefit that loyalty members buy with points.
type Reward struct {
	ID         string           `json:"id"`
	Name       string           `json:"name"`
	Stock      *int64           `json:"stock"`    // always null
	Redeemed   *int64           `json:"redeemed"` // always null
	Attributes RewardAttributes `json:"attributes"`
	Metadata   Raw              `json:"metadata"`
	Type       string           `json:"type"`
	Parameters RewardParameters `json:"parameters"`
	CreatedAt  Time             `json:"created_at"`
	UpdatedAt  Time             `json:"updated_at,omitzero"`
	Object     string           `json:"object"` // reward
}

// RewardAttributes holds a reward's display details.
type RewardAttributes struct {
	ImageURL    string `json:"image_url,omitempty" max:"2048"`
	Description string `json:"description,omitempty"`
}

// RewardParameters defines the reward: a campaign code, a product or an amount off.
type RewardParameters struct {
	Campaign *RewardCampaign `json:"campaign,omitempty"`
	Product  *RewardProduct  `json:"product,omitempty"`
	Coin     *RewardCoin     `json:"coin,omitempty"`
}

// RewardCoin enables paying with points: PointsRatio points (default 1) are worth ExchangeRatio. As
// in Voucherify, that is in major units of the project's currency.
type RewardCoin struct {
	ExchangeRatio Opt[Decimal] `json:"exchange_ratio,omitzero" loose:"true"`
	PointsRatio   Opt[int64]   `json:"points_ratio,omitzero" loose:"true"`
}

// RewardCampaign identifies the campaign that supplies the codes. Type is derived from it.
type RewardCampaign struct {
	ID   string `json:"id,omitempty" max:"255"`
	Type string `json:"type,omitempty" max:"255"`
}

// RewardProduct names a product, or one SKU of it.
type RewardProduct struct {
	ID    string `json:"id,omitempty" max:"255"`
	SKUID string `json:"sku_id,omitempty" max:"255"`
}

// RewardPut is the body of POST /v1/rewards and PUT /v1/rewards/{id}. Absent fields are unchanged.
type RewardPut struct {
	Name       string            `json:"name,omitempty" max:"255"`
	Parameters *RewardParameters `json:"parameters,omitempty"`
	Attributes *RewardAttributes `json:"attributes,omitempty"`
	Metadata   Raw               `json:"metadata,omitempty"`
	Copied
}

// RewardAssignment sets a reward's price in a program.
type RewardAssignment struct {
	ID                string               `json:"id"`
	RewardID          string               `json:"reward_id"`
	RelatedObjectID   string               `json:"related_object_id"`
	RelatedObjectType string               `json:"related_object_type"` // campaign
	Parameters        AssignmentParameters `json:"parameters"`
	CreatedAt         Time                 `json:"created_at"`
	UpdatedAt         Time                 `json:"updated_at,omitzero"`
	Object            string               `json:"object"` // reward_assignment
}

// AssignmentParameters have the price.
type AssignmentParameters struct {
	Loyalty RewardPrice `json:"loyalty,omitzero"`
}

// RewardPrice is in points.
type RewardPrice struct {
	Points Opt[int64] `json:"points,omitzero"`
}

// RewardAssign makes or changes an assignment. The path names the program or the reward, and the
// body the other.
type RewardAssign struct {
	Campaign   string                `json:"campaign,omitempty" max:"255"`
	Reward     string                `json:"reward,omitempty" max:"255"`
	Parameters *AssignmentParameters `json:"parameters,omitempty"`
}

// MemberReward is a reward available to a member.
type MemberReward struct {
	Reward     Reward           `json:"reward"`
	Assignment RewardAssignment `json:"assignment"`
	Object     string           `json:"object"` // loyalty_reward; in the list of a tier loyalty_tier_reward
}

// RedeemedReward is the reward bought by a points redemption.
type RedeemedReward struct {
	Reward
	AssignmentID string `json:"assignment_id"`
	// Voucher is the issued code.
	Voucher *Voucher `json:"voucher,omitempty"`
}
