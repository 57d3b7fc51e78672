package httpapi

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/valyala/fasthttp"
)

// requestContexts shares one timeout context among the requests of each deadlineStep, saving five
// allocations and a timer per request. At most timeout/deadlineStep+1 exist at once.
type requestContexts struct {
	base    context.Context
	timeout time.Duration
	current atomic.Pointer[sharedContext]
}

type sharedContext struct {
	ctx context.Context
	// until is the end of the context's step.
	until time.Time
}

// at returns a context that ends between timeout and timeout+deadlineStep after now, or
// with base.
func (r *requestContexts) at(now time.Time) context.Context {
	shared := r.current.Load()
	if shared != nil && now.Before(shared.until) {
		return shared.ctx
	}
	until := now.Add(deadlineStep)
	ctx, cancel := context.WithDeadline(r.base, until.Add(r.timeout))
	next := &sharedContext{ctx: ctx, until: until}
	if !r.current.CompareAndSwap(shared, next) {
		// Lost the race; release the timer.
		cancel()
		return r.at(now)
	}
	// The context is released when its deadline passes, or with base, which ends with the
	// server.
	context.AfterFunc(ctx, cancel)
	return ctx
}

// until returns an unshared context for a request with a shortened deadline.
func (r *requestContexts) until(at time.Time) context.Context {
	ctx, cancel := context.WithDeadline(r.base, at)
	context.AfterFunc(ctx, cancel)
	return ctx
}

// fasthttp sets three deadlines per request, and each timer update costs as much as evaluating a
// discount. Deadlines are instead stored as integers and swept periodically by one goroutine. They
// may fire slightly late, which no guarantee depends on.

const (
	// sweepsPerTimeout keeps the error of the shortest timeout under a tenth.
	sweepsPerTimeout = 10
	sweepMin         = 5 * time.Millisecond
	sweepMax         = time.Second
)

// sweepEvery is how often deadlines are checked.
func (l *Limits) sweepEvery() time.Duration {
	shortest := min(l.ReadTimeout, l.WriteTimeout, l.IdleTimeout, l.StallTimeout)
	return min(max(shortest/sweepsPerTimeout, sweepMin), sweepMax)
}

// deadline is a swept read or write deadline.
type deadline struct {
	at atomic.Int64 // Unix time in nanoseconds; 0 for none; deadlineEnforced
	mu sync.Mutex   // held while the socket's own deadline is changed
}

// deadlineEnforced marks a deadline that has fired.
const deadlineEnforced = -1

// longAgo returns a past deadline, which unblocks pending I/O.
func longAgo() time.Time { return time.Unix(1, 0) }

// set moves the deadline. enforce sets the socket's own deadline; set calls it only to undo
// what a sweep has done.
func (d *deadline) set(t time.Time, enforce func(time.Time) error) error {
	at := int64(0)
	if !t.IsZero() {
		at = t.UnixNano()
	}
	if d.at.Swap(at) != deadlineEnforced {
		return nil
	}
	// The sweep that enforced it has ended, or holds the lock until it ends.
	d.mu.Lock()
	defer d.mu.Unlock()
	return enforce(time.Time{})
}

// sweep enforces an expired deadline unless it changes concurrently.
func (d *deadline) sweep(now int64, enforce func(time.Time) error) {
	at := d.at.Load()
	if at <= 0 || at > now {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.at.CompareAndSwap(at, deadlineEnforced) {
		_ = enforce(longAgo()) // fails if the connection is closed already
	}
}

// timedConn is a connection whose deadlines are swept.
type timedConn struct {
	trackedConn
	reading, writing deadline
	fast             atomic.Pointer[fastConn] // nil when served by fasthttp
}

// SetReadDeadline implements net.Conn, to the precision of a sweep.
func (c *timedConn) SetReadDeadline(t time.Time) error {
	return c.reading.set(t, c.TCPConn.SetReadDeadline)
}

// SetWriteDeadline implements net.Conn, to the precision of a sweep.
func (c *timedConn) SetWriteDeadline(t time.Time) error {
	return c.writing.set(t, c.TCPConn.SetWriteDeadline)
}

// enforceReading unblocks reads. A connection in the event loop returns to its reader to observe
// the deadline.
func (c *timedConn) enforceReading(t time.Time) error {
	err := c.TCPConn.SetReadDeadline(t)
	if fast := c.fast.Load(); fast != nil {
		fast.leaveIdleLoop()
	}
	return err
}

func (c *timedConn) sweep(now int64) {
	c.reading.sweep(now, c.enforceReading)
	c.writing.sweep(now, c.TCPConn.SetWriteDeadline)
}

// track is fasthttp's ConnState hook. It renews the write deadline, which may have expired while
// idle, because fasthttp can write 100 Continue or buffered responses before the handler returns.
func (s *Server) track(conn net.Conn, state fasthttp.ConnState) {
	if state == fasthttp.StateActive {
		_ = conn.SetWriteDeadline(time.Now().Add(s.limits.WriteTimeout)) // fails if it is closed
	}
	s.conns.track(conn, state)
}

// sweepUntil checks the deadlines of all connections until ctx ends.
func (c *conns) sweepUntil(ctx context.Context, every time.Duration) {
	t := time.NewTicker(every)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case now := <-t.C:
			c.sweep(now.UnixNano())
		}
	}
}

func (c *conns) sweep(now int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for conn := range c.open {
		if t, ok := conn.(*timedConn); ok {
			t.sweep(now)
		}
	}
}
