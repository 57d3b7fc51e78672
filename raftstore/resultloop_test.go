package raftstore

import (
	"context"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"
)

// Without it: the FSM goroutine could wait for the result loop, which waits for the entry that
// the FSM goroutine has in its hands, and the group would stand still for ever.
func TestTheFSMNeverWaitsForThePump(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, GroupConfig{})
		synctest.Wait()
		apply, late := b.apply, make(chan struct{})
		b.apply = func(entry []byte) raft.ApplyFuture {
			f := apply(entry)
			<-late // the handler has no processor, its entry goes on
			return f
		}
		for range resultsMax + 1 {
			b.propose(context.Background(), "x")
			b.commit(t)
		}
		b.apply = apply
		held := b.propose(context.Background(), "yy")
		f := <-b.entries
		synctest.Wait() // the result loop waits for it
		close(late)
		next := b.propose(context.Background(), "zzz")
		synctest.Wait()
		flight := b.lastProposed.Load()
		b.committed(flight)
		flight.replies[0] = 2
		flight.finish(Commit{Index: 100, Term: 1}, nil)
		f.err <- nil
		b.commit(t)
		if r := <-held; r.err != nil || r.reply != 2 {
			t.Errorf("%+v", r)
		}
		if r := <-next; r.err != nil || r.reply != 3 {
			t.Errorf("%+v", r)
		}
	})
}

// Without it: who waits for an entry whose application hangs (a new version is written
// to the disk) would wait for ever in a program that lives on after a failure.
func TestFailStopReleasesApplyingBatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, GroupConfig{})
		first := b.propose(context.Background(), "x")
		applied := <-b.entries
		b.committed(b.lastProposed.Load())
		second := b.propose(context.Background(), "yy")
		written := <-b.entries
		b.die()
		if r := <-first; !IsUnknown(r.err) {
			t.Errorf("being applied: %+v", r)
		}
		if r := <-second; !IsUnknown(r.err) {
			t.Errorf("being written: %+v", r)
		}
		applied.err <- nil
		written.err <- raft.ErrLeadershipLost
	})
}

// Without it: what is proposed while the host fails in the midst of another write would
// never land, since raft's main loop ends there, and Close would wait for it for ever.
func TestCloseAfterAFailureBesideAWrite(t *testing.T) {
	n := start(t, testConfig(t, vfs.NewMem(), newExits()))
	// The other write: raft's main loop has taken the barrier when Barrier returns, and
	// waits for the log, which is held here.
	n.log.mu.Lock()
	_ = n.raft.Barrier(0)
	go func() {
		_, _, _ = n.Propose(context.Background(), id(1)) // whatever it says: the host dies
	}()
	for n.prop.lastProposed.Load() == nil {
		time.Sleep(time.Millisecond) // sleep: polls a state; nothing depends on how long
	}
	n.host.Fail("something else failed")
	n.log.mu.Unlock()
	_ = n.host.Close() // must return; what it says is the failure
}

// Without it: who does not wait could be told of a failure when Close has returned, and
// would look into what is closed.
func TestCloseWaitsForFailStopNotifications(t *testing.T) {
	b := newBench(t, GroupConfig{})
	to := b.hand(t, context.Background(), "x")
	f := <-b.entries
	flight := b.lastProposed.Load()
	flight.waiters.mu.Lock() // holds up who tells
	go b.die()
	<-flight.done
	f.err <- raft.ErrLeadershipLost
	<-b.idle
	go func() {
		for range 10_000 {
			runtime.Gosched()
		}
		flight.waiters.mu.Unlock()
	}()
	b.notifiers.wait() // as Close does
	if len(to) != 1 {
		t.Error("Close did not wait")
	}
}

func TestTheFSMDoesNotEncodeLargeBatches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, GroupConfig{})
		synctest.Wait()

		first := b.propose(t.Context(), "x")
		synctest.Wait()

		stamp, mayEncode := b.stamp, make(chan struct{})
		b.stamp = func(last int64) (int64, error) {
			<-mayEncode
			return stamp(last)
		}

		large := b.propose(t.Context(), strings.Repeat("y", inlineBytesMax+1))
		synctest.Wait()

		b.commit(t) // would deadlock if it encoded the next batch
		close(mayEncode)
		b.commit(t)

		if r := <-first; r.err != nil || r.reply != 1 {
			t.Errorf("first reply = %d with error %v, want 1", r.reply, r.err)
		}
		if r := <-large; r.err != nil || r.reply != inlineBytesMax+1 {
			t.Errorf("large reply = %d with error %v, want %d", r.reply, r.err, inlineBytesMax+1)
		}
	})
}
