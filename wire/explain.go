package wire

// ExplainResponse holds a decision and every check behind it, in order of decline precedence (P6).
// Explaining changes no state.
type ExplainResponse struct {
	Object string `json:"object"` // explanation
	Valid  bool   `json:"valid"`
	Code   string `json:"code"`
	// Key is the decline reason that a redemption would return.
	Key         string           `json:"key,omitempty"`
	Now         Time             `json:"now"`
	Checks      []ExplainCheck   `json:"checks"`
	Order       *OrderCalculated `json:"order,omitempty"`
	Gift        *GiftOffer       `json:"gift,omitempty"`
	LoyaltyCard *LoyaltyCard     `json:"loyalty_card,omitempty"`
	// Redeemables holds the checks for each code of a stack, in application order. Code then
	// identifies the subject of Key, and Checks is empty.
	Redeemables []ExplainedRedeemable `json:"redeemables,omitempty"`
	// Lacks and Terms are set only for a single code.
	Lacks *Lacks `json:"lacks,omitempty"`
	Terms *Terms `json:"terms,omitempty"`
	// Promotions is set with Options.AutomaticPromotions.
	Promotions []ExplainedPromotion `json:"promotions,omitempty"`
}

// ExplainedRedeemable explains one code of a stack. If Key is a Skip key, there are no checks.
type ExplainedRedeemable struct {
	Code        string         `json:"code"`
	Valid       bool           `json:"valid"`
	Key         string         `json:"key,omitempty"`
	Checks      []ExplainCheck `json:"checks,omitempty"`
	Gift        *GiftOffer     `json:"gift,omitempty"`
	LoyaltyCard *LoyaltyCard   `json:"loyalty_card,omitempty"`
	Lacks       *Lacks         `json:"lacks,omitempty"`
	Terms       *Terms         `json:"terms,omitempty"`
	// Amount is the code's discount or payment.
	Amount int64 `json:"amount,omitempty"`
}

// ExplainCheck is one condition. Evaluation continues after a failure; Passed is absent if the
// check cannot be evaluated.
type ExplainCheck struct {
	Name   string    `json:"name"`
	Key    string    `json:"key"`
	Passed Opt[bool] `json:"passed,omitzero"`
	Actual string    `json:"actual,omitempty"`
	Wanted string    `json:"wanted,omitempty"`
	// Unit is the unit of both numbers: Unix milliseconds, uses, minor units or points. An absent
	// number means no limit.
	Unit         string     `json:"unit,omitempty"`
	ActualNumber Opt[int64] `json:"actual_number,omitzero"`
	WantedNumber Opt[int64] `json:"wanted_number,omitzero"`
	// Need is the requirement of a validation rule condition.
	Need *Need `json:"need,omitempty"`
}

// Values of ExplainCheck.Unit.
const (
	UnitTime   = "time"
	UnitUses   = "uses"
	UnitAmount = "amount"
	UnitPoints = "points"
)
