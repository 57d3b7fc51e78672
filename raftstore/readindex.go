package raftstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/cpugate"
)

// leaderView supplies the inputs of a read index. raft's VerifyLeader is unsuitable: in v1.8.0 it
// accepts responses to earlier requests and counts non-voters.
type leaderView interface {
	// failed returns an error after a fail-stop, when memory may differ from disk.
	failed() error
	// state is the current term, whether this node leads, and the commit index.
	state() (term uint64, leads bool, commit uint64)
	// appliedTerm returns the term of the last applied entry, excluding raft's no-ops.
	appliedTerm() uint64
	// others returns the other voters and whether this node is a voter.
	others() (voters []raft.ServerID, self bool)
	// probe reports whether a voter is in the given term, bypassing raft's main loop.
	probe(ctx context.Context, voter raft.ServerID, term uint64) bool
	// wait blocks until index is applied.
	wait(ctx context.Context, index uint64) error
}

// readIndexer batches leadership confirmations into rounds. A round is valid only for callers that
// arrived before it started; later ones join the next.
type readIndexer struct {
	view leaderView
	// other replaces confirm on followers. It is nil for leader reads.
	other func(context.Context) (uint64, error)
	// ctx cancels rounds when the group closes.
	ctx    context.Context
	cancel context.CancelFunc

	rounds sync.WaitGroup

	mu      sync.Mutex // guards the fields below
	closed  error      // nil while open
	running bool
	next    *round // starts after the current round; nil without waiters
}

type round struct {
	done  chan struct{}
	index uint64
	err   error
}

// ReadIndex confirms leadership, waits until the local machine has applied everything acknowledged
// before the call, and returns that index (Raft thesis, section 6.4). Subsequent reads, and
// declines based on them, are linearizable (P1). It writes nothing.
//
// A follower queries the leader, waiting for one until ctx is done. A single voter only needs an
// applied entry of its term (R9). Errors wrap ErrNotProposed.
//
// A request needs no ReadIndex if this node proposed and applied an entry after it arrived.
func (g *Group[R]) ReadIndex(ctx context.Context) (uint64, error) {
	g.met.readIndexes.Inc()
	if g.transport == nil {
		return g.reads.index(ctx)
	}
	for {
		index, err := g.tryReadIndex(ctx)
		if !errors.Is(err, ErrNotLeader) {
			return index, err
		}
		if err := g.awaitLeaderPoll(ctx); err != nil {
			return 0, err
		}
	}
}

func (g *Group[R]) awaitLeaderPoll(ctx context.Context) error {
	defer cpugate.Suspend(ctx).Resume()

	select {
	case <-time.After(leaderPollInterval):
		return nil
	case <-ctx.Done():
		return fmt.Errorf("%w: %w", ErrNoLeader, ctx.Err())
	case <-g.stop:
		return ErrClosed
	}
}

// tryReadIndex attempts a read index without waiting for an election.
func (g *Group[R]) tryReadIndex(ctx context.Context) (uint64, error) {
	if g.raft.State() != raft.Leader {
		return g.followerReads.index(ctx)
	}
	return g.reads.index(ctx)
}

func (r *readIndexer) index(ctx context.Context) (uint64, error) {
	if r.other == nil {
		if voters, self := r.view.others(); len(voters) == 0 {
			return r.confirm(ctx, voters, self) // cheaper than joining a round
		}
	}
	current, err := r.join()
	if err != nil {
		return 0, err
	}
	defer cpugate.Suspend(ctx).Resume()
	select {
	case <-current.done:
		return current.index, current.err
	case <-ctx.Done():
		return 0, fmt.Errorf("%w: %w", ErrNotProposed, ctx.Err())
	}
}

// shut cancels running rounds and prevents new ones, so that they can be awaited.
func (r *readIndexer) shut(cause error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.closed = cmp.Or(r.closed, cause)
	r.cancel()
}

