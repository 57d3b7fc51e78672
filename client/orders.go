package client

import (
	"context"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// OrderQuery filters orders. Empty fields filter nothing.
type OrderQuery struct {
	Page
	Customer string // id or source id
	Status   string // wire.OrderPaid, …
	// After and Before bound when the order began: After inclusive, Before not.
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
	return send[wire.OrderCalculated](ctx, c, changing(http.MethodPost, opts, "orders"), req)
}

// Order reads an order by id or source id.
func (c *Client) Order(ctx context.Context, idOrSource string) (*wire.OrderCalculated, error) {
	return get[wire.OrderCalculated](ctx, c, reading("orders", idOrSource))
}

// UpdateOrder changes the fields that are set, and of metadata the keys.
func (c *Client) UpdateOrder(ctx context.Context, idOrSource string, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	return send[wire.OrderCalculated](ctx, c, changing(http.MethodPut, nil, "orders", idOrSource), req)
}

// ChangeOrder changes an order that codes were redeemed on: its lines, its amount, or its codes. What the order has taken
// stays its own meanwhile. Options: Key.
func (c *Client) ChangeOrder(ctx context.Context, idOrSource string, req *wire.OrderChange, opts ...Option) (*wire.RedeemResponse, error) {
	return send[wire.RedeemResponse](ctx, c, changing(http.MethodPost, opts, "orders", idOrSource, "changes"), req)
}

// Orders lists orders.
func (c *Client) Orders(ctx context.Context, q OrderQuery) (*wire.List[wire.OrderCalculated], error) {
	return get[wire.List[wire.OrderCalculated]](ctx, c, reading("orders").ask(q.values()))
}

// BeyondLimitQuery filters what was sold beyond the limit. Empty fields filter nothing.
type BeyondLimitQuery struct {
	Page
	Status string // wire.BeyondOpen or wire.BeyondDone
	Order  string // its source id
}

// BeyondLimit lists what shops have given for sales that were made already, and what could not be redeemed.
func (c *Client) BeyondLimit(ctx context.Context, q BeyondLimitQuery) (*wire.List[wire.BeyondLimit], error) {
	v := q.Page.values()
	set(v, "status", q.Status)
	set(v, "order_id", q.Order)
	return get[wire.List[wire.BeyondLimit]](ctx, c, reading("sold-beyond-limit").ask(v))
}

// UpdateBeyondLimit says whether somebody has dealt with an entry of that list.
func (c *Client) UpdateBeyondLimit(ctx context.Context, id string, req *wire.BeyondLimitUpdate) (*wire.BeyondLimit, error) {
	return send[wire.BeyondLimit](ctx, c, changing(http.MethodPut, nil, "sold-beyond-limit", id), req)
}

// TrackEvent keeps something that a customer did. Options: Key.
func (c *Client) TrackEvent(ctx context.Context, req *wire.CustomEvent, opts ...Option) (*wire.CustomEventAnswer, error) {
	return send[wire.CustomEventAnswer](ctx, c, changing(http.MethodPost, opts, "events"), req)
}
