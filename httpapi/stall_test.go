package httpapi

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// silence is what the system says of a client.
type silence struct {
	silent      time.Duration
	gone, known bool
}

// startPaused serves while the test says when the process ran, and what the system knows of clients.
func startPaused(t *testing.T) (n *testServer, client *atomic.Pointer[silence]) {
	t.Helper()
	n, serve := startLater(t, Limits{})
	client = new(atomic.Pointer[silence])
	client.Store(&silence{known: true})
	n.server.sweepOnce.Do(func() {}) // nobody else says when the process ran
	n.server.stalls.last.Store(runs(time.Now()))
	n.server.stalls.idleTime = func(*trackedConn) (time.Duration, bool, bool) {
		c := client.Load()
		return c.silent, c.gone, c.known
	}
	serve()
	return n, client
}

// runs is a process that stands still at no time of a test.
func runs(now time.Time) *heartbeat { return &heartbeat{until: momentOf(now.Add(time.Hour))} }

var requestsThatWait = []string{fmt.Sprintf(rawRedeem, len(redeemBody), redeemBody), rawRead}

// Without it a code is used seconds after its client was promised that nothing happens any more (P5).
func TestRequestExpiresDuringStall(t *testing.T) {
	n, client := startPaused(t)
	var left atomic.Int64 // nanoseconds
	n.engine.onRedeem = func(ctx context.Context, _ *wire.RedeemRequest, out *wire.RedeemResponse) error {
		until, _ := ctx.Deadline()
		left.Store(int64(time.Until(until)))
		out.Redemptions = append(out.Redemptions, wire.Redemption{ID: "r_1"})
		return nil
	}
	f := func(r func(time.Time) *heartbeat, c silence, begun bool) {
		t.Helper()
		for _, request := range requestsThatWait {
			n.server.stalls.last.Store(runs(time.Now()))
			client.Store(&silence{known: true})
			conn := n.send(request)
			in := readerOf(conn)
			n.readAnswer(in)
			client.Store(&c)
			n.server.stalls.last.Store(r(time.Now()))
			n.wantBegun(conn, in, request, begun)
		}
	}
	stood := func(now time.Time) *heartbeat { return &heartbeat{until: momentOf(now.Add(-time.Hour))} }
	noticed := func(now time.Time) *heartbeat {
		return &heartbeat{until: momentOf(now.Add(-9 * time.Second)), resumed: momentOf(now.Add(-2 * time.Second))}
	}
	f(runs, silence{time.Hour, true, true}, true) // nobody asks the system while the process runs
	f(stood, silence{0, false, true}, true)
	f(stood, silence{stallThreshold - 1, true, true}, true) // who closes her side at once waits for the answer all the same
	f(stood, silence{stallThreshold, true, true}, false)
	f(stood, silence{10*time.Second - 1, true, true}, false)
	f(stood, silence{10 * time.Second, false, true}, false)
	f(noticed, silence{10 * time.Second, false, true}, false)

	// The system does not know: a request may have waited all the time.
	f(stood, silence{}, false)
	f(noticed, silence{}, true)
	if has := time.Duration(left.Load()); has > 3*time.Second {
		t.Errorf("a request that may have waited for 7 s has %v left", has)
	}

	// The clock was set back, so that no time seems to have passed.
	f(func(now time.Time) *heartbeat {
		return &heartbeat{until: moment{at: now.Add(-time.Minute), wall: now.Add(time.Minute).UnixNano()}}
	}, silence{time.Minute, false, true}, false)

	// The machine slept for an hour, which the system does not count.
	slept := moment{at: time.Now().Add(time.Hour)}
	slept.wall = slept.at.Add(-time.Hour).UnixNano()
	f(func(time.Time) *heartbeat { return &heartbeat{until: slept} }, silence{0, false, true}, false)
	awoke := func(ago time.Duration) func(time.Time) *heartbeat {
		return func(now time.Time) *heartbeat {
			again := momentOf(now.Add(-ago))
			return &heartbeat{until: moment{at: again.at, wall: again.wall - int64(time.Hour)}, resumed: again}
		}
	}
	f(awoke(5*time.Second), silence{6 * time.Second, false, true}, false)
	f(awoke(5*time.Second), silence{0, false, true}, true) // it came after that

	f(stood, silence{7 * time.Second, false, true}, true)
	if has := time.Duration(left.Load()); has > 3*time.Second {
		t.Errorf("a request that has waited for 7 s has %v left", has)
	}
}

