package raftstore

import (
	"errors"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"
)

// diskFindings holds findings of openStorage for reconcile.
type diskFindings struct {
	hasMark          bool
	corruptSnapshots int
}

// reconcile makes a group's log, snapshots and synced mark consistent, or fails. S is the index of
// the newest valid snapshot.
//
//	no state                 bootstrap, or wait to be added
//	behind the synced mark   fail (R11)
//	log starts after S+1     fail: entries are missing
//	log ends at or before S  delete the log: a crash followed the snapshot
//	different term at S      delete the log: it diverged
//
// Without the deletions, raft v1.8.0 would append S+1 after a gap at every startup.
func (g *Group[R]) reconcile(d diskFindings) error {
	first, last := g.log.first, g.log.last
	snapshot, hasSnapshot := g.snapshots.newest()
	empty := last == 0 && !hasSnapshot && d.corruptSnapshots == 0 && g.stable.term == 0 && g.stable.voteTerm == 0
	if d.hasMark {
		if err := g.checkMark(d, max(last, snapshot.Index), snapshot.Index); err != nil {
			if ok, lossErr := g.host.acceptLoss(g.intactUntil(snapshot), snapshot.Stamp); !ok {
				return errors.Join(err, lossErr)
			}
			if err := g.resetMark(max(last, snapshot.Index), snapshot.Index); err != nil {
				return err
			}
		}
	}
	if g.awaitingJoin(d, empty) {
		if d.hasMark {
			return nil
		}
		return g.mark.create(markState{})
	}
	if empty {
		return g.bootstrap()
	}
	if last == 0 && !hasSnapshot || first > snapshot.Index+1 {
		return fmt.Errorf("%w: the log holds %d..%d, the newest snapshot that verifies ends at %d (%d do not verify); restore the newest backup",
			ErrLogGap, first, last, snapshot.Index, d.corruptSnapshots)
	}
	if !d.hasMark {
		st := markState{Term: g.stable.term, VoteTerm: g.stable.voteTerm, Snapshot: snapshot.Index, Synced: max(last, snapshot.Index)}
		if err := g.mark.create(st); err != nil {
			return err
		}
	} else if g.mark.state.Snapshot > snapshot.Index {
		if err := g.mark.lowerSnapshot(snapshot.Index); err != nil {
			return err
		}
	}
	return g.dropStaleLog(snapshot, hasSnapshot)
}

// awaitingJoin reports whether this node is joining and has received no entries. It may have a term; the
// mark shows that it never had more.
func (g *Group[R]) awaitingJoin(d diskFindings, empty bool) bool {
	if d.hasMark {
		_, snapshot := g.snapshots.newest()
		return g.mark.state.Synced == 0 && g.mark.state.Snapshot == 0 && g.log.last == 0 && !snapshot && d.corruptSnapshots == 0
	}
	return empty && g.cfg.Join
}

// intactUntil is the time of the newest snapshot, else that of the last entry.
func (g *Group[R]) intactUntil(snapshot retainedSnapshot) int64 {
	if snapshot.Stamp != 0 {
		return snapshot.Stamp
	}
	for i := g.log.last; i > 0 && i >= g.log.first; i-- {
		var l raft.Log
		var in entry
		if g.log.GetLog(i, &l) == nil && in.decode(l.Data) == nil {
			return in.stamp
		}
	}
	return 0
}

// checkMark rejects a disk that is behind its synced mark. A corrupt snapshot is not a rollback,
// and the log may still cover it.
func (g *Group[R]) checkMark(d diskFindings, reach, snapshot uint64) error {
	f := g.mark.state
	snapshotBehind := snapshot < f.Snapshot && d.corruptSnapshots == 0
	if g.stable.term >= f.Term && g.stable.voteTerm >= f.VoteTerm && reach >= f.Synced && !snapshotBehind {
		return nil
	}
	return fmt.Errorf("%w: term %d (synced %d), vote term %d (synced %d), snapshot %d (synced %d), last entry %d (synced %d): "+
		"the disk was restored to an older state or has lost synced writes; do not delete the files in floor/, they are right",
		ErrRolledBack, g.stable.term, f.Term, g.stable.voteTerm, f.VoteTerm, snapshot, f.Snapshot, reach, f.Synced)
}

// resetMark resets the mark to the disk's state after an accepted loss. Votes may be lost too, so
// it advances to an unused term.
func (g *Group[R]) resetMark(reach, snapshot uint64) error {
	f := g.mark.state
	term := max(f.Term, f.VoteTerm, g.stable.term) + 1
	b := g.host.db.NewBatch()
	if err := errors.Join(putTerm(b, g.cfg.ID, term), b.Commit(pebble.Sync)); err != nil {
		return fmt.Errorf("continue after data loss: %w", err)
	}
	g.stable.term = term
	return g.mark.replace(markState{Term: term, VoteTerm: g.stable.voteTerm, Snapshot: snapshot, Synced: reach})
}

func (g *Group[R]) dropStaleLog(snapshot retainedSnapshot, hasSnapshot bool) error {
	first, last := g.log.first, g.log.last
	if last == 0 || !hasSnapshot {
		return nil
	}
	if last <= snapshot.Index {
		g.host.cfg.Logger.Info("the snapshot covers the entire log; restarting the log after it",
			"group", g.cfg.Name, "last", last, "snapshot", snapshot.Index)
		return g.log.reset(snapshot.Index)
	}
	stale := false
	if first <= snapshot.Index {
		var l raft.Log
		if err := g.log.GetLog(snapshot.Index, &l); err != nil {
			return fmt.Errorf("read log entry at the snapshot: %w", err)
		}
		stale = l.Term != snapshot.Term
	}
	if !stale {
		return nil
	}
	g.host.cfg.Logger.Warn("log does not continue the snapshot and is removed",
		"group", g.cfg.Name, "first", first, "last", last, "snapshot", snapshot.Index, "term", snapshot.Term)
	return g.log.reset(snapshot.Index)
}

// bootstrap writes term 1 and the initial configuration in one synced batch. A crash between the
// two writes of raft.BootstrapCluster would leave a group that can never start.
func (g *Group[R]) bootstrap() error {
	cfg := singleVoter(g.host.identity.NodeID)
	if len(g.cfg.Voters) > 0 {
		cfg = raft.Configuration{}
		for _, node := range slices.Sorted(slices.Values(g.cfg.Voters)) {
			cfg.Servers = append(cfg.Servers, singleVoter(node).Servers...)
		}
	}
	l := &raft.Log{Index: 1, Term: 1, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(cfg)}
	b := g.host.db.NewBatch()
	key := makeKey(g.cfg.ID, kindLog, l.Index)
	v := make([]byte, logValueHeader+len(l.Data))
	encodeLog(key, v, l)
	if err := b.Set(key, v, nil); err != nil {
		return fmt.Errorf("bootstrap: %w", err)
	}
	if err := putTerm(b, g.cfg.ID, l.Term); err != nil {
		return fmt.Errorf("bootstrap: %w", err)
	}
	if err := b.Commit(pebble.Sync); err != nil {
		return fmt.Errorf("bootstrap: %w", err)
	}
	if g.host.failStop.failed.Load() {
		return fmt.Errorf("bootstrap: %w", ErrClosed)
	}
	g.log.first, g.log.last, g.stable.term = 1, 1, l.Term
	return g.mark.create(markState{Term: 1, Synced: 1})
}
