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
	"sync/atomic"
	"syscall"
	"time"
)

const (
	// SendMax is how long a receiver may take. Standard Webhooks asks for 15 to 30 seconds.
	SendMax = 20 * time.Second
	// answerBytesMax is read of an answer, so that its connection can be used again.
	answerBytesMax = 4 << 10
	// connectionsMax is how many a receiver gets at once.
	connectionsMax = 8
)

// Message is an event on its way.
type Message struct {
	URL, Secret string
	// Former are secrets that sign beside it, until the receiver knows the new one.
	Former []string
	// ID is that of the event: a receiver may get it twice.
	ID   string
	Body []byte
	At   time.Time
}

// Refusal is the answer of a receiver that has not taken an event.
type Refusal struct {
	Status int
	// After is for how long the receiver wants to be left alone, by Retry-After; 0 if it does not say.
	After time.Duration
	text  string
}

func (r *Refusal) Error() string { return "the endpoint returned " + r.text }

// Sender is ready for some goroutines at once.
type Sender struct {
	own                 atomic.Pointer[[]netip.Prefix]
	secure, unencrypted *http.Client
}

// NewSender returns one that may send to public addresses, and to the networks that are named.
func NewSender(own []netip.Prefix) *Sender {
	s := new(Sender)
	s.own.Store(&own)
	s.secure, s.unencrypted = s.newClient(CheckAddress), s.newClient(checkUnencrypted)
	return s
}

// Allow names the networks anew.
func (s *Sender) Allow(own []netip.Prefix) {
	s.own.Store(&own)
	s.Close() // a connection that waits may lead to a network that was allowed before
}

// newClient returns one that connects to no address but those that check allows.
func (s *Sender) newClient(check func(netip.Addr, []netip.Prefix) error) *http.Client {
	dialer := s.dialer(check)
	return &http.Client{
		Timeout: SendMax,
		Transport: &http.Transport{DialContext: dialer.DialContext, ForceAttemptHTTP2: true, DisableCompression: true,
			MaxConnsPerHost: connectionsMax, MaxIdleConnsPerHost: connectionsMax, IdleConnTimeout: time.Minute, TLSHandshakeTimeout: SendMax},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// Dialer connects to no address but those that events may go to, with TLS or without: queues are under the same rule.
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
		return check(to.Addr(), *s.own.Load())
	}}
}

// CheckURL returns why an address cannot be that of a receiver. Without TLS events go to networks of one's own
// alone.
func (s *Sender) CheckURL(text string) error {
	u, err := url.Parse(text)
	own := *s.own.Load()
	switch {
	case err != nil || u.Host == "" || u.Hostname() == "":
		return errors.New("must be a URL such as https://shop.example/hooks")
	case u.User != nil:
		return errors.New("must not contain a password: verify the signature instead")
	case u.Scheme != "https" && (u.Scheme != "http" || len(own) == 0):
		return errors.New("must begin with https://")
	}
	addr, err := netip.ParseAddr(u.Hostname())
	switch {
	case err != nil: // a name: what it means is seen when events are sent
		return nil
	case u.Scheme == "http":
		return checkUnencrypted(addr, own)
	}
	return CheckAddress(addr, own)
}

// Send hands an event over, and returns the status of the answer; 0 if there was none (WH2). If there was one that
// refuses, the error is a *Refusal.
func (s *Sender) Send(ctx context.Context, m *Message) (status int, err error) {
	status, err = s.send(ctx, m, m.Secret, m.Former)
	if len(m.Former) == 0 || slices.Contains([]int{0, http.StatusGone, http.StatusTooManyRequests, http.StatusServiceUnavailable}, status) {
		return status, err
	}
	// Some receivers compare the whole header with one signature, and X-Voucherify-Signature has room for one
	// alone. So what was refused goes out by each secret, too.
	for _, secret := range append([]string{m.Secret}, m.Former...) {
		if err == nil {
			break
		}
		if again, refused := s.send(ctx, m, secret, nil); refused == nil {
			status, err = again, nil
		}
	}
	return status, err
}

func (s *Sender) send(ctx context.Context, m *Message, secret string, former []string) (status int, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, m.URL, bytes.NewReader(m.Body))
	if err != nil {
		return 0, err
	}
	seconds := m.At.Unix()
	signatures := Sign(secret, m.ID, seconds, m.Body)
	for _, old := range former {
		signatures += " " + Sign(old, m.ID, seconds, m.Body)
	}
	req.Header = http.Header{
		"Content-Type":           {"application/json"},
		"User-Agent":             {"Scrip"},
		"Webhook-Id":             {m.ID},
		"Webhook-Timestamp":      {strconv.FormatInt(seconds, 10)},
		"Webhook-Signature":      {signatures},
		"X-Voucherify-Signature": {signPlain(secret, m.Body)},
	}
	client := s.secure
	if req.URL.Scheme != "https" {
		client = s.unencrypted
	}
	answer, err := client.Do(req)
	if err != nil {
		var failed *url.Error // which repeats the address
		if errors.As(err, &failed) {
			err = failed.Err
		}
		return 0, err
	}
	defer answer.Body.Close()
	_, _ = io.CopyN(io.Discard, answer.Body, answerBytesMax) // what is left ends the connection
	if answer.StatusCode < 200 || answer.StatusCode > 299 {
		return answer.StatusCode, &Refusal{answer.StatusCode, retryAfter(answer.Header.Get("Retry-After"), m.At), answer.Status}
	}
	return answer.StatusCode, nil
}

// retryAfter reads a header that has seconds, or a time (RFC 9110, 10.2.3).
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

// Close ends connections that wait for the next event.
func (s *Sender) Close() {
	s.secure.CloseIdleConnections()
	s.unencrypted.CloseIdleConnections()
}
