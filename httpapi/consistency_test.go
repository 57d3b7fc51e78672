package httpapi

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"
)

// Without it: a client would get old answers without having asked for any, or not learn how old.
func TestStaleReadsAreOptIn(t *testing.T) {
	n := start(t, Limits{})
	call := func(query string, age time.Duration, status int, header string, stale bool) {
		t.Helper()
		n.engine.mu.Lock()
		n.engine.age, n.engine.last.Stale = age, false
		n.engine.mu.Unlock()
		a := n.as("viewer", http.MethodGet, "/v1/vouchers/CODE"+query, "")
		n.engine.mu.Lock()
		defer n.engine.mu.Unlock()
		if a.status != status || a.header.Get(headerDataAge) != header || n.engine.last.Stale != stale {
			t.Errorf("%q: %d, age %q, stale %v: %s", query, a.status, a.header.Get(headerDataAge), n.engine.last.Stale, a.body)
		}
	}
	call("", time.Second, http.StatusOK, "", false)
	call("?consistency=strong", time.Second, http.StatusOK, "", false)
	call("?consistency=stale", 1500*time.Millisecond, http.StatusOK, "1500", true)
	call("?consistency=stale", -1, http.StatusServiceUnavailable, "", false)
	if a := n.as("viewer", http.MethodGet, "/v1/vouchers?consistency=weak", ""); a.status != http.StatusBadRequest || !strings.Contains(a.body, "valid values: strong, stale") {
		t.Errorf("%d %s", a.status, a.body)
	}
}

func (f *fake) setAge(age time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()

	f.age = age
}

// wantAge checks a successful response and its engine call. An empty age means a consistent result.
func (n *testServer) wantAge(name string, a answer, age string) {
	n.t.Helper()

	n.engine.mu.Lock()
	defer n.engine.mu.Unlock()

	if a.status != http.StatusOK {
		n.t.Errorf("%s: status = %d, want 200: %s", name, a.status, a.body)
	}
	if got := a.header.Get(headerDataAge); got != age {
		n.t.Errorf("%s: age = %q, want %q", name, got, age)
	}
	if got, want := n.engine.last.Stale, age != ""; got != want {
		n.t.Errorf("%s: Call.Stale = %v, want %v", name, got, want)
	}
}

// withKey sends a request with the kind of key that its path requires.
func (n *testServer) withKey(method, path, body string) answer {
	n.t.Helper()

	if strings.HasPrefix(path, clientPath) {
		return n.page(method, path, body)
	}

	return n.as("user", method, path, body)
}

func TestStaleValidations(t *testing.T) {
	for _, r := range []struct{ method, prefix, body string }{
		{post, "/v1/validations?", redeemBody},
		{post, "/v1/validations?dry=true&", redeemBody},
		{post, "/v1/vouchers/X/validate?", "{}"},
		{post, "/v1/promotions/validation?", "{}"},
		{post, "/v1/prices?", pricesBody},
		{post, "/v1/promotions/tiers/promo_1/validation?", "{}"},
		{post, "/client/v1/validations?", redeemBody},
		{get, "/client/v1/validate?code=X&", ""},
		{get, "/client/v1/promotions/validation?", ""},
	} {
		t.Run(r.prefix, func(t *testing.T) {
			n := start(t, Limits{})
			n.allowPages()
			n.setUp(post, "/v1/campaigns", `{"name":"Sale","campaign_type":"PROMOTION"}`)
			tier := n.setUp(post, "/v1/promotions/Sale/tiers", `{"name":"t","action":{"discount":{"type":"AMOUNT","amount_off":5}}}`)
			r.prefix = strings.Replace(r.prefix, "promo_1", tier["id"], 1)

			for _, c := range []struct {
				name, query string
				age         time.Duration
				want        string
			}{
				{"lagging", "consistency=stale", 1500 * time.Millisecond, "1500"},
				{"default", "", time.Second, ""},
				{"current", "consistency=stale", 0, "0"},
				{"strong", "consistency=strong", time.Second, ""},
				{"unknown value", "consistency=weak", time.Second, ""},
				{"unknown age", "consistency=stale", -1, ""},
			} {
				n.engine.setAge(c.age)
				path := strings.TrimRight(r.prefix+c.query, "?&")

				n.wantAge(c.name, n.withKey(r.method, path, r.body), c.want)
			}
		})
	}
}

