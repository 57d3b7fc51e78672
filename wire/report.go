package wire

// ReportDaysMax is the maximum number of rows in a report.
const ReportDaysMax = 400

// CampaignReport is the response to GET /v1/campaigns/{id}/report: daily counters in the project's
// time zone.
type CampaignReport struct {
	Object     string `json:"object"` // campaign_report
	CampaignID string `json:"campaign_id"`
	From       string `json:"from"` // the first day
	To         string `json:"to"`   // the last one
	TimeZone   string `json:"time_zone"`
	Currency   string `json:"currency"`
	// GiftCurrency is the currency of GiftAmount and GiftReturned, if not the project's.
	GiftCurrency string `json:"gift_currency,omitempty"`
	// OtherGifts holds net card spend in other currencies, which no other field includes.
	OtherGifts []CurrencyAmount `json:"other_gift_amounts,omitempty"`
	// Interval is minute, hour or month, or empty for days.
	Interval string `json:"interval,omitempty"`
	// Days covers every interval from From to To, including empty ones.
	Days  []ReportDay `json:"days"`
	Total ReportSums  `json:"total"`
	// RefusalsSince is the earliest time with complete decline counts.
	RefusalsSince Time `json:"refusals_since"`
	// MissingNodes lists unresponsive nodes, whose declines are not counted.
	MissingNodes []string `json:"missing_nodes,omitempty"`
	AsOf         Time     `json:"as_of"`
}

// ReportDay holds the totals of one interval, a day by default.
type ReportDay struct {
	Date  string `json:"date"`
	Start Time   `json:"start,omitzero"` // set for minutes and hours
	ReportSums
}

// ReportSums holds counts and totals in minor units. Refunds count on the day they occur and do not
// reduce other fields.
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

// Add adds o to s.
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

// DiscountCosts is the response to GET /v1/discount-costs: discount totals for a date range in the
// project's time zone.
type DiscountCosts struct {
	Object   string `json:"object"` // discount_costs
	From     string `json:"from"`   // the first day
	To       string `json:"to"`     // the last one
	TimeZone string `json:"time_zone"`
	Currency string `json:"currency"`
	// Data lists campaigns with costs or refunds, highest first. A final row without a campaign
	// covers standalone codes and deleted campaigns. The rows add up to Total.
	Data  []CampaignCost `json:"data"`
	Total DiscountSums   `json:"total"`
	AsOf  Time           `json:"as_of"`
	// RowCount is the number of rows on all pages. It and HasMore are set only if the request has a
	// limit. Total always covers the whole project.
	RowCount int64 `json:"row_count,omitempty"`
	HasMore  bool  `json:"has_more,omitempty"`
}

// CampaignCost is one campaign's discount cost.
type CampaignCost struct {
	CampaignID string `json:"campaign_id,omitempty"`
	Campaign   string `json:"campaign,omitempty"`
	DiscountSums
}

// DiscountSums holds totals as in ReportSums. Cost is DiscountAmount - DiscountReturned.
type DiscountSums struct {
	DiscountAmount   int64 `json:"discount_amount"`
	DiscountReturned int64 `json:"discount_returned_amount"`
	Cost             int64 `json:"cost_amount"`
}
