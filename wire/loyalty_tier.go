package wire

// Decimal is a number with at most two decimals, in hundredths: 150 is 1.5.
type Decimal = Percent

// Values of TierMapping.Type.
const (
	MappingMultiply = "MULTIPLY"
	MappingCustom   = "CUSTOM"
)

// LoyaltyTier is a level of a program, with what its members earn and pay otherwise than others.
type LoyaltyTier struct {
	ID         string     `json:"id"`
	Name       string     `json:"name"`
	CampaignID string     `json:"campaign_id"`
	Points     TierPoints `json:"points"`
	Config     TierConfig `json:"config"` // Points once more
	// EarningRules has a TierMapping by the id of each earning rule, Rewards by that of each reward or of its assignment.
	EarningRules Raw    `json:"earning_rules"`
	Rewards      Raw    `json:"rewards"`
	Metadata     Raw    `json:"metadata"`
	CreatedAt    Time   `json:"created_at"`
	Object       string `json:"object"` // loyalty_tier
}

// TierPoints are those with which a member is in a tier, both bounds included. Without To there is no upper one.
type TierPoints struct {
	From Opt[int64] `json:"from,omitzero"`
	To   Opt[int64] `json:"to,omitzero"`
}

// TierConfig has the points of a tier.
type TierConfig struct {
	Points TierPoints `json:"points"`
}

// TierMapping says what becomes of points in a tier: so many times as much, or a number of its own.
type TierMapping struct {
	Type       string       `json:"type,omitempty" enum:"MULTIPLY,CUSTOM"`
	Multiplier Opt[Decimal] `json:"multiplier,omitzero"`
	Points     Opt[int64]   `json:"points,omitzero"`
}

// LoyaltyTierCreate is an element of the body of POST /v1/loyalties/{id}/tiers.
type LoyaltyTierCreate struct {
	Name         string     `json:"name,omitempty" max:"200"`
	Points       TierPoints `json:"points,omitzero"`
	EarningRules Raw        `json:"earning_rules,omitempty"`
	Rewards      Raw        `json:"rewards,omitempty"`
	Metadata     Raw        `json:"metadata,omitempty"`
}

// Values of TiersExpiration.QualificationType, and of TierEnd.Type.
const (
	TierByBalance = "BALANCE"
	TierByPeriod  = "POINTS_IN_PERIOD"

	TierEndsWithDrop   = "BALANCE_DROP"
	TierEndsAfterDrop  = "CUSTOM"
	TierEndsWithPeriod = "END_OF_PERIOD"
	TierEndsWithNext   = "END_OF_NEXT_PERIOD"
)

// TiersExpiration says by which points members of a program reach its tiers, and for how long they keep them.
type TiersExpiration struct {
	QualificationType   string     `json:"qualification_type,omitempty" enum:"BALANCE,POINTS_IN_PERIOD"`
	QualificationPeriod string     `json:"qualification_period,omitempty" enum:"MONTH,QUARTER,HALF_YEAR,YEAR"`
	StartDate           *TierStart `json:"start_date,omitempty"`
	ExpirationDate      *TierEnd   `json:"expiration_date,omitempty"`
}

// TierStart says when a tier begins.
type TierStart struct {
	Type string `json:"type,omitempty" enum:"IMMEDIATE" later:"NEXT_PERIOD"`
}

// TierEnd says when a tier ends. Extend is an ISO 8601 duration that is added, and Rounding follows it.
type TierEnd struct {
	Type     string        `json:"type,omitempty" enum:"BALANCE_DROP,CUSTOM,END_OF_PERIOD,END_OF_NEXT_PERIOD"`
	Extend   string        `json:"extend,omitempty" max:"64"`
	Rounding *TierRounding `json:"rounding,omitempty"`
}

// TierRounding moves the end of a tier to that of its month, quarter, half or year; with CUSTOM to that of the next
// month that Value names, from 0 for January.
type TierRounding struct {
	Type     string     `json:"type,omitempty" enum:"MONTH,QUARTER,HALF_YEAR,YEAR,CUSTOM"`
	Strategy string     `json:"strategy,omitempty" enum:"END" later:"START"`
	Unit     string     `json:"unit,omitempty" enum:"MONTH"`
	Value    Opt[int64] `json:"value,omitzero"`
}
