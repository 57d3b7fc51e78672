package httpapi

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"runtime/debug"
	"sync/atomic"
	"time"
	"unsafe"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/sys/cpugate"
	"github.com/scrip-engine/scrip/internal/sys/prefetch"
	"github.com/scrip-engine/scrip/internal/sys/tracing"
	"github.com/scrip-engine/scrip/wire"
)

// exchange holds the state of one request. It is pooled and owned by the handler's goroutine until
// the handler returns, so streams must copy what they need.
type exchange struct {
	server     *Server
	route      *route
	http       *fasthttp.RequestCtx
	ctx        context.Context // assign with setContext
	span       tracing.Request // nil unless the request is traced
	call       engine.Call
	onBehalfOf *engine.Caller // caller of a synthetic request; otherwise nil
	shopper    auth.Shopper   // set for public-key requests

	fast       *fastConn     // nil when served by fasthttp
	fastBody   []byte        // aliases the fast-path buffer; valid until the handler returns
	fastID     string        // the escaped path parameter on the fast path
	bodyBuffer []byte        // holds the body of a redemption; reused by the next exchange
	pair       *redeemPair   // held until a redemption's response is written
	result     chan error    // delivers a pending redemption's result off the fast path
	validation *validatePair // held until a validation's response is written

	useValidation func() error // writeValidation, bound once so that a request does not allocate it

	priorityCount *atomic.Int64   // the scheduler's counter that includes the request, or nil
	overLimit     bool            // admitted on condition that it is not gated
	staleOnly     bool            // admitted on condition that it does not reserve
	paymentOnly   bool            // admitted on condition that it completes a checkout
	hasStaleSlot  bool            // counted in scheduler.stale
	ticket        *cpugate.Ticket // nil unless the request is gated
	rest          handler         // continues a pending request

	body          []byte // a copy; may be kept and aliased (H1)
	received      int    // body or upload bytes read
	bodyDone      bool   // the body was fully read
	reserved      int64  // share of Server.bodyBytes
	memory        int64  // share of Server.memory
	sent          int    // length of a streamed response
	counted       bool   // in Server.serving
	shared        bool   // in Server.shares
	slots         int64  // concurrency limit, set once half is in use
	slotsLeft     int64
	declined      bool      // a public-key request was declined in a non-error response
	redaction     redaction // fields hidden from the caller
	minimal       bool      // Prefer: return=minimal
	dry           bool      // a dry run was requested; see also route.decodesDry
	parsedQuery   *query    // tracks the query parameters the handler read
	awaitsFences  bool      // between BeginRequest and EndRequest
	reachedEngine bool      // the engine counts the redemption's outcome
	fileName      string    // multipart file name
	campaignPart  []byte    // multipart campaign field
	code          string    // {code} path parameter once read, for logging
	ignoredFields string    // the value of headerIgnoredFields
	started       time.Time
	errorKey      string // error key of the response
}

// serve wraps a route's handler in the request pipeline.
func (s *Server) serve(r *route) fasthttp.RequestHandler {
	return func(ctx *fasthttp.RequestCtx) {
		x := s.begin(r, ctx)
		if err := x.run(); err != nil {
			x.fail(err)
		}
		x.padLatency()
		x.finish()
		s.end(x)
	}
}

// begin takes an exchange from the pool for a request; end puts it back.
func (s *Server) begin(r *route, ctx *fasthttp.RequestCtx) *exchange {
	x, _ := s.exchanges.Get().(*exchange)
	if x == nil {
		x = &exchange{result: make(chan error, 1)}
		x.useValidation = x.writeValidation
	}
	prefetch.Value(x)
	prefetch.Slice(x.bodyBuffer)
	x.server, x.route, x.http, x.started = s, r, ctx, time.Now()
	if s.tracer != nil {
		x.startSpan()
	}
	x.setContext(s.contexts.at(x.started))
	x.call.RequestID = requestID(&ctx.Request.Header)
	return x
}

func (s *Server) end(x *exchange) {
	*x = exchange{bodyBuffer: x.bodyBuffer, result: x.result, useValidation: x.useValidation}
	s.exchanges.Put(x)
}

