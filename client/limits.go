package client

import (
	"time"

	"github.com/cenkalti/backoff/v7"
)

// Fixed limits (P10). See also Retry.
const (
	// responseBytesMax fits the largest valid response: a batch of 1,000 redemptions at 32 KiB each.
	responseBytesMax = 32 << 20

	// errorBytesMax truncates proxy error pages. Scrip's errors are a few hundred bytes.
	errorBytesMax = 64 << 10

	// detailBytesMax limits how much of an unrecognized body an error quotes.
	detailBytesMax = 200

	// eventLineBytesMax is the longest line of an event stream. An event has a few
	// hundred bytes.
	eventLineBytesMax = 256 << 10

	// stallAfter aborts an idle transfer. It allows for three missed 15 s event stream heartbeats.
	stallAfter = 50 * time.Second

	// connectTimeout is short because connecting takes milliseconds, and retrying beats waiting.
	connectTimeout = 5 * time.Second

	// pingTimeout is the silence after which an HTTP/2 connection is pinged, and the wait for the reply.
	pingTimeout = 5 * time.Second

	// idleConnTimeout is below the server's 75 s, so that requests do not race with a server-side
	// close.
	idleConnTimeout = 60 * time.Second

	// idleConnsMax matches a busy client's concurrency. net/http's default of two per host would
	// churn connections.
	idleConnsMax = 256

	// jobPollMin and jobPollMax bound the polling interval. Small jobs finish within the minimum.
	jobPollMin = 50 * time.Millisecond
	jobPollMax = 2 * time.Second
)

// pollIntervals grow slowly, keeping the added latency small relative to the job.
func pollIntervals(longest time.Duration) *backoff.ExponentialBackOff {
	return &backoff.ExponentialBackOff{InitialInterval: jobPollMin, Multiplier: 1.125, MaxInterval: longest}
}
