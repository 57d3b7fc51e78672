package httpapi

import (
	"context"
	"io"
	"net/http"
	"testing"
)

// Without this a load balancer takes the busiest node out, then the next, or learns what is wrong with one; or
// it sends requests to a node that stops.
func TestAPIReadinessProbe(t *testing.T) {
	for _, full := range []Limits{{Requests: 1}, {Requests: 1, ConnectionsPerIP: 1}} {
		n := start(t, full)
		f := func(what, method string, status int, body string) {
			t.Helper()
			conn := n.send(method + " /readyz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
			res, err := http.ReadResponse(readerOf(conn), &http.Request{Method: method})
			if err != nil {
				t.Fatalf("%s: %v", what, err)
			}
			if got, err := io.ReadAll(res.Body); err != nil || res.StatusCode != status || string(got) != body {
				t.Errorf("%s: %d %q, %v", what, res.StatusCode, got, err)
			}
		}
		_, leave := n.busy()
		if a := n.readAnswer(readerOf(n.send(rawRead))); a.status == http.StatusOK {
			t.Errorf("there is room: the test has lost its subject")
		}
		f("the server is full", "GET", http.StatusOK, "ok\n")
		f("the server is full", "HEAD", http.StatusOK, "")
		n.engine.unready = true
		f("it is not ready", "GET", http.StatusServiceUnavailable, "not ready\n")
		n.engine.unready = false
		leave()
		if err := n.server.Drain(context.Background()); err != nil {
			t.Fatal(err)
		}
		f("it stops", "GET", http.StatusServiceUnavailable, "not ready\n")
	}
}
