package httpapi

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"runtime/debug"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/tracing"
	"github.com/scrip-engine/scrip/wire"
)

// exchange is one request and its answer. It is pooled, and belongs to the handler's goroutine
// until the handler returns. A handler that streams copies what the stream needs.
type exchange struct {
	server  *Server
	route   *route
	http    *fasthttp.RequestCtx
	ctx     context.Context // assign with setContext
	span    tracing.Request // nil unless the request is traced
	call    engine.Call
	deputy  *engine.Caller // whose rights a command from a queue has; nil for a request
	shopper engine.Shopper // who asks with a public key

	fast       *fastConn   // nil: fasthttp waits for the answer
	fastBody   []byte      // the body in the fast path's buffer, until the handler returns
	bodyBuffer []byte      // holds the body of a redemption; reused by the next exchange
	pair       *redeemPair // of a redemption, until it is answered

	body          []byte // a copy; may be kept and aliased (H1)
	received      int    // bytes of it, also of an upload
	bodyDone      bool   // it was read to its end
	reserved      int64  // of Server.bodyBytes
	memory        int64  // of Server.memory
	sent          int    // bytes of an answer that fasthttp reads from a stream
	counted       bool   // in Server.serving
	shared        bool   // in Server.shares
	places        int64  // that requests have, if half of them are taken
	placesLeft    int64
	refused       bool   // a public key's code, in an answer that is no error
	hidden        hides  // what who asks does not see
	minimal       bool   // Prefer: return=minimal
	asked         *query // what a handler has read of the query string
	reachedEngine bool   // the engine has the redemption, and counts its outcome
	fileName      string // as a form calls its file
	campaignPart  []byte // of a form, beside its file
	code          string // the {code} of the path, once a handler has read it; for the log
	started       time.Time
	key           string // of the error that was answered
}

// serve returns the handler of a route with the steps that every request has.
func (s *Server) serve(r *route) fasthttp.RequestHandler {
	return func(ctx *fasthttp.RequestCtx) {
		x := s.begin(r, ctx)
		if err := x.run(); err != nil {
			x.fail(err)
		}
		x.evenOut()
		x.finish()
		s.end(x)
	}
}

// begin takes an exchange from the pool for a request; end puts it back.
func (s *Server) begin(r *route, ctx *fasthttp.RequestCtx) *exchange {
	x, _ := s.exchanges.Get().(*exchange)
	if x == nil {
		x = new(exchange)
	}
	x.server, x.route, x.http, x.started = s, r, ctx, time.Now()
	if s.tracer != nil {
		x.startSpan()
	}
	x.setContext(s.contexts.at(x.started))
	x.call.RequestID = requestID(&ctx.Request.Header)
	return x
}

func (s *Server) end(x *exchange) {
	*x = exchange{bodyBuffer: x.bodyBuffer}
	s.exchanges.Put(x)
}

// run takes a request through its steps. Their order is promised: first who asks and
// whether they may, then what they ask (H3, P6).
func (x *exchange) run() (err error) {
	defer x.recoverPanic(&err)
	if x.server.leaving.Load() == leavingDrains { // and the engine may be closed
		return refuse(wire.KeyDraining, "")
	}
	if err := x.isDue(); err != nil {
		return err
	}
	if err := x.authenticate(); err != nil {
		return err
	}
	if err := x.headers(); err != nil {
		return err
	}
	if err := x.takeBody(); err != nil {
		return err
	}
	if x.fast == nil {
		markServing(x.http.Conn())
	}
	setCommonHeaders(&x.http.Response.Header, x.call.RequestID)
	return x.serveBounded()
}

// recoverPanic turns a panic into an error (H5). The handler's work may be done or not.
func (x *exchange) recoverPanic(err *error) {
	if cause := recover(); cause != nil {
		*err = x.server.recovered(x.call.RequestID, x.route.name, cause)
		x.http.SetConnectionClose() // its state is not known
	}
}

// setCommonHeaders sets the headers that every answer has (H2).
func setCommonHeaders(h *fasthttp.ResponseHeader, requestID string) {
	h.Set(headerRequestID, requestID)
	h.Set(fasthttp.HeaderCacheControl, "no-store")
}

// serveBounded calls the route's handler, or refuses a request beyond the concurrency limit
// before the engine sees it (P10). A slow client does not count while it sends: its body has
// arrived by now, and uploads, which their handlers read, have a bound of their own.
func (x *exchange) serveBounded() error {
	if x.route.body.upload() {
		return x.handleOrAsk()
	}
	if err := x.admit(); err != nil {
		return err
	}
	err := x.handleOrAsk()
	if err == nil && x.asked != nil && x.http.IsGet() && !x.http.Response.IsBodyStream() {
		err = x.asked.ignored()
	}
	return err
}

