package httpapi

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// scopes returns the scopes that a restricted bearer token needs for r, or 0 if none suffices. That
// is the first path segment, unless the route reaches beyond the resource that it names.
func (r *route) scopes() staff.TokenScopes {
	rest, isAPI := strings.CutPrefix(r.path, "/v1/")
	resource, _, _ := strings.Cut(rest, "/")
	own := staff.TokenScope(resource)

	grantsAccess := r.area == staff.Access                                      // as a customer's portal link does
	spansResources := r.name == "events.list" || r.name == "async_actions.undo" // the event log, and deleting codes

	switch {
	case !isAPI || own == 0 || grantsAccess || spansResources:
		return 0
	case r.area == staff.Exports && r.data == dataFile:
		return own | staff.TokenScope("exports")
	}

	return own
}

// authorizeScopedToken enforces a bearer token's scopes. Any token may introspect or revoke a token
// that it presents.
func (x *exchange) authorizeScopedToken() error {
	caller, needed := x.call.Caller, x.route.scopes()
	if caller.Scopes.Covers(needed) || strings.HasPrefix(x.route.path, "/v1/oauth/") {
		return nil
	}

	x.server.calls.denied(nil, caller)

	return reject(wire.KeyForbidden, "The token requires the scope "+needed.String())
}
