package queries

import (
	"github.com/scrip-engine/scrip/wire"
)

// RedemptionQuery filters redemptions. Empty fields match everything.
type RedemptionQuery struct {
	Page
	Result   string // SUCCESS or FAILURE
	Status   string // SUCCEEDED, ROLLED_BACK
	Campaign string // name or ID
	Customer string // ID or source ID
	Voucher  string // code or ID
	Order    string // source ID
	// WithRollbacks includes rollbacks at their own dates. It cannot be combined with Status.
	WithRollbacks bool
	// After and Before bound the date: [After, Before).
	After, Before wire.Time
}

// VoucherQuery filters vouchers.
type VoucherQuery struct {
	Page
	Campaign      string // name or ID
	Customer      string // owner ID or source ID
	Category      string
	Code          string
	After, Before wire.Time // creation time: [After, Before)
	// ReadOut matches a full code, ignoring spaces, dashes and case.
	ReadOut string
}

// CampaignQuery filters campaigns.
type CampaignQuery struct {
	Page
	CampaignType string
	// ValidAfter and ValidBefore select the campaigns whose validity overlaps [ValidAfter,
	// ValidBefore); 0 is unbounded.
	ValidAfter, ValidBefore wire.Time
}

// CustomerQuery filters customers.
type CustomerQuery struct {
	Page
	Email         string // selects the customer that it identifies
	Name          string
	City          string
	Segment       string    // ID or name
	After, Before wire.Time // creation time: [After, Before)
}

// OrderQuery filters orders.
type OrderQuery struct {
	Page
	Customer      string    // ID or source ID
	Status        string    // CREATED, PAID, CANCELED, FULFILLED
	After, Before wire.Time // creation time: [After, Before)
}

// AuditQuery filters the audit log. Empty fields match everything.
type AuditQuery struct {
	By            string // substring of a member's name or email, or of a key's name
	Event         string // event or its first segment, such as campaign
	Resource      string // object ID
	After, Before wire.Time
	Cursor        string
	Limit         int
}

// AssignmentQuery filters validation rule assignments. Empty fields match everything.
type AssignmentQuery struct {
	Page
	Rule    string // validation rule ID
	Related string // campaign, voucher or promotion tier ID
}

// TierQuery filters promotion tiers. Empty fields match everything.
type TierQuery struct {
	Page
	// Available filters by whether a tier is enabled and within its dates.
	Available wire.Opt[bool]
}

// ActivityQuery filters a customer's activity.
type ActivityQuery struct {
	Page
	Type          string // of the event
	Campaign      string // id
	CampaignType  string
	Category      string    // wire.ActivityAction or wire.ActivityEffect
	After, Before wire.Time // [After, Before)
}

// PublicationQuery filters code assignments. Empty fields match everything.
type PublicationQuery struct {
	Page
	Campaign      string    // name or id
	Customer      string    // id or source id
	Voucher       string    // code or id
	SourceID      string    // of the publication
	Result        string    // SUCCESS or FAILURE
	After, Before wire.Time // of the publication: [After, Before)
}

// WalletQuery filters the codes of a customer.
type WalletQuery struct {
	Page
	Campaign      string    // name or id
	After, Before wire.Time // assignment time: [After, Before)
}

// BeyondLimitQuery filters the list of over-limit sales.
type BeyondLimitQuery struct {
	Page
	Status string // wire.BeyondOpen or wire.BeyondDone; "" for both
	Order  string // source ID
}
