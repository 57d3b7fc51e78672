package raftstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// leaderView is what a read index is made from. It is not raft's VerifyLeader: that
// accepts answers to questions asked before it began, and counts the answers of
// non-voters; both were shown against v1.8.0.
type leaderView interface {
	// failed is an error when this process has failed: what it remembers may differ
	// from what is on its disk, and nothing may be answered from it.
	failed() error
	// state is the current term, whether this node leads, and the commit index.
	state() (term uint64, leads bool, commit uint64)
	// appliedTerm is the term of the newest entry of ours that the machine holds.
	appliedTerm() uint64
	// others are the voters besides this node; self tells whether it is one.
	others() (voters []raft.ServerID, self bool)
	// probe asks a voter for its current term, directly and not through raft's
	// loop, and returns whether it is the given one.
	probe(ctx context.Context, voter raft.ServerID, term uint64) bool
	// wait returns when the machine holds the entry at index.
	wait(ctx context.Context, index uint64) error
}

// readIndexer shares the questions to the other voters. Their answers count only for
// callers that came before the round started; a caller that comes while a round is
// under way joins the next one.
type readIndexer struct {
	view leaderView
	// other makes the read index where this node does not lead; nil: confirm does.
	other func(context.Context) (uint64, error)
	// life ends rounds that nobody can finish any more: the group closes.
	ctx    context.Context
	cancel context.CancelFunc

	rounds sync.WaitGroup

	mu      sync.Mutex // guards the fields below
	closed  error      // why; nil while it is open
	running bool
	next    *round // starts when the running one has ended; nil when nobody waits
}

type round struct {
	done  chan struct{}
	index uint64
	err   error
}

// ReadIndex confirms who leads the group, and waits until the machine of this node holds
// everything that was acknowledged before the call: the entries up to the index that it
// returns. After it the machine may be read, and a refusal decided from that state is as
// linearizable as a success (P1). It writes nothing. The method is the read index of
// section 6.4 of the Raft thesis. A node that does not lead asks the leader for it.
//
// An error is of the ErrNotProposed family. A lone voter needs nobody's answer, only
// an applied entry of its own term (R9).
//
// An entry that this node proposed after a request arrived, and has applied, confirms
// as much for that request: its Commit needs no ReadIndex.
//
// In a cluster it waits for a leader as long as ctx lives.
func (g *Group[R]) ReadIndex(ctx context.Context) (uint64, error) {
	g.met.readIndexes.Inc()
	if g.transport == nil {
		return g.reads.index(ctx)
	}
	for {
		index, err := g.lookOnce(ctx)
		if !errors.Is(err, ErrNotLeader) {
			return index, err
		}
		select {
		case <-time.After(leaderLook):
		case <-ctx.Done():
			return 0, fmt.Errorf("%w: %w", ErrNoLeader, ctx.Err())
		case <-g.stop:
			return 0, ErrClosed
		}
	}
}

// lookOnce makes a read index of a cluster, if there is a leader.
func (g *Group[R]) lookOnce(ctx context.Context) (uint64, error) {
	if g.raft.State() != raft.Leader {
		return g.asks.index(ctx)
	}
	return g.reads.index(ctx)
}

func (r *readIndexer) index(ctx context.Context) (uint64, error) {
	if r.other == nil {
		if voters, self := r.view.others(); len(voters) == 0 {
			return r.confirm(ctx, voters, self) // cheaper than waiting for somebody else's
		}
	}
	current, err := r.join()
	if err != nil {
		return 0, err
	}
	select {
	case <-current.done:
		return current.index, current.err
	case <-ctx.Done():
		return 0, fmt.Errorf("%w: %w", ErrNotProposed, ctx.Err())
	}
}

// shut ends the rounds and lets no other one start, so that they can be waited for.
func (r *readIndexer) shut(why error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.closed = cmp.Or(r.closed, why)
	r.cancel()
}

// join returns a round that starts after the call, or why there will be none.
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

// run runs rounds until nobody waits for one.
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
			current.err = r.closed // what went wrong is that it was ended
		}
		close(current.done)
		current, r.next = r.next, nil
		r.running = current != nil
		r.mu.Unlock()
	}
}

// confirm makes one read index. Why it holds: a leader of a later term has a majority
// of voters that moved to that term before they voted for it. A voter that still
// reports our term after the call had not moved. Two majorities share a voter, so
// until that answer no later leader had committed anything. Our own applied entry of
// the term makes the commit index cover the terms before.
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
	// Last, so that a failure at any moment before counts.
	if err := r.view.failed(); err != nil {
		return 0, err
	}
	return commit, nil
}

// majority asks the voters, all at once, until more than half have said yes.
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
	answers := make(chan bool, len(voters))
	for _, v := range voters {
		r.rounds.Add(1)
		go func() {
			defer r.rounds.Done()
			answers <- r.view.probe(probing, v, term)
		}()
	}
	for range voters {
		if <-answers {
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
	peers    *peers // nil where there are no other nodes
	group    uint32
	id       raft.ServerID
	prog     *progress
	stop     <-chan struct{}
	failStop *failStop
}

func (v raftView) state() (term uint64, leads bool, commit uint64) {
	// The term before the rest: confirm compares it with a later one.
	term = v.raft.CurrentTerm()
	return term, v.raft.State() == raft.Leader, v.raft.CommitIndex()
}

func (v raftView) failed() error { return v.failStop.err() }

func (v raftView) appliedTerm() uint64 { return v.prog.term.Load() }

// others reads the latest configuration, committed or not: raft counts by it too.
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
