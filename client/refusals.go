package client

import (
	"context"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// RefusalQuery filters recent declines. Empty fields match everything.
type RefusalQuery struct {
	Limit         int    // 1 to 100; 0 means the server's default
	Cursor        string // NextCursor of the page before
	Campaign      string // name or id
	Key           string // error key
	Code          string // the code, or its last four characters
	Customer      string // id or source id
	OrderSourceID string
	RequestID     string
	// After and Before bound the time: After inclusive, Before not.
	After, Before wire.Time
	// WithValidations includes the failed validations of known customers.
	WithValidations bool
}

func (q RefusalQuery) values() url.Values {
	v := Page{Limit: q.Limit, Cursor: q.Cursor}.values()
	set(v, "campaign", q.Campaign)
	set(v, "key", q.Key)
	set(v, "code", q.Code)
	set(v, "customer", q.Customer)
	set(v, "order_source_id", q.OrderSourceID)
	set(v, "request_id", q.RequestID)
	if q.WithValidations {
		v.Set("with_validations", "true")
	}
	return between(v, q.After, q.Before)
}

// Refusals lists recently declined redemptions, newest first. The result's Kept reports the period
// covered and the number dropped.
func (c *Client) Refusals(ctx context.Context, q RefusalQuery) (*wire.List[wire.Refusal], error) {
	return get[wire.List[wire.Refusal]](ctx, c, readCall("refusals").withQuery(q.values()))
}

// RefusalCountQuery filters decline counts. Empty fields match everything.
type RefusalCountQuery struct {
	Campaign  string // name or id
	Key       string // error key
	Operation string // wire.OperationRedemption or wire.OperationValidation
	ByCause   bool   // one row per key and cause
	Step      string // minute, hour or day; empty sums up the whole range
	// After and Before bound the time, widened to whole minutes: After inclusive,
	// Before not.
	After, Before wire.Time
}

func (q RefusalCountQuery) values() url.Values {
	v := url.Values{}
	set(v, "campaign", q.Campaign)
	set(v, "key", q.Key)
	set(v, "operation", q.Operation)
	set(v, "step", q.Step)
	if q.ByCause {
		v.Set("by", "cause")
	}
	return between(v, q.After, q.Before)
}

// RefusalCounts counts declines. The result's MayMissSeconds is the time possibly lost to crashes.
func (c *Client) RefusalCounts(ctx context.Context, q RefusalCountQuery) (*wire.RefusalCounts, error) {
	return get[wire.RefusalCounts](ctx, c, readCall("refusals", "counts").withQuery(q.values()))
}
