package httpapi

import (
	"context"
	"math"
	runtimemetrics "runtime/metrics"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/internal/sys/cpugate"
	"github.com/scrip-engine/scrip/wire"
)

// Admission control (P10): concurrencyLimit rejects excess requests immediately, and memoryLimit
// queues large requests until memory is free.

// concurrencyLimit is an adaptive limit on in-flight requests, at most Limits.Requests. When the
// CPUs are saturated each extra request delays all others, so the limit falls while a backlog
// persists and scheduler latency is high, and recovers afterwards.
//
// It ignores request latency: a slow disk is no reason to shed load, since one fsync serves many
// requests.
type concurrencyLimit struct {
	start     time.Time
	max       int64
	current   atomic.Int64
	sampledAt atomic.Int64 // nanoseconds since creation
	wasFull   atomic.Bool  // more than concurrencyMin requests were in flight since then

	mu      sync.Mutex
	waits   [1]runtimemetrics.Sample // mu guards this and the fields below
	last    []uint64
	delta   []uint64
	latency time.Duration // smoothed p90 scheduler latency
	backlog backlog
}

// backlog distinguishes overload from a burst. A slow sync or a snapshot also fills the server, and
// the callers of a large batch raise the scheduler latency, but that backlog drains by itself.
type backlog struct {
	age        time.Duration // the time with a backlog, less the time without; at most burstMax
	isOverload bool          // from when age reaches burstMax until it is zero again
}

// advance accounts for an interval.
func (b *backlog) advance(elapsed time.Duration, hadBacklog bool) {
	if hadBacklog {
		b.age = min(b.age+min(elapsed, backlogStepMax), burstMax)
	} else {
		b.age = max(b.age-elapsed, 0)
	}

	b.isOverload = b.age == burstMax || b.isOverload && b.age > 0
}

const schedulerWaits = "/sched/latencies:seconds"

func newConcurrencyLimit(limit int64) *concurrencyLimit {
	l := &concurrencyLimit{max: limit, start: time.Now()}
	l.current.Store(limit)
	l.waits[0].Name = schedulerWaits
	return l
}

// allows reports whether to admit a request. serving includes that request.
func (l *concurrencyLimit) allows(serving int64, now time.Time) bool {
	if serving > concurrencyMin && !l.wasFull.Load() {
		l.wasFull.Store(true)
	}

	at, last := int64(now.Sub(l.start)), l.sampledAt.Load()
	if at-last >= int64(schedulerWaitEvery) && l.sampledAt.CompareAndSwap(last, at) {
		l.adjust(time.Duration(at - last))
	}

	return serving <= l.current.Load()
}

// adjust updates the limit from the scheduler latency since the last call.
func (l *concurrencyLimit) adjust(elapsed time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	runtimemetrics.Read(l.waits[:])
	if l.waits[0].Value.Kind() != runtimemetrics.KindFloat64Histogram {
		return // metric unsupported; the limit stays at Limits.Requests
	}
	h := l.waits[0].Value.Float64Histogram()
	l.delta = append(l.delta[:0], h.Counts...)
	for i := range l.last {
		l.delta[i] -= l.last[i]
	}
	l.last = append(l.last[:0], h.Counts...)
	l.latency = (l.latency + p90Latency(l.delta, h.Buckets)) / 2

	l.backlog.advance(elapsed, l.wasFull.Swap(false))

	if l.backlog.isOverload {
		l.current.Store(nextLimit(l.current.Load(), l.max, l.latency))
	} else {
		l.current.Store(l.max)
	}
}

// nextLimit returns the new limit for a given p90 scheduler latency.
func nextLimit(now, limit int64, waited time.Duration) int64 {
	if waited > schedulerWaitMax {
		now -= now / 8
	} else {
		now += now/16 + 1
	}
	return max(min(concurrencyMin, limit), min(now, limit))
}

// p90Latency returns a lower bound on the p90. counts[i] covers buckets[i] to buckets[i+1].
func p90Latency(counts []uint64, buckets []float64) time.Duration {
	total, above := uint64(0), uint64(0)
	for _, n := range counts {
		total += n
	}
	for i := len(counts) - 1; i > 0 && total > 0; i-- {
		if above += counts[i]; above*10 >= total && !math.IsInf(buckets[i], 0) {
			return time.Duration(buckets[i] * float64(time.Second))
		}
	}
	return 0
}

// memoryLimit caps the total working memory of large requests. Those that do not fit queue,
// round-robin by project; one larger than the limit runs alone. A waiter is rejected as soon as the
// recent release rate predicts that it will time out.
type memoryLimit struct {
	max     int64
	waitMax time.Duration

	mu       sync.Mutex
	used     int64 // mu guards this and the fields below
	queue    []*memoryWaiter
	turn     int64            // round of the last dequeued request
	turns    map[uint32]int64 // last queued round per project
	measured time.Time        // time of the last release, or of first use
	released float64          // bytes released recently
	window   time.Duration    // period that released covers
	serving  int64            // bytes in use at measured; those requests may be nearly done
}

