package client

import (
	"context"

	"github.com/scrip-engine/scrip/wire"
)

// Qualify lists the offers a customer can use on an order, best first.
func (c *Client) Qualify(ctx context.Context, req *wire.QualificationRequest) (*wire.Qualification, error) {
	q := queryCall(nil, "qualifications")
	q.body = req.AppendJSON(nil)
	return get[wire.Qualification](ctx, c, q)
}
