package raftstore

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// Group replicates one Machine. It is safe for concurrent use.
type Group[R any] struct {
	host *Host
	cfg  GroupConfig
	met  *groupMetrics

	prog          *progress
	mark          *syncedMark
	log           *logStore
	stable        *stableStore
	snapshots     *snapshotStore
	prop          *proposer[R]
	raft          *raft.Raft
	reads         readIndexer
	followerReads readRounds
	transport     *peerTransport // nil if standalone
	backoff       backoff
	digests       digests

	installing sync.Mutex                                   // held while receiving a snapshot
	rely       func(ctx context.Context, node string) error // nil unless the machine implements Relying
	takingOver atomic.Bool

	notify      chan bool     // raft's leadership changes; raft blocks on it
	snapshotDue chan struct{} // signals that the log has reached the snapshot threshold
	joins       chan struct{} // serializes snapshotFor
	stop        chan struct{}
	loops       sync.WaitGroup

	ready     readiness
	closeOnce sync.Once
	closeErr  error
}

// readiness is open while this node leads and has applied its TermStart (R9).
type readiness struct {
	mu      sync.Mutex // guards the fields below
	leading bool
	term    uint64
	open    bool
	ch      chan struct{} // closed while open
	lost    chan struct{} // created on opening, closed when readiness is lost
}

// Propose replicates a command and returns the machine's reply. It takes ownership of cmd, whatever
// the outcome (R3).
//
// An error wraps either ErrNotProposed or ErrUnknown. Canceling ctx withdraws a command that is
// still queued; after that the outcome is unknown.
func (g *Group[R]) Propose(ctx context.Context, cmd []byte) (R, Commit, error) {
	if err := g.host.failStop.err(); err != nil {
		var none R
		return none, Commit{}, err
	}
	return g.prop.proposeOne(ctx, cmd)
}

// ProposeAll replicates cmds in order, in as few entries as possible, and fills replies, which must
// have the same length. Other commands may interleave between entries.
//
// On success it returns the last entry's Commit. ErrNotProposed means that no command was or will
// be applied. ErrUnknown means that any may have been, and replies is undefined.
func (g *Group[R]) ProposeAll(ctx context.Context, cmds [][]byte, replies []R) (Commit, error) {
	if err := g.host.failStop.err(); err != nil {
		return Commit{}, err
	}
	return g.prop.proposeAll(ctx, cmds, replies)
}

// Ready returns a channel that is closed once this node is the leader and has applied an entry of
// its term. Losing leadership replaces the channel.
func (g *Group[R]) Ready() <-chan struct{} {
	g.ready.mu.Lock()
	defer g.ready.mu.Unlock()
	return g.ready.ch
}

// WaitReady waits for Ready.
func (g *Group[R]) WaitReady(ctx context.Context) error {
	select {
	case <-g.Ready():
		return g.host.failStop.err()
	case <-g.host.failStop.dead:
		return ErrFailed
	case <-ctx.Done():
		return fmt.Errorf("%w: %w", ErrNotLeader, ctx.Err())
	case <-g.stop:
		return ErrClosed
	}
}

// Applied returns the index of the last applied entry.
func (g *Group[R]) Applied() uint64 { return g.prog.applied.Load() }

// LastStamp returns the replicated time: the highest applied timestamp, in Unix ms.
func (g *Group[R]) LastStamp() int64 { return g.prog.stamp.Load() }

// WaitApplied waits until the entry at index is applied.
func (g *Group[R]) WaitApplied(ctx context.Context, index uint64) error {
	if err := g.host.failStop.err(); err != nil {
		return err
	}
	return g.prog.wait(ctx, g.stop, index)
}

// RaiseVersion raises the active version to v for all later entries. Every voter must support v,
// and so must every other member that responds.
func (g *Group[R]) RaiseVersion(ctx context.Context, v uint32) error {
	if err := g.host.failStop.err(); err != nil {
		return err
	}
	if active := g.prog.version.Load(); v == active {
		return nil
	} else if v < active || v > g.host.cfg.SupportedVersion {
		return fmt.Errorf("%w: %d, active %d, supported %d", ErrVersionNotSupported, v, active, g.host.cfg.SupportedVersion)
	}
	if err := g.checkMembersSupport(ctx, v); err != nil {
		return err
	}
	return g.prop.control(ctx, entryRaiseVersion, v)
}

// TurnBack rewinds replicated time to the clock on every replica. The caller must block all
// commands until it returns, since one stamped earlier would restore the old time.
func (g *Group[R]) TurnBack(ctx context.Context) error {
	if err := g.host.failStop.err(); err != nil {
		return err
	}
	return g.prop.control(ctx, entryTurnBack, 0)
}

// leadership follows raft's election results.
func (g *Group[R]) leadership() {
	defer g.loops.Done()
	for {
		select {
		case <-g.stop:
			return
		case won := <-g.notify:
			g.met.leaderChanges.Inc()
			term := g.raft.CurrentTerm()
			if led := g.ready.change(won, term, g.prog.term.Load()); led && g.transport != nil {
				g.transport.fresh.steppedDown(g.raft.CommitIndex(), g.prog.applied.Load(), g.transport.contacts.majorityAt(g.host.NodeID(), g.Members().All))
			}
			if won {
				g.prop.lead(term, g.host.cfg.SupportedVersion)
			} else {
				g.prop.follow()
			}
		}
	}
}

// change records an election result and reports whether this node was previously a ready leader.
func (r *readiness) change(leading bool, term, applied uint64) (led bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.leading, r.term = leading, term
	if led = r.open; led {
		r.open, r.ch = false, make(chan struct{})
		close(r.lost)
	}
	r.updateLocked(applied)
	return led
}

// applied is called by the FSM goroutine after every entry.
func (r *readiness) applied(term uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.updateLocked(term)
}

func (r *readiness) isOpen() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.open
}

func (r *readiness) updateLocked(applied uint64) {
	if r.leading && !r.open && applied == r.term {
		r.open, r.lost = true, make(chan struct{})
		close(r.ch)
	}
}

// Close rejects new proposals, waits for the one in flight, and shuts the group down in reverse
// order of opening (R7).
func (g *Group[R]) Close() error {
	g.closeOnce.Do(func() { g.closeErr = g.close() })
	return g.closeErr
}

func (g *Group[R]) close() error {
	g.prop.shut(ErrClosed)
	g.snapshots.closing.Store(true)
	g.backoff.end()
	g.reads.shut(ErrClosed)
	g.followerReads.shut(ErrClosed)
	<-g.prop.idle // bounded by the stall limit, see proposer.apply
	g.prop.notifiers.wait()
	close(g.stop)
	if g.transport != nil {
		g.host.peers.remove(g.cfg.ID)
		g.transport.shut()
	}
	err := g.raft.Shutdown().Error()
	g.log.close()
	close(g.prop.results)
	<-g.prop.resultsDone
	g.reads.rounds.Wait()
	g.followerReads.rounds.Wait()
	g.loops.Wait()
	g.prop.notifiers.wait() // the FSM goroutine may have started more
	g.prop.notifiers.crew.Close()
	g.digests.running.Wait()
	g.host.unregister(g.cfg.ID)
	g.host.failStop.onFail(g.cfg.ID, nil)
	if !g.host.failStop.failed.Load() {
		err = errors.Join(err, g.mark.flush())
	}
	return errors.Join(err, g.mark.close())
}
