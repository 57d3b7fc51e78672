package httpapi

import (
	"net"
	"net/http"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/valyala/fasthttp"
)

// allowPages creates the key of page, and allows it everything.
func (n *testServer) allowPages() {
	n.t.Helper()

	n.setUp(put, "/v1/project", `{"public_keys":{"origins":["`+goodOrigin+`"],"allow":["redeem","reserve","publish","update_customer","track"]}}`)
	n.publicKey = n.setUp(post, "/v1/keys", `{"role":"CLIENT"}`)
}

// page sends a request as a page of a site does.
func (n *testServer) page(method, path, body string, headers ...string) answer {
	n.t.Helper()
	return n.as("", method, path, body, append([]string{"X-Client-Application-Id", n.publicKey["app_id"], "X-Client-Token", n.publicKey["app_token"], "Origin", goodOrigin}, headers...)...)
}

// Without this a page that names its key as the libraries do reaches nothing, or a server key
// opens what is for pages, and a page's key what is for servers.
func TestPublicKeys(t *testing.T) {
	n := start(t, Limits{})
	n.allowPages()
	n.setUp(post, "/v1/customers", `{"source_id":"ann"}`)
	n.setUp(post, "/v1/campaigns", `{"name":"Welcome","type":"AUTO_UPDATE","join_once":true,`+tenPercent+`}`)
	n.setUp(post, "/v1/campaigns", `{"name":"Sale","campaign_type":"PROMOTION"}`)
	n.setUp(post, "/v1/promotions/Sale/tiers", `{"name":"Five off","action":{"discount":{"type":"AMOUNT","amount_off":5}}}`)
	n.defineConsent("letters")
	token := n.setUp(post, "/v1/customers/ann/token", `{}`)["token"]

	f := func(method, path, body string, want ...string) {
		t.Helper()
		n.wantResponse(n.page(method, path, body, "X-Customer-Token", token), 200, want...)
		if a := n.as("admin", method, path, body); a.status != 401 {
			t.Errorf("%s %s with a server key: %d", method, path, a.status)
		}
	}
	f("GET", "/client/v1/promotions/validation?amount=1000&code=undefined", "", `"discount_amount":5`)
	f("POST", "/client/v1/validations", saleBody, `"valid":true`, `"total_amount":900`)
	f("POST", "/client/v1/redemptions", saleBody, `"result":"SUCCESS"`)
	f("POST", "/client/v1/redeem?code=SPRING", `{"customer":{"source_id":"ann"},"order":{"amount":500}}`, `"total_amount":450`)
	f("GET", "/client/v1/validate?code=SPRING", "", `"code":"SPRING"`)
	f("GET", "/client/v1/validate?code=SPRING&amount=1999&item[0][product_id]=mug&item[0][quantity]=2&item[1][sku_id]=s"+
		"&customer[source_id]=ann&customer[email]=undefined&metadata[size]=7&tracking_id=null", "",
		`"valid":true`, `"amount":1999`, `"product_id":"mug"`, `"quantity":2`, `"sku_id":"s"`)
	f("POST", "/client/v1/publish?campaign=Welcome", `{"channel":"page","customer":{"source_id":"ann"}}`, `"object":"publication"`)
	f("POST", "/client/v1/publish", `{"campaign":"Welcome"}`, `"object":"publication"`)
	f("POST", "/client/v1/qualifications", `{"scenario":"ALL"}`, `"redeemables"`)
	f("GET", "/client/v1/promotions/tiers?limit=7&is_available=true", "", `"object":"promotion_tier"`)
	f("GET", "/client/v1/vouchers?campaign=Welcome", "", `"total":1`)
	f("GET", "/client/v1/consents", "", "letters")
	n.wantResponse(n.page("PUT", "/client/v1/customers/ann/consents", `{"letters":false}`, "X-Customer-Token", token), 204)
	n.wantResponse(n.as("admin", get, "/v1/customers/ann", ""), 200, `"letters":false`)
	if a := n.page("PUT", "/client/v1/customers/ann/consents", `{"letters":"yes"}`); a.status != 400 {
		t.Errorf("a consent that is a text: %d %s", a.status, a.body)
	}
	f("POST", "/client/v1/customers", `{"name":"Ann"}`, `"name":"Ann"`)
	f("POST", "/client/v1/events", `{"event":"visit"}`, `"visit"`)
	if a := n.page("POST", "/client/v1/publish", "{}"); a.status != 400 || !strings.Contains(a.body, `"field":"campaign"`) {
		t.Errorf("no campaign: %d %s", a.status, a.body)
	}
	if a := n.page("GET", "/client/v1/promotions/tiers?is_available=false", ""); a.status != 400 {
		t.Errorf("what is planned: %d %s", a.status, a.body)
	}
	if a := n.as("", "GET", "/v1/vouchers/X", "", "X-App-Id", n.publicKey["app_id"], "X-App-Token", n.publicKey["app_token"]); a.status != 401 {
		t.Errorf("a public key opens a path for servers: %d", a.status)
	}
	if a := n.page("GET", "/client/v1/validate?amount=1", ""); a.status != 400 || !strings.Contains(a.body, `"field":"code"`) {
		t.Errorf("no code: %d %s", a.status, a.body)
	}
	if a := n.page("GET", "/client/v1/validate?code=A&amount=1&amount[x]=2", ""); a.status != 400 {
		t.Errorf("a field that is two things: %d %s", a.status, a.body)
	}
}

