package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// Automations reads what happens by itself in the project.
func (c *Client) Automations(ctx context.Context) (*wire.Automations, error) {
	return get[wire.Automations](ctx, c, reading("automations"))
}

// UpdateAutomations switches the kinds on that are set, and those off that are cleared.
func (c *Client) UpdateAutomations(ctx context.Context, req *wire.AutomationsUpdate) (*wire.Automations, error) {
	return send[wire.Automations](ctx, c, changing(http.MethodPut, nil, "automations"), req)
}
