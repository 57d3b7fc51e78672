package client

import (
	"context"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// OrderQuery filters orders. Empty fields match everything.
type OrderQuery struct {
	Page
	Customer string // id or source id
	Status   string // wire.OrderPaid, …
	// After (inclusive) and Before (exclusive) bound the creation time.
	After, Before wire.Time
}

func (q OrderQuery) values() url.Values {
	v := q.Page.values()
	set(v, "customer", q.Customer)
	set(v, "status", q.Status)
	return between(v, q.After, q.Before)
}

// PutOrder creates an order, or changes the one with this id or source id. Options: Key.
func (c *Client) PutOrder(ctx context.Context, req *wire.OrderPut, opts ...Option) (*wire.OrderCalculated, error) {
	return send[wire.OrderCalculated](ctx, c, writeCall(http.MethodPost, opts, "orders"), req)
}

// Order reads an order by id or source id.
func (c *Client) Order(ctx context.Context, idOrSource string) (*wire.OrderCalculated, error) {
	return get[wire.OrderCalculated](ctx, c, readCall("orders", idOrSource))
}

// UpdateOrder changes the fields that are set, merging metadata by key. Options: Key.
func (c *Client) UpdateOrder(ctx context.Context, idOrSource string, req *wire.OrderPut, opts ...Option) (*wire.OrderCalculated, error) {
	update := writeCall(http.MethodPut, opts, "orders", idOrSource)
	update.statesCash = true

	return send[wire.OrderCalculated](ctx, c, update, req)
}

// ChangeOrder changes a redeemed order's items, amount or codes, without releasing its usage in
// between. Options: Key.
func (c *Client) ChangeOrder(ctx context.Context, idOrSource string, req *wire.OrderChange, opts ...Option) (*wire.RedeemResponse, error) {
	return send[wire.RedeemResponse](ctx, c, writeCall(http.MethodPost, opts, "orders", idOrSource, "changes"), req)
}

// Orders lists orders.
func (c *Client) Orders(ctx context.Context, q OrderQuery) (*wire.List[wire.OrderCalculated], error) {
	return get[wire.List[wire.OrderCalculated]](ctx, c, readCall("orders").withQuery(q.values()))
}

// BeyondLimitQuery filters over-limit offline sales. Empty fields match everything.
type BeyondLimitQuery struct {
	Page
	Status string // wire.BeyondOpen or wire.BeyondDone
	Order  string // its source id
}

// BeyondLimit lists discounts granted in offline sales that could not be redeemed.
func (c *Client) BeyondLimit(ctx context.Context, q BeyondLimitQuery) (*wire.List[wire.BeyondLimit], error) {
	v := q.Page.values()
	set(v, "status", q.Status)
	set(v, "order_id", q.Order)
	return get[wire.List[wire.BeyondLimit]](ctx, c, readCall("sold-beyond-limit").withQuery(v))
}

// UpdateBeyondLimit marks an over-limit sale as open or resolved.
func (c *Client) UpdateBeyondLimit(ctx context.Context, id string, req *wire.BeyondLimitUpdate) (*wire.BeyondLimit, error) {
	return send[wire.BeyondLimit](ctx, c, writeCall(http.MethodPut, nil, "sold-beyond-limit", id), req)
}

// TrackEvent records a custom event for a customer. Options: Key.
func (c *Client) TrackEvent(ctx context.Context, req *wire.CustomEvent, opts ...Option) (*wire.CustomEventAnswer, error) {
	return send[wire.CustomEventAnswer](ctx, c, writeCall(http.MethodPost, opts, "events"), req)
}
