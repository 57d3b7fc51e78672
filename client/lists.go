package client

import (
	"iter"
	"net/url"
	"strconv"

	"github.com/scrip-engine/scrip/wire"
)

// Page selects a page of a list. The zero value selects the first ten elements in default order.
type Page struct {
	Limit  int    // 1 to 100; 0 means the server's default, 10
	Cursor string // NextCursor of the page before
	// Order is the sort field. Prefix it with "-" for descending order.
	Order string
	// Filters are conditions on the fields of the elements, in JSON as docs/reference/api.md has them:
	// {"metadata.color": {"conditions": {"$is": ["red"]}}}.
	Filters string
	// Search matches text in fields such as code, name and address.
	Search string
}

func (p Page) values() url.Values {
	v := url.Values{}
	if p.Limit != 0 {
		v.Set("limit", strconv.Itoa(p.Limit))
	}
	set(v, "cursor", p.Cursor)
	set(v, "order", p.Order)
	set(v, "filters", p.Filters)
	set(v, "search", p.Search)
	return v
}

// RedemptionQuery filters redemptions. Empty fields match everything.
type RedemptionQuery struct {
	Page
	Result   string // wire.ResultSuccess or wire.ResultFailure
	Campaign string // name or id
	Customer string // id or source id
	Voucher  string // code
	OrderID  string // id or source id of the order
	// WithRollbacks lists the rollbacks, too, each at its own date.
	WithRollbacks bool
	// After and Before bound the date: After inclusive, Before not.
	After, Before wire.Time
}

func (q RedemptionQuery) values() url.Values {
	v := q.Page.values()
	set(v, "result", q.Result)
	set(v, "campaign", q.Campaign)
	set(v, "customer", q.Customer)
	set(v, "voucher", q.Voucher)
	set(v, "order_id", q.OrderID)
	if q.WithRollbacks {
		v.Set("with_rollbacks", "true")
	}
	return between(v, q.After, q.Before)
}

// VoucherQuery filters vouchers. Empty fields match everything.
type VoucherQuery struct {
	Page
	Campaign string // name or id
	Holder   string // the owner's ID or source ID
	Category string
	Code     string
	// After and Before bound the creation: After inclusive, Before not.
	After, Before wire.Time
	// ReadOut matches a whole code, ignoring spaces, dashes and case.
	ReadOut string
}

func (q VoucherQuery) values() url.Values {
	v := q.Page.values()
	set(v, "campaign", q.Campaign)
	set(v, "holder_id", q.Holder)
	set(v, "category", q.Category)
	set(v, "code", q.Code)
	set(v, "read_out", q.ReadOut)
	return between(v, q.After, q.Before)
}

// CampaignQuery filters campaigns.
type CampaignQuery struct {
	Page
	CampaignType string // for example wire.CampaignGiftVouchers
}

func (q CampaignQuery) values() url.Values {
	v := q.Page.values()
	set(v, "campaign_type", q.CampaignType)
	return v
}

// CustomerQuery filters customers. Empty fields match everything.
type CustomerQuery struct {
	Page
	Email, Name, City string
	Segment           string // id or name
}

func (q CustomerQuery) values() url.Values {
	v := q.Page.values()
	set(v, "email", q.Email)
	set(v, "name", q.Name)
	set(v, "city", q.City)
	set(v, "segment_id", q.Segment)
	return v
}

func set(v url.Values, name, value string) {
	if value != "" {
		v.Set(name, value)
	}
}

func between(v url.Values, after, before wire.Time) url.Values {
	set(v, "created_at[after]", after.String())
	set(v, "created_at[before]", before.String())
	return v
}

// Each iterates over a list from p, calling read for one page at a time. It stops after the first
// error.
//
//	for v, err := range client.Each(client.Page{Limit: 100}, func(p client.Page) (*wire.List[wire.Voucher], error) {
//	    return c.Vouchers(ctx, client.VoucherQuery{Page: p, Campaign: "summer"})
//	}) { ... }
func Each[T any](p Page, read func(Page) (*wire.List[T], error)) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		for {
			page, err := read(p)
			if err != nil {
				var none T
				yield(none, err)
				return
			}
			for _, element := range page.Data {
				if !yield(element, nil) {
					return
				}
			}
			if !page.HasMore || page.NextCursor == "" {
				return
			}
			p.Cursor = page.NextCursor
		}
	}
}
