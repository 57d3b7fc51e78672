package httpapi

import (
	"net/http"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this the older PHP SDK validates, since that path has no slash at its end, and
// gets a 404 for the redemption, whose path has one: the discount is given, and the code
// never used.
func TestTrailingSlashIsIgnored(t *testing.T) {
	t.Parallel()
	n := start(t, Limits{})
	n.stopAtBarrier()

	for _, r := range allRoutes() {
		path := n.samplePath(&r)
		want := n.as("admin", r.method, path, "").status

		for _, same := range []string{path + "/", "/" + path, "//" + path + "/", strings.Replace(path, "/v1/", "/v1//", 1)} {
			a := n.as("admin", r.method, same, "")
			if got := n.lastRoute(); a.status != want || got != r.name {
				t.Errorf("%s %s: status %d from %s, want %d from %s", r.method, same, a.status, got, want, r.name)
			}
		}
	}
}

// lastRoute returns the route in the latest line of the access log, and empties the log.
func (n *testServer) lastRoute() string {
	n.log.mu.Lock()
	defer n.log.mu.Unlock()
	defer n.log.buf.Reset()

	lines := strings.Split(n.log.buf.String(), `"route":"`)
	name, _, _ := strings.Cut(lines[len(lines)-1], `"`)

	return name
}

// Without this a code that ends in a slash is taken for another, or a path in which the
// code is missing creates one that is named like an action.
func TestSignificantSlashes(t *testing.T) {
	n := start(t, Limits{})
	n.createCode("A/")
	n.createCode("A//")

	n.wantResponse(n.as("user", get, "/v1/vouchers/A%2F", ""), 200, `"code":"A/"`)
	n.wantResponse(n.as("user", get, "/v1/vouchers/A%2F/", ""), 200, `"code":"A/"`)
	n.wantResponse(n.as("user", get, "/v1/vouchers/A%2f%2f/?x=/", ""), 200, `"code":"A//"`)
	n.wantResponse(n.as("user", post, "/v1/vouchers/%2F%2F/redemption/", ""), 200, `"code":"//"`)
	n.wantResponse(n.as("user", post, "/v1/vouchers/", tenPercentCode), 200, `"object":"voucher"`) // the SDKs' way to draw a code
	n.engine.took()

	missing := func(method, path string) {
		t.Helper()
		e := n.wantError(n.as("user", method, path, ""), 404, wire.KeyNotFound)
		if !strings.Contains(e.Details, "empty segment") || n.engine.took() != "" {
			t.Errorf("%s %s: %s", method, path, e.Details)
		}
	}
	missing("POST", "/v1/vouchers//redemption")
	missing("POST", "/v1/vouchers//redemption/")
	missing("POST", "/v1/vouchers//")
	missing("DELETE", "/v1/campaigns//")
	missing("GET", "/v1/vouchers/X//")
	missing("POST", "/v1/campaigns//vouchers")
}

// Without this a monitor or a cache that asks with HEAD is told that the method is not
// allowed, or keeps a stream open that it will not read.
func TestHeadWorksWhereGetDoes(t *testing.T) {
	n := startPlantedShop(t)
	n.allowPages()

	for _, r := range allRoutes() {
		if r.method != get || r.access == accessChange { // publications/create makes one
			continue
		}

		path, who, headers := walkPaths.Replace(r.path), "olga", []string(nil)
		if r.access == accessClient {
			path = strings.Replace(path, "/validate", "/validate?code=x", 1)
			who, headers = "", []string{"X-Client-Application-Id", n.publicKey["app_id"], "X-Client-Token", n.publicKey["app_token"], "Origin", goodOrigin}
		}

		want := http.StatusOK
		if r.name != "events.stream" { // never ends
			want, _ = n.send(who, get, path, "", headers...)
		}

		if status, body := n.send(who, http.MethodHead, path, "", headers...); status != want || body != "" {
			t.Errorf("HEAD %s: status = %d, want %d without a body: %s", path, status, want, body)
		}
	}

	for _, path := range []string{"/v1/vouchers", "/v1/codes.csv", "/v1/events/stream"} {
		if a := n.as("first", http.MethodHead, path, ""); a.header.Get("Content-Type") == "" {
			t.Errorf("HEAD %s has no content type", path)
		}
	}
}

// Without this integrators of what is not built get "no such voucher" and look
// for their mistake, or a 404 where only the method is wrong.
func TestPathsThatAreNotServed(t *testing.T) {
	n := start(t, Limits{})
	f := func(method, path string, status int, key string) {
		t.Helper()
		n.wantError(n.as("user", method, path, ""), status, key)
	}
	f("POST", "/v1/locations", 404, wire.KeyNotSupported)
	f("GET", "/v1/locations/x/members", 404, wire.KeyNotSupported)
	f("DELETE", "/v1/vouchers/X/sessions", 404, wire.KeyNotSupported)
	f("GET", "/client/v1/rewards", 404, wire.KeyNotSupported)
	f("GET", "/management/v1/projects/x/branding", 404, wire.KeyNotSupported)
	f("GET", "/V1/vouchers/X", 404, wire.KeyNotFound)
	f("GET", "/index.html", 404, wire.KeyNotFound)
	f("GET", "/metrics", 404, wire.KeyNotFound)
	f("PATCH", "/v1/vouchers/X", 405, wire.KeyMethodNotAllowed)
	f("GET", "/v1/validations", 405, wire.KeyMethodNotAllowed)
	allow := n.as("user", "PATCH", "/v1/vouchers/X", "").header.Get("Allow")
	for _, method := range []string{"GET", "PUT", "POST", "DELETE"} {
		if !strings.Contains(allow, method) {
			t.Errorf("Allow: %s", allow)
		}
	}
	if a := n.as("", "OPTIONS", "/v1/vouchers/X", ""); a.status != 204 || a.header.Get("Allow") == "" {
		t.Errorf("OPTIONS: %d %v", a.status, a.header)
	}
	if seen := n.engine.took(); seen != "" {
		t.Errorf("the engine was asked: %s", seen)
	}
}
