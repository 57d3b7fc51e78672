package httpapi

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"net/url"
	"strings"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// challenge is the WWW-Authenticate value that RFC 9110 requires on a 401.
const challenge = `Bearer realm="scrip"`

// access is the authorization level a route requires.
type access uint8

const (
	accessPublic   access = iota + 1 // unauthenticated
	accessToken                      // a token request: the handler checks its credentials
	accessRead                       // every role
	accessChange                     // USER, ADMIN, CHECKOUT or SHOP
	accessAdmin                      // ADMIN
	accessClient                     // public keys only
	accessStaff                      // signed-in users only
	accessCustomer                   // customer portal sessions only
)

// allows reports whether a role is sufficient. An unknown role may do nothing.
func (a access) allows(role string) bool {
	switch role {
	case engine.RoleAdmin:
		return true
	case engine.RoleUser, engine.RoleCheckout, engine.RoleShop:
		return a <= accessChange
	case engine.RoleViewer:
		return a <= accessRead
	}
	return a <= accessToken
}

// authenticate checks credentials and role. A missing header, unknown ID and wrong token get the
// same response, to prevent key enumeration.
func (x *exchange) authenticate() error {
	if x.route.access <= accessToken {
		return nil
	}
	if x.route.access == accessClient {
		return x.authenticatePublic()
	}
	if x.route.access == accessCustomer {
		return x.authenticateCustomer()
	}
	if x.route.linked && x.http.QueryArgs().Has("token") {
		id, _ := x.idParam() // "" matches no export
		if caller, ok := x.server.engine.Bulk.ExportLink(id, string(x.http.QueryArgs().Peek("token"))); ok {
			x.call.Caller = caller
			return nil
		}
	}
	caller, ok := engine.Caller{}, false
	switch {
	case x.onBehalfOf != nil:
		caller, ok = *x.onBehalfOf, true
	case x.route.managed:
		caller, ok = x.server.managementCaller(&x.http.Request.Header)
	default:
		caller, ok = x.server.caller(&x.http.Request.Header)
	}
	if !ok {
		return x.server.unauthorizedError(x.http.Request.Header.Peek("X-App-Id"))
	}
	if caller.Staff != 0 || x.route.access == accessStaff {
		return x.authorizeStaff(caller)
	}
	if !x.route.access.allows(caller.Role) {
		x.server.calls.denied(nil, caller)
		return reject(wire.KeyForbidden, "The key's role "+caller.Role+" does not allow this")
	}
	x.call.Caller = caller
	if caller.Scopes != 0 {
		if err := x.authorizeScopedToken(); err != nil {
			return err
		}
	}
	if caller.Limits != 0 || caller.Bound {
		if err := x.authorizeScopedKey(); err != nil {
			return err
		}
	}
	if x.route.managed {
		return x.enterManaged()
	}
	return nil
}

// beforeContinue handles Expect: 100-continue, rejecting unauthenticated clients before they
// upload. It relies on fasthttp sending the handler's response, which TestExpectContinue checks.
func (s *Server) beforeContinue(handler fasthttp.RequestHandler) func(*fasthttp.RequestCtx) int {
	return func(ctx *fasthttp.RequestCtx) int {
		path := withoutSlashes(ctx.Request.URI().PathOriginal())
		if !bytes.HasPrefix(path, []byte("/v1/")) || bytes.Equal(path, []byte(tokenPath)) {
			return fasthttp.StatusContinue // no API key required
		}
		if s.shutdownPhase.Load() != phaseDraining {
			if _, ok := s.caller(&ctx.Request.Header); ok {
				return fasthttp.StatusContinue
			}
		}
		handler(ctx) // rejects before reading the body
		return ctx.Response.StatusCode()
	}
}

// unauthorizedError returns the error for unrecognized credentials. A node that cannot be sure they are
// invalid avoids 401, which would stop the client from trying another node.
func (s *Server) unauthorizedError(appID []byte) error {
	if err := s.calls.mayDeny(); err != nil {
		return err
	}
	s.calls.denied(appID, engine.Caller{})
	return reject(wire.KeyUnauthorized, "Send a valid API key in X-App-Id and X-App-Token, or a token in Authorization: Bearer. Public keys use X-Client-Application-Id and X-Client-Token")
}

const tokenPath = "/v1/oauth/token"

// caller authenticates by API key, else bearer token, else session. The engine does not retain the
// header bytes.
func (s *Server) caller(h *fasthttp.RequestHeader) (engine.Caller, bool) {
	appID, token := canonicalHeader(h, "X-App-Id"), canonicalHeader(h, "X-App-Token")
	if len(appID) > 0 || len(token) > 0 {
		if !plausible(appID) || !plausible(token) {
			return engine.Caller{}, false
		}
		return s.calls.authenticateKey(appID, token)
	}
	authorization := h.Peek(fasthttp.HeaderAuthorization)
	if len(authorization) == 0 {
		return s.staffCaller(h)
	}
	scheme, credentials, _ := bytes.Cut(authorization, []byte(" "))
	if !bytes.EqualFold(scheme, []byte("Bearer")) || !plausible(credentials) {
		return engine.Caller{}, false
	}
	return s.engine.Access.AuthenticateBearer(credentials)
}

