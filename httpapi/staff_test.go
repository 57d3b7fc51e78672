package httpapi

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// asStaff asks with the cookie of a role.
func (n *testServer) asStaff(role, method, path, body string, header ...string) (status int, response string, res *http.Response) {
	n.t.Helper()
	req, err := http.NewRequestWithContext(n.t.Context(), method, "http://"+n.addr+path, strings.NewReader(body))
	if err != nil {
		n.t.Fatal(err)
	}
	req.Header.Set("Cookie", cookieSession+"="+role)
	req.Header.Set(headerStaff, "1")
	if body != "" {
		req.Header.Set("Content-Type", "application/json")
	}
	for i := 0; i < len(header); i += 2 {
		req.Header.Set(header[i], header[i+1])
	}
	res, err = n.client.Do(req)
	if err != nil {
		n.t.Fatal(err)
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil {
		n.t.Fatal(err)
	}
	return res.StatusCode, string(text), res
}

// enter returns a session token of a user with the role.
func (n *testServer) enter(role staff.Role) string {
	n.t.Helper()

	who := &auth.Identity{Email: role.String() + "@shop.example", Role: role}
	entry, err := n.server.engine.Access.EnterStaff(n.t.Context(), engine.Call{}, auth.Visitor{}, who)
	check(n.t, err)

	return entry.Token
}

// invite creates a user with goodPassword, and returns a session token.
func (n *testServer) invite(email, role string) string {
	n.t.Helper()

	link := n.setUp(post, "/staff/v1/members", `{"email":"`+email+`","role":"`+role+`"}`)
	status, body, response := n.asStaff("", post, "/staff/v1/links", `{"token":"`+link["token"]+`","password":"`+goodPassword+`"}`)

	for _, cookie := range response.Cookies() {
		if cookie.Name == cookieSession {
			return cookie.Value
		}
	}

	n.t.Fatalf("no session: %d %s", status, body)
	return ""
}

// Every cell of the table of rights, for every route: without it a page hides what the API
// grants, or a new route is open to all who have signed in.
func TestRolesAndRoutes(t *testing.T) {
	t.Parallel()
	n := start(t, Limits{})
	n.stopAtBarrier()
	for _, r := range allRoutes() {
		if r.access <= accessToken || r.access == accessClient || r.access == accessCustomer {
			continue
		}
		if r.access != accessStaff && r.area == 0 {
			t.Errorf("%s has no area: say it beside its access", r.name)
		}
		path := strings.NewReplacer("{", "", "}", "").Replace(r.path)
		for _, role := range staff.Roles() {
			may := r.access == accessStaff || role.May(r.area, r.right())
			if may && (r.name == "events.stream" || r.body.upload()) {
				continue // they wait for more
			}
			status, response, _ := n.asStaff(role.String(), r.method, path, "")
			if rejected := status == http.StatusForbidden; rejected == may {
				t.Errorf("%s %s as %s: %d %s", r.method, r.path, role, status, response)
			}
		}
	}
}

// Without it shop staff could take back any sale of the past, by asking the API.
func TestPOSRollbackWindow(t *testing.T) {
	for _, action := range []string{"rollback", "rollbacks"} {
		t.Run(action, func(t *testing.T) {
			past := clock.NewFake(time.Now().Add(-time.Hour))
			n, serve := startWith(t, Limits{}, openEngine(t, func(c *engine.Config) { c.Clock = past }))
			serve()

			n.setUp(post, "/v1/vouchers/SPRING", tenPercentCode)
			till, support := n.enter(staff.Till), n.enter(staff.Support)

			as := func(session, path, body string) answer {
				status, text, response := n.asStaff(session, post, path, body)
				return answer{status, response.Header, text}
			}

			const redeem, sale = "/v1/vouchers/SPRING/redemption", `{"order":{"amount":1000}}`
			old := n.wantResponse(as(till, redeem, sale), 200).fields(t)["id"]
			past.Advance(time.Hour)
			own := n.wantResponse(as(till, redeem, sale), 200).fields(t)["id"]
			byKey := n.setUp(post, redeem, sale)["id"]

			n.wantResponse(as(till, "/v1/redemptions/"+old+"/"+action, "{}"), http.StatusForbidden)
			n.wantResponse(as(till, "/v1/redemptions/"+byKey+"/"+action, "{}"), http.StatusForbidden)
			n.wantResponse(as(till, "/v1/redemptions/"+own+"/"+action, "{}"), http.StatusOK)
			n.wantResponse(as(support, "/v1/redemptions/"+old+"/"+action, "{}"), http.StatusOK)
		})
	}
}

// Without it a till cannot redeem the codes of a sale together, or redeems for many sales at once.
func TestPOSTakesOneSaleAtATime(t *testing.T) {
	n := start(t, Limits{})
	f := func(role, path, body string, want int) {
		t.Helper()
		if got, response, _ := n.asStaff(role, http.MethodPost, path, body); got != want {
			t.Errorf("%s %s %s: %d %s", role, path, body, got, response)
		}
	}
	one, other := `{"object":"voucher","id":"SPRING"}`, `{"object":"voucher","id":"SUMMER"}`
	f("till", "/v1/redemptions", `{"redeemables":[`+one+`]}`, 200)
	f("till", "/v1/redemptions", `{"redeemables":[`+one+`,`+other+`]}`, 200)
	f("owner", "/v1/redemptions", `{"redeemables":[`+one+`,`+other+`]}`, 200)
	f("till", "/v1/redemptions/batch", `{"redemptions":[{"redeemables":[`+one+`]}]}`, 403)
}

// Without it a route of the people could call another method, or be open to a key.
func TestStaffRoutes(t *testing.T) {
	n := start(t, Limits{})
	session := n.invite("mia@shop.example", "analyst")

	f := func(method, path, body string, status int, want ...string) map[string]string {
		t.Helper()
		if a := n.as("admin", method, path, body); a.status != http.StatusForbidden {
			t.Errorf("%s %s with a key: %d", method, path, a.status)
		}

		got, text, response := n.asStaff(session, method, path, body)

		return n.wantResponse(answer{got, response.Header, text}, status, want...).fields(t)
	}
	const password = `"password":"` + goodPassword + `"`

	f("GET", "/staff/v1/session", "", 200, `"object":"staff_session"`, "mia@shop.example")
	f("POST", "/staff/v1/resets", `{"email":"a@b.example"}`, 204)

	link := n.setUp(post, "/staff/v1/members", `{"email":"tom@shop.example","role":"support"}`)
	f("POST", "/staff/v1/links", `{"token":"`+link["token"]+`",`+password+`}`, 200, "tom@shop.example")

	other := f("POST", "/staff/v1/session", `{"email":"mia@shop.example",`+password+`}`, 200)["id"]
	f("GET", "/staff/v1/sessions", "", 200, other)
	f("DELETE", "/staff/v1/sessions/"+other, "", 204)

	project := n.setUp(get, "/v1/project", "")["id"]
	filter := f("PUT", "/staff/v1/filters", `{"name":"Off","list":"codes"}`, 200, `"name":"Off"`)["id"]
	f("GET", "/staff/v1/filters?project="+project, "", 200, filter)
	f("DELETE", "/staff/v1/filters/"+filter, "", 204)

	f("PUT", "/staff/v1/language", `{"language":"de"}`, 204)
	f("GET", "/staff/v1/session", "", 200, `"language":"de"`)

	secret := f("POST", "/staff/v1/second-factor", `{`+password+`}`, 200, `"object":"staff_second_factor"`)["secret"]
	code := staff.AuthenticatorCode(secret, newNoonClock().UnixMilli())
	f("PUT", "/staff/v1/second-factor", `{"secret":"`+secret+`","code":"`+code+`",`+password+`}`, 200, `"object":"staff_backup_codes"`)
	f("POST", "/staff/v1/second-factor", `{"remove":true,`+password+`}`, 204)

	f("PUT", "/staff/v1/password", `{"current":"`+goodPassword+`","password":"eight lamps in the harbour"}`, 204)
	f("DELETE", "/staff/v1/session", "", 204)
	f("GET", "/staff/v1/session", "", 401)
}

// Without it a page of another site redeems codes with the cookie of somebody who has signed in.
func TestCookiesRequireSameOrigin(t *testing.T) {
	n := start(t, Limits{})
	f := func(want int, header ...string) {
		t.Helper()
		if status, response, _ := n.asStaff("owner", http.MethodGet, "/v1/campaigns", "", header...); status != want {
			t.Errorf("%q: %d %s", header, status, response)
		}
	}
	f(200)
	f(200, "Sec-Fetch-Site", "same-origin")
	f(401, "Sec-Fetch-Site", "cross-site")
	f(401, "Sec-Fetch-Site", "same-site")
	f(401, headerStaff, "")
	f(401, "Cookie", cookieSession+"=nobody")
	f(401, "X-App-Id", "nobody", "X-App-Token", "x") // a key that is given counts alone
}

// Without it a cookie could be read by a script, or sent by another site.
func TestSignInLeavesASafeCookie(t *testing.T) {
	n := start(t, Limits{})
	session := n.invite("a@b.example", "support")
	status, response, res := n.asStaff("", http.MethodPost, "/staff/v1/session", `{"email":"a@b.example","password":"`+goodPassword+`"}`, "Cookie", cookieDevice+"=known", "User-Agent", "browser")
	if status != 200 || !strings.Contains(response, `"browser"`) {
		t.Fatalf("%d %s", status, response)
	}
	for _, c := range res.Cookies() {
		if !c.Secure || !c.HttpOnly || c.SameSite != http.SameSiteStrictMode || c.Path != "/" || c.Domain != "" || c.MaxAge <= 0 {
			t.Errorf("%+v", c)
		}
	}
	if len(res.Cookies()) != 2 {
		t.Errorf("%d cookies", len(res.Cookies()))
	}
	if status, _, _ = n.asStaff("", http.MethodPost, "/staff/v1/session", `{}`, headerStaff, ""); status != 403 {
		t.Errorf("a form of another site signs somebody in: %d", status)
	}
	if _, _, res = n.asStaff(session, http.MethodDelete, "/staff/v1/session", ""); res.StatusCode != 204 || len(res.Cookies()) != 1 || res.Cookies()[0].Value != "" {
		t.Errorf("%d %+v", res.StatusCode, res.Cookies())
	}
}

// Without it support could redeem what a customer reads out half of, and an analyst would read who
// buys what.
func TestRedactionByRole(t *testing.T) {
	all := redaction{codes: true, customers: true}
	f := func(h redaction, in, want string) {
		t.Helper()
		got, err := h.apply([]byte(in))
		if err != nil || string(got) != want {
			t.Errorf("%s\nis  %s, %v\nnot %s", in, got, err, want)
		}
	}
	f(all, ``, ``)
	f(all, `{"code":"SPRING-7KQ2","id":"v_1","object":"voucher","assets":{"qr":{"url":"x"}}}`, `{"code":"…7KQ2","id":"v_1","object":"voucher"}`)
	f(all, `{"code":400,"resource_id":"SPRING-7KQ2","resource_type":"voucher"}`, `{"code":400,"resource_id":"…7KQ2","resource_type":"voucher"}`)
	f(all, `[{"redeemables":[{"id":"SPRING-7KQ2","object":"voucher"},{"id":"promo_1","object":"promotion_tier"}]}]`,
		`[{"redeemables":[{"id":"…7KQ2","object":"voucher"},{"id":"promo_1","object":"promotion_tier"}]}]`)
	f(all, `{"codes":["SPRING-7KQ2","SHORT"],"amount":9007199254740993}`, `{"amount":9007199254740993,"codes":["…7KQ2","…"]}`)
	f(all, `{"vouchers":["SPRING-7KQ2"]}`, `{"vouchers":["…7KQ2"]}`)
	f(all, `{"vouchers":[{"code":"SPRING-7KQ2"}]}`, `{"vouchers":[{"code":"…7KQ2"}]}`)
	f(all, `{"customer":{"id":"cust_1","object":"customer","email":"ann@shop.example"}}`, `{"customer":{"id":"cust_1","object":"customer"}}`)
	f(all, `{"id":"ord_1","metadata":{"deliver_to":"Street 7"},"object":"order","source_id":"17"}`, `{"id":"ord_1","metadata":{},"object":"order","source_id":"17"}`)
	f(all, `{"data":{"customer_id":"cust_1","source_id":"ann@shop.example"},"object":"event"}`, `{"data":{"customer_id":"cust_1"},"object":"event"}`)
	f(all, `{"holder":{"id":"cust_1","source_id":"ann@shop.example"},"object":"voucher"}`, `{"object":"voucher"}`)
	f(all, `{"metadata":{"Customer group":"gold","Mobile":"yes","Recipient name":"Ann","channel":"mail","email":"ann@shop.example"},"object":"voucher"}`,
		`{"metadata":{"Customer group":"gold","Mobile":"yes","channel":"mail"},"object":"voucher"}`)
	f(all, `{"customer_id":"cust_1","metadata":{"note":"for Ann"},"object":"publication","tracking_id":"ann@shop.example"}`,
		`{"customer_id":"cust_1","metadata":{},"object":"publication","tracking_id":null}`)
	f(redaction{customers: true}, `{"code":"SPRING-7KQ2","metadata":{"Recipient name":"Ann","channel":"mail"},"valid":true}`, `{"code":"SPRING-7KQ2","metadata":{"channel":"mail"},"valid":true}`)
	f(redaction{customers: true}, `{"code":"SPRING-7KQ2","customer":null}`, `{"code":"SPRING-7KQ2","customer":null}`)
	n := start(t, Limits{})
	if _, response, _ := n.asStaff("marketer", http.MethodPost, "/v1/validations", `{"redeemables":[{"object":"voucher","id":"SPRING-7KQ2"}]}`); strings.Contains(response, "SPRING") {
		t.Error(response)
	}
}

// Without it a hidden code is found character by character.
func TestHiddenCodesAreNotGuessed(t *testing.T) {
	n := start(t, Limits{})
	id := n.setUp(post, "/v1/vouchers/SPRING-7KQ2", tenPercentCode)["id"]

	await.Until(t, "the code is listed", func() bool {
		_, response, _ := n.asStaff("owner", http.MethodGet, "/v1/vouchers", "")
		return strings.Contains(response, id)
	})

	f := func(role, query string, status int, finds bool) {
		t.Helper()
		got, response, _ := n.asStaff(role, http.MethodGet, "/v1/vouchers?"+query, "")
		if got != status || strings.Contains(response, id) != finds {
			t.Errorf("%s as %s: %d %s", query, role, got, response)
		}
	}
	f("owner", "search=G-7KQ2", 200, true)
	f("support", "search=SPRING-7KQ2+", 200, true)
	f("support", "search=G-7KQ2", 200, false)
	f("support", "search=7kq2", 200, true)
	f("support", "order=code", 403, false)
	f("support", "filters[code][conditions][$starts_with]=S", 403, false)
	f("support", "filters[status][conditions][$is]=active&filters[junction]=and", 200, true)
	f("support", `filters={"status":{"conditions":{"$is":["active"]}}}`, 200, true)
	f("support", `filters={"status":{"conditions":{"$is":["ACTIVE"]}},"code":{"conditions":{"$starts_with":["S"]}}}`, 403, false)
	f("support", "filters[source_id][conditions][$contains]=17", 403, false)
	if got, response, _ := n.asStaff("support", http.MethodGet, "/v1/orders?filters[source_id][conditions][$contains]=17", ""); got != 200 {
		t.Errorf("a part of an order's number: %d %s", got, response)
	}
}

// Without it a customer's address is found character by character, or reports cannot ask for paid orders.
func TestFiltersDoNotLeakRedactedData(t *testing.T) {
	f := func(h redaction, name, value string, want bool) {
		t.Helper()
		if got := h.allowsParam(name, value); got != want {
			t.Errorf("%+v: %s=%s: %v", h, name, value, got)
		}
	}
	all, customers, codes := redaction{codes: true, customers: true}, redaction{customers: true}, redaction{codes: true}
	for _, h := range []redaction{all, customers, codes} {
		f(h, "limit", "10", true)
		f(h, "filters[status][conditions][$is]", "PAID", true)
		f(h, "filters[order_amount][conditions][$more_than]", "1", true)
		f(h, "filters[metadata.deliver_to][conditions][$contains]", "S", false)
	}
	f(all, "filters[voucher][conditions][$contains]", "S", false) // the whole object has its code
	f(codes, "[filters][code][conditions][$starts_with]", "S", false)
	f(codes, "[filters][status][conditions][$is]", "PAID", true)
	f(codes, "updated_at[after]", "2026-01-01", true)
	f(customers, "filters[][customer.email][conditions][$starts_with]", "a", false)
	f(codes, "filters[voucher_code][conditions][$starts_with]", "S", false)
	f(customers, "filters[voucher_code][conditions][$starts_with]", "S", true)
	f(customers, "filters[customer.email][conditions][$starts_with]", "a", false)
	f(customers, "order", "customer.email", false)
	f(customers, "order", "-created_at", true)
}

// Without it support cannot read out the code that a customer has just got, or gives away money and
// the codes of others.
func TestSupportAssignsCodes(t *testing.T) {
	n := start(t, Limits{})
	f := func(role, body string, status int) string {
		t.Helper()
		got, response, _ := n.asStaff(role, http.MethodPost, "/v1/publications", body)
		if got != status {
			t.Errorf("%s as %s: %d %s", body, role, got, response)
		}
		return response
	}
	n.setUp(post, "/v1/customers", `{"source_id":"ann"}`)
	n.setUp(post, "/v1/vouchers/SPRING-7KQ2", tenPercentCode)

	const own = `{"customer":{"source_id":"ann"},"campaign":{"name":"spring"}}`
	if response := f("support", own, 200); strings.Contains(response, "…") {
		t.Errorf("the code is hidden from who reads it out: %s", response)
	}
	f("support", `{"customer":{"source_id":"ann"},"voucher":{"code":"SPRING-7KQ2"}}`, 403)
	f("admin", `{"customer":{"source_id":"ann"},"voucher":{"code":"SPRING-7KQ2"}}`, 200)
	f("marketer", own, 403)
}
