package wire

// PreflightOrdersMax is how many carts a pre-flight tries.
const PreflightOrdersMax = 5

// PreflightRequest is the body of POST /v1/campaigns/{id}/preflight.
type PreflightRequest struct {
	// VouchersCount is how many codes the campaign is going to have; absent means those that it has.
	VouchersCount Opt[int64] `json:"vouchers_count,omitzero"`
	// Changes are an update of the campaign that was not sent yet.
	Changes *CampaignUpdate `json:"changes,omitempty"`
	// Orders are the carts to try; absent means some of those that were redeemed on lately.
	Orders []Order `json:"orders,omitempty" max:"5"`
	// FirstOrder says whether the carts are the first order of their customer; absent leaves that open.
	FirstOrder Opt[bool] `json:"first_order,omitzero"`
}

// Preflight says what would come of a campaign, or of a change of one.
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
	// Uses and Budget are of a running campaign: its limits without a period, and how long they would last.
	Uses   *Allowance `json:"uses,omitempty"`
	Budget *Allowance `json:"budget,omitempty"`
}

// What keeps the cost of a campaign within bounds.
const (
	BoundBudget = "budget"
	BoundUses   = "uses"
)

// PreflightCost is the most that a campaign can cost, in minor units. What is absent has no bound.
type PreflightCost struct {
	Currency string     `json:"currency"`
	Most     Opt[int64] `json:"most_amount,omitzero"`
	// Bound is what keeps it at that: a budget, or the number of uses.
	Bound string     `json:"bound,omitempty" enum:"budget,uses"`
	Uses  Opt[int64] `json:"uses_count,omitzero"`
	Each  Opt[int64] `json:"each_amount,omitzero"` // the most that one use takes off
	// Spent was given away already.
	Spent int64 `json:"spent_amount"`
}

// PreflightCodes are the codes of a campaign.
type PreflightCodes struct {
	Count int64 `json:"count"`
	Held  int64 `json:"held_count"` // that somebody has
	// GuessesPerHit is how many texts of the campaign's pattern somebody has to try to find a code,
	// on average; at most 2^53-1. Absent without generated codes.
	GuessesPerHit Opt[int64] `json:"guesses_per_hit,omitzero"`
	Warning       string     `json:"warning,omitempty"` // that it is too few
}

// PreflightCart is what the campaign does to one order.
type PreflightCart struct {
	Amount         int64 `json:"amount"`
	Items          int64 `json:"items_count"`
	DiscountAmount int64 `json:"discount_amount"`
	// Key says why it takes nothing off.
	Key string `json:"key,omitempty"`
	// Meets are the offers that run at the campaign's start and apply to the order too, the best first.
	Meets []PreflightMeeting `json:"meets"`
	Lines []PreflightLine    `json:"lines,omitempty"`
	Lacks *Lacks             `json:"lacks,omitempty"`
}

// PreflightLine is something in a cart.
type PreflightLine struct {
	Name     string `json:"name"`
	Quantity int64  `json:"quantity"`
}

// PreflightMeeting is another offer for the same order.
type PreflightMeeting struct {
	CampaignID     string `json:"campaign_id"`
	Name           string `json:"name"`
	DiscountAmount int64  `json:"discount_amount"` // alone
	// Together is what both take off; absent where the project's rules let only one apply.
	Together Opt[int64] `json:"together_amount,omitzero"`
}
