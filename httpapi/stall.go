package httpapi

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// A request can sit in its socket while the machine is paused or overloaded, accepts are blocked,
// or the previous response is slow. P5 guarantees that nothing happens ten seconds after a client
// gives up. So RequestTimeout runs from the client's last data, and a delayed request is dropped if
// it has expired or its client has disconnected.
//
// Reading the socket's idle time costs a system call, so it is done only for a connection's first
// request, after a slow response and after a process stall. Where it is unavailable, the request is
// assumed to have waited since the process last ran.

const (
	heartbeatInterval = 250 * time.Millisecond
	// stallThreshold is the shortest pause that counts as a stall or makes a request late.
	stallThreshold = time.Second
	// stallCheckWindow is how long every request is checked after a stall, with margin for a busy
	// machine.
	stallCheckWindow = 10 * time.Second
	// slowResponse is the latency below which the delay to pipelined requests is negligible.
	slowResponse = 100 * time.Millisecond
)

type stallDetector struct {
	last         atomic.Pointer[heartbeat]
	slowResponse time.Duration
	// idleTime returns the client's idle time and whether it disconnected.
	idleTime func(*trackedConn) (silent time.Duration, gone, known bool)
}

// heartbeat records when the process last ran. It is frozen for stallCheckWindow after a stall.
type heartbeat struct {
	until   moment
	resumed moment // when a stall was detected; zero if none
}

// moment pairs the monotonic clock, which stops during suspend, with the wall clock, which can be
// set.
type moment struct {
	at   time.Time
	wall int64 // nanoseconds since 1970
}

func momentOf(t time.Time) moment { return moment{at: t, wall: t.UnixNano()} }

// since splits the elapsed time into awake and suspended. A forward clock step counts as suspended.
func (m moment) since(earlier moment) (awake, slept time.Duration) {
	awake = m.at.Sub(earlier.at)
	if slept = time.Duration(m.wall-earlier.wall) - awake; slept < stallThreshold {
		slept = 0 // ignore drift
	}
	return awake, slept
}

// watch runs until ctx ends.
func (s *stallDetector) watch(ctx context.Context) {
	t := time.NewTicker(heartbeatInterval)
	defer t.Stop()
	last := s.last.Load().until
	for {
		now := momentOf(time.Now())
		s.beat(last, now)
		last = now
		select {
		case <-t.C:
		case <-ctx.Done():
			return
		}
	}
}

// beat records a heartbeat and detects a stall since the previous one.
func (s *stallDetector) beat(last, now moment) {
	r := s.last.Load()
	switch awake, slept := now.since(last); {
	case awake > stallThreshold, slept > 0:
		s.last.Store(&heartbeat{until: r.until, resumed: now})
	case r.resumed == moment{}, now.at.Sub(r.resumed.at) > stallCheckWindow:
		s.last.Store(&heartbeat{until: now})
	}
}

// checkQueueDelay deducts queueing time from the request's deadline and rejects it if none is left.
func (x *exchange) checkQueueDelay() error {
	s, conn := x.server, x.tracked()
	if conn == nil {
		return nil
	}
	r, end := s.stalls.last.Load(), momentOf(x.started)
	awake, slept := end.since(r.until)
	if conn.prompt.Load() && awake <= stallThreshold && slept == 0 {
		return nil
	}
	conn.prompt.Store(true)
	if r.resumed != (moment{}) {
		end = r.resumed
		awake, slept = end.since(r.until)
	}
	waited, gone, known := s.stalls.idleTime(conn)
	switch {
	case !known:
		waited = awake + slept
	case !x.started.Add(-waited).After(end.at):
		waited += slept // the kernel does not count suspend
	}
	switch {
	case waited < stallThreshold:
		return nil
	case gone, waited >= s.limits.RequestTimeout:
		return reject(wire.KeyUnavailable, fmt.Sprintf("The request was queued for %.1f s and was not processed", waited.Seconds()))
	}
	x.setContext(s.contexts.until(x.started.Add(s.limits.RequestTimeout - waited)))
	return nil
}

// noteSlow flags the connection after a slow response, which may have delayed the next request.
func (x *exchange) noteSlow(took time.Duration) {
	if took < x.server.stalls.slowResponse && !x.http.Response.IsBodyStream() {
		return
	}
	if conn := x.tracked(); conn != nil {
		conn.prompt.Store(false)
	}
}

// tracked returns the connection of the request, or nil if it is not a listener's.
func (x *exchange) tracked() *trackedConn {
	if x.fast != nil {
		return &x.fast.trackedConn
	}
	return trackedOf(x.http.Conn())
}