func TestReservationsAndRedemptionsAreNeverStale(t *testing.T) {
	const session = `{"session":{"type":"LOCK"}}`

	n := start(t, Limits{})
	n.allowPages()
	n.engine.setAge(time.Second)

	for _, r := range []struct{ method, prefix, body string }{
		{post, "/v1/validations?", reserveBody},
		{post, "/v1/validations?dry=true&", reserveBody},
		{post, "/v1/vouchers/X/validate?", session},
		{post, "/v1/promotions/validation?", session},
		{post, "/client/v1/validations?", `{"session":{"type":"LOCK"},` + saleBody[1:]},
		{get, "/client/v1/validate?code=X&session_type=LOCK&amount=1000&customer[source_id]=ann&", ""},
		{get, "/client/v1/promotions/validation?session_type=LOCK&", ""},
		{post, "/v1/redemptions?", redeemBody},
		{post, "/v1/redemptions?dry=true&", redeemBody},
		{post, "/v1/vouchers/X/redemption?", "{}"},
		{post, "/client/v1/redemptions?", saleBody},
	} {
		n.wantAge(r.prefix, n.withKey(r.method, r.prefix+"consistency=stale", r.body), "")
	}
}

// The event loop reschedules every validation, which replaces its request and response headers.
func TestStaleValidationsSurviveRescheduling(t *testing.T) {
	for _, r := range []struct{ line, body string }{
		{"POST /v1/validations", redeemBody},
		{"POST /v1/promotions/validation", "{}"},
		{"POST /v1/prices", pricesBody},
	} {
		t.Run(r.line, func(t *testing.T) {
			n, conns := startInLoop(t, Limits{}, 1)
			n.engine.setAge(time.Second)
			in := readerOf(conns[0])

			for _, c := range []struct{ query, want string }{{"?consistency=stale", "1000"}, {"", ""}} {
				if _, err := io.WriteString(conns[0], numbered(0, r.line+c.query, r.body)); err != nil {
					t.Fatal(err)
				}

				n.wantAge(r.line+c.query, n.readAnswer(in), c.want)
			}
		})
	}
}

func TestBrowsersCanReadDataAge(t *testing.T) {
	n := start(t, Limits{})
	n.allowPages()

	a := n.page(post, "/client/v1/validations?consistency=stale", redeemBody)
	if exposed := a.header.Get("Access-Control-Expose-Headers"); !strings.Contains(exposed, headerDataAge) {
		t.Errorf("exposed headers = %q, want %s among them", exposed, headerDataAge)
	}
}

func TestStaleValidationsPassAFullServer(t *testing.T) {
	const limit = 2

	n := start(t, Limits{Requests: limit})

	// Writes that wait for a quorum.
	n.server.serving.Add(limit)
	defer n.server.serving.Add(-limit)

	want := func(status int, path, body string) {
		t.Helper()

		if a := n.as("admin", http.MethodPost, path, body); a.status != status {
			t.Errorf("%s %s: status = %d, want %d", path, body, a.status, status)
		}
	}

	for range limit + 1 {
		want(http.StatusOK, "/v1/validations?consistency=stale", redeemBody)
		want(http.StatusTooManyRequests, "/v1/validations", redeemBody)
		want(http.StatusTooManyRequests, "/v1/validations?consistency=stale", reserveBody)
		want(http.StatusTooManyRequests, "/v1/redemptions?consistency=stale", redeemBody)
	}

	if a := n.as("viewer", http.MethodGet, "/v1/vouchers/CODE?consistency=stale", ""); a.status != http.StatusOK {
		t.Errorf("status of a stale read = %d, want 200", a.status)
	}

	n.server.scheduler.stale.Add(limit)
	want(http.StatusTooManyRequests, "/v1/validations?consistency=stale", redeemBody)
}
