package httpapi

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// Queued commands run as synthetic requests with an API key's permissions, so they share every rule
// with HTTP. docs/guides/webhooks.md documents the mapping.

// commandRequest maps a command type to a POST route.
type commandRequest struct {
	path string
	// pathID returns the path parameter. It is nil if the path has none.
	pathID func(*wire.Command) string
	field  string // command field that holds the path parameter
}

var commandRequests = map[string]commandRequest{
	wire.CommandRedeem:      {path: "/v1/redemptions"},
	wire.CommandRollBack:    {"/v1/redemptions/{redemptionId}/rollbacks", func(c *wire.Command) string { return c.RedemptionID }, "redemption_id"},
	wire.CommandReturn:      {"/v1/redemptions/{redemptionId}/returns", func(c *wire.Command) string { return c.RedemptionID }, "redemption_id"},
	wire.CommandPutOrder:    {path: "/v1/orders"},
	wire.CommandChangeOrder: {"/v1/orders/{orderId}/changes", func(c *wire.Command) string { return c.OrderID }, "order_id"},
	wire.CommandPutCustomer: {path: "/v1/customers"},
}

func isForCommands(path string) bool {
	for _, as := range commandRequests {
		if as.path == path {
			return true
		}
	}
	return false
}

// CarryOut executes a queued command with the caller's permissions.
func (s *Server) CarryOut(ctx context.Context, caller engine.Caller, key string, cmd *wire.Command) error {
	as, known := commandRequests[cmd.Type]
	if !known {
		return rejectField(wire.KeyInvalidPayload, "type", fmt.Sprintf("%q is not a command type; valid types: %s", cmd.Type, strings.Join(slices.Sorted(maps.Keys(commandRequests)), ", ")))
	}
	if as.pathID == nil && (len(cmd.Body) == 0 || string(cmd.Body) == "null") {
		return rejectField(wire.KeyInvalidPayload, "body", "body is missing")
	}
	line := s.commands[as.path]
	http := s.syntheticRequest(line, cmd.Body)
	if as.pathID != nil {
		id := as.pathID(cmd)
		if id == "" {
			return rejectField(wire.KeyInvalidPayload, as.field, as.field+" is missing")
		}
		http.SetUserValue(line.idName, url.PathEscape(id))
	}
	http.Request.Header.Set("Idempotency-Key", key)
	return s.runAs(ctx, engine.Call{Caller: caller}, line, http)
}

func (s *Server) syntheticRequest(line *route, body []byte) *fasthttp.RequestCtx {
	http := new(fasthttp.RequestCtx)
	http.Init(new(fasthttp.Request), nil, fasthttpLog{s.log})
	req := &http.Request
	req.Header.SetMethod(line.method)
	req.Header.SetContentType(contentJSON)
	req.SetBodyStream(bytes.NewReader(body), len(body))
	return http
}

// runAs serves a synthetic request with the permissions and idempotency key of c.
func (s *Server) runAs(ctx context.Context, c engine.Call, line *route, http *fasthttp.RequestCtx) error {
	x := s.begin(line, http)
	defer s.end(x)
	ctx, cancel := context.WithTimeout(ctx, s.limits.RequestTimeout)
	defer cancel()
	x.setContext(ctx)
	x.onBehalfOf, x.call.Key, x.call.Ask = &c.Caller, c.Key, c.Ask
	err := x.run()
	if err != nil {
		x.fail(err)
	}
	x.finish()
	return err
}
