package events

import (
	"net/http"
	"slices"
	"time"
)

const (
	// webhookConcurrency is the default maximum of events in flight. A higher limit starts here, and never
	// falls below it.
	webhookConcurrency = 8
	// webhookConcurrencyMax leaves room for the read-ahead within webhookPendingMax.
	webhookConcurrencyMax = 256
	// latencyJitter is ignored, so that scheduling noise does not look like a fast endpoint's overload.
	latencyJitter = 10 * time.Millisecond
	// A round tolerates one failure, and another for this many requests. A proxy's occasional 502 does
	// not depend on the load.
	requestsPerFailure = 16
	// A request is overdue after this many times the baseline, but no sooner than overdueMin.
	overdueFactor = 4
	overdueMin    = time.Second
)

// concurrencyLimit adapts the number of requests in flight to an endpoint's latency. It changes once per
// round, which ends after as many successes as the limit, or once the endpoint is overloaded.
type concurrencyLimit struct {
	current, floor, ceiling int

	// baseline is the lowest median latency since the limit was last at its floor.
	baseline time.Duration

	round     int
	latencies []time.Duration // of this round's successes
	failures  int             // of this round, if they suggest overload
	isReached bool            // an event has had to wait in this round
}

func newConcurrencyLimit(ceiling int) *concurrencyLimit {
	floor := min(ceiling, webhookConcurrency)

	return &concurrencyLimit{current: floor, floor: floor, ceiling: ceiling}
}

// retries returns how many requests may be retries, so that events that hang the endpoint cannot starve
// new ones.
func (c *concurrencyLimit) retries() int { return max(1, c.current/2) }

// overdueAfter returns the age at which a request stops counting toward the limit. The limit changes only
// with responses, so a few events that hang the endpoint would otherwise hold up all others.
func (c *concurrencyLimit) overdueAfter() time.Duration {
	return max(overdueMin, overdueFactor*c.baseline)
}

// observe accounts for a request that began in the given round. Those of earlier rounds reflect another limit.
func (c *concurrencyLimit) observe(round int, sent *webhookAttempt) {
	switch {
	case round != c.round:
	case sent.Error == "":
		c.latencies = append(c.latencies, time.Duration(sent.Millis)*time.Millisecond)

		if len(c.latencies) >= c.current {
			c.startRound(c.nextLimit())
		}
	case sent.Status == http.StatusTooManyRequests:
		c.startRound(c.current / 2)
	case suggestsOverload(sent.Status):
		if c.failures++; c.failures > 1+c.current/requestsPerFailure {
			c.startRound(c.current / 2)
		}
	}
}

// nextLimit evaluates a complete round. It uses the median, because a few slow events are no sign of overload.
func (c *concurrencyLimit) nextLimit() int {
	slices.Sort(c.latencies)
	median := c.latencies[len(c.latencies)/2]

	// An endpoint that is slow even at the floor is not slow because of the limit.
	if c.current == c.floor || median < c.baseline {
		c.baseline = median
	}

	switch rise := median - c.baseline - latencyJitter; {
	case rise > c.baseline:
		return c.current / 2
	case !c.isReached:
		return c.current
	case rise > c.baseline/2:
		return c.current + 1
	default:
		return c.current + c.current/4
	}
}

func (c *concurrencyLimit) startRound(limit int) {
	c.current = min(max(limit, c.floor), c.ceiling)
	c.round++
	c.latencies, c.failures, c.isReached = c.latencies[:0], 0, false
}

// suggestsOverload reports whether a failure can be due to too many requests. The status is 0 without a response.
func suggestsOverload(status int) bool {
	switch status {
	case 0, http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		return true
	default:
		return false
	}
}
