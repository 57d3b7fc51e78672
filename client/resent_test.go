package client

import (
	"net"
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it: a server that ends right after it has made a change looks as if it had never heard of
// it. net/http sends the request again by itself, nobody listens any more, and the client would
// call "not done" what was done (P5).
func TestResentRequestStaysUnknown(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var requests atomic.Int32
	s := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if requests.Add(1) == 1 {
			_, _ = w.Write([]byte("{}"))
			return // the connection stays open for the next request
		}
		_ = ln.Close() // the change is made, and the process ends
		panic(http.ErrAbortHandler)
	})}
	served := make(chan error, 1)
	go func() { served <- s.Serve(ln) }()
	c, err := New(Config{URL: "http://" + ln.Addr().String(), Retry: Retry{Attempts: 1}})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.DisableVoucher(t.Context(), "CODE"); err != nil {
		t.Fatal(err)
	}
	_, err = c.DisableVoucher(t.Context(), "CODE")
	if !IsUnknown(err) || requests.Load() != 2 {
		t.Errorf("%d requests, then %v, want %s", requests.Load(), err, wire.KeyOutcomeUnknown)
	}
	_, err = c.DisableVoucher(t.Context(), "CODE")
	if !IsUnavailable(err) {
		t.Errorf("nobody listened: %v, want %s", err, wire.KeyUnavailable)
	}
	c.Close()
	_ = s.Close() // its listener is closed
	<-served
}
