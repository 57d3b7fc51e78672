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

// A follower too far behind receives a snapshot. It is stored and verified outside raft's main
// loop, which keeps handling heartbeats, and only then passed to raft.
//
// raft would install even a stale snapshot and delete acknowledged entries after it, so
// screenInstall filters requests first.

// install implements peerGroup.
func (g *Group[R]) install(ctx context.Context, from string, f network.Frame, body io.Reader) network.Frame {
	a, err := g.receiveSnapshot(ctx, from, f, body)
	if err != nil {
		g.host.cfg.Logger.Warn("failed to install a snapshot from the leader", "group", g.cfg.Name, "error", err)
		return network.Frame{State: network.Refusal, Body: []byte(err.Error())}
	}
	return network.Frame{State: network.Answer, Body: encodeResponse(a)}
}

func (g *Group[R]) receiveSnapshot(ctx context.Context, from string, f network.Frame, body io.Reader) (*raft.InstallSnapshotResponse, error) {
	q, begins, err := decodeInstall(f.Body)
	if err != nil {
		return nil, err
	}
	if a, err := g.screenInstall(q); a != nil || err != nil {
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
	defer g.snapshots.setActivePart("")
	r, err := g.snapshots.receive(body, q, begins)
	if err != nil {
		return nil, err
	}
	a, err := g.loadReceived(ctx, q, r)
	return a, errors.Join(err, r.Cancel()) // a no-op if raft installed the file
}

// screenInstall responds to an install that raft must not see: one from an earlier term, or one the
// log already covers (figure 13 of the Raft paper). An install from a later term fails until a
// heartbeat advances the term. It returns nil, nil to proceed.
func (g *Group[R]) screenInstall(q *raft.InstallSnapshotRequest) (*raft.InstallSnapshotResponse, error) {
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

// loadReceived passes the snapshot to raft. It blocks local snapshots, which would have a lower
// index yet become the newest.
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
	g.transport.raftMu.Lock()
	defer g.transport.raftMu.Unlock()
	if a, err := g.screenInstall(q); a != nil || err != nil {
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
		// raft caches the old log's last entry and would request this snapshot forever (raft #697).
		// The disk state is correct.
		g.host.failStop.fail("group %d: a snapshot has replaced the log %d..%d of another leader: %s", g.cfg.ID, q.LastLogIndex, last, StartAgain)
	}
	g.host.cfg.Logger.Info("loaded a snapshot from the leader", "group", g.cfg.Name, "index", q.LastLogIndex, "seconds", time.Since(start).Seconds())
	return a, nil
}
