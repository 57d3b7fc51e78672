package client

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"strings"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/wire"
)

// Retry is a retry policy. Zero fields take their values from DefaultRetry.
type Retry struct {
	// Attempts is the maximum number of attempts, multiplied by the number of nodes. 1 disables
	// retries.
	Attempts int
	// Total limits a call, including retries and backoff. Uploads and downloads use stall detection
	// instead.
	Total time.Duration
	// Each is the timeout of one attempt.
	Each time.Duration
	// WaitMin is the mean initial backoff, which doubles up to WaitMax. Each delay is jittered
	// between zero and twice the mean, and is at least Retry-After.
	WaitMin, WaitMax time.Duration
}

// DefaultRetry returns a policy that outlasts a server restart and the ten seconds needed to
// resolve an unknown outcome.
func DefaultRetry() Retry {
	return Retry{
		Attempts: 6, Total: 30 * time.Second, Each: 12 * time.Second,
		WaitMin: 50 * time.Millisecond, WaitMax: 2 * time.Second,
	}
}

func (r Retry) withDefaults() Retry {
	d := DefaultRetry()
	r.Attempts = cmp.Or(max(r.Attempts, 0), d.Attempts)
	r.Total = cmp.Or(max(r.Total, 0), d.Total)
	r.Each = cmp.Or(max(r.Each, 0), d.Each)
	r.WaitMin = cmp.Or(max(r.WaitMin, 0), d.WaitMin)
	r.WaitMax = max(cmp.Or(max(r.WaitMax, 0), d.WaitMax), r.WaitMin)
	return r
}

// do sends a call with retries and decodes the response into into, unless it is nil.
func (c *Client) do(ctx context.Context, q *call, into any) error {
	if err := q.prepare(); err != nil {
		return err
	}
	// an empty segment could match a list route
	if strings.HasSuffix(q.path, "/") || strings.Contains(q.path, "//") {
		return &Error{Answer: wire.NewError(wire.KeyNotFound, "The code, ID or name is empty")}
	}
	if !q.transfer {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, c.retry.Total)
		defer cancel()
	}
	q.stale = staleOf(ctx, q)
	unsettled := false
	var last *Error
	for attempt := 1; ; attempt++ {
		at := c.current.Load()
		failed := c.try(ctx, q, into)
		if failed == nil || (unsettled && q.satisfiedBy(failed)) {
			return nil
		}
		if failed.unsent && last != nil {
			// This attempt was never sent, so the previous error is more useful.
			last.cause = errors.Join(last.cause, failed.cause)
			return last
		}
		failed.IdempotencyKey, failed.Attempts, failed.Unsettled = q.key, attempt, unsettled
		unsettled = unsettled || failed.Answer.Outcome == wire.Unknown
		if !c.shouldRetry(q, failed) || attempt == c.attemptsMax() {
			return failed
		}
		atLeast := failed.RetryAfter
		if failed.nodeSpecific() && c.failover(at) {
			atLeast = 0 // Retry-After applied to the previous node
		}
		if err := c.pause(ctx, attempt, atLeast); err != nil {
			failed.cause = errors.Join(failed.cause, err)
			return failed
		}
		last = failed
	}
}

// try is one attempt with its deadline.
func (c *Client) try(ctx context.Context, q *call, into any) *Error {
	if err := ctx.Err(); err != nil {
		return notSent(err)
	}
	if !q.transfer && !q.slow {
		each, cancel := context.WithTimeout(ctx, c.retry.Each)
		defer cancel()
		return c.attempt(each, q, into)
	}
	return c.attempt(ctx, q, into)
}

// shouldRetry allows retries of transient failures and of unknown outcomes, which the idempotency
// key resolves.
func (c *Client) shouldRetry(q *call, e *Error) bool {
	if e.exceedsLastingLimit() {
		return false
	}

	f := family(e)
	return (f == wire.FamilyRetry || f == wire.FamilyUnknown) && q.repeatable() && (!e.final || len(c.bases) > 1)
}

// exceedsLastingLimit reports a rejection that waiting cannot clear, and whose retry could upload a
// whole catalog or price list again.
func (e *Error) exceedsLastingLimit() bool {
	if e.Answer.KeyedDetails == nil {
		return false
	}

	key := messages.Key(e.Answer.KeyedDetails.Key)

	return key == messages.LimitProducts || key == messages.LimitProductBytes || key == messages.PlanExceedsMemory
}

// nodeSpecific reports whether failover may help: the node is draining, leaderless or unresponsive.
// Capacity errors affect every node.
func (e *Error) nodeSpecific() bool {
	switch e.Answer.Key {
	case wire.KeyUnavailable, wire.KeyDraining, wire.KeyOutcomeUnknown:
		return true
	}
	return false
}

// pause sleeps before a retry. It fails immediately if the deadline would pass first.
func (c *Client) pause(ctx context.Context, attempt int, atLeast time.Duration) error {
	wait := max(c.backoff(attempt), atLeast)
	if deadline, ok := ctx.Deadline(); ok && time.Until(deadline) <= wait {
		return context.DeadlineExceeded
	}
	return sleep(ctx, wait)
}

func (c *Client) attemptsMax() int {
	if c.retry.Attempts == 1 {
		return 1
	}
	return c.retry.Attempts * len(c.bases)
}

// backoff returns a delay with full jitter that doubles with each pass over the nodes. See
// "Exponential Backoff And Jitter", AWS Architecture Blog, 2015.
func (c *Client) backoff(attempt int) time.Duration {
	const doublingsMax = 63 // takes any interval to WaitMax

	delays := backoff.ExponentialBackOff{
		InitialInterval: c.retry.WaitMin, Multiplier: 2, MaxInterval: c.retry.WaitMax, RandomizationFactor: 1,
	}
	for range min((attempt-1)/len(c.bases), doublingsMax) {
		delays.NextBackOff()
	}

	return delays.NextBackOff()
}

func sleep(ctx context.Context, d time.Duration) error {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-timer.C:
		return nil
	}
}

// NewKey returns a random idempotency key of at least 128 bits.
func NewKey() string { return rand.Text() }
