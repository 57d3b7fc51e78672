package httpapi

import (
	"cmp"
	"runtime/debug"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/machine"
)

// Machine-independent transport limits (P10). Payload limits are in internal/coupon/limits.go.
const (
	// formBytesMax is enough for any token request.
	formBytesMax = 4 << 10

	// listBodyBytesMax fits a segment or collection of wire.MembersMax member objects.
	listBodyBytesMax = 2 << 20

	// quotedBodyBytesMax fits the largest cart with its quote, whose lines also have catalog data and
	// discounts.
	quotedBodyBytesMax = 2 << 20

	// headerBytesMax is fasthttp's read buffer size. Half of it fits the longest code (512 bytes,
	// tripled by escaping), key, tokens and the headers of two proxies.
	headerBytesMax = 8 << 10

	// writeBufferBytes is one TLS record. It fits the response for a cart of 25 lines in one system call.
	writeBufferBytes = 16 << 10

	// smallBodyBytes is the largest body that does not count against
	// Limits.BodyBytesInFlight. The number of connections bounds small bodies.
	smallBodyBytes = 64 << 10

	// largeBytesMax fits two maximum-size batches running and sixteen waiting.
	largeBytesMax = 128 << 20

	// smallRequestBytes is the most memory a request may use outside memoryLimit; a thousand stay
	// under 1 GiB.
	smallRequestBytes = 1 << 20

	// rateDecay is the decay factor of the memory release rate.
	rateDecay = 0.8

	// batchPartBytes is the size of a batch part. Most batches fit in one.
	batchPartBytes = 256 << 10

	// Memory per request byte for an order with short lines, during redemption and in the response.
	orderDecodeFactor   = 32
	orderResponseFactor = 4

	// requestsPerConnMax lets load balancers rebalance clients.
	requestsPerConnMax = 100_000

	// requestIDBytesMax is the longest X-Request-Id accepted; a traceparent has 55 characters.
	requestIDBytesMax = 128

	// credentialBytesMax is the longest id or token that is checked. Scrip's have 64
	// characters at most.
	credentialBytesMax = 512

	// Query string limits. No list takes more than a dozen parameters.
	queryParamsMax     = 64
	queryValueBytesMax = 1024

	// pageNumberMax keeps page × limit from overflowing.
	pageNumberMax = 1 << 40

	// multipartPartsMax limits the parts preceding the file.
	multipartPartsMax = 16

	// deadlineStep is how far a request's deadline may be rounded up so that
	// requests share a context.
	deadlineStep = 100 * time.Millisecond

	// slowRequest is the threshold for logging successful requests, about 1,000 times a typical
	// redemption.
	slowRequest = time.Second

	// retryAfterSeconds applies to 429, 503 and 504. It is the shortest delay Retry-After can
	// express; queues drain in milliseconds and unknown outcomes resolve in seconds.
	retryAfterSeconds = "1"
	retryAfterWait    = time.Second

	// schedulerWaitMax is the p90 scheduler latency above which the concurrency limit falls. A
	// request is scheduled about four times, adding 16 ms.
	schedulerWaitMax = 4 * time.Millisecond
	// schedulerWaitEvery is the measurement interval. It yields a few hundred samples and costs
	// microseconds.
	schedulerWaitEvery = 25 * time.Millisecond
	// concurrencyMin is the lowest concurrency limit. It maximizes throughput on two CPUs, and a
	// client pool of this size is never rejected.
	concurrencyMin = 256
	// burstMax is how long more requests than that may be in flight before the limit can fall. At 70%
	// of the capacity, a stall's backlog takes over twice as long to drain as it took to build.
	burstMax = 5 * time.Second
	// backlogStepMax is the most that one measurement adds to that time. The server may have been idle since.
	backlogStepMax = 100 * time.Millisecond
	// paymentFactor is how many times the concurrency limit may be in flight when a payment arrives.
	paymentFactor = 2

	connectionsMax = 8192

	// drainSeconds is the Retry-After during shutdown.
	drainSeconds = "5"

	// readinessReasonsMax bounds what /readyz?verbose prints.
	readinessReasonsMax = 100
)

