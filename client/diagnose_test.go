package client

import (
	"crypto/tls"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a server that was never reached is said to have done something, perhaps, and asked
// again and again; or nobody is told what to write in place of the address.
func TestServersThatAreNotUnderstood(t *testing.T) {
	response := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = io.WriteString(w, "{}") })
	plain, secured := httptest.NewServer(response), httptest.NewUnstartedServer(response)
	secured.Config.ErrorLog = log.New(io.Discard, "", 0)
	secured.StartTLS()
	t.Cleanup(plain.Close)
	t.Cleanup(secured.Close)
	f := func(address, says string, unavailable bool) {
		t.Helper()
		c, err := New(Config{URL: address, AppID: "app", AppToken: "token"})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		err = redeem(t.Context(), c)
		var e *Error
		if !errors.As(err, &e) || IsUnknown(err) || IsUnavailable(err) != unavailable || e.Attempts != 1 || !strings.Contains(err.Error(), says) {
			t.Errorf("%s: %v", address, err)
		}
	}
	f(strings.Replace(plain.URL, "http:", "https:", 1), "the server uses HTTP: replace https:// with http://", true)
	f(secured.URL, "SSL_CERT_FILE", true)
	f(strings.Replace(secured.URL, "https:", "http:", 1), "the server uses HTTPS: replace http:// with https://", false)
	if _, err := New(Config{URL: "127.0.0.1:8080"}); err == nil || !strings.Contains(err.Error(), "is not of the form http://host:port") {
		t.Error(err)
	}

	// One node of several may have a certificate that another one has not.
	s := &script{steps: []step{func(*http.Request) (*http.Response, error) {
		return nil, &tls.CertificateVerificationError{Err: errors.New("expired")}
	}, redeemed()}}
	c, err := New(Config{URL: "https://a,https://b", AppID: "app", AppToken: "token", HTTP: &http.Client{Transport: s}})
	if err == nil {
		err = redeem(t.Context(), c)
	}
	if err != nil {
		t.Error(err)
	}
}

// Without this an import that a proxy refuses for its size looks like one to a wrong address.
func TestProxiesThatRejectASize(t *testing.T) {
	s := &script{steps: []step{answering(413, "<html>413 Request Entity Too Large")}}
	if err := redeem(t.Context(), s.client(t, Retry{})); !Is(err, wire.KeyPayloadTooLarge) || !strings.Contains(err.Error(), "client_max_body_size") || len(s.keys) != 1 {
		t.Errorf("%v, %d attempts", err, len(s.keys))
	}
}

// Without this a program whose variable is empty reads the whole list as one object, and takes it for a code or an order
// that is worth nothing.
func TestAnEmptyNameIsNotFound(t *testing.T) {
	s := &script{steps: []step{answering(200, `{"object":"list"}`)}}
	c, ctx := s.client(t, Retry{}), t.Context()
	for what, call := range map[string]func() error{
		"voucher":  func() error { _, err := c.Voucher(ctx, ""); return err },
		"campaign": func() error { _, err := c.Campaign(ctx, ""); return err },
		"order":    func() error { _, err := c.Order(ctx, ""); return err },
		"disable":  func() error { _, err := c.DisableVoucher(ctx, ""); return err },
		"delete":   func() error { return c.DeleteVoucher(ctx, "") },
	} {
		if err := call(); !IsNotFound(err) || len(s.paths) > 0 {
			t.Errorf("%s: %v, asked %v", what, err, s.paths)
		}
	}
}