// join returns a round that starts after the call.
func (r *readIndexer) join() (*round, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed != nil {
		return nil, r.closed
	}
	if r.running {
		if r.next == nil {
			r.next = &round{done: make(chan struct{})}
		}
		return r.next, nil
	}
	r.running = true
	first := &round{done: make(chan struct{})}
	r.rounds.Add(1)
	go r.run(first)
	return first, nil
}

// run runs rounds until none is pending.
func (r *readIndexer) run(current *round) {
	defer r.rounds.Done()
	for current != nil {
		if r.other != nil {
			current.index, current.err = r.other(r.ctx)
		} else {
			voters, self := r.view.others()
			current.index, current.err = r.confirm(r.ctx, voters, self)
		}
		r.mu.Lock()
		if current.err != nil && r.closed != nil {
			current.err = r.closed // report the cause of the cancellation
		}
		close(current.done)
		current, r.next = r.next, nil
		r.running = current != nil
		r.mu.Unlock()
	}
}

// confirm computes one read index. A later leader needs a majority that has moved to its term.
// Majorities intersect, so if a majority reports our term after the call began, no later leader had
// committed anything by then. An applied entry of our term ensures that the commit index covers
// earlier terms.
func (r *readIndexer) confirm(ctx context.Context, voters []raft.ServerID, self bool) (uint64, error) {
	term, leads, commit := r.view.state()
	if !leads || r.view.appliedTerm() != term {
		return 0, ErrNotLeader
	}
	if !r.majority(ctx, voters, self, term) {
		return 0, fmt.Errorf("%w: no majority of the voters is in term %d", ErrNotLeader, term)
	}
	if t, leads, _ := r.view.state(); t != term || !leads {
		return 0, ErrNotLeader
	}
	if err := r.view.wait(ctx, commit); err != nil {
		return 0, fmt.Errorf("%w: wait for entry %d: %w", ErrNotProposed, commit, err)
	}
	// Check last, to catch a failure at any earlier point.
	if err := r.view.failed(); err != nil {
		return 0, err
	}
	return commit, nil
}

// majority probes voters concurrently until a majority confirms term.
func (r *readIndexer) majority(ctx context.Context, voters []raft.ServerID, self bool, term uint64) bool {
	all, yes := len(voters), 0
	if self {
		all, yes = all+1, 1
	}
	if yes > all/2 {
		return true
	}
	probing, cancel := context.WithCancel(ctx)
	defer cancel()
	responses := make(chan bool, len(voters))
	for _, v := range voters {
		r.rounds.Add(1)
		go func() {
			defer r.rounds.Done()
			responses <- r.view.probe(probing, v, term)
		}()
	}
	for range voters {
		if <-responses {
			yes++
		}
		if yes > all/2 {
			return true
		}
	}
	return false
}

// raftView is the leaderView of a running group.
type raftView struct {
	raft     *raft.Raft
	peers    *peers // nil if standalone
	group    uint32
	id       raft.ServerID
	prog     *progress
	stop     <-chan struct{}
	failStop *failStop
}

func (v raftView) state() (term uint64, leads bool, commit uint64) {
	// Read the term first; confirm rechecks it later.
	term = v.raft.CurrentTerm()
	return term, v.raft.State() == raft.Leader, v.raft.CommitIndex()
}

func (v raftView) failed() error { return v.failStop.err() }

func (v raftView) appliedTerm() uint64 { return v.prog.term.Load() }

// others uses the latest configuration, committed or not, as raft does.
func (v raftView) others() (voters []raft.ServerID, self bool) {
	if v.peers == nil {
		return nil, true // without a network a node can lead only as the sole voter
	}
	for _, s := range v.raft.GetConfiguration().Configuration().Servers {
		switch {
		case s.Suffrage != raft.Voter:
		case s.ID == v.id:
			self = true
		default:
			voters = append(voters, s.ID)
		}
	}
	return voters, self
}

func (v raftView) probe(ctx context.Context, voter raft.ServerID, term uint64) bool {
	if v.peers == nil {
		return false
	}
	s, err := v.peers.probe(ctx, string(voter), v.group)
	return err == nil && s.term == term
}

func (v raftView) wait(ctx context.Context, index uint64) error {
	return v.prog.wait(ctx, v.stop, index)
}
