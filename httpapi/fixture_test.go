package httpapi

import (
	"encoding/json"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/dev/datadir"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

const (
	redeemBody = `{"redeemables":[{"object":"voucher","id":"SPRING"}]}`
	saleBody   = `{"redeemables":[{"object":"voucher","id":"SPRING"}],"customer":{"source_id":"ann"},"order":{"amount":1000}}`
	pricesBody = `{"order":{"items":[{"source_id":"cap","price":100}]}}`

	goodPassword = "seven lamps in the harbour"
	goodOrigin   = "https://shop.example"
)

// openEngine opens an engine in memory, whose first key has the app ID "first".
func openEngine(t testing.TB, configure ...func(*engine.Config)) *engine.Engine {
	t.Helper()

	cfg := engine.Config{
		Dir:              "data",
		FS:               datadir.InMemory(t),
		HeartbeatTimeout: 50 * time.Millisecond,
		Logger:           slog.New(slog.DiscardHandler),
		Clock:            newNoonClock(),
		AppID:            "first",
		AppToken:         goodToken,
		Exit:             func(code int, reason string) { t.Errorf("the engine wanted to exit %d: %s", code, reason) },
	}
	for _, change := range configure {
		change(&cfg)
	}

	e, err := engine.Open(cfg)
	check(t, err)
	suite.Cleanup(t, func() {
		if err := e.Close(); err != nil {
			t.Error(err)
		}
	})

	return e
}

// openFixture is openEngine with the objects that the transport's tests request.
func openFixture(t testing.TB) *engine.Engine {
	t.Helper()

	e := openEngine(t, func(c *engine.Config) {
		c.TimeZone = "Europe/Berlin"
		c.ShowMails = true
	})
	ctx, call := t.Context(), e.Default()

	for _, code := range []string{"ALIVE", "A", "X", "CODE", "SPRING"} {
		_, err := e.CreateVoucher(ctx, call, code, parse[wire.VoucherCreate](t, tenPercentCode))
		check(t, err)
	}

	_, err := e.Services().Campaigns.CreateCampaign(ctx, call, parse[wire.CampaignCreate](t, `{"name":"spring","type":"AUTO_UPDATE",`+tenPercent+`}`))
	check(t, err)

	_, err = e.Services().Orders.PutOrder(ctx, call, parse[wire.OrderPut](t, `{"source_id":"o1","amount":1000}`))
	check(t, err)

	return e
}

const tenPercentCode = `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`

func check(t testing.TB, err error) {
	t.Helper()

	if err != nil {
		t.Fatal(err)
	}
}

func parse[T any](t testing.TB, text string) *T {
	t.Helper()

	value := new(T)
	if err := json.Unmarshal([]byte(text), value); err != nil {
		t.Fatalf("%s: %v", text, err)
	}

	return value
}

// setUp sends a request that must succeed as an admin, and returns the strings at the top level of
// its response.
func (n *testServer) setUp(method, path, body string, headers ...string) map[string]string {
	n.t.Helper()

	a := n.as("first", method, path, body, headers...)
	if a.status >= 300 {
		n.t.Fatalf("%s %s: status = %d, want a success: %s", method, path, a.status, a.body)
	}

	return a.fields(n.t)
}

// createCode creates a code without using a path.
func (n *testServer) createCode(code string) {
	n.t.Helper()

	e := n.server.engine
	_, err := e.Vouchers.CreateVoucher(n.t.Context(), e.Campaigns.Default(), code, parse[wire.VoucherCreate](n.t, tenPercentCode))
	check(n.t, err)
}

// redeemForReal redeems in the engine, since the route would reach the fake.
func (n *testServer) redeemForReal(request string) (id string) {
	n.t.Helper()

	var out wire.RedeemResponse
	call := engine.Call{Caller: n.engine.admin}
	check(n.t, n.server.engine.Redemption.Redeem(n.t.Context(), call, parse[wire.RedeemRequest](n.t, request), &out))

	return out.Redemptions[0].ID
}

// fields returns the strings at the top level of a JSON response.
func (a answer) fields(t testing.TB) map[string]string {
	t.Helper()

	fields := map[string]string{}
	if a.body == "" {
		return fields
	}

	for name, value := range *parse[map[string]any](t, a.body) {
		if text, ok := value.(string); ok {
			fields[name] = text
		}
	}

	return fields
}

// wantResponse checks a response's status, and that its body has each part.
func (n *testServer) wantResponse(a answer, status int, parts ...string) answer {
	n.t.Helper()

	if a.status != status {
		n.t.Errorf("status = %d, want %d: %s", a.status, status, a.body)
	}
	for _, part := range parts {
		if !strings.Contains(a.body, part) {
			n.t.Errorf("the response lacks %s: %s", part, a.body)
		}
	}

	return a
}

// stopAtBarrier keeps the handlers behind the barrier from running, so that a walk of all routes
// changes nothing.
func (n *testServer) stopAtBarrier() { n.engine.barrierErr = reject(wire.KeyUnavailable, "No quorum") }

// allRoutes returns the route table, whose handlers must not be called.
func allRoutes() []route { return routes(new(engine.Services)) }

// samplePath returns a path of the route, which names no object.
func (n *testServer) samplePath(r *route) string {
	project, err := n.server.engine.Access.Project(n.t.Context(), n.server.engine.Campaigns.Default())
	check(n.t, err)

	return pathParameter.ReplaceAllString(strings.Replace(r.path, "{projectId}", project.ID, 1), "none")
}
