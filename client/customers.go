package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// PutCustomer creates a customer, or updates the one with this id or source id.
// Options: Key.
func (c *Client) PutCustomer(ctx context.Context, req *wire.Customer, opts ...Option) (*wire.CustomerAnswer, error) {
	return send[wire.CustomerAnswer](ctx, c, writeCall(http.MethodPost, opts, "customers"), req)
}

// Customer reads a customer by id or source id.
func (c *Client) Customer(ctx context.Context, idOrSource string) (*wire.CustomerAnswer, error) {
	return get[wire.CustomerAnswer](ctx, c, readCall("customers", idOrSource))
}

// ExportCustomer returns a customer's profile, codes, redemptions, orders and events.
func (c *Client) ExportCustomer(ctx context.Context, idOrSource string) (*wire.PortalExport, error) {
	return get[wire.PortalExport](ctx, c, readCall("customers", idOrSource, "export"))
}

// UpdateCustomer changes the fields that are set; wire.Cleared clears one.
func (c *Client) UpdateCustomer(ctx context.Context, idOrSource string, req *wire.CustomerUpdate) (*wire.CustomerAnswer, error) {
	return send[wire.CustomerAnswer](ctx, c, writeCall(http.MethodPut, nil, "customers", idOrSource), req)
}

// DeleteCustomer erases a customer, making their profile unreadable.
func (c *Client) DeleteCustomer(ctx context.Context, idOrSource string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "customers", idOrSource), nil)
}

// MergeCustomers merges the customer from into idOrSource, to which all identifiers then resolve.
// Options: Key.
func (c *Client) MergeCustomers(ctx context.Context, idOrSource, from string, opts ...Option) (*wire.CustomerAnswer, error) {
	return send[wire.CustomerAnswer](ctx, c, writeCall(http.MethodPost, opts, "customers", idOrSource, "merge"), &wire.CustomerMerge{From: from})
}

// Customers lists customers.
func (c *Client) Customers(ctx context.Context, q CustomerQuery) (*wire.List[wire.CustomerAnswer], error) {
	return get[wire.List[wire.CustomerAnswer]](ctx, c, readCall("customers").withQuery(q.values()))
}

// SetEarlierOrders sets or replaces a customer's pre-migration order totals.
func (c *Client) SetEarlierOrders(ctx context.Context, idOrSource string, req *wire.EarlierOrders) (*wire.CustomerAnswer, error) {
	return send[wire.CustomerAnswer](ctx, c, writeCall(http.MethodPut, nil, "customers", idOrSource, "earlier-orders"), req)
}
