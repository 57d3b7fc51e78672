package client

import (
	"context"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// Publish assigns one or more codes to a customer. Options: Key.
func (c *Client) Publish(ctx context.Context, req *wire.PublicationCreate, opts ...Option) (*wire.Publication, error) {
	return send[wire.Publication](ctx, c, writeCall(http.MethodPost, opts, "publications"), req)
}

// PublicationQuery filters code assignments. Empty fields match everything.
type PublicationQuery struct {
	Page
	Campaign string // name or id
	Customer string // id or source id
	Voucher  string // code
	SourceID string // of the publication
	// After and Before bound the date: After inclusive, Before not.
	After, Before wire.Time
}

func (q PublicationQuery) values() url.Values {
	v := q.Page.values()
	set(v, "campaign", q.Campaign)
	set(v, "customer", q.Customer)
	set(v, "voucher", q.Voucher)
	set(v, "source_id", q.SourceID)
	return between(v, q.After, q.Before)
}

// Publications lists publications.
func (c *Client) Publications(ctx context.Context, q PublicationQuery) (*wire.List[wire.Publication], error) {
	return get[wire.List[wire.Publication]](ctx, c, readCall("publications").withQuery(q.values()))
}

// Redeemables lists the codes in the wallet of a customer, an id or a source id.
func (c *Client) Redeemables(ctx context.Context, customer string, p Page) (*wire.List[wire.HeldRedeemable], error) {
	return get[wire.List[wire.HeldRedeemable]](ctx, c, readCall("customers", customer, "redeemables").withQuery(p.values()))
}

// Activity lists the activity of a customer, given by ID or source ID.
func (c *Client) Activity(ctx context.Context, customer string, p Page) (*wire.List[wire.Event], error) {
	return get[wire.List[wire.Event]](ctx, c, readCall("customers", customer, "activity").withQuery(p.values()))
}
