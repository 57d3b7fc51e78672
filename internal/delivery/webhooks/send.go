package webhooks

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
)

const (
	// SendMax is the request timeout. Standard Webhooks recommends 15 to 30 seconds.
	SendMax = 20 * time.Second
	// An HTTP/2 connection is pinged after this much silence, and closed after as much again. Otherwise a dead
	// one stays in use until timed-out requests fill its streams.
	pingTimeout = SendMax / 2
	// responseBytesMax is how much of a response is drained so its connection can be reused.
	responseBytesMax = 4 << 10
	// connectionsMax limits connections per host, and wideConnectionsMax those of the webhooks that allow more.
	connectionsMax     = 8
	wideConnectionsMax = 1024
)

// Message is an event to deliver.
type Message struct {
	URL, Secret string
	// Former lists previous secrets that also sign during rotation.
	Former []string
	// ID is the event ID. Receivers may see duplicates.
	ID   string
	Body []byte
	At   time.Time
	// MaxConcurrency is the most requests that the caller sends to URL at once. Messages with 8 or less
	// share eight connections per host, and the others 1,024.
	MaxConcurrency int
}

// Refusal is the error for a non-2xx response.
type Refusal struct {
	Status int
	// After is the Retry-After delay, or 0.
	After time.Duration
	text  string
}

func (r *Refusal) Error() string { return "the endpoint returned " + r.text }

// Sender delivers events. It is safe for concurrent use.
type Sender struct {
	allowed      atomic.Pointer[[]netip.Prefix]
	narrow, wide pool
}

// pool has a client for each address policy.
type pool struct{ secure, unencrypted *http.Client }

// NewSender returns a Sender for public addresses and the given networks.
func NewSender(allowed []netip.Prefix) *Sender {
	s := new(Sender)
	s.allowed.Store(&allowed)
	s.narrow, s.wide = s.newPool(connectionsMax), s.newPool(wideConnectionsMax)
	return s
}

// Allow replaces the allowed networks.
func (s *Sender) Allow(allowed []netip.Prefix) {
	s.allowed.Store(&allowed)
	s.Close() // idle connections may lead to networks no longer allowed
}

func (s *Sender) newPool(connections int) pool {
	return pool{secure: s.newClient(CheckAddress, connections), unencrypted: s.newClient(checkUnencrypted, connections)}
}

func (s *Sender) clientFor(m *Message, scheme string) *http.Client {
	clients := s.narrow
	if m.MaxConcurrency > connectionsMax {
		clients = s.wide
	}

	if scheme == "https" {
		return clients.secure
	}

	return clients.unencrypted
}

