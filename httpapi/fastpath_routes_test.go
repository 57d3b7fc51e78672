package httpapi

import (
	"io"
	"math"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
)

func TestFastRoutesMatchTheRouter(t *testing.T) {
	n := start(t, Limits{})
	for _, id := range []string{"a/b", "a+b", "a:b", "..", "import", "ä"} {
		n.setUp(post, "/v1/orders", `{"source_id":"`+id+`","amount":1000}`)
	}

	call := func(path string) (status int, order string) {
		a := n.readAnswer(readerOf(n.send(numbered(0, "PUT "+path, `{"status":"PAID"}`))))
		fields := a.fields(t)

		return a.status, fields["source_id"] + fields["resource_id"]
	}

	for _, id := range []string{"o1", "a%2Fb", "a+b", "a:b", "%zz", "..", "import", "ä", "o1/", "o1/changes", "", "o1#x", strings.Repeat("x", 5000)} {
		status, order := call("/v1/orders/" + id)
		wantStatus, wantOrder := call("/v1/orders/" + id + "?")
		if status != wantStatus || order != wantOrder {
			t.Errorf("%.20q: %d %q, want %d %q", id, status, order, wantStatus, wantOrder)
		}
	}
}

func TestCheckoutStaysInTheEventLoop(t *testing.T) {
	n, conns := startInLoop(t, Limits{}, 1)
	conn, in := conns[0], readerOf(conns[0])
	hasLoop := len(n.server.loops.all) > 0
	n.server.loops.joinAfter = math.MaxInt // a connection that leaves cannot return

	for i, r := range []struct{ line, body string }{
		{"POST /v1/qualifications", "{}"},
		{"POST /v1/prices", pricesBody},
		{"POST /v1/prices?consistency=stale", pricesBody},
		{"POST /v1/validations", redeemBody},
		{"POST /v1/validations?consistency=stale", redeemBody},
		{"POST /v1/promotions/validation?consistency=stale", "{}"},
		{"POST /v1/validations", reserveBody},
		{"POST /v1/redemptions", redeemBody},
		{"PUT /v1/orders/o1", `{"status":"PAID"}`},
	} {
		request := numbered(i, r.line, r.body+strings.Repeat(" ", 10<<10))

		for _, packet := range []string{request[:4096], request[4096:]} {
			reads := n.server.loops.reads.Load()
			if _, err := io.WriteString(conn, packet); err != nil {
				t.Fatal(err)
			}

			await.Until(t, "the loop has read "+r.line, func() bool {
				return !hasLoop || n.server.loops.reads.Load() > reads && n.idleInLoop() == 1
			})
		}

		n.wantNumbers(in, i, i+1)
	}
}
