package wire

// ExplainResponse shows the decision with every check that led to it, in the
// order in which refusals take precedence (P6). Nothing is changed.
type ExplainResponse struct {
	Object string `json:"object"` // explanation
	Valid  bool   `json:"valid"`
	Code   string `json:"code"`
	// Key is the first refusal that applies, the one a redemption would get.
	Key         string           `json:"key,omitempty"`
	Now         Time             `json:"now"`
	Checks      []ExplainCheck   `json:"checks"`
	Order       *OrderCalculated `json:"order,omitempty"`
	Gift        *GiftOffer       `json:"gift,omitempty"`
	LoyaltyCard *LoyaltyCard     `json:"loyalty_card,omitempty"`
	// Redeemables has the checks on each of several codes, in the order in which they
	// are applied. Then Code is the one that Key is about, and Checks is empty.
	Redeemables []ExplainedRedeemable `json:"redeemables,omitempty"`
	// Lacks and Terms are those of one code alone.
	Lacks *Lacks `json:"lacks,omitempty"`
	Terms *Terms `json:"terms,omitempty"`
}

// ExplainedRedeemable is one of several codes. Key may be one of the Skip keys: then
// there was nothing to check.
type ExplainedRedeemable struct {
	Code        string         `json:"code"`
	Valid       bool           `json:"valid"`
	Key         string         `json:"key,omitempty"`
	Checks      []ExplainCheck `json:"checks,omitempty"`
	Gift        *GiftOffer     `json:"gift,omitempty"`
	LoyaltyCard *LoyaltyCard   `json:"loyalty_card,omitempty"`
	Lacks       *Lacks         `json:"lacks,omitempty"`
	Terms       *Terms         `json:"terms,omitempty"`
	// Amount is what the code takes off the order, or pays of it.
	Amount int64 `json:"amount,omitempty"`
}

// ExplainCheck is one condition. Checks after the first that failed are still
// evaluated where they can be; Passed is absent where they cannot.
type ExplainCheck struct {
	Name   string    `json:"name"`
	Key    string    `json:"key"`
	Passed Opt[bool] `json:"passed,omitzero"`
	Actual string    `json:"actual,omitempty"`
	Wanted string    `json:"wanted,omitempty"`
	// Unit says what the two numbers are, for programs that have words of their own: milliseconds
	// since 1970, uses, minor units or points. A number that is absent is no bound.
	Unit         string     `json:"unit,omitempty"`
	ActualNumber Opt[int64] `json:"actual_number,omitzero"`
	WantedNumber Opt[int64] `json:"wanted_number,omitzero"`
	// Need is what a condition of a validation rule asks.
	Need *Need `json:"need,omitempty"`
}

// Values of ExplainCheck.Unit.
const (
	UnitTime   = "time"
	UnitUses   = "uses"
	UnitAmount = "amount"
	UnitPoints = "points"
)
