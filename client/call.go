package client

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// call is a request, shared by all its attempts.
type call struct {
	fileName string
	method   string
	path     string // escaped, from "/v1"
	query    url.Values
	body     []byte
	upload   *upload // instead of body

	mutates bool
	key     string // idempotency key of a mutating POST

	statesCash bool // a PUT that needs a key too

	minimal  bool
	branch   string
	transfer bool // limited by stall detection instead of a deadline
	slow     bool // one attempt may take all of Retry.Total
	pricing  bool // a validation without a session
	stale    *stalePolicy
}

// readCall builds a GET call. Path parts are escaped and joined under "/v1".
func readCall(parts ...string) *call { return &call{method: http.MethodGet, path: pathOf(parts)} }

func writeCall(method string, opts []Option, parts ...string) *call {
	q := &call{method: method, path: pathOf(parts), mutates: true}
	q.apply(opts)
	return q
}

func (q *call) apply(opts []Option) {
	for _, o := range opts {
		o(q)
	}
}

func pathOf(parts []string) string {
	var b strings.Builder
	b.WriteString("/v1")
	for _, p := range parts {
		b.WriteByte('/')
		b.WriteString(segment(p))
	}
	return b.String()
}

// segment escapes a path segment, including "." and "..", which proxies would resolve.
func segment(s string) string {
	if s == "." || s == ".." {
		return strings.ReplaceAll(s, ".", "%2E")
	}
	return url.PathEscape(s)
}

// json sets the body to v.
func (q *call) json(v any) error {
	body, err := json.Marshal(v)
	if err != nil {
		return fmt.Errorf("client: encode the request: %w", err)
	}
	q.body = body
	return nil
}

func (q *call) withQuery(values url.Values) *call {
	q.query = values
	return q
}

// prepare ensures that a mutating POST, or a PUT that states cash, has an idempotency key. Other writes are already
// idempotent.
func (q *call) prepare() error {
	if isKeyed := q.method == http.MethodPost && q.mutates || q.statesCash; !isKeyed {
		q.key = ""
		return nil
	}
	if q.key == "" {
		q.key = NewKey()
	}
	if !wire.ValidKey(q.key) {
		return fmt.Errorf("client: the idempotency key must have 1 to %d characters and no control characters", wire.KeyCharsMax)
	}
	return nil
}

// repeatable reports whether the body can be sent once more.
func (q *call) repeatable() bool { return q.upload == nil || q.upload.seeker != nil }

// satisfiedBy reports whether e means success after an unknown attempt: a DELETE that finds
// nothing.
func (q *call) satisfiedBy(e *Error) bool {
	return q.method == http.MethodDelete && e.Answer.Key == wire.KeyNotFound
}

func (c *Client) request(ctx context.Context, q *call) (*http.Request, error) {
	address := c.URL() + q.path
	if query := q.stale.allow(q.query); len(query) > 0 {
		address += "?" + query.Encode()
	}
	var body io.Reader
	if q.body != nil {
		body = bytes.NewReader(q.body)
	}
	r, err := http.NewRequestWithContext(ctx, q.method, address, body)
	if err != nil {
		return nil, err
	}
	r.Header.Set("User-Agent", c.userAgent)
	r.Header.Set("Accept", "application/json")
	if q.body != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	if c.appID != "" {
		r.Header.Set("X-App-Id", c.appID)
		r.Header.Set("X-App-Token", c.appToken)
	}
	if q.key != "" {
		r.Header.Set("Idempotency-Key", q.key)
	}
	if q.branch != "" {
		r.Header.Set(wire.HeaderBranch, q.branch)
	}
	if reason, wantsApproval := ctx.Value(approvalKey{}).(string); wantsApproval && q.mutates {
		// an empty header would be ignored
		r.Header.Set(wire.HeaderAsk, url.PathEscape(cmp.Or(reason, " ")))
	}
	if q.minimal {
		r.Header.Set("Prefer", "return=minimal")
	}
	return r, nil
}

