package httpapi

import (
	"context"
	"errors"
	"net"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// pair is two ends of a TCP connection, the first one timed.
func pair(t *testing.T) (*timedConn, net.Conn) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	other, err := net.Dial("tcp", ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	c, err := (&listener{Listener: ln, timed: true, closed: make(chan struct{})}).Accept()
	if err != nil {
		t.Fatal(err)
	}
	timed := c.(*timedConn)
	t.Cleanup(func() {
		err := errors.Join(other.Close(), ln.Close())
		if timed.fast.Load() == nil { // else its server closes it
			err = errors.Join(err, timed.Close())
		}
		if err != nil {
			t.Error(err)
		}
	})
	return timed, other
}

// at is an instant of the test's own time.
func at(n int64) time.Time { return time.Unix(0, n) }

// Without it a client that says nothing would hold its connection for ever, or one
// that goes on talking would lose it.
func TestSweepEndsOnlyOverdueOperations(t *testing.T) {
	w, other := pair(t)
	set := func(n int64) {
		t.Helper()
		if err := w.SetReadDeadline(at(n)); err != nil {
			t.Fatal(err)
		}
	}
	receive := func() {
		t.Helper()
		if _, err := other.Write([]byte{1}); err != nil {
			t.Fatal(err)
		}
		if _, err := w.Read(make([]byte, 1)); err != nil {
			t.Fatal(err)
		}
	}
	set(100)
	w.sweep(100)
	set(300) // it went on talking before the next sweep
	w.sweep(200)
	receive()
	w.sweep(301)
	if _, err := w.Read(make([]byte, 1)); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Fatalf("overdue: %v", err)
	}
	set(500) // what a sweep has done is taken back
	receive()
	if err := w.SetReadDeadline(time.Time{}); err != nil {
		t.Fatal(err)
	}
	w.sweep(1 << 60)
	receive()
}

// Without it a write to a client that reads nothing would wait for ever.
func TestSweepEndsWrites(t *testing.T) {
	w, _ := pair(t)
	if err := w.SetWriteDeadline(at(100)); err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() {
		for {
			if _, err := w.Write(make([]byte, 1<<20)); err != nil {
				ended <- err
				return
			}
		}
	}()
	for {
		w.sweep(101)
		select {
		case err := <-ended:
			if !errors.Is(err, os.ErrDeadlineExceeded) {
				t.Fatal(err)
			}
			return
		default:
		}
	}
}

// Without it a sweep and a move of the same deadline could leave a connection that
// was ended with its deadline ahead of it.
func TestSweepAndMoveAtOnce(t *testing.T) {
	w, _ := pair(t)
	for range 1000 {
		if err := w.SetReadDeadline(at(100)); err != nil {
			t.Fatal(err)
		}
		var both sync.WaitGroup
		both.Go(func() { w.sweep(200) })
		both.Go(func() {
			if err := w.SetReadDeadline(at(1 << 60)); err != nil {
				t.Error(err)
			}
		})
		both.Wait()
		if left := w.reading.at.Load(); left != 1<<60 {
			t.Fatalf("the move is lost: %d", left)
		}
		// A read that nothing ends would wait: look at the descriptor instead.
		if err := readable(w.TCPConn); err != nil {
			t.Fatalf("ended although its deadline is ahead: %v", err)
		}
	}
}

// readable is the error that a read would return at once because of a deadline.
func readable(c *net.TCPConn) error {
	raw, err := c.SyscallConn()
	if err != nil {
		return err
	}
	return raw.Read(func(uintptr) bool { return true })
}

// Without this a request waits for an engine that hangs as long as it hangs, or
// each of them pays for a timer.
func TestDeadlinesAreShared(t *testing.T) {
	base, cancel := context.WithCancel(context.Background())
	defer cancel()
	d := requestContexts{base: base, timeout: time.Minute}
	now := time.Now()
	first := d.at(now)
	if d.at(now.Add(deadlineStep-1)) != first {
		t.Error("one step has two contexts")
	}
	second := d.at(now.Add(deadlineStep))
	if second == first {
		t.Error("two steps have one context")
	}
	for i, ctx := range []context.Context{first, second} {
		at := now.Add(time.Duration(i) * deadlineStep)
		end, ok := ctx.Deadline()
		if left := end.Sub(at); !ok || left < time.Minute || left > time.Minute+deadlineStep {
			t.Errorf("step %d: %v left", i, left)
		}
	}
	cancel()
	<-first.Done()
	<-second.Done()

	n := start(t, Limits{RequestTimeout: time.Millisecond})
	n.engine.onRedeem = func(ctx context.Context, _ *wire.RedeemRequest, _ *wire.RedeemResponse) error {
		<-ctx.Done()
		return reject(wire.KeyOutcomeUnknown, "")
	}
	e := n.wantError(n.as("user", "POST", "/v1/redemptions", redeemBody), 504, wire.KeyOutcomeUnknown)
	if e.Outcome != wire.Unknown {
		t.Error(e.Outcome)
	}
}
