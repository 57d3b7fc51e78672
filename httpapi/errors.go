package httpapi

import (
	"errors"
	"io"
	"net"
	"strconv"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/wire"
)

// toWireError converts a handler error to a response body. known is false for unexpected errors,
// whose text may be sensitive and is only logged.
func toWireError(err error) (body wire.Error, known bool) {
	if e, ok := errors.AsType[*wire.Error](err); ok && e != nil {
		return *e, true
	}
	if f, ok := errors.AsType[*wire.FieldError](err); ok && f != nil {
		return f.Wire(), true
	}
	return wire.NewError(wire.KeyInternalError, ""), false
}

func reject(key, details string) *wire.Error {
	e := wire.NewError(key, details)
	return &e
}

func rejectField(key, field, details string) *wire.Error {
	e := reject(key, details)
	e.Field = field
	return e
}

// malformedError maps an HTTP parse error to a wire.Error with the standard status.
func malformedError(err error) wire.Error {
	var small *fasthttp.ErrSmallBuffer
	var timeout net.Error
	var e wire.Error
	switch {
	case errors.As(err, &small):
		e = wire.NewError(wire.KeyPayloadTooLarge, "The request header is too large")
		e.Code = fasthttp.StatusRequestHeaderFieldsTooLarge
	case errors.As(err, &timeout) && timeout.Timeout():
		e = wire.NewError(wire.KeyInvalidPayload, "The request did not arrive in time")
		e.Code = fasthttp.StatusRequestTimeout
	case errors.Is(err, fasthttp.ErrBodyTooLarge):
		e = wire.NewError(wire.KeyPayloadTooLarge, "")
	default:
		e = wire.NewError(wire.KeyInvalidPayload, "This is not a valid HTTP request. This address serves HTTP/1.1, with TLS only if it was set with --https-addr")
	}
	return e
}

// bodyError converts a body read error. The request had no effect.
func bodyError(err error) *wire.Error {
	var known *wire.Error
	if errors.As(err, &known) {
		return known
	}
	if errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF) {
		return reject(wire.KeyInvalidPayload, "The request body ended early")
	}
	e := malformedError(err)
	return &e
}

// writeError writes the body and the headers of every failure (H2).
func (s *Server) writeError(ctx *fasthttp.RequestCtx, e *wire.Error) {
	if e.Code < 400 || e.Code > 599 {
		// Clients would treat any other status as success.
		e.Code = fasthttp.StatusInternalServerError
	}
	if ctx.Response.IsBodyStream() {
		ctx.Response.ResetBody() // SwapBody would read the stream
	}
	s.writeErrorBody(ctx, e, e.AppendJSON(ctx.Response.SwapBody(nil)[:0]))
}

// writeErrorBody is like writeError with a custom body.
func (s *Server) writeErrorBody(ctx *fasthttp.RequestCtx, e *wire.Error, body []byte) {
	ctx.SetStatusCode(e.Code)
	h := &ctx.Response.Header
	setCommonHeaders(h, e.RequestID)
	h.SetContentType(contentJSON)
	if link := s.help[e.Key]; link != "" {
		h.Set(fasthttp.HeaderLink, link)
	}
	if after := RetryAfter(e); after != "" {
		h.Set(fasthttp.HeaderRetryAfter, after)
	}
	if e.Code == fasthttp.StatusTooManyRequests {
		h.Set(headerRateLimitRetry, strconv.FormatInt(retryAt(time.Now(), e), 10))
	}
	if e.Code == fasthttp.StatusUnauthorized {
		h.Set(fasthttp.HeaderWWWAuthenticate, challenge)
	}
	ctx.Response.SwapBody(body)
}

// RetryAfter returns the Retry-After value for a retryable error, or "".
func RetryAfter(e *wire.Error) string {
	switch e.Code {
	case fasthttp.StatusTooManyRequests, fasthttp.StatusServiceUnavailable, fasthttp.StatusGatewayTimeout:
		switch {
		case e.Key == wire.KeyDraining:
			return drainSeconds
		case e.RetryAfter > 0:
			return strconv.FormatInt(e.RetryAfter, 10)
		}
		return retryAfterSeconds
	}
	return ""
}

func (o *Ops) fail(ctx *fasthttp.RequestCtx, key, details string) {
	e := reject(key, details)
	if after := RetryAfter(e); after != "" {
		ctx.Response.Header.Set(fasthttp.HeaderRetryAfter, after)
	}
	o.json(ctx, e.Code, e)
}

// headerRateLimitRetry is Voucherify's equivalent of Retry-After.
const headerRateLimitRetry = "X-Rate-Limit-Retry"

// retryAt returns when a 429 may be retried, in Unix seconds, never earlier than Retry-After.
func retryAt(now time.Time, e *wire.Error) int64 {
	wait := max(retryAfterWait, time.Duration(e.RetryAfter)*time.Second)
	return now.Add(wait + time.Second - 1).Unix()
}

// helpLinks builds the Link header for each error key.
func helpLinks(docsURL string) map[string]string {
	links := make(map[string]string)
	for _, info := range wire.Keys() {
		links[info.Key] = "<" + strings.TrimSuffix(docsURL, "/") + "/" + info.Page() + `.md>; rel="help"`
	}
	return links
}
