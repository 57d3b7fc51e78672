package shopload

import (
	"context"
	"time"
)

// Observer receives the time since each request's intended start as it ends, whatever its outcome, and
// also during the warm-up. Lanes call it concurrently and wait for it.
type Observer func(time.Duration)

type observerKey struct{}

// WithObserver returns a context in which bench.DrivePeer reports to observe. It is not a field of the
// load, because the API of package bench is frozen.
func WithObserver(ctx context.Context, observe Observer) context.Context {
	return context.WithValue(ctx, observerKey{}, observe)
}

// ObserverOf returns nil if ctx has no observer.
func ObserverOf(ctx context.Context) Observer {
	observe, _ := ctx.Value(observerKey{}).(Observer)

	return observe
}
