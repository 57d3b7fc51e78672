package raftstore

import (
	"context"

	"github.com/hashicorp/raft"
)

// Lead waits until this node is a ready leader. The returned context is canceled when leadership is
// lost, ctx is done or the group closes.
//
// A new leader may start before the old one notices, so callers must tolerate overlap. Compare
// LedTerm with Term to detect stale work.
func (g *Group[R]) Lead(ctx context.Context) (context.Context, context.CancelFunc, error) {
	for {
		if err := g.WaitReady(ctx); err != nil {
			return nil, nil, err
		}
		lost, term, leads := g.ready.until()
		if !leads {
			continue
		}
		if !g.leads(term) { // the notification is from an earlier election
			select {
			case <-lost:
			case <-ctx.Done():
				return nil, nil, ctx.Err()
			case <-g.stop:
				return nil, nil, ErrClosed
			}
			continue
		}
		ctx, cancel := context.WithCancel(context.WithValue(ctx, ledTerm{}, term))
		go func() {
			defer cancel()
			select {
			case <-lost:
			case <-g.stop:
			case <-ctx.Done():
			}
		}()
		return ctx, cancel, nil
	}
}

// leads reports whether this node leads in term. raft steps down before it advances its term.
func (g *Group[R]) leads(term uint64) bool {
	return g.raft.CurrentTerm() == term && g.raft.State() == raft.Leader && g.raft.CurrentTerm() == term
}

type ledTerm struct{}

// LedTerm returns the term of a context returned by Lead, or 0 for other contexts.
func LedTerm(ctx context.Context) uint64 {
	term, _ := ctx.Value(ledTerm{}).(uint64)
	return term
}

// Term returns this node's current term. No applied entry has a later one.
func (g *Group[R]) Term() uint64 { return g.raft.CurrentTerm() }

// until returns a channel that is closed when the current readiness is lost, and its term.
func (r *readiness) until() (lost <-chan struct{}, term uint64, open bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.lost, r.term, r.open
}