// wantBegun sends a request and checks whether it was begun.
func (n *testServer) wantBegun(conn net.Conn, in *bufio.Reader, request string, begun bool) {
	n.t.Helper()
	n.engine.took()
	if _, err := io.WriteString(conn, request); err != nil {
		n.t.Fatal(err)
	}
	n.wantAnswerOf(in, begun)
}

func (n *testServer) wantAnswerOf(in *bufio.Reader, begun bool) {
	n.t.Helper()
	a := n.readAnswer(in)
	if requested := n.engine.took(); begun != (a.status == 200) || begun != (requested != "") {
		n.t.Errorf("%d %s, and the engine was asked %q", a.status, a.body, requested)
	}
	if !begun {
		if e := n.wantError(a, 503, wire.KeyUnavailable); e.Outcome != wire.NotDone {
			n.t.Errorf("%+v", e)
		}
	}
}

// Without it a code is used long after its client gave up, because there was no room for her connection.
func TestRequestExpiresInAcceptQueue(t *testing.T) {
	n, client := startPaused(t)
	client.Store(&silence{time.Hour, false, true})
	for _, request := range requestsThatWait {
		conn := n.dial()
		in := readerOf(conn)
		n.wantBegun(conn, in, request, false)
		n.wantBegun(conn, in, request, true) // this one found the server waiting for it
	}
}

// Without it a code is used long after its client gave up, because the answer before it took as long.
func TestRequestExpiresBehindSlowResponse(t *testing.T) {
	n, _ := startPaused(t)
	var requested atomic.Int64
	n.server.stalls.slowResponse = 0 // each is
	n.server.stalls.idleTime = func(*trackedConn) (time.Duration, bool, bool) {
		return time.Duration(requested.Add(1)-1) * time.Hour, false, true
	}
	for _, request := range requestsThatWait {
		requested.Store(0)
		in := readerOf(n.send(request + request))
		if a := n.readAnswer(in); a.status != 200 {
			t.Errorf("%d %s", a.status, a.body)
		}
		n.wantError(n.readAnswer(in), 503, wire.KeyUnavailable)
	}
}

// Without it nobody looks how long requests have waited, or each of them pays for it.
func TestStallDetection(t *testing.T) {
	var s stallDetector
	begin := momentOf(time.Now())
	last := begin
	s.last.Store(&heartbeat{until: begin})
	f := func(awake, slept, until time.Duration, again bool) {
		t.Helper()
		now := moment{last.at.Add(awake), last.wall + int64(awake+slept)}
		s.beat(last, now)
		last = now
		r := s.last.Load()
		if is := r.until.at.Sub(begin.at); is != until || again != (r.resumed != moment{}) {
			t.Errorf("it ran until %v, %+v", is, r.resumed)
		}
	}
	f(heartbeatInterval, 0, heartbeatInterval, false)
	f(stallThreshold, 0, heartbeatInterval+stallThreshold, false)
	ran := heartbeatInterval + stallThreshold
	f(stallThreshold+1, 0, ran, true)
	f(stallThreshold, 0, ran, true)
	f(stallThreshold+1, 0, ran, true) // again, and requests are looked at for longer
	for range stallCheckWindow / stallThreshold {
		f(stallThreshold, 0, ran, true)
	}
	ran = last.at.Sub(begin.at) + 1
	f(1, 0, ran, false)
	f(1, -time.Hour, ran+1, false) // the clock was set back
	f(1, stallThreshold-1, ran+2, false)
	f(1, stallThreshold, ran+2, true)
}
