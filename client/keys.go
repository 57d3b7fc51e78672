package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// CreateKey creates an API key, whose Secret is returned only once. All key methods require the
// ADMIN role.
func (c *Client) CreateKey(ctx context.Context, req *wire.APIKeyCreate, opts ...Option) (*wire.APIKey, error) {
	return send[wire.APIKey](ctx, c, writeCall(http.MethodPost, opts, "keys"), req)
}

// Keys lists API keys without their secrets.
func (c *Client) Keys(ctx context.Context, p Page) (*wire.List[wire.APIKey], error) {
	return get[wire.List[wire.APIKey]](ctx, c, readCall("keys").withQuery(p.values()))
}

// RotateKey issues a new secret while the previous one stays valid. At most two are valid at a
// time.
func (c *Client) RotateKey(ctx context.Context, id string, opts ...Option) (*wire.APIKey, error) {
	return send[wire.APIKey](ctx, c, writeCall(http.MethodPost, opts, "keys", id, "rotate"), nil)
}

// RevokeKey revokes an API key immediately on every node (P7).
func (c *Client) RevokeKey(ctx context.Context, id string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "keys", id), nil)
}