// newClient returns a client that dials only addresses that pass check.
func (s *Sender) newClient(check func(netip.Addr, []netip.Prefix) error, connections int) *http.Client {
	dialer := s.dialer(check)
	return &http.Client{
		Timeout: SendMax,
		Transport: &http.Transport{DialContext: dialer.DialContext, ForceAttemptHTTP2: true, DisableCompression: true,
			MaxConnsPerHost: connections, MaxIdleConnsPerHost: connections, IdleConnTimeout: time.Minute, TLSHandshakeTimeout: SendMax,
			HTTP2: &http.HTTP2Config{SendPingTimeout: pingTimeout, PingTimeout: pingTimeout}},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// Dialer returns a dialer with the address policy for TLS or plaintext connections. Queues use it
// too.
func (s *Sender) Dialer(encrypted bool) *net.Dialer {
	if encrypted {
		return s.dialer(CheckAddress)
	}
	return s.dialer(checkUnencrypted)
}

func (s *Sender) dialer(check func(netip.Addr, []netip.Prefix) error) *net.Dialer {
	return &net.Dialer{Timeout: SendMax, Control: func(_, address string, _ syscall.RawConn) error {
		to, err := netip.ParseAddrPort(address)
		if err != nil {
			return err
		}
		return check(to.Addr(), *s.allowed.Load())
	}}
}

// CheckURL validates an endpoint URL. Plain HTTP is permitted only to allowed networks.
func (s *Sender) CheckURL(text string) error {
	u, err := url.Parse(text)
	allowed := *s.allowed.Load()
	switch {
	case err != nil || u.Host == "" || u.Hostname() == "":
		return errors.New("must be a URL such as https://shop.example/hooks")
	case u.User != nil:
		return errors.New("must not contain a password: verify the signature instead")
	case u.Scheme != "https" && (u.Scheme != "http" || len(allowed) == 0):
		return errors.New("must begin with https://, unless --webhook-networks includes its address")
	}
	addr, err := netip.ParseAddr(u.Hostname())
	switch {
	case err != nil: // host names are checked when dialing
		return nil
	case u.Scheme == "http":
		return checkUnencrypted(addr, allowed)
	}
	return CheckAddress(addr, allowed)
}

// Send delivers m and returns the HTTP status, or 0 without a response (WH2). A non-2xx response
// yields a *Refusal.
func (s *Sender) Send(ctx context.Context, m *Message) (status int, err error) {
	status, err = s.send(ctx, m, m.Secret, m.Former)
	if len(m.Former) == 0 || slices.Contains([]int{0, http.StatusGone, http.StatusTooManyRequests, http.StatusServiceUnavailable}, status) {
		return status, err
	}
	// Some receivers compare the whole header with one signature, and X-Voucherify-Signature holds
	// only one. Retry with each secret on its own.
	for _, secret := range append([]string{m.Secret}, m.Former...) {
		if err == nil {
			break
		}
		if retryStatus, retryErr := s.send(ctx, m, secret, nil); retryErr == nil {
			status, err = retryStatus, nil
		}
	}
	return status, err
}

func (s *Sender) send(ctx context.Context, m *Message, secret string, former []string) (status int, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, m.URL, bytes.NewReader(m.Body))
	if err != nil {
		return 0, err
	}

	var signatures []string
	for _, key := range append([]string{secret}, former...) {
		signature, err := sign(key, m.ID, m.At, m.Body)
		if err != nil {
			return 0, err
		}
		signatures = append(signatures, signature)
	}

	req.Header = http.Header{
		"Content-Type":           {"application/json"},
		"User-Agent":             {"Scrip"},
		"Webhook-Id":             {m.ID},
		"Webhook-Timestamp":      {strconv.FormatInt(m.At.Unix(), 10)},
		"Webhook-Signature":      {strings.Join(signatures, " ")},
		"X-Voucherify-Signature": {signVoucherify(secret, m.Body)},
	}
	resp, err := s.clientFor(m, req.URL.Scheme).Do(req)
	if err != nil {
		var failed *url.Error // unwrap to omit the URL
		if errors.As(err, &failed) {
			err = failed.Err
		}
		return 0, err
	}
	defer resp.Body.Close()
	_, _ = io.CopyN(io.Discard, resp.Body, responseBytesMax) // a longer body closes the connection
	if resp.StatusCode < 200 || resp.StatusCode > 299 {
		return resp.StatusCode, &Refusal{resp.StatusCode, retryAfter(resp.Header.Get("Retry-After"), m.At), resp.Status}
	}
	return resp.StatusCode, nil
}

// retryAfter parses a delay in seconds or an HTTP date (RFC 9110, 10.2.3).
func retryAfter(text string, now time.Time) time.Duration {
	if seconds, err := strconv.ParseUint(text, 10, 31); err == nil {
		return time.Duration(seconds) * time.Second
	}
	at, err := http.ParseTime(text)
	if err != nil {
		return 0
	}
	return max(0, at.Sub(now))
}

// Close closes idle connections.
func (s *Sender) Close() {
	for _, clients := range []pool{s.narrow, s.wide} {
		clients.secure.CloseIdleConnections()
		clients.unencrypted.CloseIdleConnections()
	}
}
