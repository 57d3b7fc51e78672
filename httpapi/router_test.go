package httpapi

import (
	"regexp"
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
	for _, r := range routes() {
		c, ok := calls[r.name]
		if !ok {
			continue
		}
		path, query, _ := strings.Cut(c.path, "?")
		if query != "" {
			query = "?" + query
		}
		for _, same := range []string{path + "/", "/" + path, "//" + path + "/", strings.Replace(path, "/v1/", "/v1//", 1)} {
			n.engine.took()
			a := n.as("admin", r.method, same+query, c.body)
			if got := n.engine.took(); a.status != c.status || got != c.want {
				t.Errorf("%s %s: status %d, engine saw %q; want %d, %q (%s)", r.method, same+query, a.status, got, c.status, c.want, a.body)
			}
		}
	}
}

// Without this a code that ends in a slash is taken for another, or a path in which the
// code is missing creates one that is named like an action.
func TestSignificantSlashes(t *testing.T) {
	n := start(t, Limits{})
	f := func(method, path, want string) {
		t.Helper()
		if a := n.as("user", method, path, ""); a.status != 200 || n.engine.took() != want {
			t.Errorf("%s %s: %d %s", method, path, a.status, a.body)
		}
	}
	f("GET", "/v1/vouchers/A%2F", "Voucher A/")
	f("GET", "/v1/vouchers/A%2F/", "Voucher A/")
	f("GET", "/v1/vouchers/A%2f%2f/?x=/", "Voucher A//")
	f("POST", "/v1/vouchers/%2F%2F/redemption/", "Redeem //")
	f("POST", "/v1/vouchers/", "CreateVoucher") // the SDKs' way to draw a code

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
	n := start(t, Limits{})
	for _, r := range routes() {
		if r.method != "GET" || r.access == accessChange || r.access == accessStaff || r.access == accessCustomer { // publications/create makes one; no key is a person
			continue
		}
		path := regexp.MustCompile(`\{[a-zA-Z]+\}`).ReplaceAllString(r.path, "x")
		call := func() answer { return n.as("admin", "HEAD", path, "") }
		if r.access == accessClient {
			call = func() answer { return n.page("HEAD", path+"?code=x", "") }
		}
		if a := call(); a.status != 200 || a.body != "" || a.header.Get("Content-Type") == "" {
			t.Errorf("HEAD %s: %d %v", path, a.status, a.header)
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