// headers reads the headers that change the meaning of a request.
func (x *exchange) headers() error {
	h := &x.http.Request.Header
	if x.route.keyed() {
		all := h.PeekAll("Idempotency-Key")
		for _, key := range all {
			if !bytes.Equal(key, all[0]) { // which of them says whether this is a retry?
				return refuseField(wire.KeyInvalidIdempotencyKey, "Idempotency-Key", "Idempotency-Key was sent twice with different values")
			}
		}
		if key := h.Peek("Idempotency-Key"); len(key) > 0 {
			x.call.Key = string(key)
			if wire.Unkeyed(x.call.Key) {
				x.call.Key = ""
			} else if !wire.ValidKey(x.call.Key) {
				return refuseField(wire.KeyInvalidIdempotencyKey, "Idempotency-Key",
					fmt.Sprintf("Idempotency-Key must have 1 to %d printable characters", wire.KeyCharsMax))
			}
		}
	}
	if x.route.body == bodyJSON || x.route.access == accessCustomer {
		if languages := h.Peek("Accept-Language"); len(languages) > 0 {
			x.call.Languages = string(languages)
		}
	}
	if branch := h.Peek(wire.HeaderBranch); len(branch) > 0 {
		x.call.Branch = string(branch)
	}
	if x.route.stale {
		if err := x.consistency(); err != nil {
			return err
		}
	}
	if x.route.minimal {
		if prefer := h.Peek("Prefer"); len(prefer) > 0 {
			x.minimal = wire.PrefersMinimal(string(prefer))
			x.call.Minimal = x.minimal
		}
	}
	return nil
}

// fail answers with an error.
func (x *exchange) fail(err error) {
	e, known := toWireError(err)
	if !known {
		x.server.log.Error("request failed", "request_id", x.call.RequestID, "route", x.route.name, "error", err)
	}
	e.RequestID = x.call.RequestID
	x.key = e.Key
	if c := x.server.metrics.errors[e.Key]; c != nil {
		c.Inc()
	}
	if x.route.redeems && !x.reachedEngine {
		x.server.engine.RedemptionRefused(e.Key)
	}
	if x.route.access == accessToken {
		if body, err := oauthError(&e); err == nil {
			x.server.answerErrorAs(x.http, &e, body)
			return
		}
	}
	x.server.answerError(x.http, &e)
}

// recovered logs a panic and returns the error to answer with.
func (s *Server) recovered(requestID, route string, cause any) error {
	s.metrics.panics.Inc()
	s.log.Error("panic", "request_id", requestID, "route", route,
		"panic", fmt.Sprint(cause), "stack", string(debug.Stack()))
	return refuse(wire.KeyInternalError, "")
}

// finish counts and logs the request, releases what it has used, and returns the time.
func (x *exchange) finish() time.Time {
	if x.hidden != (hides{}) {
		x.hide()
	}
	x.shapeAsTheirs()
	x.server.bodyBytes.Add(-x.reserved)
	x.server.memory.release(x.memory)
	x.leave()
	if x.places != 0 {
		x.sayWhatIsLeft()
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
		x.span.End(status, x.key)
	}
	return now
}

// logAccess logs failures of the server and slow requests, and at level debug all requests. A
// line for each redemption would cost more than the redemption.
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
	left, due := x.due(status)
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
	if x.key != "" {
		attrs = append(attrs, slog.String("error", x.key))
	}
	if x.code != "" {
		attrs = append(attrs, slog.String("code", lastFour(x.code)))
	}
	if left > 0 {
		attrs = append(attrs, slog.Uint64("others_since_last_line", left))
	}
	x.server.log.LogAttrs(x.ctx, level, "request", attrs...)
}

// due reports whether a line about the request is written now, and how many like it were
// left out. When the whole server lacks something, one line a minute says so, not one for
// each request.
func (x *exchange) due(status int) (left uint64, due bool) {
	if status < 500 || x.key == wire.KeyInternalError {
		return 0, true
	}
	return x.server.logLimit.Due(x.key, x.started)
}

// lastFour returns what a log may show of a code (H7): enough to recognise a known code, too
// little to redeem it. A short code is not shown at all.
func lastFour(code string) string {
	const hidden = 4
	runes := []rune(code)
	if len(runes) < shownChars+hidden {
		return "…"
	}
	return "…" + string(runes[len(runes)-shownChars:])
}

// shownChars is how much of a code is shown.
const shownChars = 4
