package procs

import (
	"context"
	"runtime"
	"sync/atomic"
	"time"
)

const (
	period = 250 * time.Millisecond
	// calmPeriods is the number of successive periods with a serial load before Ps are removed.
	calmPeriods = 2
	// CPU time beyond these allowances, per period and per request, indicates a background job.
	upkeepCPUMax  = period / 4
	requestCPUMax = 2 * time.Millisecond

	// The most CPU time that a serial load takes in a period, on one P and on several.
	narrowCPUMax = period * 95 / 100
	wideCPUMax   = period * 120 / 100
)

// Governor chooses between one P and all of them.
type Governor struct {
	serial   atomic.Int64  // serial requests in this period
	parallel atomic.Bool   // this period has had another request
	widen    chan struct{} // signals the first of those; capacity 1

	calm int // successive periods with a serial load; used by Run only
}

// NewGovernor returns a governor. A process can run only one.
func NewGovernor() *Governor { return &Governor{widen: make(chan struct{}, 1)} }

// Observe records the start of a request. It is serial if it is short and no other is in flight.
func (g *Governor) Observe(serial bool) {
	if g.parallel.Load() {
		return
	}
	if serial {
		g.serial.Add(1)
		return
	}

	g.parallel.Store(true)
	select {
	case g.widen <- struct{}{}:
		runtime.Gosched() // the caller may have the only P
	default:
	}
}

// Run varies GOMAXPROCS between one and its current value until ctx ends.
func (g *Governor) Run(ctx context.Context) {
	all := runtime.GOMAXPROCS(0)
	defer runtime.GOMAXPROCS(all)

	ticks := time.Tick(period)
	before := cpuTime()

	for {
		select {
		case <-ctx.Done():
			return
		case <-g.widen:
			g.calm = 0
		case <-ticks:
			now := cpuTime()
			g.endPeriod(now - before)
			before = now
		}

		// Only a change stops the world.
		if g.isNarrow() {
			runtime.GOMAXPROCS(1)
		} else {
			runtime.GOMAXPROCS(all)
		}
	}
}

func (g *Governor) isNarrow() bool { return g.calm == calmPeriods }

// endPeriod classifies a period by its requests and its CPU time, which is zero if unknown.
func (g *Governor) endPeriod(cpu time.Duration) {
	requests := g.serial.Swap(0)
	parallel := g.parallel.Swap(false)

	limit := wideCPUMax
	if g.isNarrow() {
		limit = narrowCPUMax
	}
	limit = min(limit, upkeepCPUMax+time.Duration(requests)*requestCPUMax)

	if parallel || cpu <= 0 || cpu > limit {
		g.calm = 0
		return
	}

	if requests > 0 { // a pause changes nothing
		g.calm = min(g.calm+1, calmPeriods)
	}
}