// Without this pages of strangers use a shop's key, or the shop's own pages cannot read an
// answer, least of all the one that says what is wrong.
func TestCrossOrigin(t *testing.T) {
	n := start(t, Limits{})
	n.allowPages()
	f := func(method, path, origin, allowed string, status int) {
		t.Helper()
		a := n.page(method, path, "", "Origin", origin)
		if a.status != status || a.header.Get("Access-Control-Allow-Origin") != allowed || a.header.Get("Vary") != "Origin" {
			t.Errorf("%s %s from %q: %d %v", method, path, origin, a.status, a.header)
		}
		if credentials := a.header.Get("Access-Control-Allow-Credentials"); (credentials == "true") != (allowed != "") {
			t.Errorf("credentials %q", credentials)
		}
	}
	const path = "/client/v1/validate?code=A"
	f(http.MethodOptions, path, goodOrigin, goodOrigin, 204)
	f(http.MethodOptions, path, "https://evil.example", "", 204)
	f(http.MethodGet, path, goodOrigin, goodOrigin, 200)
	f(http.MethodGet, "/client/v1/none", goodOrigin, goodOrigin, 404)
	f(http.MethodGet, path, "https://evil.example", "", 403)
	f(http.MethodGet, path, "", "", 403)
	requested := n.page(http.MethodOptions, path, "")
	for _, name := range []string{"X-Client-Application-Id", "X-Client-Token", "X-Voucherify-Channel", "X-Customer-Token", "Content-Type"} {
		if !strings.Contains(requested.header.Get("Access-Control-Allow-Headers"), name) {
			t.Errorf("a page may not send %s: %v", name, requested.header)
		}
	}
	if a := n.as("admin", http.MethodGet, "/v1/vouchers/X", "", "Origin", goodOrigin); a.header.Get("Access-Control-Allow-Origin") != "" {
		t.Error("pages may read answers for servers")
	}
}

// Without this the time of an answer tells whether there is such a code.
func TestDeclineLatencyIsPadded(t *testing.T) {
	n := start(t, Limits{})
	n.allowPages()
	f := func(method, path, body string) {
		t.Helper()
		began := time.Now()
		if a := n.page(method, path, body); a.status != 200 || time.Since(began) < declineLatencyStep {
			t.Errorf("%s %s: %d after %v", method, path, a.status, time.Since(began))
		}
	}
	f("GET", "/client/v1/validate?code=NONE", "")
	f("POST", "/client/v1/validations", strings.ReplaceAll(redeemBody, "SPRING", "NONE"))
}

// Without this a client chooses by a header whose wrong guesses are counted, or all clients
// behind a proxy are stopped as one.
func TestTheNetworkOfAClient(t *testing.T) {
	n := start(t, Limits{})
	n.allowPages()

	network := func(forwarded string) string {
		var request fasthttp.RequestCtx
		request.Init(new(fasthttp.Request), &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}, nil)

		h := &request.Request.Header
		h.Set("X-Client-Application-Id", n.publicKey["app_id"])
		h.Set("X-Client-Token", n.publicKey["app_token"])
		h.Set("Origin", goodOrigin)
		h.Set("X-Forwarded-For", forwarded)

		x := &exchange{server: n.server, http: &request}
		check(t, x.authenticatePublic())

		return x.shopper.Network.String()
	}
	f := func(trusted, forwarded, want string) {
		t.Helper()
		n.server.UseProxies(nil)
		if trusted != "" {
			n.server.UseProxies([]netip.Prefix{netip.MustParsePrefix("127.0.0.1/32"), netip.MustParsePrefix(trusted)})
		}
		if got := network(forwarded); got != want {
			t.Errorf("%s through %s: %s, want %s", forwarded, trusted, got, want)
		}
	}
	const unknown = "invalid Prefix"
	f("", "192.0.2.7", unknown)
	f("10.0.0.0/8", "192.0.2.7", "192.0.2.7/32")
	f("10.0.0.0/8", "192.0.2.7:4711", "192.0.2.7/32")
	f("10.0.0.0/8", "203.0.113.9, 192.0.2.7, 10.1.2.3", "192.0.2.7/32")
	f("10.0.0.0/8", "2001:db8:1:2ff::1", "2001:db8:1:200::/56")
	f("10.0.0.0/8", "", unknown)
	f("10.0.0.0/8", "192.0.2.7, nonsense", unknown)
	n.server.UseProxies([]netip.Prefix{netip.MustParsePrefix("10.0.0.0/8")})
	if got := network("192.0.2.7"); !strings.HasSuffix(got, "127.0.0.1/32") {
		t.Errorf("a client that is no proxy says where it comes from: %s", got)
	}
}

// defineConsent adds a consent to the customers' metadata schema.
func (n *testServer) defineConsent(name string) {
	n.t.Helper()

	project := n.setUp(get, "/v1/project", "")["id"]
	n.setUp(post, "/management/v1/projects/"+project+"/metadata-schemas",
		`{"related_object":"customer","properties":{"`+name+`":{"type":"boolean","optional":true,"display_name":"Offers by email"}}}`)
}
