package httpapi

import (
	"io"
	"math"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/dev/await"
)

func TestFastRoutesMatchTheRouter(t *testing.T) {
	n := start(t, Limits{})
	call := func(path string) (status int, calls string) {
		a := n.readAnswer(readerOf(n.send(numbered(0, "PUT "+path, `{"status":"PAID"}`))))
		return a.status, n.engine.took()
	}

	for _, id := range []string{"o1", "a%2Fb", "a+b", "a:b", "%zz", "..", "import", "ä", "o1/", "o1/changes", "", "o1#x", strings.Repeat("x", 5000)} {
		status, calls := call("/v1/orders/" + id)
		wantStatus, wantCalls := call("/v1/orders/" + id + "?")
		if status != wantStatus || calls != wantCalls {
			t.Errorf("%.20q: %d %q, want %d %q", id, status, calls, wantStatus, wantCalls)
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
		{"POST /v1/prices", "{}"},
		{"POST /v1/prices?consistency=stale", "{}"},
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

var _ asyncReserver = (*engine.Engine)(nil)
