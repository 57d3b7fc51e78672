package deadconn

import (
	"context"
	"io"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"
)

// WantHangUp checks that a transport closes a silent HTTP/2 connection within a limit. The connection and
// the clock are simulated.
func WantHangUp(t *testing.T, transport *http.Transport, limit time.Duration) {
	t.Helper()

	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		drained := make(chan error, 1)

		go func() {
			_, err := io.Copy(io.Discard, far)
			drained <- err
		}()

		transport := transport.Clone()
		transport.DialContext = func(context.Context, string, string) (net.Conn, error) { return near, nil }
		transport.Proxy, transport.Protocols = nil, new(http.Protocols)
		transport.Protocols.SetUnencryptedHTTP2(true)

		began := time.Now()
		client := http.Client{Transport: transport, Timeout: time.Hour}

		if response, err := client.Get("http://silent.invalid/"); err == nil {
			t.Fatalf("got a response: %v", response.Body.Close())
		}

		if waited := time.Since(began); waited > limit {
			t.Errorf("the connection lasted %s, want at most %s", waited, limit)
		}

		transport.CloseIdleConnections()

		if err := near.Close(); err != nil {
			t.Error(err)
		}
		if err := <-drained; err != nil {
			t.Error(err)
		}
	})
}
