package client

import (
	"context"

	"github.com/scrip-engine/scrip/wire"
)

// Prices returns the list price and the sale price of one unit of each order line, for product pages.
// It accepts up to wire.PricesMax lines, and reserves nothing.
func (c *Client) Prices(ctx context.Context, req *wire.PricesRequest) (*wire.Prices, error) {
	q := queryCall(nil, "prices")
	q.pricing = true
	q.body = req.AppendJSON(nil)

	return get[wire.Prices](ctx, c, q)
}
