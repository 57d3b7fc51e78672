package httpapi

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it another site acts for a customer whose browser has her cookie, a key reads her page, or
// any site shows it in a frame.
func TestCustomerPortal(t *testing.T) {
	n := start(t, Limits{})
	n.allowPages()
	n.setUp(post, "/v1/customers", `{"source_id":"ann","email":"ann@shop.example"}`)
	card := n.setUp(post, "/v1/vouchers/CARD-0001-0002-0003", `{"gift":{"amount":100},"pin":"483920"}`)["id"]
	offer := n.setUp(post, "/v1/campaigns", `{"name":"Welcome","type":"AUTO_UPDATE","claimable":true,`+tenPercent+`}`)["id"]

	signIn := func(customer string) []*http.Cookie {
		t.Helper()
		_, link, _ := strings.Cut(n.setUp(post, "/v1/customers/"+customer+"/portal-link", `{}`)["path"], "#")
		a := n.wantResponse(n.as("", post, "/portal/v1/session", `{"token":"`+link+`"}`, headerStaff, "1"), 200)

		return (&http.Response{Header: a.header}).Cookies()
	}
	token := signIn("ann")[0].Value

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
	cookie, own := cookiePortal+"="+token, headerStaff
	for _, r := range portalRoutes(n.server.engine) {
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
	reaches := func(method, path, body string, status int, want ...string) {
		t.Helper()
		n.wantResponse(n.as("", method, "/portal/v1/"+path, body, headerCustomerToken, token, own, "1"), status, want...) // a frame has no cookie
	}
	reaches("POST", "codes", `{"email":"ann@shop.example"}`, 200, `"object":"portal_ticket"`)
	reaches("GET", "session", "", 200, `"object":"portal_session"`)
	reaches("POST", "claims", `{"campaign_id":"`+offer+`"}`, 200, `"object":"publication"`)
	reaches("POST", "cards", `{"code":"CARD-0001-0002-0003","pin":"483920"}`, 200, card)
	reaches("GET", "wallet", "", 200, "CARD-0001-0002-0003")
	reaches("GET", "codes/"+card+"/transactions?limit=3", "", 200, `"data_ref":"data"`)
	reaches("GET", "redemptions?limit=3", "", 200, `"data_ref":"redemptions"`)
	reaches("GET", "profile", "", 200, "ann@shop.example")
	reaches("PUT", "consents", "{}", 204)
	reaches("GET", "export", "", 200, `"object":"customer_export"`)
	f(200, "GET", "/portal/v1/wallet", "Cookie", cookie, own, "1")

	elsewhere := signIn("ann")[0].Value
	reaches("DELETE", "session?everywhere=true", "", 204)
	f(401, "GET", "/portal/v1/wallet", headerCustomerToken, elsewhere, own, "1")

	f(403, "POST", "/portal/v1/session")
	n.setUp(post, "/v1/customers", `{"source_id":"bob"}`)
	cookies := signIn("bob")
	token = cookies[0].Value
	reaches("DELETE", "profile", "", 204)
	n.wantError(n.as("admin", get, "/v1/customers/bob", ""), 404, wire.KeyNotFound)

	if c := cookies; len(c) != 1 || c[0].Name != cookiePortal || !c[0].HttpOnly || !c[0].Secure || c[0].SameSite != http.SameSiteStrictMode {
		t.Errorf("%v", c)
	}
	if policy := f(200, "GET", "/my/").Header.Get("Content-Security-Policy"); !strings.Contains(policy, "frame-ancestors 'self' "+goodOrigin) {
		t.Error(policy)
	}
	if policy := f(200, "GET", "/till/").Header.Get("Content-Security-Policy"); !strings.Contains(policy, "frame-ancestors 'none'") {
		t.Error(policy)
	}
}
