package raftstore

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"

	"github.com/hashicorp/raft"
)

// told is a Waiter that a test can wait for. A second OnResult blocks for ever, and
// with it the test's end.
type told chan result

func (t told) OnResult(r uint32, c Commit, err error) {
	if len(t) > 0 {
		panic("told twice")
	}
	t <- result{r, c, err}
}

func (b *bench) hand(t *testing.T, ctx context.Context, cmd string) told {
	t.Helper()
	to := make(told, 1)
	if err := b.submit(ctx, []byte(cmd), to); err != nil {
		t.Fatalf("%q: %v", cmd, err)
	}
	return to
}

// Without it: an answer could go to another waiter, or to none, where an entry has
// more waiters than one goroutine tells, and callers that wait among them.
func TestSubmitDeliversEachReply(t *testing.T) {
	b := newBench(t, GroupConfig{})
	first := b.hand(t, context.Background(), "x")
	f := <-b.entries
	var rest []told
	for i := range 3*notifyChunk + 1 {
		rest = append(rest, b.hand(t, context.Background(), fmt.Sprintf("%0*d", i+2, 0)))
	}
	waits := b.propose(context.Background(), "waits")
	b.queued(len(rest) + 1)
	b.entries <- f
	b.commit(t)
	if r := <-first; r.err != nil || r.reply != 1 || r.commit.Index != 2 {
		t.Fatalf("%+v", r)
	}
	b.commit(t)
	for i, to := range rest {
		if r := <-to; r.err != nil || r.reply != uint32(i+2) || r.commit.Index != 3 {
			t.Errorf("waiter %d: %+v", i, r)
		}
	}
	if r := <-waits; r.err != nil || r.reply != 5 {
		t.Errorf("beside them: %+v", r)
	}
}

// Without it: a deadline would leave a waiter without an answer, be reported as "not
// proposed" for what may still happen (P5), or let a withdrawn command take effect.
func TestSubmitDeadlines(t *testing.T) {
	b := newBench(t, GroupConfig{})
	ended, cancel := context.WithCancel(context.Background())
	flies := b.hand(t, ended, "flies")
	f := <-b.entries
	waits, also := b.hand(t, ended, "waits"), b.hand(t, ended, "also")
	stays := b.hand(t, context.Background(), "stays")
	last := b.hand(t, ended, "last")
	cancel()
	if r := <-flies; !IsUnknown(r.err) || !errors.Is(r.err, context.Canceled) {
		t.Errorf("handed over: %+v", r)
	}
	for _, to := range []told{waits, also, last} {
		if r := <-to; !errors.Is(r.err, ErrNotProposed) || !errors.Is(r.err, context.Canceled) {
			t.Errorf("in the queue: %+v", r)
		}
	}
	if err := b.submit(ended, nil, make(told, 1)); !errors.Is(err, ErrNotProposed) {
		t.Errorf("before the call: %v", err)
	}
	b.queued(1)
	b.entries <- f
	b.commit(t)
	if e := b.commit(t); len(e.commands) != 1 || string(e.commands[0]) != "stays" {
		t.Errorf("second entry %q", e.commands)
	}
	if r := <-stays; r.err != nil || r.reply != 5 {
		t.Errorf("between withdrawn ones: %+v", r)
	}
}

// Without it: what raft gives up, a lost leadership and a closing group would leave
// waiters without an answer, or with one of the wrong family.
func TestSubmitPassesFailuresOn(t *testing.T) {
	b := newBench(t, GroupConfig{MaxBatchCommands: 2, MaxQueueCommands: 2})
	flies := b.hand(t, context.Background(), "flies")
	f := <-b.entries
	waits, also := b.hand(t, context.Background(), "waits"), b.hand(t, context.Background(), "also")
	if err := b.submit(context.Background(), nil, make(told, 1)); !errors.Is(err, ErrQueueFull) {
		t.Errorf("over the bound: %v", err)
	}
	b.follow()
	for _, to := range []told{waits, also} {
		if r := <-to; !errors.Is(r.err, ErrNotLeader) {
			t.Errorf("in the queue of a former leader: %+v", r)
		}
	}
	if err := b.submit(context.Background(), nil, make(told, 1)); !errors.Is(err, ErrNotLeader) {
		t.Errorf("to a follower: %v", err)
	}
	f.err <- raft.ErrLeadershipLost
	if r := <-flies; !IsUnknown(r.err) {
		t.Errorf("in flight: %+v", r)
	}
	b.lead(2, 1)
	b.commit(t) // its TermStart
	flies = b.hand(t, context.Background(), "flies")
	f = <-b.entries
	waits = b.hand(t, context.Background(), "waits")
	b.shut(ErrClosed)
	if r := <-waits; !errors.Is(r.err, ErrClosed) {
		t.Errorf("in the queue: %+v", r)
	}
	b.entries <- f
	b.commit(t)
	if r := <-flies; r.err != nil {
		t.Errorf("in flight: %+v", r)
	}
}

// Without it: concurrent submissions, deadlines and results could tell somebody
// twice, or never.
func TestSubmitUnderConcurrency(t *testing.T) {
	b := newBench(t, GroupConfig{MaxBatchCommands: 3 * notifyChunk})
	stop := make(chan struct{})
	var raftLoop sync.WaitGroup
	raftLoop.Go(func() {
		for {
			select {
			case <-stop:
				return
			case f := <-b.entries:
				b.entries <- f
				b.commit(t)
			}
		}
	})
	var callers sync.WaitGroup
	for c := range 8 {
		callers.Go(func() {
			for i := range 100 {
				ctx, cancel := context.WithCancel(context.Background())
				var all []told
				for range 5 {
					to := make(told, 1)
					if err := b.submit(ctx, make([]byte, c*10), to); err == nil {
						all = append(all, to)
					} else if i%3 != 0 {
						t.Errorf("caller %d: %v", c, err)
					}
					if i%3 == 0 {
						go cancel()
					}
				}
				for _, to := range all {
					r := <-to
					if r.err == nil && r.reply != uint32(c*10) {
						t.Errorf("caller %d got %d", c, r.reply)
					} else if r.err != nil && i%3 != 0 {
						t.Errorf("caller %d: %v", c, r.err)
					}
				}
				cancel()
			}
		})
	}
	callers.Wait()
	b.shut(ErrClosed)
	<-b.idle
	close(stop)
	raftLoop.Wait()
}
