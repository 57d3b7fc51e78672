package httpapi

import (
	"io"
	"net/http"
	"strings"
	"testing"
)

// Without it another site acts for a customer whose browser has her cookie, a key reads her page, or
// any site shows it in a frame.
func TestCustomerPortal(t *testing.T) {
	n := start(t, Limits{})
	f := func(want int, method, path string, header ...string) *http.Response {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), method, "http://"+n.addr+path, strings.NewReader("{}"))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", "application/json")
		for i := 0; i < len(header); i += 2 {
			req.Header.Add(header[i], header[i+1])
		}
		res, err := n.client.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer res.Body.Close()
		if response, err := io.ReadAll(res.Body); err != nil || res.StatusCode != want {
			t.Errorf("%s %s %v: %d %s %v", method, path, header, res.StatusCode, response, err)
		}
		return res
	}
	cookie, own := cookiePortal+"=ann", headerStaff
	for _, r := range portalRoutes() {
		if r.access != accessCustomer {
			continue
		}
		path := strings.NewReplacer("{", "", "}", "").Replace(r.path)
		f(401, r.method, path)
		f(401, r.method, path, "Cookie", cookie) // without what another site cannot set
		f(401, r.method, path, "Cookie", cookie, own, "1", "Sec-Fetch-Site", "cross-site")
		f(401, r.method, path, "Cookie", cookieSession+"=owner", own, "1")
		f(401, r.method, path, "X-App-Id", "admin", "X-App-Token", "secret", own, "1")
	}
	reaches := func(method, path string, want int, saw string) {
		t.Helper()
		n.engine.took()
		f(want, method, "/portal/v1/"+path, headerCustomerToken, "ann", own, "1") // a frame has no cookie
		if got := n.engine.took(); got != saw {
			t.Errorf("%s %s: %s", method, path, got)
		}
	}
	reaches("POST", "codes", 200, "SendPortalCode")
	reaches("GET", "session", 200, "PortalSession")
	reaches("DELETE", "session?everywhere=true", 204, "LeavePortal true")
	reaches("GET", "wallet", 200, "Wallet")
	reaches("POST", "claims", 200, "Claim")
	reaches("POST", "cards", 200, "AddCard")
	reaches("GET", "codes/v_1/transactions?limit=3", 200, "PortalHistory v_1 3")
	reaches("GET", "redemptions?limit=3", 200, "PortalRedemptions 3")
	reaches("GET", "profile", 200, "PortalProfile")
	reaches("DELETE", "profile", 204, "DeletePortalCustomer")
	reaches("PUT", "consents", 204, "PortalConsents map[]")
	reaches("GET", "export", 200, "PortalExport")
	f(200, "GET", "/portal/v1/wallet", "Cookie", cookie, own, "1")
	f(403, "POST", "/portal/v1/session")
	in := f(200, "POST", "/portal/v1/session", own, "1")
	if c := in.Cookies(); len(c) != 1 || c[0].Name != cookiePortal || !c[0].HttpOnly || !c[0].Secure || c[0].SameSite != http.SameSiteStrictMode {
		t.Errorf("%v", c)
	}
	if policy := f(200, "GET", "/my/").Header.Get("Content-Security-Policy"); !strings.Contains(policy, "frame-ancestors 'self' "+goodOrigin) {
		t.Error(policy)
	}
	if policy := f(200, "GET", "/till/").Header.Get("Content-Security-Policy"); !strings.Contains(policy, "frame-ancestors 'none'") {
		t.Error(policy)
	}
}
