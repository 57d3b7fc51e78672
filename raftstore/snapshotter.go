package raftstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/cockroachdb/errors/oserror"
	"github.com/hashicorp/raft"
)

// Snapshot takes a snapshot, or returns the latest if nothing has been applied since. It waits for
// other groups' snapshots to finish.
func (g *Group[R]) Snapshot(ctx context.Context) (SnapshotInfo, error) {
	select {
	case g.host.snapshotSlot <- struct{}{}:
	case <-ctx.Done():
		return SnapshotInfo{}, fmt.Errorf("wait for another snapshot: %w", ctx.Err())
	case <-g.stop:
		return SnapshotInfo{}, ErrClosed
	}
	defer func() { <-g.host.snapshotSlot }()
	if err := g.host.failStop.err(); err != nil {
		return SnapshotInfo{}, fmt.Errorf("take snapshot: %w", err)
	}
	if k, ok := g.snapshots.newest(); ok && k.Index >= g.prog.applied.Load() {
		return k.SnapshotInfo, nil
	}
	if err := g.snapshots.requestSpace(g.prog.logBytes.Load()); err != nil {
		g.met.snapshotsRefused.Inc()
		return SnapshotInfo{}, fmt.Errorf("take snapshot: %w", err)
	}
	if err := g.requestSnapshot(ctx); err != nil {
		if cause := g.snapshots.failure.Load(); cause != nil {
			err = *cause
		}
		if errors.Is(err, raft.ErrRaftShutdown) {
			err = ErrClosed
		}
		return SnapshotInfo{}, fmt.Errorf("take snapshot: %w", err)
	}
	k, ok := g.snapshots.newest()
	if !ok {
		return SnapshotInfo{}, errors.New("take snapshot: no snapshot was recorded") // Close of the sink adds it
	}
	return k.SnapshotInfo, nil
}

// raft rejects a snapshot while a membership change is committed but unapplied. The error is
// identifiable only by its text.
const (
	membersNotApplied = "wait until the configuration entry"
	membersPause      = 10 * time.Millisecond
	membersTriesMax   = 500
)

// requestSnapshot triggers a raft snapshot, retrying while a membership change is unapplied.
func (g *Group[R]) requestSnapshot(ctx context.Context) error {
	for tries := 1; ; tries++ {
		err := g.raft.Snapshot().Error()
		if err == nil || tries == membersTriesMax || !strings.Contains(err.Error(), membersNotApplied) {
			return err
		}
		select {
		case <-time.After(membersPause):
		case <-ctx.Done():
			return ctx.Err()
		case <-g.stop:
			return ErrClosed
		}
	}
}

// joinLogPart limits a joining node's log replay to this fraction of the snapshot size. Loading a
// snapshot is ten times faster.
const joinLogPart = 4

// snapshotFor takes a snapshot if a joining node would have too much log to replay after the newest
// one. It does nothing if the log alone can catch the node up.
func (g *Group[R]) snapshotFor(ctx context.Context, applied uint64) error {
	select {
	case g.joins <- struct{}{}: // concurrent joins share one snapshot
	case <-ctx.Done():
		return ctx.Err()
	case <-g.stop:
		return ErrClosed
	}
	defer func() { <-g.joins }()
	first, err := g.log.FirstIndex()
	newest, ok := g.snapshots.newest()
	if err != nil || !ok || applied+1 >= first || g.prog.logBytes.Load() <= newest.Bytes/joinLogPart {
		return err
	}
	_, err = g.Snapshot(ctx)
	return err
}

// openNewSnapshot takes and opens a snapshot, retrying if newer ones evict it first.
func (g *Group[R]) openNewSnapshot(ctx context.Context) (io.ReadCloser, error) {
	for {
		info, err := g.Snapshot(ctx)
		if err != nil {
			return nil, err
		}
		f, err := g.snapshots.open(info.Path)
		if err == nil {
			return f, nil
		}
		if !oserror.IsNotExist(err) || ctx.Err() != nil {
			return nil, err
		}
	}
}

// snapshotRetry is the pause after a snapshot that failed, for example on a full disk.
const snapshotRetry = 10 * time.Second

// makeSnapshots takes a snapshot whenever the log reaches the threshold.
func (g *Group[R]) makeSnapshots() {
	defer g.loops.Done()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	go func() {
		select {
		case <-g.stop:
			cancel()
		case <-ctx.Done():
		}
	}()
	for {
		select {
		case <-g.stop:
			return
		case <-g.snapshotDue:
		}
		if g.prog.logBytes.Load() < g.snapshotThreshold() {
			continue // one was made on request meanwhile
		}
		_, err := g.Snapshot(ctx)
		if err == nil || errors.Is(err, ErrClosed) || g.snapshots.closing.Load() {
			continue
		}
		if left, due := g.host.repeated.Due("snapshot of "+g.cfg.Name, g.host.cfg.now()); due {
			g.host.cfg.Logger.Error("snapshot failed and the log is growing; retrying", "group", g.cfg.Name, "error", err, "failed_since_last_line", left)
		}
		select {
		case <-g.stop:
			return
		case <-time.After(snapshotRetry):
		}
	}
}

// maybeTriggerSnapshot is called by the FSM goroutine after every entry.
func (g *Group[R]) maybeTriggerSnapshot() {
	if g.prog.logBytes.Load() < g.snapshotThreshold() {
		return
	}
	select {
	case g.snapshotDue <- struct{}{}:
	default:
	}
}

// snapshotThreshold grows with the snapshot, so that writing snapshots stays a bounded share
// of all writing. It is capped, so that replay stays short: by snapshotLogFactorMax, or
// for a large state, which takes long to load anyway, by half its snapshot.
func (g *Group[R]) snapshotThreshold() int64 {
	minimum, snapshot := g.host.cfg.SnapshotLogBytes, g.snapshots.bytes.Load()
	if g.cfg.SlowReplay {
		return max(minimum/2, snapshot/16)
	}

	return min(max(snapshot, minimum), max(snapshotLogFactorMax*minimum, snapshot/2))
}