// managementCaller is like Server.caller but also accepts management keys.
func (s *Server) managementCaller(h *fasthttp.RequestHeader) (engine.Caller, bool) {
	id, token := h.Peek("X-Management-Id"), h.Peek("X-Management-Token")
	if len(id) == 0 && len(token) == 0 {
		return s.caller(h)
	}
	if !plausible(id) || !plausible(token) {
		return engine.Caller{}, false
	}
	return s.engine.Access.AuthenticateManagement(id, token)
}

func plausible(credential []byte) bool {
	return len(credential) > 0 && len(credential) <= credentialBytesMax
}

// oauthToken handles POST /v1/oauth/token: client_credentials (RFC 6749, 4.4), with the key in the
// usual headers, Basic auth or the form.
func oauthToken(x *exchange) error {
	form, err := url.ParseQuery(string(x.body))
	if err != nil {
		return reject(wire.KeyInvalidPayload, "The form cannot be read")
	}
	if grant := form.Get("grant_type"); grant != "client_credentials" {
		return rejectField(wire.KeyInvalidPayload, "grant_type", "grant_type must be client_credentials")
	}
	appID, token := x.clientCredentials(form)
	if !plausible(appID) || !plausible(token) {
		return x.server.unauthorizedError(appID)
	}
	granted, err := x.server.engine.Access.OAuthToken(appID, token, strings.Join(form["scope"], " "))
	if err != nil {
		if e, _ := toWireError(err); e.Key == wire.KeyUnauthorized {
			return x.server.unauthorizedError(appID)
		}
		return err
	}
	return x.json(&granted)
}

// introspectToken handles POST /v1/oauth/introspect.
func introspectToken(x *exchange) error {
	token, err := x.formToken()
	if err != nil {
		return err
	}
	return x.respond(x.server.engine.Access.IntrospectToken(x.ctx, x.call, token))
}

// revokeToken handles POST /v1/oauth/token/revoke.
func revokeToken(x *exchange) error {
	token, err := x.formToken()
	if err == nil {
		err = x.server.engine.Access.RevokeToken(x.ctx, x.call, token)
	}
	if err == nil {
		x.http.SetStatusCode(fasthttp.StatusNoContent)
	}
	return err
}

// formToken reads the form field access_token (Voucherify) or token (RFC 7662, RFC 7009).
func (x *exchange) formToken() (string, error) {
	form, err := url.ParseQuery(string(x.body))
	if err != nil {
		return "", reject(wire.KeyInvalidPayload, "The form cannot be read")
	}
	token := cmp.Or(form.Get("access_token"), form.Get("token"))
	if token == "" {
		return "", rejectField(wire.KeyInvalidPayload, "access_token", "access_token is required")
	}
	return token, nil
}

// clientCredentials reads the credentials of a token request. With Basic, both parts
// are form-encoded before they are joined (RFC 6749, 2.3.1).
func (x *exchange) clientCredentials(form url.Values) (appID, token []byte) {
	if h := &x.http.Request.Header; len(h.Peek("X-App-Id")) > 0 && len(h.Peek(fasthttp.HeaderAuthorization)) == 0 && form.Get("client_id") == "" {
		return h.Peek("X-App-Id"), h.Peek("X-App-Token")
	}
	scheme, credentials, found := bytes.Cut(x.http.Request.Header.Peek(fasthttp.HeaderAuthorization), []byte(" "))
	if !found || !bytes.EqualFold(scheme, []byte("Basic")) {
		return []byte(form.Get("client_id")), []byte(form.Get("client_secret"))
	}
	pair, err := base64.StdEncoding.DecodeString(string(credentials))
	if err != nil {
		return nil, nil
	}
	rawID, rawToken, _ := bytes.Cut(pair, []byte(":"))
	id, err1 := url.QueryUnescape(string(rawID))
	secret, err2 := url.QueryUnescape(string(rawToken))
	if err1 != nil || err2 != nil {
		return nil, nil
	}
	return []byte(id), []byte(secret)
}

// oauthError encodes e as an OAuth error response.
func oauthError(e *wire.Error) ([]byte, error) {
	reason := "invalid_request"
	switch {
	case e.Key == wire.KeyUnauthorized:
		reason = "invalid_client"
	case e.Field == "grant_type":
		reason = "unsupported_grant_type"
	case e.Field == "scope":
		reason = "invalid_scope"
	case e.Code >= 500:
		reason = "temporarily_unavailable"
	}
	return json.Marshal(wire.OAuthError{Reason: reason, Description: e.Message, Error: *e})
}
