package client

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
)

// Config configures a Client.
type Config struct {
	// URL is the server's address, such as http://127.0.0.1:8080, optionally ending in / or /v1.
	// For a cluster, separate addresses with commas; calls fail over with the same idempotency key.
	URL string
	// AppID and AppToken are the API key.
	AppID, AppToken string
	// Retry is the retry policy. The zero value means DefaultRetry.
	Retry Retry
	// HTTP sends the requests. Nil selects a client with connection pooling. Do not set its
	// Timeout, which would cut off event streams; calls have their own deadlines.
	HTTP *http.Client
	// UserAgent defaults to "scrip-go".
	UserAgent string
}

// Client calls a Scrip server or cluster. Create one with New.
type Client struct {
	bases     []string      // without a trailing slash, without /v1
	current   atomic.Uint32 // current index into bases, modulo its length
	appID     string
	appToken  string
	userAgent string
	retry     Retry
	http      *http.Client
}

// New returns a Client without connecting.
func New(cfg Config) (*Client, error) {
	var bases []string
	for address := range strings.SplitSeq(cfg.URL, ",") {
		base, err := baseURL(strings.TrimSpace(address))
		if err != nil {
			return nil, err
		}
		bases = append(bases, base)
	}
	if (cfg.AppID == "") != (cfg.AppToken == "") {
		return nil, errors.New("client: app ID and app token must be set together")
	}
	retry := cfg.Retry.withDefaults()
	c := &Client{
		bases: bases, appID: cfg.AppID, appToken: cfg.AppToken, userAgent: cfg.UserAgent,
		retry: retry, http: cfg.HTTP,
	}
	if c.userAgent == "" {
		c.userAgent = "scrip-go"
	}
	if c.http == nil {
		c.http = &http.Client{Transport: newTransport()}
	}
	if c.http.CheckRedirect == nil {
		clone := *c.http
		clone.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
		c.http = &clone
	}
	return c, nil
}

// Close closes idle connections. In-flight calls continue.
func (c *Client) Close() { c.http.CloseIdleConnections() }

// URL returns the current node's address, without /v1.
func (c *Client) URL() string { return c.bases[int(c.current.Load())%len(c.bases)] }

// failover switches to the next node unless another call already has. It reports whether there is
// another node.
func (c *Client) failover(from uint32) bool {
	c.current.CompareAndSwap(from, from+1)
	return len(c.bases) > 1
}

func baseURL(text string) (string, error) {
	u, err := url.Parse(text)
	if err != nil && strings.Contains(text, "://") {
		return "", fmt.Errorf("client: address: %w", err)
	}
	if err != nil || (u.Scheme != "http" && u.Scheme != "https") || u.Host == "" {
		return "", fmt.Errorf("client: address %q is not of the form http://host:port", text)
	}
	if u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		return "", fmt.Errorf("client: address of %s has more than scheme, host, port and path", u.Host)
	}
	path := strings.TrimSuffix(strings.TrimSuffix(u.Path, "/"), "/v1")
	return u.Scheme + "://" + u.Host + strings.TrimSuffix(path, "/"), nil
}

func newTransport() *http.Transport {
	dialer := net.Dialer{Timeout: connectTimeout}
	return &http.Transport{
		Proxy:               http.ProxyFromEnvironment,
		DialContext:         dialer.DialContext,
		ForceAttemptHTTP2:   true,
		MaxIdleConns:        idleConnsMax,
		MaxIdleConnsPerHost: idleConnsMax,
		IdleConnTimeout:     idleConnTimeout,
		TLSHandshakeTimeout: connectTimeout,
		DisableCompression:  true, // responses are small, and log writes dominate latency

		// Without pings, retries would share a dead connection until they fill its streams.
		HTTP2: &http.HTTP2Config{SendPingTimeout: pingTimeout, PingTimeout: pingTimeout},
	}
}

// Option configures one call.
type Option func(*call)

// Key sets a write's idempotency key, of 1 to 255 characters. The same key and request return the
// same outcome for at least 24 hours. Reads ignore it.
func Key(key string) Option { return func(q *call) { q.key = key } }

// Minimal limits redeem, validate and batch responses to IDs, code, result, status, amounts and
// key.
func Minimal() Option { return func(q *call) { q.minimal = true } }
