package otlp

import (
	"context"
	"net/http"
	"strconv"
	"strings"
	"sync"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	"github.com/scrip-engine/scrip/internal/sys/tracing"
)

// stageSpansMax limits a request's spans per stage, so that one batch cannot fill the export queue.
const stageSpansMax = 32

type tracer struct{ sdk trace.Tracer }

func newTracer(provider trace.TracerProvider) tracer {
	return tracer{provider.Tracer("github.com/scrip-engine/scrip")}
}

// StartRequest implements tracing.Tracer.
func (t tracer) StartRequest(method, route, traceparent, tracestate string) tracing.Request {
	name := method
	switch method {
	case http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete, http.MethodOptions:
	default: // arbitrary text from the client
		name, method = "HTTP", "_OTHER"
	}
	headers := propagation.MapCarrier{"traceparent": traceparent, "tracestate": tracestate}
	ctx := propagation.TraceContext{}.Extract(context.Background(), headers)
	_, span := t.sdk.Start(ctx, strings.TrimSpace(name+" "+route), trace.WithSpanKind(trace.SpanKindServer))
	if !span.IsRecording() {
		return nil
	}
	span.SetAttributes(attribute.String("http.request.method", method))
	if route != "" {
		span.SetAttributes(attribute.String("http.route", route))
	}
	return &request{sdk: t.sdk, span: span, started: map[tracing.Stage]int{}}
}

type request struct {
	sdk  trace.Tracer
	span trace.Span

	mu      sync.Mutex // guards started
	started map[tracing.Stage]int
}

// Start implements tracing.Parent.
func (r *request) Start(name tracing.Stage) tracing.Span { return r.startChild(r.span, name) }

func (r *request) startChild(parent trace.Span, name tracing.Stage) tracing.Span {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.started[name] == stageSpansMax {
		return nil
	}
	r.started[name]++
	_, span := r.sdk.Start(trace.ContextWithSpan(context.Background(), parent), string(name))
	return &stage{request: r, span: span}
}

// SetScheme implements tracing.Request.
func (r *request) SetScheme(scheme string) {
	r.span.SetAttributes(attribute.String("url.scheme", scheme))
}

// End implements tracing.Request. A declined code is a result, so only a 5xx marks an error.
func (r *request) End(status int, errorKey string) {
	r.span.SetAttributes(attribute.Int("http.response.status_code", status))
	if errorKey != "" {
		r.span.SetAttributes(attribute.String("scrip.error.key", errorKey))
	}

	failed := status >= http.StatusInternalServerError
	if failed {
		r.span.SetAttributes(attribute.String("error.type", strconv.Itoa(status)))
	}
	end(r.span, failed)
}

type stage struct {
	request *request
	span    trace.Span
}

// Start implements tracing.Parent.
func (s *stage) Start(name tracing.Stage) tracing.Span { return s.request.startChild(s.span, name) }

// End implements tracing.Span.
func (s *stage) End(failed bool) { end(s.span, failed) }

func end(span trace.Span, failed bool) {
	if failed {
		span.SetStatus(codes.Error, "")
	}
	span.End()
}
