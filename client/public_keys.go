package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// CustomerToken creates a token that identifies a customer, given by ID or source ID, in public-key
// requests. A nil req means a 15-minute lifetime.
func (c *Client) CustomerToken(ctx context.Context, customer string, req *wire.CustomerTokenCreate) (*wire.CustomerToken, error) {
	if req == nil {
		req = new(wire.CustomerTokenCreate)
	}
	return send[wire.CustomerToken](ctx, c, writeCall(http.MethodPost, nil, "customers", customer, "token"), req)
}

// Guessers lists clients that tried invalid codes through public keys, most failures first.
func (c *Client) Guessers(ctx context.Context) (*wire.List[wire.Guesser], error) {
	return get[wire.List[wire.Guesser]](ctx, c, readCall("guessers"))
}

// ForgetGuesser lifts a brute-force block. It requires the ADMIN role.
func (c *Client) ForgetGuesser(ctx context.Context, id string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "guessers", id), nil)
}
