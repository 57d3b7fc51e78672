package httpapi

import (
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"regexp"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// startPlain serves with fasthttp alone. Its answers are what the fast path must answer too.
func startPlain(t *testing.T, e *engine.Engine) *testServer {
	t.Helper()
	n, serve := startFake(t, Limits{}, e)
	serve()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	n.addr = ln.Addr().String()
	served := make(chan error, 1)
	go func() { served <- n.server.http.Serve(ln) }()
	t.Cleanup(func() {
		if err := errors.Join(n.server.http.Shutdown(), <-served); err != nil {
			t.Error(err)
		}
	})
	return n
}

var differsEachTime = regexp.MustCompile(`Date: .*|req_[0-9a-z]{13}`)

// all sends raw, closes the sending side, and returns the answers and the engine's calls,
// without what differs each time.
func (n *testServer) all(raw string) string {
	n.t.Helper()
	conn := n.send(raw)
	defer func() { _ = conn.Close() }()
	if err := conn.(*net.TCPConn).CloseWrite(); err != nil {
		n.t.Fatal(err)
	}
	got, err := io.ReadAll(conn)
	if err != nil {
		n.t.Fatalf("%q: %v", raw, err)
	}
	return differsEachTime.ReplaceAllString(string(got), "") + "\n" + n.engine.took()
}

// spoil puts pieces into requests that move the borders between them, or seem to.
func spoil(rng *rand.Rand, raw string) string {
	odd := strings.Split("\r\n|\n|\r| |\t|:|\x00|0|-|?|chunked|HTTP/1.0|GET |0\r\n\r\n|Content-Length: 5\r\n|Transfer-Encoding: chunked\r\n|"+
		"Transfer-Encoding: identity\r\n|Connection: close\r\n|Connection: upgrade\r\n|Expect: 100-continue\r\n|Host: y\r\n|"+
		"a@|Content-Type: text/plain\r\n|\r\n \r\n", "|")
	for range 1 + rng.IntN(3) {
		from := rng.IntN(len(raw))
		if line := strings.Index(raw[from:], "\r\n"); line >= 0 && rng.IntN(2) == 0 {
			from += line + len("\r\n")
		}
		to := min(len(raw), from+rng.IntN(3))
		raw = raw[:from] + odd[rng.IntN(len(odd))] + raw[to:]
	}
	return raw
}

// Without this a proxy sees other requests than the server does, because the fast path and
// fasthttp do not agree where a request ends or whether it is one.
func TestFastPathParsesLikeFasthttp(t *testing.T) {
	rng := suite.Rand(t)
	e := openFixture(t)
	fast, serve := startFake(t, Limits{}, e)
	serve()
	plain := startPlain(t, e)
	for range 500 {
		raw := spoil(rng, mixed(rng.IntN(5))+mixed(rng.IntN(5))+mixed(rng.IntN(5)))
		if got, want := fast.all(raw), plain.all(raw); got != want {
			t.Fatalf("%q\nfast path: %s\nfasthttp: %s", raw, got, want)
		}
	}
}
