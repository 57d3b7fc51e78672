package wire

// ReportDaysMax is how many days one report has at most.
const ReportDaysMax = 400

// CampaignReport is the answer of GET /v1/campaigns/{id}/report: what happened on each day by the
// clocks of the project, from maintained counters.
type CampaignReport struct {
	Object     string `json:"object"` // campaign_report
	CampaignID string `json:"campaign_id"`
	From       string `json:"from"` // the first day
	To         string `json:"to"`   // the last one
	TimeZone   string `json:"time_zone"`
	Currency   string `json:"currency"`
	// GiftCurrency is that of GiftAmount and GiftReturned, where the campaign's cards have another one than the project.
	GiftCurrency string `json:"gift_currency,omitempty"`
	// OtherGifts are what cards in a third currency paid from From to To, less what was given back. They are in no other field.
	OtherGifts []CurrencyAmount `json:"other_gift_amounts,omitempty"`
	// Days are all days from From to To, also those on which nothing happened.
	Days  []ReportDay `json:"days"`
	Total ReportSums  `json:"total"`
	// RefusalsSince is the earliest instant of which all refusals are counted still.
	RefusalsSince Time `json:"refusals_since"`
	// MissingNodes did not answer: what they refused is not counted.
	MissingNodes []string `json:"missing_nodes,omitempty"`
	AsOf         Time     `json:"as_of"`
}

// ReportDay is one day.
type ReportDay struct {
	Date string `json:"date"`
	ReportSums
}

// ReportSums are counts and sums in minor units. What was given back counts on the day on which
// that happened, and is in none of the other fields.
type ReportSums struct {
	Issued           int64 `json:"issued_count"`
	HandedOut        int64 `json:"handed_out_count"`
	Redeemed         int64 `json:"redeemed_count"`
	RolledBack       int64 `json:"rolled_back_count"`
	Refused          int64 `json:"refused_count"`
	DiscountAmount   int64 `json:"discount_amount"`
	DiscountReturned int64 `json:"discount_returned_amount"`
	GiftAmount       int64 `json:"gift_amount"`
	GiftReturned     int64 `json:"gift_returned_amount"`
	OrderAmount      int64 `json:"order_amount"`
	OrderReturned    int64 `json:"order_returned_amount"`
}

// Add adds what another day had.
func (s *ReportSums) Add(o *ReportSums) {
	s.Issued += o.Issued
	s.HandedOut += o.HandedOut
	s.Redeemed += o.Redeemed
	s.RolledBack += o.RolledBack
	s.Refused += o.Refused
	s.DiscountAmount += o.DiscountAmount
	s.DiscountReturned += o.DiscountReturned
	s.GiftAmount += o.GiftAmount
	s.GiftReturned += o.GiftReturned
	s.OrderAmount += o.OrderAmount
	s.OrderReturned += o.OrderReturned
}

// DiscountCosts is the answer of GET /v1/discount-costs: what discounts have taken off orders on some days, by the clocks of the project.
type DiscountCosts struct {
	Object   string `json:"object"` // discount_costs
	From     string `json:"from"`   // the first day
	To       string `json:"to"`     // the last one
	TimeZone string `json:"time_zone"`
	Currency string `json:"currency"`
	// Data has the campaigns that have cost something or got something back, the dearest first. A last row without a campaign has codes
	// that belong to none, and campaigns that were deleted. The rows sum up to Total.
	Data  []CampaignCost `json:"data"`
	Total DiscountSums   `json:"total"`
	AsOf  Time           `json:"as_of"`
}

// CampaignCost is what the discounts of one campaign have cost.
type CampaignCost struct {
	CampaignID string `json:"campaign_id,omitempty"`
	Campaign   string `json:"campaign,omitempty"`
	DiscountSums
}

// DiscountSums are as in ReportSums. Cost is the first less the second.
type DiscountSums struct {
	DiscountAmount   int64 `json:"discount_amount"`
	DiscountReturned int64 `json:"discount_returned_amount"`
	Cost             int64 `json:"cost_amount"`
}
