package httpapi

import (
	"context"
	"io"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/sys/cpugate"
	"github.com/scrip-engine/scrip/wire"
)

const reserveBody = `{"redeemables":[{"object":"voucher","id":"X"}],"session":{"type":"LOCK"}}`

// closedGate returns a gate that admits nothing until open is called.
func closedGate(wait time.Duration) (gate *cpugate.Gate, open func()) {
	var limit atomic.Int32
	gate = cpugate.New(cpugate.Config{Limit: func() int { return int(limit.Load()) }, WaitMax: wait})

	return gate, func() { limit.Store(1) }
}

func TestCheckoutsPassQueuedBrowsing(t *testing.T) {
	for _, transport := range []string{"fast path", "fallback", "TLS"} {
		t.Run(transport, func(t *testing.T) {
			n, serve := startLater(t, Limits{Requests: 2})
			gate, open := closedGate(waitMax)
			defer open()
			n.server.scheduler.browse = gate
			serve()

			dial, query := n.dial, ""
			switch transport {
			case "fallback":
				query = "?unused"
			case "TLS":
				addr, trust := n.serveTLS()
				dial = func() net.Conn { return dialTLS(t, addr, trust) }
			}
			send := func(conn net.Conn, id int, line, body string) net.Conn {
				if _, err := io.WriteString(conn, numbered(id, line+query, body)); err != nil {
					t.Fatal(err)
				}
				return conn
			}

			pricing := send(dial(), 0, "POST /v1/validations", redeemBody)
			qualifying := send(dial(), 1, "POST /v1/qualifications", "{}")
			await.Until(t, "both requests queue", func() bool { return gate.Waiting() == 2 })

			conn := dial()
			in := readerOf(conn)
			for i, r := range []struct {
				line, body string
				status     int
			}{
				{"POST /v1/validations", redeemBody, 429},
				{"GET /v1/orders", "", 429},
				{"POST /v1/validations", reserveBody, 200},
				{"POST /v1/vouchers/X/validate", `{"session":{"type":"LOCK"}}`, 200},
				{"POST /v1/redemptions", redeemBody, 200},
				{"PUT /v1/orders/o1", `{"status":"PAID"}`, 200},
			} {
				send(conn, i, r.line, r.body)
				if a := n.readAnswer(in); a.status != r.status {
					t.Errorf("%s %s: status = %d, want %d: %s", r.line, r.body, a.status, r.status, a.body)
				}
			}

			open()
			n.wantNumbers(readerOf(pricing), 0, 1)
			n.wantNumbers(readerOf(qualifying), 1, 2)
			if s := n.server.scheduler; s.gated.Load() != 0 || s.checkouts.Load() != 0 {
				t.Errorf("%d gated requests and %d checkouts remain, want none", s.gated.Load(), s.checkouts.Load())
			}
		})
	}
}

// The handlers of these routes schedule their requests themselves.
func TestValidationsWithoutASessionTimeOutInTheQueue(t *testing.T) {
	n, serve := startLater(t, Limits{})
	n.server.scheduler.browse, _ = closedGate(0)
	serve()
	n.allowPages()
	n.engine.took()

	for _, r := range allRoutes() {
		if r.priority != priorityBySession {
			continue
		}

		path, body := strings.Replace(r.path, "{code}", "X", 1), redeemBody
		if path != r.path {
			body = "{}"
		}
		if r.method == get {
			path, body = path+"?code=X", ""
		}

		a := n.as("user", r.method, path, body, "X-Client-Application-Id", n.publicKey["app_id"], "X-Client-Token", n.publicKey["app_token"], "Origin", goodOrigin)
		n.wantError(a, 429, wire.KeyTooManyRequests)
	}

	if calls := n.engine.took(); calls != "" {
		t.Errorf("rejected requests reached the engine: %s", calls)
	}
}

func TestReportsDoNotBlockCartPricing(t *testing.T) {
	n, serve := startLater(t, Limits{})
	gate, open := closedGate(waitMax)
	n.server.scheduler.reports = gate
	serve()

	report := n.send(numbered(0, "GET /v1/orders", ""))
	await.Until(t, "the list queues", func() bool { return gate.Waiting() == 1 })
	if a := n.as("user", post, "/v1/validations", redeemBody); a.status != 200 {
		t.Errorf("status = %d, want 200", a.status)
	}

	open()
	n.wantNumbers(readerOf(report), 0, 1)
}

func TestCheckoutsReserveCores(t *testing.T) {
	for _, c := range []struct{ cores, checkouts, want int }{{1, 9, 1}, {2, 0, 2}, {2, 9, 1}, {8, 1, 7}, {8, 99, 4}} {
		s := scheduler{cores: c.cores}
		s.checkouts.Store(int64(c.checkouts))
		if got := s.gateLimit(); got != c.want {
			t.Errorf("%d cores, %d checkouts: limit = %d, want %d", c.cores, c.checkouts, got, c.want)
		}
	}

	n := start(t, Limits{})
	var counted atomic.Int64
	n.engine.onRedeem = func(context.Context, *wire.RedeemRequest, *wire.RedeemResponse) error {
		counted.Store(n.server.scheduler.checkouts.Load())
		return nil
	}

	n.as("user", post, "/v1/redemptions", redeemBody)
	if counted.Load() != 1 {
		t.Errorf("checkouts during a redemption = %d, want 1", counted.Load())
	}
}

func TestPaymentsAreRejectedLast(t *testing.T) {
	const limit = 4

	n := start(t, Limits{Requests: limit})

	requests := []struct {
		line, body string
		isPayment  bool
	}{
		{"POST /v1/validations", redeemBody, false},
		{"POST /v1/validations", reserveBody, false},
		{"POST /v1/redemptions", redeemBody, false},
		{"POST /v1/redemptions", reserveBody, true},
		{"POST /v1/redemptions", `{"quote_token":"qt1_x"}`, true},
		{"POST /v1/redemptions", `{"order":{"source_id":"o","status":"PAID","amount":100}}`, true},
		{"PUT /v1/orders/o", `{"status":"PAID"}`, true},
	}

	for _, others := range []int64{limit - 1, limit, paymentFactor*limit - 1, paymentFactor * limit} {
		for i, r := range requests {
			await.Until(t, "the last request has ended", func() bool { return n.server.serving.CompareAndSwap(0, others) })

			conn := n.dial()
			if _, err := io.WriteString(conn, numbered(i, r.line, r.body)); err != nil {
				t.Fatal(err)
			}

			fits := others < limit || r.isPayment && others < paymentFactor*limit
			if a := n.readAnswer(readerOf(conn)); (a.status != 429) != fits {
				t.Errorf("%s %s beside %d others: status = %d, want admitted: %t", r.line, r.body, others, a.status, fits)
			}

			n.server.serving.Add(-others)
		}
	}
}
