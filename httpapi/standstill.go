package httpapi

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// A request may wait in its socket: because the machine is paused or has too much to do, because no more
// connections can be accepted, or because the answer before it takes long. Clients give up meanwhile. P5
// promises them that ten seconds later nothing happens any more. So a request has RequestTimeout from the
// last sign of its client on, and one that waited for longer is not begun; nor is one whose client hung up.
//
// How long a client has been silent only the system knows, and to ask it costs a system call. It is asked for
// the first request of a connection, for one after a slow answer, and after the process stood still. Every
// request looks whether that was so. Where the system does not know, a request may have waited since the
// process was last known to run.

const (
	beatEvery = 250 * time.Millisecond
	// stillMin is how long the process may be silent. A request that waited for less is not late.
	stillMin = time.Second
	// stillLooks is how long all requests are looked at after the process stood still. They are read within
	// a moment then; a busy machine may need longer.
	stillLooks = 10 * time.Second
	// slowAnswer is what nobody notices who sends some requests at once and waits for all of them.
	slowAnswer = 100 * time.Millisecond
)

// standstill notices that the process stood still.
type standstill struct {
	ran        atomic.Pointer[ran]
	slowAnswer time.Duration
	// silence says for how long a client has sent nothing, and whether it has hung up.
	silence func(*trackedConn) (silent time.Duration, gone, known bool)
}

// ran says when the process last ran. It moves on with time, but for stillLooks after a standstill.
type ran struct {
	until moment
	again moment // when it was noticed that the process had stood still; zero: it has not, or nobody noticed yet
}

// moment is a time by both clocks of the machine. One stops while the machine sleeps, the other may be set.
type moment struct {
	at   time.Time
	wall int64 // nanoseconds since 1970
}

func momentOf(t time.Time) moment { return moment{at: t, wall: t.UnixNano()} }

// since returns how long the machine was awake since an earlier moment, and how long it slept. It seems to have
// slept when somebody sets its clock ahead.
func (m moment) since(earlier moment) (awake, slept time.Duration) {
	awake = m.at.Sub(earlier.at)
	if slept = time.Duration(m.wall-earlier.wall) - awake; slept < stillMin {
		slept = 0 // clocks are never quite equal
	}
	return awake, slept
}

// watch runs until ctx ends.
func (s *standstill) watch(ctx context.Context) {
	t := time.NewTicker(beatEvery)
	defer t.Stop()
	last := s.ran.Load().until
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

// beat notes that the process runs now, and did so last.
func (s *standstill) beat(last, now moment) {
	r := s.ran.Load()
	switch awake, slept := now.since(last); {
	case awake > stillMin, slept > 0:
		s.ran.Store(&ran{until: r.until, again: now})
	case r.again == moment{}, now.at.Sub(r.again.at) > stillLooks:
		s.ran.Store(&ran{until: now})
	}
}

// isDue refuses a request whose time was over before it was read, and takes off what the wait has cost of
// that of others.
func (x *exchange) isDue() error {
	s, conn := x.server, x.tracked()
	if conn == nil {
		return nil
	}
	r, end := s.still.ran.Load(), momentOf(x.started)
	awake, slept := end.since(r.until)
	if conn.prompt.Load() && awake <= stillMin && slept == 0 {
		return nil
	}
	conn.prompt.Store(true)
	if r.again != (moment{}) {
		end = r.again
		awake, slept = end.since(r.until)
	}
	waited, gone, known := s.still.silence(conn)
	switch {
	case !known:
		waited = awake + slept
	case !x.started.Add(-waited).After(end.at):
		waited += slept // which the system does not count
	}
	switch {
	case waited < stillMin:
		return nil
	case gone, waited >= s.limits.RequestTimeout:
		return refuse(wire.KeyUnavailable, fmt.Sprintf("The request was queued for %.1f s and was not processed", waited.Seconds()))
	}
	x.setContext(s.contexts.until(x.started.Add(s.limits.RequestTimeout - waited)))
	return nil
}

// noteSlow is told how long an answer took. The next request may have waited for it.
func (x *exchange) noteSlow(took time.Duration) {
	if took < x.server.still.slowAnswer && !x.http.Response.IsBodyStream() {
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
