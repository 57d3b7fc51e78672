package client

import (
	"bytes"
	"crypto/tls"
	"errors"
	"net"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// An attempt may end before the server has seen anything of the request, or be answered by
// something in between. What helps then is said in Details.

// neverConnected recognises errors of resolving, of dialling, and of a greeting by TLS that failed: the
// request is sent after them.
func neverConnected(err error) bool {
	var op *net.OpError
	if errors.As(err, &op) && op.Op == "dial" {
		return true
	}
	var dns *net.DNSError
	return errors.As(err, &dns) || unmet(err) != ""
}

// unmet says why the client and the server will not understand each other at the next attempt either; ""
// where they may.
func unmet(err error) string {
	var untrusted *tls.CertificateVerificationError
	switch {
	case errors.Is(err, http.ErrSchemeMismatch):
		return "the server uses HTTP: replace https:// with http://"
	case errors.As(err, &untrusted):
		return "the server's certificate is not trusted; for a private CA, set SSL_CERT_FILE to its certificate file"
	}
	return ""
}

// foreign says what to look at when something else than Scrip has refused a request.
func foreign(status int, body []byte) string {
	switch {
	case status == http.StatusRequestEntityTooLarge:
		return "a proxy rejected the request body as too large: raise its limit (client_max_body_size in nginx)"
	case status == http.StatusBadRequest && bytes.Contains(body, []byte("HTTPS")):
		return "the server uses HTTPS: replace http:// with https://"
	}
	return "the response is not from a Scrip server; check the address"
}

// refusedBetween is the answer of something else than Scrip that has done nothing.
func refusedBetween(status int, body []byte) wire.Error {
	key := wire.KeyInvalidPayload
	if status == http.StatusRequestEntityTooLarge {
		key = wire.KeyPayloadTooLarge
	}
	return wire.Error{Code: status, Key: key, Message: http.StatusText(status), Outcome: wire.NotDone, Details: foreign(status, body)}
}
