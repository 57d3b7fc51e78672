package raftstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// A follower that is behind its leader's log gets a snapshot. It is written to disk and
// verified beside raft's main loop, which goes on hearing the leader. Then, in the turn of
// this request, raft loads it.
//
// raft itself takes any snapshot of its leader, also one that comes late: it would delete
// the log behind it, with entries that this node has acknowledged. So it gets only what it
// needs: see judgeInstall.

// install implements peerGroup.
func (g *Group[R]) install(ctx context.Context, from string, f network.Frame, body io.Reader) network.Frame {
	a, err := g.takeSnapshot(ctx, from, f, body)
	if err != nil {
		g.host.cfg.Logger.Warn("failed to install a snapshot from the leader", "group", g.cfg.Name, "error", err)
		return network.Frame{State: network.Refusal, Body: []byte(err.Error())}
	}
	return network.Frame{State: network.Answer, Body: encodeAnswer(a)}
}

func (g *Group[R]) takeSnapshot(ctx context.Context, from string, f network.Frame, body io.Reader) (*raft.InstallSnapshotResponse, error) {
	q, begins, err := decodeInstall(f.Body)
	if err != nil {
		return nil, err
	}
	if a, err := g.judgeInstall(q); a != nil || err != nil {
		return a, err
	}
	if !g.installing.TryLock() {
		return nil, errors.New("another snapshot transfer is in progress")
	}
	defer g.installing.Unlock()
	if g.rely != nil {
		if err := g.rely(ctx, from); err != nil {
			return nil, fmt.Errorf("fetch snapshot dependencies: %w", err)
		}
	}
	r, err := g.snapshots.receive(body, q, begins)
	if err != nil {
		return nil, err
	}
	a, err := g.loadReceived(ctx, q, r)
	return a, errors.Join(err, r.Cancel()) // of a file that raft has taken nothing is left to remove
}

// judgeInstall answers an install that raft must not see: from a leader of an earlier term,
// or with what this node's log has already. Entries behind the snapshot stay then, as
// figure 13 of the Raft paper wants it. One of a later term has to wait until a
// heartbeat has told raft of the term.
func (g *Group[R]) judgeInstall(q *raft.InstallSnapshotRequest) (*raft.InstallSnapshotResponse, error) {
	term := g.raft.CurrentTerm()
	if q.Term < term {
		return &raft.InstallSnapshotResponse{Term: term}, nil
	}
	if q.Term > term {
		return nil, fmt.Errorf("term %d is not known here yet", q.Term)
	}
	var l raft.Log
	held := q.LastLogIndex <= max(g.raft.CommitIndex(), g.prog.applied.Load())
	if !held && g.log.GetLog(q.LastLogIndex, &l) == nil {
		held = l.Term == q.LastLogTerm
	}
	if held {
		return &raft.InstallSnapshotResponse{Term: term, Success: true}, nil
	}
	return nil, nil
}

// loadReceived has raft load the snapshot. No snapshot of our own is made meanwhile: it
// would end before this one, and become the newest.
func (g *Group[R]) loadReceived(ctx context.Context, q *raft.InstallSnapshotRequest, r *receivedSnapshot) (*raft.InstallSnapshotResponse, error) {
	if r.header.Index != q.LastLogIndex || r.header.Term != q.LastLogTerm {
		return nil, fmt.Errorf("%w: snapshot at %d, expected %d", ErrCorrupt, r.header.Index, q.LastLogIndex)
	}
	if v := r.header.Version; v > g.host.cfg.SupportedVersion {
		return nil, fmt.Errorf("%w: active version %d, this binary supports %d", ErrBinaryTooOld, v, g.host.cfg.SupportedVersion)
	}
	select {
	case g.host.snapshotSlot <- struct{}{}:
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-g.stop:
		return nil, ErrClosed
	}
	defer func() { <-g.host.snapshotSlot }()
	g.transport.turn.Lock()
	defer g.transport.turn.Unlock()
	if a, err := g.judgeInstall(q); a != nil || err != nil {
		return a, err
	}
	last, _ := g.log.LastIndex()
	g.snapshots.received.Store(r)
	defer g.snapshots.received.Store(nil)
	start := time.Now()
	a, err := g.transport.load(q)
	if err != nil || !a.Success {
		return a, err
	}
	g.met.installs.Inc()
	if last >= q.LastLogIndex {
		// raft keeps the end of the old log in its memory, and would ask for the same
		// snapshot for ever (raft #697). What is on disk is right.
		g.host.failStop.fail("group %d: a snapshot has replaced the log %d..%d of another leader: %s", g.cfg.ID, q.LastLogIndex, last, StartAgain)
	}
	g.host.cfg.Logger.Info("loaded a snapshot from the leader", "group", g.cfg.Name, "index", q.LastLogIndex, "seconds", time.Since(start).Seconds())
	return a, nil
}
