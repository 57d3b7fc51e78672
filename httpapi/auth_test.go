package httpapi

import (
	"net/http"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this somebody who tries keys leaves no trace, and an alert on redemptions that
// are refused with unauthorized or too_many_requests never rings.
func TestAuthFailuresAreReported(t *testing.T) {
	n := start(t, Limits{})
	f := func(appID, token, method, path, body, denied, uncounted string) {
		t.Helper()
		n.engine.denied.Store("")
		n.engine.uncounted.Store("")
		n.as("", method, path, body, "X-App-Id", appID, "X-App-Token", token)
		if d, u := n.engine.denied.Load(), n.engine.uncounted.Load(); d != denied || u != uncounted {
			t.Errorf("%s as %s: denied %q, not counted %q", path, appID, d, u)
		}
	}
	const redemption, code = `{"redeemables":[{"object":"voucher","id":"X"}]}`, "/v1/vouchers/X/redemption"
	f("user", goodToken, "POST", "/v1/redemptions", redemption, "", "")
	f("user", "guess", "POST", "/v1/redemptions", redemption, "user", wire.KeyUnauthorized)
	f("stranger", "guess", "GET", "/v1/vouchers", "", "stranger", "")
	f("viewer", goodToken, "POST", "/v1/redemptions", redemption, "VIEWER", wire.KeyForbidden)
	f("viewer", goodToken, "POST", "/v1/redemptions/batch", "{}", "VIEWER", wire.KeyForbidden)
	f("user", goodToken, "POST", "/v1/redemptions", `{`, "", wire.KeyInvalidPayload)
	f("viewer", goodToken, "POST", code, "{}", "VIEWER", wire.KeyForbidden)
	f("user", goodToken, "POST", code, "{}", "", "")
	n.engine.err = reject(wire.KeyVoucherExpired, "")
	f("user", goodToken, "POST", "/v1/redemptions", redemption, "", "")
}

// Without this a node that is cut off tells a client that its new key is wrong, and the client gives up
// instead of asking another node.
func TestStaleNodeDoesNotReturn401(t *testing.T) {
	n := start(t, Limits{})
	n.engine.unsure = reject(wire.KeyUnavailable, "This node has lost contact")
	f := func(path string, headers ...string) {
		t.Helper()
		n.wantError(n.as("", "GET", path, "", headers...), 503, wire.KeyUnavailable)
	}
	f("/v1/vouchers", "X-App-Id", "new", "X-App-Token", "key")
	f("/v1/vouchers", "Authorization", "Bearer new")
	f("/client/v1/validate", "X-Client-Application-Id", "new", "X-Client-Token", "key", "Origin", "https://shop.example")
}

// Without this a viewer's key changes things, or nobody's key reads them.
func TestRolesMatchPermissionTable(t *testing.T) {
	n := start(t, Limits{})
	n.stopAtBarrier()
	allowed := map[access]string{
		accessRead: "admin user viewer", accessChange: "admin user", accessAdmin: "admin",
		accessPublic: "admin user viewer nobody",
		accessToken:  "", // checks what is in its body
		accessClient: "", // no server key, see TestPublicKeys
		accessStaff:  "", // people, see TestStaffRoutes

		accessCustomer: "", // see TestCustomerPortal
	}
	for _, r := range allRoutes() {
		path := n.samplePath(&r)
		who, known := allowed[r.access]
		if !known {
			t.Errorf("%s: access %d", r.name, r.access)
		}
		if r.access == accessToken || r.access == accessClient || r.name == "events.stream" || strings.HasPrefix(r.name, "staff.") || strings.HasPrefix(r.name, "portal.") {
			continue
		}
		for _, role := range []string{"admin", "user", "viewer", "nobody"} {
			a := n.as(role, r.method, path, "")
			if strings.Contains(who, role) != (a.status != 403) {
				t.Errorf("%s as %s: %d", r.name, role, a.status)
			}
			if a.status == 403 {
				n.wantError(a, 403, wire.KeyForbidden)
			}
		}
	}
}

// Without this an attacker learns from the answer which half of a pair is right.
func TestUnauthorizedIsUniform(t *testing.T) {
	n := start(t, Limits{})
	bearer, err := n.server.engine.Access.OAuthToken([]byte("first"), []byte(goodToken), "")
	check(t, err)

	var first string
	f := func(headers ...string) {
		t.Helper()
		headers = append(headers, "X-Request-Id", "same")
		a := n.as("", "POST", "/v1/redemptions", `{"redeemables":`, headers...)
		n.wantError(a, 401, wire.KeyUnauthorized)
		if a.header.Get("WWW-Authenticate") == "" {
			t.Error("a 401 without a challenge")
		}
		if !strings.Contains(a.body, "X-App-Token") {
			t.Errorf("the details do not name the header: %s", a.body)
		}
		if first == "" {
			first = a.body
		}
		if a.body != first {
			t.Errorf("%v: %s, but before %s", headers, a.body, first)
		}
	}
	f()
	f("X-App-Id", "user")
	f("X-App-Token", goodToken)
	f("X-App-Id", "user", "X-App-Token", "wrong")
	f("X-App-Id", "unknown", "X-App-Token", goodToken)
	f("X-App-Id", "user", "X-App-Token", strings.Repeat("x", credentialBytesMax+1))
	f("Authorization", "Bearer wrong")
	f("Authorization", "Bearer")
	f("Authorization", "Basic dXNlcjp4")
	f("X-Client-Application-Id", "user", "X-Client-Token", goodToken)
	// A wrong pair is not rescued by a good bearer.
	f("X-App-Id", "user", "X-App-Token", "wrong", "Authorization", "Bearer "+bearer.AccessToken)
	if seen := n.engine.took(); seen != "" {
		t.Errorf("the engine was asked: %s", seen)
	}
	if a := n.as("", "GET", "/v1/vouchers/X", "", "Authorization", "bearer "+bearer.AccessToken); a.status != 200 {
		t.Errorf("a bearer token: %d", a.status)
	}
}

// Without this OAuth clients cannot read why they got no token.
func TestOAuthToken(t *testing.T) {
	n := start(t, Limits{})
	f := func(body, authorization string, status int, want string) {
		t.Helper()
		req, err := http.NewRequest("POST", "http://"+n.addr+"/v1/oauth/token", strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded; charset=utf-8")
		if id, token, ok := strings.Cut(authorization, ":"); ok {
			req.SetBasicAuth(id, token)
		}
		a := n.do(req)
		if a.status != status || !strings.Contains(a.body, want) || a.header.Get("Cache-Control") != "no-store" {
			t.Errorf("%s with %q: %d %v %s", body, authorization, a.status, a.header, a.body)
		}
	}
	const grant = "grant_type=client_credentials"
	f(grant, "first:"+goodToken, 200, `"access_token":"`)
	f(grant+"&client_id=first&client_secret="+goodToken, "", 200, `"expires_in":900`)
	f(grant, "first:wrong", 401, `"error":"invalid_client"`)
	f(grant+"&client_id=first&client_secret=wrong", "", 401, `"key":"unauthorized"`)
	f(grant, "", 401, `"outcome":"not_done"`)
	f("grant_type=password", "first:"+goodToken, 400, `"error":"unsupported_grant_type"`)
	f("", "first:"+goodToken, 400, `"error":"unsupported_grant_type"`)
	f(strings.Repeat("x", formBytesMax+1), "first:"+goodToken, 413, `"key":"payload_too_large"`)
}