// run executes the request pipeline. Authentication and authorization must precede reading the
// input (H3, P6).
func (x *exchange) run() (err error) {
	defer x.recoverPanic(&err)
	if x.server.shutdownPhase.Load() == phaseDraining { // the engine may be closed
		return reject(wire.KeyDraining, "")
	}
	if err := x.checkQueueDelay(); err != nil {
		return err
	}
	if err := x.authenticate(); err != nil {
		return err
	}
	if err := x.headers(); err != nil {
		return err
	}
	if err := x.loadBody(); err != nil {
		return err
	}
	if x.fast == nil {
		if err := x.checkDryRun(); err != nil {
			return err
		}
		markServing(x.http.Conn())
		setCommonHeaders(&x.http.Response.Header, x.call.RequestID) // the fast path does so in finish
	}
	return x.serveBounded()
}

// recoverPanic converts a panic to an error with unknown outcome (H5).
func (x *exchange) recoverPanic(err *error) {
	if cause := recover(); cause != nil {
		*err = x.server.recovered(x.call.RequestID, x.route.name, cause)
		x.http.SetConnectionClose() // its state is not known
	}
}

// setCommonHeaders sets the headers required by H2.
func setCommonHeaders(h *fasthttp.ResponseHeader, requestID string) {
	h.SetCanonical(readOnlyBytes(headerRequestID), readOnlyBytes(requestID))
	h.SetCanonical(readOnlyBytes(fasthttp.HeaderCacheControl), readOnlyBytes("no-store"))
}

// canonicalHeader is h.Peek without the cost of normalizing name.
func canonicalHeader(h *fasthttp.RequestHeader, name string) []byte {
	return h.PeekCanonical(readOnlyBytes(name))
}

func readOnlyBytes(s string) []byte { return unsafe.Slice(unsafe.StringData(s), len(s)) }

// serveBounded calls the handler under the concurrency limit (P10). The body has already arrived,
// so slow senders hold no slot. Uploads have a separate limit.
func (x *exchange) serveBounded() error {
	if x.route.body.upload() {
		return x.handleWithApproval()
	}
	if err := x.admit(); err != nil {
		return err
	}
	err := x.schedule(x.route.priority, (*exchange).handleWithApproval)
	if err == nil && x.parsedQuery != nil && x.http.IsGet() && !x.http.Response.IsBodyStream() {
		err = x.parsedQuery.checkUnusedFilters()
	}
	return err
}

// headers reads the headers that change the meaning of a request.
func (x *exchange) headers() error {
	h := &x.http.Request.Header
	if x.route.keyed() {
		all := h.PeekAll("Idempotency-Key")
		for _, key := range all {
			if !bytes.Equal(key, all[0]) { // ambiguous
				return rejectField(wire.KeyInvalidIdempotencyKey, "Idempotency-Key", "Idempotency-Key was sent twice with different values")
			}
		}
		if len(all) > 0 && len(all[0]) > 0 {
			x.call.Key = string(all[0])
			if wire.Unkeyed(x.call.Key) {
				x.call.Key = ""
			} else if !wire.ValidKey(x.call.Key) {
				return rejectField(wire.KeyInvalidIdempotencyKey, "Idempotency-Key",
					fmt.Sprintf("Idempotency-Key must have 1 to %d printable characters", wire.KeyCharsMax))
			}
		}
	}
	if x.route.body == bodyJSON || x.route.access == accessCustomer {
		if languages := canonicalHeader(h, "Accept-Language"); len(languages) > 0 {
			x.call.Languages = string(languages)
		}
	}
	if branch := canonicalHeader(h, wire.HeaderBranch); len(branch) > 0 {
		x.call.Branch = string(branch)
	}
	if x.route.stale {
		if err := x.consistency(); err != nil {
			return err
		}
	}
	if x.route.minimal {
		if prefer := canonicalHeader(h, "Prefer"); len(prefer) > 0 {
			x.minimal = wire.PrefersMinimal(string(prefer))
			x.call.Minimal = x.minimal
		}
	}
	return nil
}

