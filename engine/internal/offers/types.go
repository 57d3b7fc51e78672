package offers

import (
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Page asks for a part of a list.
type Page struct {
	Limit  int    // 1–100; 0 is coupon.ListLimitDefault
	Number int    // from 1; 0 when Cursor is used
	Cursor string // opaque; from NextCursor of the page before
	// StartingAfter is the SDK's way through customers: created_at, exclusive.
	StartingAfter wire.Time
	// Order is the field to sort by, with a leading "-" for descending; empty for
	// the list's default (newest first).
	Order string
	// Filters are conditions on the fields of the objects, in JSON as promo.ReadFilter reads
	// them: an object, or a list of objects that must all be met.
	Filters string
}

// AddFilter adds an object of conditions that must be met, too.
func (p *Page) AddFilter(object string) {
	switch {
	case p.Filters == "":
		p.Filters = object
	case p.Filters[0] == '[':
		p.Filters = strings.TrimSuffix(p.Filters, "]") + "," + object + "]"
	default:
		p.Filters = "[" + p.Filters + "," + object + "]"
	}
}

// Match is the page with one more filter: a field must have the value, unless that is "".
func (p Page) Match(field, value string) Page {
	if value != "" {
		text, _ := json.Marshal(map[string]any{field: map[string]any{"conditions": map[string]any{"$is": []string{value}}}}) // texts have no error
		p.AddFilter(string(text))
	}
	return p
}

// Between is the page with only what was created from an instant on, and before another; 0 is no
// bound.
func (p Page) Between(from, until wire.Time) Page {
	if from != 0 {
		p.AddFilter(`{"created_at":{"conditions":{"$after":["` + coupon.FormatInstant(int64(from)-1) + `"]}}}`)
	}
	if until != 0 {
		p.AddFilter(`{"created_at":{"conditions":{"$before":["` + coupon.FormatInstant(int64(until)) + `"]}}}`)
	}
	return p
}

// SizeOf is how many entries the page is to have.
func SizeOf(p Page) int {
	if p.Limit <= 0 {
		return coupon.ListLimitDefault
	}
	return p.Limit
}

// RedemptionQuery filters redemptions. Empty fields filter nothing.
type RedemptionQuery struct {
	Page
	Result   string // SUCCESS or FAILURE
	Status   string // SUCCEEDED, ROLLED_BACK
	Campaign string // name or id
	Customer string // id or source id
	Voucher  string // code or id
	Order    string // order source id
	// WithRollbacks lists the rollbacks, too, each at its own date. They have no Status to filter by.
	WithRollbacks bool
	// Created bounds the date: [After, Before).
	After, Before wire.Time
}

// VoucherQuery filters vouchers.
type VoucherQuery struct {
	Page
	Campaign      string // name or id
	Customer      string // holder: id or source id
	Category      string
	Code          string
	After, Before wire.Time // of creation: [After, Before)
	// ReadOut is a whole code, whatever its blanks, dashes and capitals.
	ReadOut string
}

// CampaignQuery filters campaigns.
type CampaignQuery struct {
	Page
	CampaignType string
}

// CustomerQuery filters customers.
type CustomerQuery struct {
	Page
	Email         string // the customer whom it leads to
	Name          string
	City          string
	Segment       string    // id or name
	After, Before wire.Time // of creation: [After, Before)
}

// OrderQuery filters orders.
type OrderQuery struct {
	Page
	Customer      string    // id or source id
	Status        string    // CREATED, PAID, CANCELED, FULFILLED
	After, Before wire.Time // of the beginning: [After, Before)
}
