package client

import (
	"bytes"
	"crypto/tls"
	"errors"
	"net"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// This file diagnoses connection failures and proxy responses, and adds advice to Details.

// neverConnected reports whether err is a DNS, dial or TLS handshake error, all of which precede
// the request.
func neverConnected(err error) bool {
	var op *net.OpError
	if errors.As(err, &op) && op.Op == "dial" {
		return true
	}
	var dns *net.DNSError
	return errors.As(err, &dns) || configErrorHint(err) != ""
}

// configErrorHint describes a configuration error that retrying cannot fix, or returns "".
func configErrorHint(err error) string {
	var untrusted *tls.CertificateVerificationError
	switch {
	case errors.Is(err, http.ErrSchemeMismatch):
		return "the server uses HTTP: replace https:// with http://"
	case errors.As(err, &untrusted):
		return "the server's certificate is not trusted; for a private CA, set SSL_CERT_FILE to its certificate file"
	}
	return ""
}

// proxyHint returns advice for a rejection that did not come from Scrip.
func proxyHint(status int, body []byte) string {
	switch {
	case status == http.StatusRequestEntityTooLarge:
		return "a proxy rejected the request body as too large: raise its limit (client_max_body_size in nginx)"
	case status == http.StatusBadRequest && bytes.Contains(body, []byte("HTTPS")):
		return "the server uses HTTPS: replace http:// with https://"
	}
	return "the response is not from a Scrip server; check the address"
}

// proxyRejection builds the not-done error for a rejection that did not come from Scrip.
func proxyRejection(status int, body []byte) wire.Error {
	key := wire.KeyInvalidPayload
	if status == http.StatusRequestEntityTooLarge {
		key = wire.KeyPayloadTooLarge
	}
	return wire.Error{Code: status, Key: key, Message: http.StatusText(status), Outcome: wire.NotDone, Details: proxyHint(status, body)}
}
