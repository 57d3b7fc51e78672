package httpapi

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/sys/certfiles"
	"github.com/scrip-engine/scrip/internal/sys/certfiles/certtest"
	"github.com/scrip-engine/scrip/wire"
)

// startTLS serves TLS beside the plain address, and returns its address and who signed for it.
func startTLS(t *testing.T, limits Limits) (n *testServer, addr string, trust *x509.CertPool) {
	t.Helper()
	n = start(t, limits)
	addr, trust = n.serveTLS()
	return n, addr, trust
}

func (n *testServer) serveTLS() (addr string, trust *x509.CertPool) {
	t := n.t
	t.Helper()
	ca := certtest.NewCA(t)
	certFile, keyFile := ca.Files(t, t.TempDir(), "codes.example")
	certificate, err := certfiles.Open(certFile, keyFile, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	served := make(chan error, 1)
	go func() { served <- n.server.ServeTLS(ln, certificate) }()
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), waitMax)
		defer cancel()
		if err := errors.Join(n.server.Shutdown(ctx), <-served); err != nil {
			t.Errorf("serve TLS: %v", err)
		}
	})
	return ln.Addr().String(), ca.Pool
}

func dialTLS(t *testing.T, addr string, trust *x509.CertPool) *tls.Conn {
	t.Helper()
	conn, err := tls.Dial("tcp", addr, &tls.Config{RootCAs: trust, ServerName: "codes.example"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	if err := conn.SetDeadline(time.Now().Add(waitMax)); err != nil {
		t.Fatal(err)
	}
	return conn
}

// Without this secrets travel in the clear, or clients that use TLS are served in another way.
func TestTLS(t *testing.T) {
	n, addr, trust := startTLS(t, Limits{})
	conn := dialTLS(t, addr, trust)
	in := readerOf(conn)
	for i := range 3 { // on one connection
		if _, err := io.WriteString(conn, numbered(i, "POST /v1/redemptions", redeemBody)); err != nil {
			t.Fatal(err)
		}
		n.wantNumbers(in, i, i+1)
	}
	secure := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: trust}, ForceAttemptHTTP2: true}, Timeout: waitMax}
	defer secure.CloseIdleConnections()
	res, err := secure.Post("https://"+addr+"/v1/redemptions", "application/json", strings.NewReader(redeemBody))
	if err != nil {
		t.Fatal(err)
	}
	if err := res.Body.Close(); err != nil || res.StatusCode != 401 || res.ProtoMajor != 1 {
		t.Errorf("without a key: %s %s, %v", res.Proto, res.Status, err)
	}
}

// Without this half a download looks whole, since TLS says an end of its own.
func TestBrokenDownloadOverTLS(t *testing.T) {
	n, addr, trust := startTLS(t, Limits{})
	for _, fails := range []bool{false, true} {
		n.engine.onExport = func(_ context.Context, w io.Writer) error {
			if _, err := io.WriteString(w, strings.Repeat("CODE\n", 100_000)); err != nil || !fails {
				return err
			}
			return reject(wire.KeyUnavailable, "")
		}
		conn := dialTLS(t, addr, trust)
		if _, err := io.WriteString(conn, "GET /v1/campaigns/spring/codes.csv HTTP/1.0\r\n"+authHeaders+"\r\n"); err != nil {
			t.Fatal(err)
		}
		if all, err := io.ReadAll(conn); (err != nil) != fails {
			t.Errorf("fails %t: %d bytes, %v", fails, len(all), err)
		}
		n.streamsEnd() // before the hook changes
	}
}

// Without this who forgets the s of https sees noise, and who says nothing keeps a connection.
func TestPlaintextOnTLSPort(t *testing.T) {
	n, addr, _ := startTLS(t, Limits{ReadTimeout: 50 * time.Millisecond})
	for sent, want := range map[string]string{"GET / HTTP/1.1\r\nHost: codes.example\r\n\r\n": "https://", "": ""} {
		conn, err := net.Dial("tcp", addr)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.WriteString(conn, sent); err != nil {
			t.Fatal(err)
		}
		got, err := io.ReadAll(conn)
		if !strings.Contains(string(got), want) || sent == "" && len(got) > 0 {
			t.Errorf("%q gets %q, %v", sent, got, err)
		}
		if err := conn.Close(); err != nil {
			t.Error(err)
		}
	}
	n.alive()
}