func (x *exchange) fail(err error) {
	e, known := toWireError(err)
	if !known {
		x.server.log.Error("request failed", "request_id", x.call.RequestID, "route", x.route.name, "error", err)
	}
	e.RequestID = x.call.RequestID
	x.errorKey = e.Key
	if c := x.server.metrics.errors[e.Key]; c != nil {
		c.Inc()
	}
	if x.route.redeems && !x.reachedEngine {
		x.server.calls.redemptionRefused(e.Key)
	}
	if x.route.access == accessToken {
		if body, err := oauthError(&e); err == nil {
			x.server.writeErrorBody(x.http, &e, body)
			return
		}
	}
	x.server.writeError(x.http, &e)
}

// recovered logs a panic and returns the error for the response.
func (s *Server) recovered(requestID, route string, cause any) error {
	s.metrics.panics.Inc()
	s.log.Error("panic", "request_id", requestID, "route", route,
		"panic", fmt.Sprint(cause), "stack", string(debug.Stack()))
	return reject(wire.KeyInternalError, "")
}

// finish finalizes the response, releases resources, records metrics and logs. It returns the
// current time.
func (x *exchange) finish() time.Time {
	if x.redaction != (redaction{}) {
		x.redact()
	}
	x.applyVoucherifyShape()
	if x.ignoredFields != "" {
		x.http.Response.Header.Set(headerIgnoredFields, x.ignoredFields)
	}
	x.server.bodyBytes.Add(-x.reserved)
	x.server.memory.release(x.memory)
	x.releaseSlot()
	if x.slots != 0 {
		x.setRateLimitHeaders()
	}
	status, sent := x.http.Response.StatusCode(), x.sent
	if !x.http.Response.IsBodyStream() {
		sent = len(x.http.Response.Body())
		x.lingerIfUnread()
	}
	if x.endsConnection() {
		x.http.SetConnectionClose()
	}
	now := time.Now()
	took := now.Sub(x.started)
	x.noteSlow(took)
	x.route.metrics.observe(status, took, x.received, sent)
	x.logAccess(status, took)
	if x.span != nil {
		x.span.End(status, x.errorKey)
	}
	return now
}

// logAccess logs server errors and slow requests, and the rest at debug level, since a log line
// costs more than a redemption.
func (x *exchange) logAccess(status int, took time.Duration) {
	level := slog.LevelDebug
	switch {
	case status >= 500:
		level = slog.LevelWarn
	case took >= slowRequest:
		level = slog.LevelInfo
	}
	if !x.server.log.Enabled(x.ctx, level) {
		return
	}
	left, due := x.shouldLog(status)
	if !due {
		if level = slog.LevelDebug; !x.server.log.Enabled(x.ctx, level) {
			return
		}
	}
	attrs := []slog.Attr{
		slog.String("request_id", x.call.RequestID),
		slog.String("route", x.route.name),
		slog.Int("status", status),
		slog.Int64("micros", took.Microseconds()),
		slog.Int("received", x.received),
		slog.Uint64("project", uint64(x.call.Caller.Project)),
		slog.Uint64("key", uint64(x.call.Caller.Key)),
	}
	if x.errorKey != "" {
		attrs = append(attrs, slog.String("error", x.errorKey))
	}
	if x.code != "" {
		attrs = append(attrs, slog.String("code", lastFour(x.code)))
	}
	if left > 0 {
		attrs = append(attrs, slog.Uint64("others_since_last_line", left))
	}
	x.server.log.LogAttrs(x.ctx, level, "request", attrs...)
}

// shouldLog rate-limits logging of server-wide failures to one line a minute. It also returns the number
// suppressed.
func (x *exchange) shouldLog(status int) (left uint64, due bool) {
	if status < 500 || x.errorKey == wire.KeyInternalError {
		return 0, true
	}
	return x.server.logLimit.Due(x.errorKey, x.started)
}

// lastFour masks a code so that it can be recognized but not redeemed (H7). Short codes are masked
// entirely.
func lastFour(code string) string {
	const hidden = 4
	runes := []rune(code)
	if len(runes) < shownChars+hidden {
		return "…"
	}
	return "…" + string(runes[len(runes)-shownChars:])
}

const shownChars = 4