// attempt sends the call once. into is nil, an io.Writer for a download, or a JSON destination.
func (c *Client) attempt(ctx context.Context, q *call, into any) *Error {
	ctx, alive, stop := watchStall(ctx, q.transfer)
	defer stop()
	r, err := c.request(ctx, q)
	if err != nil {
		return notSent(err)
	}
	if q.upload != nil {
		wait, err := q.upload.attach(r, alive)
		if err != nil {
			return notSent(err)
		}
		defer wait()
	}
	// net/http may itself retry a request with an Idempotency-Key and report only the last error.
	// Once connected, the request may have taken effect.
	var connected atomic.Bool
	r = r.WithContext(httptrace.WithClientTrace(r.Context(), &httptrace.ClientTrace{
		GotConn: func(httptrace.GotConnInfo) { connected.Store(true) },
	}))
	resp, err := c.http.Do(r)
	if err != nil {
		if connected.Load() {
			return noResponseError(q, stalled(ctx, err))
		}
		return transportError(q, stalled(ctx, err))
	}
	defer resp.Body.Close()
	if resp.StatusCode < 200 || resp.StatusCode > 299 {
		return responseError(q, resp)
	}
	if q.stale != nil && !q.stale.accepts(resp.Header) {
		fresh := *q
		fresh.stale = nil
		q.stale.age.Store(0)
		return c.attempt(ctx, &fresh, into)
	}
	if err := readResponse(resp, into, alive); err != nil {
		return transportError(q, stalled(ctx, err))
	}
	return nil
}

func readResponse(resp *http.Response, into any, alive func()) error {
	if w, ok := into.(io.Writer); ok {
		_, err := io.Copy(w, &progressReader{in: resp.Body, alive: alive})
		return err
	}
	body, err := io.ReadAll(io.LimitReader(resp.Body, responseBytesMax+1))
	if err != nil {
		return fmt.Errorf("read the response: %w", err)
	}
	if len(body) > responseBytesMax {
		return fmt.Errorf("the response exceeds %d bytes", responseBytesMax)
	}
	if into == nil {
		return nil
	}
	if err := json.Unmarshal(body, into); err != nil {
		return fmt.Errorf("unexpected response: %w", err)
	}
	return nil
}

// responseError decodes an error response. An unrecognized body comes from a proxy, which may have
// forwarded the request.
func responseError(q *call, resp *http.Response) *Error {
	body, err := io.ReadAll(io.LimitReader(resp.Body, errorBytesMax))
	e := &Error{RetryAfter: retryAfter(resp.Header.Get("Retry-After"))}
	if err == nil && json.Unmarshal(body, &e.Answer) == nil && e.Answer.Key != "" && e.Answer.Outcome != "" {
		e.Answer.Code = resp.StatusCode
		if !q.mutates {
			e.Answer.Outcome = wire.NotDone // a read has no unknown outcome
		}
		return e
	}
	e.cause = errors.Join(err, fmt.Errorf("HTTP %d: %q", resp.StatusCode, clip(body)))
	switch code := resp.StatusCode; {
	case code < 500 && code != http.StatusTooManyRequests && code != http.StatusRequestTimeout:
		e.Answer = proxyRejection(code, body)
	case q.mutates:
		e.Answer = wire.NewError(wire.KeyOutcomeUnknown, "the response is not from a Scrip server")
	default:
		e.Answer = wire.NewError(wire.KeyUnavailable, "the response is not from a Scrip server")
	}
	return e
}

func clip(body []byte) []byte { return body[:min(len(body), detailBytesMax)] }

// retryAfter reads whole seconds or an HTTP date (RFC 9110, section 10.2.3).
func retryAfter(header string) time.Duration {
	if seconds, err := strconv.ParseInt(header, 10, 32); err == nil && seconds > 0 {
		return time.Duration(seconds) * time.Second
	}
	if at, err := http.ParseTime(header); err == nil {
		return max(time.Until(at), 0)
	}
	return 0
}
