package httpapi

import (
	"context"
	"math"
	runtimemetrics "runtime/metrics"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Two limits decide whether a request is served now (P10). concurrencyLimit counts requests,
// and refuses one too many at once. memoryLimit is for large requests, which wait for
// memory.

// concurrencyLimit is how many requests may be served at once. While the processors keep up
// it is Limits.Requests. When they do not, every request waits for a processor at each of
// its steps, and each further request delays all others. So the limit falls while goroutines
// wait long to run, and rises again when they do not. A request beyond it is refused at
// once, and the others are answered soon.
//
// It follows the wait for a processor and not the time that requests take: a slow disk is no
// reason to refuse, since one sync serves many requests.
type concurrencyLimit struct {
	began  time.Time
	most   int64
	now    atomic.Int64
	looked atomic.Int64 // when the wait was measured last, in nanoseconds since began

	mu     sync.Mutex
	waits  [1]runtimemetrics.Sample // guarded by mu, like those below
	last   []uint64
	delta  []uint64
	waited time.Duration // what one in ten goroutines waited lately, or more
}

// schedulerWaits is how long goroutines were ready before they ran.
const schedulerWaits = "/sched/latencies:seconds"

func newConcurrencyLimit(most int64) *concurrencyLimit {
	l := &concurrencyLimit{most: most, began: time.Now()}
	l.now.Store(most)
	l.waits[0].Name = schedulerWaits
	return l
}

// allows reports whether a request may be served; serving counts it too.
func (l *concurrencyLimit) allows(serving int64, now time.Time) bool {
	at, last := int64(now.Sub(l.began)), l.looked.Load()
	if at-last >= int64(schedulerWaitEvery) && l.looked.CompareAndSwap(last, at) {
		l.adjust()
	}
	return serving <= l.now.Load()
}

// adjust sets the limit by what goroutines have waited since it was called last.
func (l *concurrencyLimit) adjust() {
	l.mu.Lock()
	defer l.mu.Unlock()
	runtimemetrics.Read(l.waits[:])
	if l.waits[0].Value.Kind() != runtimemetrics.KindFloat64Histogram {
		return // a later version of Go does not report it; the limit stays at Limits.Requests
	}
	h := l.waits[0].Value.Float64Histogram()
	l.delta = append(l.delta[:0], h.Counts...)
	for i := range l.last {
		l.delta[i] -= l.last[i]
	}
	l.last = append(l.last[:0], h.Counts...)
	l.waited = (l.waited + slowestTenth(l.delta, h.Buckets)) / 2
	l.now.Store(nextLimit(l.now.Load(), l.most, l.waited))
}

// nextLimit returns the limit that follows now when one in ten goroutines waited so long.
func nextLimit(now, most int64, waited time.Duration) int64 {
	if waited > schedulerWaitMax {
		now -= now / 8
	} else {
		now += now/16 + 1
	}
	return max(min(concurrencyMin, most), min(now, most))
}

// slowestTenth returns how long the slowest tenth waited at least. Bucket i of counts
// reaches from buckets[i] to buckets[i+1].
func slowestTenth(counts []uint64, buckets []float64) time.Duration {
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

// memoryLimit bounds how much memory large requests take together, by what they need while
// they are served and not by their length. A request that does not fit waits in a queue. One
// that is larger than the whole limit is served alone. So large requests are served one
// after the other, where all at once would run out of memory or of time. Projects take turns. A request that
// would wait too long, at the rate at which memory was released lately, is refused as soon
// as that is known.
type memoryLimit struct {
	most    int64
	waitMax time.Duration

	mu       sync.Mutex
	used     int64            // guarded by mu, like those below
	queue    []*memoryWaiter  // the first is the next
	turn     int64            // of the request that left the queue last
	turns    map[uint32]int64 // the last turn of each project in the queue
	measured time.Time        // when memory was released last, or first used
	released float64          // bytes released lately
	in       time.Duration    // in how much time
	serving  int64            // bytes that were in use at that time; those requests may be nearly done
}

// memoryWaiter is a request in the queue.
type memoryWaiter struct {
	bytes  int64
	turn   int64
	until  time.Time
	served chan bool // one place: true when it has its memory, false when it would wait too long
}

// acquire returns true when n bytes may be used. It returns false when they will not be free
// in time, or when stop ends first.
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
	w := &memoryWaiter{bytes: n, until: now.Add(l.waitMax), served: make(chan bool, 1)}
	l.enqueueLocked(project, w)
	l.refuseLateLocked(now)
	l.mu.Unlock()
	late := time.NewTimer(l.waitMax)
	defer late.Stop()
	select {
	case ok := <-w.served:
		return ok
	case <-late.C:
	case <-stop.Done():
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	i := slices.Index(l.queue, w)
	if i < 0 {
		return <-w.served // it was decided at the same time
	}
	l.queue = slices.Delete(l.queue, i, i+1)
	l.serveNextLocked() // a smaller one behind it may fit
	return false
}

// enqueueLocked puts a request behind those of its project, and lets the projects take turns: many
// requests of one do not hold up another for longer than one of them.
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

func (l *memoryLimit) fitsLocked(n int64) bool { return l.used == 0 || l.used+n <= l.most }

func (l *memoryLimit) release(n int64) {
	if n == 0 {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	now := time.Now()
	l.used -= n
	l.released = l.released*rateKept + float64(n)
	l.in = time.Duration(float64(l.in)*rateKept) + now.Sub(l.measured)
	l.measured, l.serving = now, l.used
	l.serveNextLocked()
	l.refuseLateLocked(now)
}

func (l *memoryLimit) serveNextLocked() {
	for len(l.queue) > 0 && l.fitsLocked(l.queue[0].bytes) {
		w := l.queue[0]
		l.queue = slices.Delete(l.queue, 0, 1)
		l.used, l.turn = l.used+w.bytes, w.turn
		w.served <- true
	}
}

// refuseLateLocked refuses those in the queue who would wait too long.
func (l *memoryLimit) refuseLateLocked(now time.Time) {
	if l.released == 0 {
		return // the rate is not known yet
	}
	ahead, rate := l.used, (l.released+float64(l.serving))/max(l.in.Seconds(), 1e-9)
	l.queue = slices.DeleteFunc(l.queue, func(w *memoryWaiter) bool {
		missing := max(ahead+w.bytes-l.most, 0)                     // to be released before it is served
		if float64(missing)/rate > 1.5*w.until.Sub(now).Seconds() { // the rate is an estimate
			w.served <- false
			return true
		}
		ahead += w.bytes
		return false
	})
}

// acquireMemory waits until the request may use so many bytes, or refuses it before anything
// is done. Small requests do not wait: concurrencyLimit bounds them.
func (x *exchange) acquireMemory(bytes int64) error {
	if bytes <= smallRequestBytes || x.fast != nil {
		return nil
	}
	if !x.server.memory.acquire(x.server.streaming, x.call.Caller.Project, bytes) { // streaming ends as a shutdown begins
		if x.server.streaming.Err() != nil {
			return refuse(wire.KeyDraining, "")
		}
		return refuse(wire.KeyTooManyRequests, "Timed out waiting for memory used by other large requests")
	}
	x.memory = bytes
	x.setContext(x.server.contexts.at(time.Now()))
	return nil
}

// acquireOrderMemory is acquireMemory for a request about one order. Its answer repeats the
// order for each code, as it was after that code.
func (x *exchange) acquireOrderMemory(req *wire.RedeemRequest) error {
	return x.acquireMemory(int64(len(x.body)) * int64(orderDecoded/4+2*orderAnswered*(len(req.Redeemables)+1)))
}
