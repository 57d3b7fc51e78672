package httpapi

import (
	"context"
	"strings"
	"time"

	"github.com/valyala/fasthttp"
)

// scanTimeout limits a scan of all codes or promotions. A million codes take 15 s of CPU time.
const scanTimeout = 2 * time.Minute

// guardedHandler returns the route's handler, enclosed in the read barrier unless the route opts out
// (docs/adr/0065). The barrier shares the handler's timeout.
func (r *route) guardedHandler() handler {
	handle := r.handle

	switch {
	case r.barrier != barrierFirst:
		return handle
	case r.body.upload():
		return func(x *exchange) error {
			x.ctx = x.server.base // StallTimeout limits an upload, and only its request is traced

			return x.afterBarrier(handle)
		}
	case r.scans:
		return func(x *exchange) error {
			ctx, cancel := context.WithTimeout(x.server.base, scanTimeout)
			defer cancel()
			x.setContext(ctx)

			return x.afterBarrier(handle)
		}
	}

	return func(x *exchange) error { return x.afterBarrier(handle) }
}

// afterBarrier calls rest once this node has applied every acknowledged write, unless the request is
// stale. It returns once every change that the response can show is fenced. It blocks, so rest must
// not return errPending.
func (x *exchange) afterBarrier(rest handler) error {
	ctx, err := x.server.calls.barrier.BeginRequest(x.ctx, &x.call)
	if err != nil {
		return err
	}

	x.ctx = ctx // derived from x.ctx, so it has the span and the ticket
	x.awaitsFences = true

	return x.endRequest(rest(x))
}

// endRequest waits for the fences, at most once for each barrier. If that fails, it discards what the
// handler has prepared.
func (x *exchange) endRequest(result error) error {
	if !x.awaitsFences {
		return result
	}
	x.awaitsFences = false

	err := x.server.calls.barrier.EndRequest(x.ctx, &x.call, result)
	if err != nil && result == nil {
		discardHandlerHeaders(&x.http.Response.Header)
	}

	return err
}

// discardHandlerHeaders removes the headers of a success, such as a session cookie. It keeps those
// that were set before the handler ran.
func discardHandlerHeaders(h *fasthttp.ResponseHeader) {
	var discarded []string

	for key := range h.All() {
		name := string(key)
		isCORS := strings.HasPrefix(name, "Access-Control-") || name == fasthttp.HeaderVary
		isCommon := name == headerRequestID || name == fasthttp.HeaderCacheControl || name == fasthttp.HeaderConnection

		if !isCORS && !isCommon {
			discarded = append(discarded, name)
		}
	}

	for _, name := range discarded {
		h.Del(name)
	}
}
