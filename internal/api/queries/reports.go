package queries

import (
	"github.com/scrip-engine/scrip/wire"
)

// LiabilityQuery selects a gift card liability report. An empty Campaign means the whole
// project.
type LiabilityQuery struct {
	Campaign string // name or ID
	// From and To bound the interval [From, To). They default to the first card and the present.
	From, To wire.Time
}

// OverviewQuery selects a page of the campaign overview. Empty fields match everything.
type OverviewQuery struct {
	State        string // one of wire's, wire.StateOpen, wire.StateActive or wire.StateArchived
	CampaignType string
	Search       string // an ID, a full code, or part of the name, description or category
	Limit        int    // 1–100; 0 is coupon.ListLimitDefault
	Number       int    // of the page, from 1

	CampaignID string
	LimitScope string         // the scope of one of the campaign's limits
	Dated      wire.Opt[bool] // whether the campaign has a start or expiration date
	// ValidAfter and ValidBefore bound a period that the campaign's dates must overlap.
	ValidAfter, ValidBefore wire.Time
	// Order is -this_week, start_date or -updated_at. Ties keep the default order.
	Order string
}

// OwedCardsQuery selects the gift cards that had a balance at a given time.
type OwedCardsQuery struct {
	Campaign string    // name or ID; empty for the whole project
	To       wire.Time // exclusive; defaults to the present
	// Mask redacts each code; nil shows it in full.
	Mask func(code string) string
	// Cursor and Limit paginate the list. The CSV export ignores them.
	Cursor string
	Limit  int
}

// RefusalCountQuery filters decline counts. Empty fields match everything.
type RefusalCountQuery struct {
	Campaign  string // name or ID
	Key       string // error key
	Operation string // wire.OperationRedemption or wire.OperationValidation
	// ByCause groups each key by cause.
	ByCause bool
	// Step is minute, hour or day. Empty totals the whole range.
	Step string
	// After and Before bound the time, widened to whole minutes: [After, Before).
	After, Before wire.Time
}

// RefusalQuery filters recent declines. Empty fields match everything.
type RefusalQuery struct {
	Limit     int    // 1–100; 0 is coupon.ListLimitDefault
	Cursor    string // NextCursor of the previous page
	Campaign  string // name or ID
	Key       string // error key
	Code      string // a full code or its last four characters
	Customer  string // ID or source ID
	Order     string // source ID
	RequestID string
	// After and Before bound the time: [After, Before).
	After, Before wire.Time
	// WithValidations includes the failed validations of known customers.
	WithValidations bool
}

// ReportQuery selects the dates From through To, such as 2027-01-31, in the project's time zone. To
// defaults to today, and From to a span of 30 days.
type ReportQuery struct {
	From, To string
	// Interval is the row length of a campaign report: minute, hour, day (the default) or month.
	// For minutes and hours, From and To may be RFC 3339 timestamps; To is then exclusive.
	Interval string

	// The remaining fields select rows of DiscountCosts.

	Search string // a campaign's ID or part of its name
	// Order is -cost_amount (the default), cost_amount, -discount_amount,
	// -discount_returned_amount or campaign.
	Order  string
	Limit  int // the page size; 0 returns all rows
	Number int // of the page, from 1
}
