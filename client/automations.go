package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// Automations returns the project's automation settings.
func (c *Client) Automations(ctx context.Context) (*wire.Automations, error) {
	return get[wire.Automations](ctx, c, readCall("automations"))
}

// UpdateAutomations enables the automations that are set and disables those that are cleared.
func (c *Client) UpdateAutomations(ctx context.Context, req *wire.AutomationsUpdate) (*wire.Automations, error) {
	return send[wire.Automations](ctx, c, writeCall(http.MethodPut, nil, "automations"), req)
}
