package wire

// Decimal is a number with at most two decimals, in hundredths: 150 is 1.5.
type Decimal = Percent

// Values of TierMapping.Type.
const (
	MappingMultiply = "MULTIPLY"
	MappingCustom   = "CUSTOM"
)

// LoyaltyTier is a program level with its own earning rates and reward prices.
type LoyaltyTier struct {
	ID         string     `json:"id"`
	Name       string     `json:"name"`
	CampaignID string     `json:"campaign_id"`
	Points     TierPoints `json:"points"`
	Config     TierConfig `json:"config"` // repeats Points
	// EarningRules maps earning rule IDs to a TierMapping. Rewards does so for reward or assignment
	// IDs.
	EarningRules Raw    `json:"earning_rules"`
	Rewards      Raw    `json:"rewards"`
	Metadata     Raw    `json:"metadata"`
	CreatedAt    Time   `json:"created_at"`
	Object       string `json:"object"` // loyalty_tier
}

// TierPoints is a tier's inclusive point range. An absent To is unbounded.
type TierPoints struct {
	From Opt[int64] `json:"from,omitzero"`
	To   Opt[int64] `json:"to,omitzero"`
}

// TierConfig has the points of a tier.
type TierConfig struct {
	Points TierPoints `json:"points"`
}

// TierMapping multiplies or overrides points in a tier.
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

// TiersExpiration defines how members qualify for tiers and how long they keep them.
type TiersExpiration struct {
	QualificationType   string     `json:"qualification_type,omitempty" enum:"BALANCE,POINTS_IN_PERIOD"`
	QualificationPeriod string     `json:"qualification_period,omitempty" enum:"MONTH,QUARTER,HALF_YEAR,YEAR"`
	StartDate           *TierStart `json:"start_date,omitempty"`
	ExpirationDate      *TierEnd   `json:"expiration_date,omitempty"`
}

// TierStart defines when a tier starts.
type TierStart struct {
	Type string `json:"type,omitempty" enum:"IMMEDIATE" later:"NEXT_PERIOD"`
}

// TierEnd defines when a tier expires. The ISO 8601 duration Extend is added before Rounding.
type TierEnd struct {
	Type     string        `json:"type,omitempty" enum:"BALANCE_DROP,CUSTOM,END_OF_PERIOD,END_OF_NEXT_PERIOD"`
	Extend   string        `json:"extend,omitempty" max:"64"`
	Rounding *TierRounding `json:"rounding,omitempty"`
}

// TierRounding extends a tier to the end of the month, quarter, half-year or year or, with CUSTOM,
// of the next month Value (0 is January).
type TierRounding struct {
	Type     string     `json:"type,omitempty" enum:"MONTH,QUARTER,HALF_YEAR,YEAR,CUSTOM"`
	Strategy string     `json:"strategy,omitempty" enum:"END" later:"START"`
	Unit     string     `json:"unit,omitempty" enum:"MONTH"`
	Value    Opt[int64] `json:"value,omitzero"`
}
