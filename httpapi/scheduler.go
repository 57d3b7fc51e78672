package httpapi

import (
	"runtime"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/internal/sys/cpugate"
	"github.com/scrip-engine/scrip/wire"
)

// scheduler keeps browsing and reports from delaying checkouts (docs/adr/0061).
type scheduler struct {
	cores   int
	browse  *cpugate.Gate
	reports *cpugate.Gate
	yielder cpugate.Yielder

	checkouts atomic.Int64 // requests in flight with priorityCheckout
	gated     atomic.Int64 // requests in flight at either gate
	stale     atomic.Int64 // stale requests in flight above the concurrency limit
}

func newScheduler(waitMax time.Duration) *scheduler {
	procs := runtime.GOMAXPROCS(0)
	s := &scheduler{cores: min(procs, runtime.NumCPU())}

	cfg := cpugate.Config{Limit: s.gateLimit, WaitMax: waitMax}
	if procs == s.cores { // no spare P watches the network
		cfg.Yield = s.yielder.Yield
	}
	s.browse, s.reports = cpugate.New(cfg), cpugate.New(cfg)

	return s
}

// gateLimit returns the number of cores that a gate may use. Each checkout in flight takes one away,
// up to half of them.
func (s *scheduler) gateLimit() int {
	return s.cores - min(int(s.checkouts.Load()), s.cores/2)
}

func (s *scheduler) close() {
	s.browse.Close()
	s.reports.Close()
	s.yielder.Close()
}

// validationPriority resolves priorityBySession. A simulation reserves nothing.
func validationPriority(req *wire.RedeemRequest) priority {
	if req.Session == nil || req.Dry || req.Now != 0 {
		return priorityBrowse
	}

	return priorityCheckout
}

// schedule runs the rest of a request with priority p. On the fast path it can return errPending.
func (x *exchange) schedule(p priority, rest handler) error {
	s := x.server.scheduler

	switch p {
	case priorityBrowse:
		return x.runGated(s.browse, rest)
	case priorityReport:
		return x.runGated(s.reports, rest)
	case priorityCheckout:
		if x.staleOnly {
			return busyError()
		}
		x.countIn(&s.checkouts)
	}

	return rest(x)
}

// countIn adds the request to a counter until releaseSlot.
func (x *exchange) countIn(counter *atomic.Int64) {
	x.priorityCount = counter
	counter.Add(1)
}

func (x *exchange) runGated(gate *cpugate.Gate, rest handler) error {
	if x.overLimit {
		return busyError()
	}

	x.countIn(&x.server.scheduler.gated)
	x.ticket = gate.NewTicket()
	x.ctx = x.ticket.Attach(x.ctx)

	switch {
	case x.fast == nil:
		if !x.ticket.Enter() {
			return busyError()
		}
	case x.fast.sharesReader() || !x.ticket.TryEnter():
		x.rest = rest
		x.ticket.Go(x)

		return errPending
	}
	defer x.ticket.Leave()

	return rest(x)
}

// RunTask implements cpugate.Task. It continues a request of the fast path.
func (x *exchange) RunTask(admitted bool) {
	if !admitted {
		x.rest = func(*exchange) error { return busyError() }
	}

	x.complete(x.rest)
}

func busyError() error { return reject(wire.KeyTooManyRequests, "The server is busy") }