// Limits holds the configurable limits. Zero fields use their defaults.
type Limits struct {
	// ReadTimeout covers a request and its body, except uploads. The default, 10 s, fits a full
	// batch at 8 Mbit/s.
	ReadTimeout time.Duration
	// WriteTimeout covers a response, except streams. The default is 10 s.
	WriteTimeout time.Duration
	// IdleTimeout is the keep-alive timeout. The default, 75 s, lets typical load balancers (60 s)
	// close first.
	IdleTimeout time.Duration
	// StallTimeout is the longest pause in an upload or download. The default is 30 s.
	StallTimeout time.Duration
	// RequestTimeout limits engine calls. A write already queued for the log then has an unknown
	// outcome. The default is 10 s.
	RequestTimeout time.Duration
	// StreamLife limits an event stream, forcing the client to reauthenticate and resume. The
	// default is one hour.
	StreamLife time.Duration
	// Heartbeat is the keep-alive interval of event streams, for proxies and to detect dead
	// clients. The default is 15 s.
	Heartbeat time.Duration

	// Connections limits open connections, subject to the file descriptor limit. The default,
	// 8,192, uses about 270 MB when all are busy.
	Connections int
	// ConnectionsPerIP defaults to half of Connections, since a proxy's clients share one address.
	ConnectionsPerIP int
	// Requests limits in-flight requests, except uploads and streams. Excess requests are rejected
	// before reaching the engine. The default, 1,024, is about 25 ms of work for two CPUs. The
	// effective limit drops under lasting CPU saturation. Cart pricing, lists and reports do not count
	// against other requests, and payments are admitted up to twice the limit.
	Requests int64
	// BodyBytesInFlight limits the total size of large bodies in memory. The default is the smaller
	// of 128 MiB and an eighth of the Go memory limit.
	BodyBytesInFlight int64
	// LargeBytes limits the working memory of large requests, mostly batches, and defaults like
	// BodyBytesInFlight. Excess requests wait up to LargeWaitMax (default 30 s).
	LargeBytes   int64
	LargeWaitMax time.Duration
	// Streams limits open event streams and downloads, each holding a goroutine and a buffer. The
	// default is 256.
	Streams int64
	// StreamsPerKey keeps one leaky client from exhausting Streams. The default is 128.
	StreamsPerKey int
	// Downloads and DownloadsPerKey limit the streams that are downloads. The defaults are 64 and
	// 32.
	Downloads       int64
	DownloadsPerKey int
	// UploadBytes is the maximum import size. The default is coupon.UploadBytesMax.
	UploadBytes int64
}

// largeBytes returns the default for BodyBytesInFlight and LargeBytes, leaving headroom for
// uncollected garbage.
func largeBytes(heap int64) int64 { return min(heap/8, largeBytesMax) }

func (l Limits) withDefaults() Limits {
	l.ReadTimeout = cmp.Or(l.ReadTimeout, 10*time.Second)
	l.WriteTimeout = cmp.Or(l.WriteTimeout, 10*time.Second)
	l.IdleTimeout = cmp.Or(l.IdleTimeout, 75*time.Second)
	l.StallTimeout = cmp.Or(l.StallTimeout, 30*time.Second)
	l.RequestTimeout = cmp.Or(l.RequestTimeout, 10*time.Second)
	l.StreamLife = cmp.Or(l.StreamLife, time.Hour)
	l.Heartbeat = cmp.Or(l.Heartbeat, 15*time.Second)
	l.Connections = cmp.Or(l.Connections, connectionsMax)
	if fit := machine.Connections(machine.Descriptors()); fit > 0 {
		l.Connections = min(l.Connections, fit)
	}
	l.ConnectionsPerIP = cmp.Or(l.ConnectionsPerIP, l.Connections/2)
	l.Requests = cmp.Or(l.Requests, 1024)
	l.BodyBytesInFlight = cmp.Or(l.BodyBytesInFlight, largeBytes(debug.SetMemoryLimit(-1)))
	l.LargeBytes = cmp.Or(l.LargeBytes, largeBytes(debug.SetMemoryLimit(-1)))
	l.LargeWaitMax = cmp.Or(l.LargeWaitMax, 30*time.Second)
	l.Streams = cmp.Or(l.Streams, 256)
	l.StreamsPerKey = cmp.Or(l.StreamsPerKey, 128)
	l.Downloads = cmp.Or(l.Downloads, 64)
	l.DownloadsPerKey = cmp.Or(l.DownloadsPerKey, 32)
	l.UploadBytes = cmp.Or(l.UploadBytes, coupon.UploadBytesMax)
	return l
}
