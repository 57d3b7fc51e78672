package httpapi

import (
	"net/http"
	"net/netip"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/auth/staff"
)

// Every route with every scope: without it a key for one purpose opens more than that, or a new route
// is open to all of them.
func TestKeysAndRoutes(t *testing.T) {
	t.Parallel()
	n := start(t, Limits{})
	n.stopAtBarrier()
	keys := map[string]staff.Limits{"checkout": staff.KeyLimits(staff.Checkout, nil), "checkout try": staff.KeyLimits(staff.Checkout, []string{"try"})}
	for _, a := range staff.Areas() {
		for _, scope := range []string{a.String(), a.String() + ":read"} {
			keys["admin "+scope] = staff.KeyLimits(0, []string{scope})
		}
	}
	for _, r := range allRoutes() {
		if r.access <= accessToken || r.access >= accessClient {
			continue
		}
		path := strings.NewReplacer("{", "", "}", "").Replace(r.path)
		for key, limits := range keys {
			may := limits.May(r.area, r.right()) && (r.access != accessAdmin || !strings.HasPrefix(key, "checkout"))
			if may && (r.name == "events.stream" || r.body.upload()) {
				continue // they wait for more
			}
			if a := n.as(key, r.method, path, ""); (a.status == http.StatusForbidden) == may {
				t.Errorf("%s %s with %q: %d %s", r.method, r.path, key, a.status, a.body)
			}
		}
	}
}

// Without it a key that may try codes holds them all, and one that reads single codes sees others whole.
func TestScopedKeysObtainNoCodes(t *testing.T) {
	n := start(t, Limits{})
	f := func(key, path, body string, status int) {
		t.Helper()
		a := n.as(key, "POST", path, body)
		if a.status != status {
			t.Errorf("%s with %q: %d %s", path, key, a.status, a.body)
		}
	}
	n.setUp(post, "/v1/vouchers/SPRING-7KQ2", tenPercentCode)
	sale := `{"redeemables":[{"object":"voucher","id":"SPRING-7KQ2"}],"customer":{"source_id":"ann","email":"ann@shop.example"},"order":{"amount":1000}}`
	n.redeemForReal(sale)
	n.wantResponse(n.as("admin", get, "/v1/vouchers/SPRING-7KQ2/redemption", ""), 200, "ann@shop.example")

	const hold = `{"redeemables":[{"object":"voucher","id":"SPRING-7KQ2"}],"session":{"type":"LOCK"}}`
	f("user try", "/v1/validations", hold, 403)
	f("user try", "/v1/vouchers/SPRING-7KQ2/validate", `{"session":{"type":"LOCK"}}`, 403)
	f("checkout", "/v1/validations", hold, 200)
	for key, sees := range map[string]bool{"checkout": true, "user codes:read": true, "user code:read": false} {
		if a := n.as(key, "GET", "/v1/vouchers/SPRING-7KQ2/redemption", ""); a.status != 200 || strings.Contains(a.body, "@") {
			t.Errorf("%q sees who has used a code: %d %s", key, a.status, a.body)
		}
		if a := n.as(key, "GET", "/v1/vouchers/SPRING-7KQ2", ""); a.status != 200 || strings.Contains(a.body, "SPRING") != sees {
			t.Errorf("%q sees %d %s", key, a.status, a.body)
		}
	}
}

// Without it a stolen key opens from anywhere.
func TestKeysAreRestrictedToNetworks(t *testing.T) {
	n := start(t, Limits{})
	key := n.setUp(post, "/v1/keys", `{"role":"USER","networks":["127.0.0.0/8","::1/128"]}`)
	f := func(proxies, forwarded string, status int) {
		t.Helper()
		n.server.UseProxies(nil)
		if proxies != "" {
			n.server.UseProxies([]netip.Prefix{netip.MustParsePrefix(proxies)})
		}
		for path, body := range map[string]string{"/v1/redemptions": `{"redeemables":[{"object":"voucher","id":"X"}]}`, "/v1/vouchers/X/redemption": `{}`} { // on the fast path, and beside it
			a := n.as(key["app_id"], "POST", path, body, "X-App-Token", key["app_token"], "X-Forwarded-For", forwarded)
			if a.status != status {
				t.Errorf("%s from %q, proxies %q: %d %s", path, forwarded, proxies, a.status, a.body)
			}
		}
	}
	f("", "", 200)
	f("", "192.0.2.1", 200) // nobody is believed
	f("127.0.0.0/8", "192.0.2.1", 403)
	f("127.0.0.0/8", "", 403)
	f("127.0.0.0/8", "192.0.2.1, ::1", 200)
}
