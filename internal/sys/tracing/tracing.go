package tracing

import "context"

// Stage is the name of a span within a request.
type Stage string

// The stages of a request.
const (
	// Evaluate covers looking up codes and applying their rules.
	Evaluate Stage = "evaluate"
	// Commit lasts from queueing a command until this node has applied it.
	Commit Stage = "commit"
	// Forward is one round trip to the leader during a follower's Commit.
	Forward Stage = "forward"
)

// Tracer starts the spans of HTTP requests. It is safe for concurrent use.
type Tracer interface {
	// StartRequest returns nil if the request is not sampled. route is a path template, or empty
	// outside the API. traceparent and tracestate are the unvalidated W3C headers.
	StartRequest(method, route, traceparent, tracestate string) Request
}

// Parent is a span that can have children. It is safe for concurrent use, also after it ends.
type Parent interface {
	// Start returns nil once the request has too many spans of this stage.
	Start(Stage) Span
}

// Request is the span of an HTTP request.
type Request interface {
	Parent
	// SetScheme records the URL scheme.
	SetScheme(scheme string)
	// End records the response. errorKey is empty on success.
	End(status int, errorKey string)
}

// Span is the span of a stage.
type Span interface {
	Parent
	End(failed bool)
}

type contextKey struct{}

// NewContext returns a context whose stages are children of parent, or untraced if parent is nil.
func NewContext(ctx context.Context, parent Parent) context.Context {
	return context.WithValue(ctx, contextKey{}, parent)
}

// FromContext returns the current span, or nil.
func FromContext(ctx context.Context) Parent {
	parent, _ := ctx.Value(contextKey{}).(Parent)
	return parent
}

// Start begins a stage. The span is nil if the stage is not traced.
func Start(ctx context.Context, stage Stage) (context.Context, Span) {
	parent := FromContext(ctx)
	if parent == nil {
		return ctx, nil
	}
	span := parent.Start(stage)
	return NewContext(ctx, span), span
}

// End ends span, which may be nil. The text of err is never recorded.
func End(span Span, err error) {
	if span != nil {
		span.End(err != nil)
	}
}
