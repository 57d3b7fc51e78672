package wire

// PreflightOrdersMax is how many carts a pre-flight tries.
const PreflightOrdersMax = 5

// PreflightRequest is the body of POST /v1/campaigns/{id}/preflight.
type PreflightRequest struct {
	// VouchersCount is the planned number of codes. It defaults to the current count.
	VouchersCount Opt[int64] `json:"vouchers_count,omitzero"`
	// Changes is a proposed update to evaluate.
	Changes *CampaignUpdate `json:"changes,omitempty"`
	// Orders lists the carts to test. It defaults to a sample of recently redeemed orders.
	Orders []Order `json:"orders,omitempty" max:"5"`
	// FirstOrder marks the carts as first orders or not. Absent means unknown.
	FirstOrder Opt[bool] `json:"first_order,omitzero"`
}

// Preflight predicts the effect of a campaign or of an update to it.
type Preflight struct {
	Object         string          `json:"object"` // campaign_preflight
	CampaignID     string          `json:"campaign_id"`
	Cost           PreflightCost   `json:"cost"`
	Codes          PreflightCodes  `json:"codes"`
	StartDate      Time            `json:"start_date,omitzero"`
	ExpirationDate Time            `json:"expiration_date,omitzero"`
	TimeZone       string          `json:"time_zone"` // of the project
	Carts          []PreflightCart `json:"carts"`
	AsOf           Time            `json:"as_of"`
	// Uses and Budget project a running campaign's lifetime limits.
	Uses   *Allowance `json:"uses,omitempty"`
	Budget *Allowance `json:"budget,omitempty"`
	// Notices describe terms that keep the campaign from working as written.
	Notices []string `json:"notices,omitempty"`
}

// Values of PreflightCost.Bound.
const (
	BoundBudget = "budget"
	BoundUses   = "uses"
	BoundUnits  = "units"
)

// PreflightCost is a campaign's maximum cost in minor units. Absent values are unbounded.
type PreflightCost struct {
	Currency string     `json:"currency"`
	Most     Opt[int64] `json:"most_amount,omitzero"`
	// Bound is the limiting factor: budget, uses or units.
	Bound string     `json:"bound,omitempty" enum:"budget,uses,units"`
	Uses  Opt[int64] `json:"uses_count,omitzero"`
	Each  Opt[int64] `json:"each_amount,omitzero"` // maximum discount per use
	// Spent is the cost so far.
	Spent int64 `json:"spent_amount"`
	// Units and UnitAmount are the units on sale and the largest discount on one of them at catalog
	// prices. They are set with BoundUnits.
	Units      Opt[int64] `json:"units_count,omitzero"`
	UnitAmount Opt[int64] `json:"unit_amount,omitzero"`
}

// PreflightCodes are the codes of a campaign.
type PreflightCodes struct {
	Count int64 `json:"count"`
	Held  int64 `json:"held_count"` // assigned codes
	// GuessesPerHit is the expected number of guesses to find a code, capped at 2^53-1. It is
	// absent without generated codes.
	GuessesPerHit Opt[int64] `json:"guesses_per_hit,omitzero"`
	Warning       string     `json:"warning,omitempty"` // set if codes are too easy to guess
}

// PreflightCart is the campaign's effect on one order.
type PreflightCart struct {
	Amount         int64 `json:"amount"`
	Items          int64 `json:"items_count"`
	DiscountAmount int64 `json:"discount_amount"`
	// Key is the reason there is no discount.
	Key string `json:"key,omitempty"`
	// Meets lists other offers that apply to the order at the campaign's start, best first.
	Meets []PreflightMeeting `json:"meets"`
	Lines []PreflightLine    `json:"lines,omitempty"`
	Lacks *Lacks             `json:"lacks,omitempty"`

	// TotalAmount is the order's total after the campaign and the automatic promotions. It is absent if
	// that checkout would be declined.
	TotalAmount Opt[int64] `json:"total_amount,omitzero"`
	// Reason is set if the campaign would apply on its own, but not with the automatic promotions. It
	// has the values of ExplainedPromotion.Reason. LostTo names the campaigns that apply in its place.
	Reason string   `json:"reason,omitempty"`
	LostTo []string `json:"lost_to,omitempty"`
	// Breakdown is set together with TotalAmount.
	Breakdown *PreflightBreakdown `json:"breakdown,omitempty"`
}

// PreflightBreakdown explains the total of a previewed checkout, which is Amount less the Discounts.
type PreflightBreakdown struct {
	// Amount includes the items that offers add.
	Amount int64 `json:"amount"`
	// Discounts has the largest first.
	Discounts []PreflightDiscount `json:"discounts"`
}

// PreflightDiscount is the discount of one campaign in a previewed checkout.
type PreflightDiscount struct {
	CampaignID string `json:"campaign_id"`
	Name       string `json:"name"`
	Amount     int64  `json:"amount"`
}

// PreflightLine is a cart line.
type PreflightLine struct {
	Name     string `json:"name"`
	Quantity int64  `json:"quantity"`
}

// PreflightMeeting is another offer for the same order.
type PreflightMeeting struct {
	CampaignID     string `json:"campaign_id"`
	Name           string `json:"name"`
	DiscountAmount int64  `json:"discount_amount"` // alone
	// Together is the combined discount. It is absent unless checkout applies both.
	Together Opt[int64] `json:"together_amount,omitzero"`
	// TotalAmount is the order's total in a checkout with both offers and the automatic promotions,
	// whichever of them apply. It is absent if that checkout would be declined.
	TotalAmount Opt[int64] `json:"total_amount,omitzero"`
	// Breakdown is set together with TotalAmount.
	Breakdown *PreflightBreakdown `json:"breakdown,omitempty"`
}
