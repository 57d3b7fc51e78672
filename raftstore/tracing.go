package raftstore

import (
	"context"

	"github.com/scrip-engine/scrip/internal/sys/tracing"
)

// traceLocked remembers the span of a command's caller. Commands proposed together share a span.
func (b *batch[R]) traceLocked(ctx context.Context) {
	parent := tracing.FromContext(ctx)
	if n := len(b.traces); parent != nil && (n == 0 || b.traces[n-1] != parent) {
		b.traces = append(b.traces, parent)
	}
}

// sendTraced sends a batch to the leader and records the round trip in each caller's trace. The
// message has no trace context, so the leader may run any version.
func (f *forwarder[R]) sendTraced(t *submission) ([]byte, error) {
	var spans []tracing.Span
	for _, parent := range t.traces {
		spans = append(spans, parent.Start(tracing.Forward))
	}
	response, err := f.send(t.resolved, t.to, t.body)
	failure := err
	select {
	case <-t.resolved: // the log delivered the outcome first, which cancels the call
		failure = nil
	default:
	}
	for _, span := range spans {
		tracing.End(span, failure)
	}
	return response, err
}
