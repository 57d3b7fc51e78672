package httpapi

import (
	"bytes"
	"context"

	"github.com/scrip-engine/scrip/internal/sys/tracing"
)

// startSpan starts the request's span. It passes the route's template, because paths contain codes.
func (x *exchange) startSpan() {
	h := &x.http.Request.Header
	state := bytes.Join(h.PeekAll("Tracestate"), []byte(","))

	var parent string
	if parents := h.PeekAll("Traceparent"); len(parents) == 1 { // several are invalid, and start a new trace
		parent = string(parents[0])
	}

	x.span = x.server.tracer.StartRequest(string(h.Method()), x.route.path, parent, string(state))
	if x.span != nil {
		x.span.SetScheme(x.scheme())
	}
}

// setContext replaces the request's context and keeps its span and ticket.
func (x *exchange) setContext(ctx context.Context) {
	if x.span != nil {
		ctx = tracing.NewContext(ctx, x.span)
	}
	if x.ticket != nil {
		ctx = x.ticket.Attach(ctx)
	}
	x.ctx = ctx
}
