package raftstore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/sys/cpugate"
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

// readIndexer computes read indexes on the leader. docs/adr/0065 proves them linearizable.
type readIndexer struct {
	readRounds
	view leaderView
}

func (r *readIndexer) open(view leaderView) {
	r.view = view
	r.readRounds.open(r.confirm)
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

	return g.awaitReadIndex(ctx)
}

// PendingRead is a ReadIndex in progress. It may be abandoned.
type PendingRead struct {
	round *round // nil if the node needs no peer
	group interface {
		awaitReadIndex(context.Context) (uint64, error)
	}
}

// BeginRead starts a ReadIndex without waiting, so that several groups share one round trip's time.
func (g *Group[R]) BeginRead() PendingRead {
	g.met.readIndexes.Inc()

	read := PendingRead{group: g}

	switch {
	case g.transport == nil:
	case g.raft.State() != raft.Leader:
		read.round = g.followerReads.join()
	case !g.reads.isAlone():
		read.round = g.reads.join()
	}

	return read
}

// Wait returns what ReadIndex would have returned when the read began.
func (r PendingRead) Wait(ctx context.Context) (uint64, error) {
	if r.round != nil {
		if index, err := r.round.wait(ctx); !errors.Is(err, ErrNotLeader) {
			return index, err
		}
	}

	return r.group.awaitReadIndex(ctx)
}

func (g *Group[R]) awaitReadIndex(ctx context.Context) (uint64, error) {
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
		return g.followerReads.join().wait(ctx)
	}
	return g.reads.index(ctx)
}

func (r *readIndexer) index(ctx context.Context) (uint64, error) {
	if r.isAlone() {
		return r.confirm(ctx) // cheaper than joining a round
	}

	return r.join().wait(ctx)
}

func (r *readIndexer) isAlone() bool {
	voters, _ := r.view.others()

	return len(voters) == 0
}

// committed returns the leader's term and commit index. ready is false until an entry of that term is
// applied, because the commit index may not cover earlier terms before.
func (r *readIndexer) committed() (term, commit uint64, ready bool) {
	applied := r.view.appliedTerm() // first, so that commit includes that entry
	term, leads, commit := r.view.state()

	return term, commit, leads && applied == term
}

func (r *readIndexer) stillLeads(term uint64) bool {
	current, leads, _ := r.view.state()

	return leads && current == term
}

// confirmWith returns a read index without a probe, if this node and the follower are a majority in
// one term. The follower read its term after its callers arrived, so the index is valid only for them.
func (r *readIndexer) confirmWith(follower raft.ServerID, followerTerm uint64) (index uint64, ok bool) {
	const otherVotersMax = 2

	term, commit, ready := r.committed()
	if !ready || followerTerm != term {
		return 0, false
	}

	voters, self := r.view.others()
	isMajority := self && slices.Contains(voters, follower) && len(voters) <= otherVotersMax

	return commit, isMajority && r.stillLeads(term)
}

// confirm computes one read index. A later leader needs a majority that has moved to its term.
// Majorities intersect, so if a majority reports our term after the call began, no later leader had
// committed anything by then.
func (r *readIndexer) confirm(ctx context.Context) (uint64, error) {
	term, commit, ready := r.committed()
	if !ready {
		return 0, ErrNotLeader
	}

	voters, self := r.view.others()
	if !r.majority(ctx, voters, self, term) {
		return 0, fmt.Errorf("%w: no majority of the voters is in term %d", ErrNotLeader, term)
	}
	if !r.stillLeads(term) {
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
