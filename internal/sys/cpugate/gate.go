package cpugate

import (
	"slices"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/internal/sys/workerpool"
)

const (
	// lease is how long a task can keep others waiting. After that it is overdue: it continues, but
	// another task starts beside it.
	lease = 50 * time.Millisecond
	// overdueMax bounds the tasks that run in excess of the limit.
	overdueMax = 4
	// pollEvery is the amount of work between two calls of Config.Yield.
	pollEvery = time.Millisecond
)

// Config configures a Gate.
type Config struct {
	// Limit returns the number of tasks that may run now. It must not block.
	Limit func() int
	// WaitMax is the time after which a queued task is rejected.
	WaitMax time.Duration
	// Yield, if set, is called regularly before a task starts. See Yielder.
	Yield func()
}

// Gate runs tasks in order of arrival. The caller bounds their number.
type Gate struct {
	cfg     Config
	workers workerpool.Pool

	mu       sync.Mutex // guards the fields below, and those of the gate's tickets
	running  []*Ticket
	resuming []*Ticket // suspended earlier; they precede the queue
	queue    []*Ticket
	worked   time.Duration // since the last yield
	watching bool          // a call of review is scheduled
}

// New returns a gate.
func New(cfg Config) *Gate { return &Gate{cfg: cfg} }

// Close stops idle goroutines. The gate remains usable.
func (g *Gate) Close() { g.workers.Close() }

// Waiting returns the number of tasks that wait for a core.
func (g *Gate) Waiting() int {
	g.mu.Lock()
	defer g.mu.Unlock()

	return len(g.resuming) + len(g.queue)
}

func (g *Gate) hasRoomLocked(now time.Time) bool {
	overdue := 0
	for _, t := range g.running {
		if now.Sub(t.since) >= lease {
			overdue++
		}
	}

	return len(g.running)-min(overdue, overdueMax) < g.cfg.Limit()
}

// startLocked gives t a core.
func (g *Gate) startLocked(t *Ticket, now time.Time) {
	t.since = now
	if !t.left {
		g.running = append(g.running, t)
	}
}

// stopLocked takes t's core away, and reports whether it had one.
func (g *Gate) stopLocked(t *Ticket, now time.Time) bool {
	i := slices.Index(g.running, t)
	if i < 0 {
		return false
	}

	g.running = slices.Delete(g.running, i, i+1)
	g.worked += now.Sub(t.since)

	return true
}

// enqueueLocked appends t to one of the gate's queues, and starts it if there is room.
func (g *Gate) enqueueLocked(queue *[]*Ticket, t *Ticket) {
	t.since = time.Now()
	*queue = append(*queue, t)

	g.dispatchLocked(t.since)
	g.watchLocked()
}

// nextLocked starts the next waiting task, if there is room. The caller must wake it.
func (g *Gate) nextLocked(now time.Time) *Ticket {
	queue := &g.resuming
	if len(*queue) == 0 {
		queue = &g.queue
	}
	if len(*queue) == 0 || !g.hasRoomLocked(now) {
		return nil
	}

	t := pop(queue)
	g.startLocked(t, now)

	return t
}

func pop(queue *[]*Ticket) *Ticket {
	t := (*queue)[0]
	*queue = slices.Delete(*queue, 0, 1)

	return t
}

func (g *Gate) dispatchLocked(now time.Time) {
	for t := g.nextLocked(now); t != nil; t = g.nextLocked(now) {
		g.wakeLocked(t, true)
	}
}

func (g *Gate) wakeLocked(t *Ticket, admitted bool) {
	switch {
	case t.wake != nil:
		t.wake <- admitted
	case admitted:
		g.workers.Go(func() { g.work(t) })
	default:
		g.workers.Go(func() { t.task.RunTask(false) })
	}
}

// work runs t's task and then the queued ones, which saves a goroutine switch for each.
func (g *Gate) work(t *Ticket) {
	for t != nil {
		g.yieldIfDue()
		t.task.RunTask(true)
		t = g.handOver(t)
	}
}

// handOver ends a task, and returns the next one for the same goroutine, or nil.
func (g *Gate) handOver(done *Ticket) *Ticket {
	g.mu.Lock()
	defer g.mu.Unlock()

	now := time.Now()
	done.left = true
	g.stopLocked(done, now)

	next := g.nextLocked(now)
	if next != nil && next.wake != nil { // it has its own goroutine
		g.wakeLocked(next, true)
		next = nil
	}
	g.dispatchLocked(now)

	return next
}

// yieldIfDue is called by a task that has a core, so tasks that arrive meanwhile join the queue.
func (g *Gate) yieldIfDue() {
	if g.cfg.Yield == nil {
		return
	}

	g.mu.Lock()
	due := g.worked >= pollEvery
	if due {
		g.worked = 0
	}
	g.mu.Unlock()

	if due {
		g.cfg.Yield()
	}
}

// watchLocked schedules review while tasks are waiting.
func (g *Gate) watchLocked() {
	if !g.watching && len(g.resuming)+len(g.queue) > 0 {
		g.watching = true
		time.AfterFunc(lease/2, g.review)
	}
}

// review handles expired leases and waits.
func (g *Gate) review() {
	g.mu.Lock()
	defer g.mu.Unlock()

	now := time.Now()
	g.dispatchLocked(now)

	for _, queue := range []*[]*Ticket{&g.resuming, &g.queue} {
		for len(*queue) > 0 && now.Sub((*queue)[0].since) >= g.cfg.WaitMax {
			g.wakeLocked(pop(queue), false)
		}
	}

	g.watching = false
	g.watchLocked()
}