type memoryWaiter struct {
	bytes    int64
	turn     int64
	deadline time.Time
	granted  chan bool // capacity 1; true if granted, false if rejected
}

// acquire reserves n bytes. It returns false if they will not be free in time or stop is canceled.
func (l *memoryLimit) acquire(stop context.Context, project uint32, n int64) bool {
	l.mu.Lock()
	now := time.Now()
	if len(l.queue) == 0 && l.fitsLocked(n) {
		if l.used == 0 {
			l.measured = now
		}
		l.used += n
		l.mu.Unlock()
		return true
	}
	w := &memoryWaiter{bytes: n, deadline: now.Add(l.waitMax), granted: make(chan bool, 1)}
	l.enqueueLocked(project, w)
	l.rejectLateLocked(now)
	l.mu.Unlock()
	late := time.NewTimer(l.waitMax)
	defer late.Stop()
	select {
	case ok := <-w.granted:
		return ok
	case <-late.C:
	case <-stop.Done():
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	i := slices.Index(l.queue, w)
	if i < 0 {
		return <-w.granted // decided concurrently
	}
	l.queue = slices.Delete(l.queue, i, i+1)
	l.serveNextLocked() // a smaller one behind it may fit
	return false
}

// enqueueLocked queues w round-robin by project, so one project's backlog delays another by at most
// one request.
func (l *memoryLimit) enqueueLocked(project uint32, w *memoryWaiter) {
	if len(l.queue) == 0 {
		l.turn, l.turns = 0, map[uint32]int64{}
	}
	w.turn = max(l.turn, l.turns[project]+1)
	l.turns[project] = w.turn
	i := len(l.queue)
	for i > 0 && l.queue[i-1].turn > w.turn {
		i--
	}
	l.queue = slices.Insert(l.queue, i, w)
}

func (l *memoryLimit) fitsLocked(n int64) bool { return l.used == 0 || l.used+n <= l.max }

func (l *memoryLimit) release(n int64) {
	if n == 0 {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	now := time.Now()
	l.used -= n
	l.released = l.released*rateDecay + float64(n)
	l.window = time.Duration(float64(l.window)*rateDecay) + now.Sub(l.measured)
	l.measured, l.serving = now, l.used
	l.serveNextLocked()
	l.rejectLateLocked(now)
}

func (l *memoryLimit) serveNextLocked() {
	for len(l.queue) > 0 && l.fitsLocked(l.queue[0].bytes) {
		w := l.queue[0]
		l.queue = slices.Delete(l.queue, 0, 1)
		l.used, l.turn = l.used+w.bytes, w.turn
		w.granted <- true
	}
}

// rejectLateLocked rejects waiters that are predicted to time out.
func (l *memoryLimit) rejectLateLocked(now time.Time) {
	if l.released == 0 {
		return // the rate is not known yet
	}
	ahead, rate := l.used, (l.released+float64(l.serving))/max(l.window.Seconds(), 1e-9)
	l.queue = slices.DeleteFunc(l.queue, func(w *memoryWaiter) bool {
		missing := max(ahead+w.bytes-l.max, 0)                         // bytes that must be released first
		if float64(missing)/rate > 1.5*w.deadline.Sub(now).Seconds() { // the rate is an estimate
			w.granted <- false
			return true
		}
		ahead += w.bytes
		return false
	})
}

// acquireMemory waits for memory, or rejects the request before any work is done. Small requests
// are limited by concurrencyLimit instead.
func (x *exchange) acquireMemory(bytes int64) error {
	if bytes <= smallRequestBytes || x.fast != nil {
		return nil
	}
	defer cpugate.Suspend(x.ctx).Resume()
	// streaming is canceled when shutdown begins
	if !x.server.memory.acquire(x.server.streaming, x.call.Caller.Project, bytes) {
		if x.server.streaming.Err() != nil {
			return reject(wire.KeyDraining, "")
		}
		return reject(wire.KeyTooManyRequests, "Timed out waiting for memory used by other large requests")
	}
	x.memory = bytes
	x.setContext(x.server.engine.ContinueRequest(x.server.contexts.at(time.Now()), x.ctx))
	return nil
}

// acquireOrderMemory reserves memory for a single-order request, whose response repeats the order
// for each code.
func (x *exchange) acquireOrderMemory(req *wire.RedeemRequest) error {
	return x.acquireMemory(int64(len(x.body)) * int64(orderDecodeFactor/4+2*orderResponseFactor*(len(req.Redeemables)+1)))
}
