package node

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/binread"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Erasing a customer destroys the profile's key in memory, but the log, the retained snapshots and
// the spare still contain it. The eraser rewrites every snapshot file, which truncates the log, and
// then purges the log's files. It waits briefly to batch erasures. The catalog's files contain
// email addresses and are purged the same way.
//
// Pending work is derived from the latest erasure and the oldest snapshot, so it survives restarts.
// Each node purges its own files and maintains its own erasure list from the journal.

const (
	// eraseAfter is the batching delay.
	eraseAfter = 10 * time.Second
	// eraseLookEvery is how often to check for erasures made through other nodes, and for old
	// emails.
	eraseLookEvery = 10 * time.Second
)

// OwesErasure reports whether a snapshot or the log may still contain an erased customer's key. A
// snapshot with the same timestamp as the erasure may predate it.
func OwesErasure(g *core.ShardGroup) bool {
	n := g.State.ForgottenCount()
	if n == 0 {
		return false
	}
	newest, ok := g.State.Forgotten(n - 1)
	return !ok || reachesBack(g.Log.Status(), newest.Stamp)
}

// reachesBack reports whether the log or a snapshot may contain state from stamp or earlier.
func reachesBack(s raftstore.GroupStatus, stamp int64) bool {
	if len(s.Snapshots) == 0 {
		return true
	}
	oldest := s.Snapshots[len(s.Snapshots)-1]
	return oldest.Stamp <= stamp || s.FirstIndex != 0 && s.FirstIndex <= oldest.Index ||
		s.Spare.Bytes > 0 && s.Spare.Stamp <= stamp
}

func (e *Node) forgottenCount() (n int64) {
	for _, g := range e.Shards {
		n += int64(g.State.ForgottenCount())
	}
	return n
}

func (e *Node) EraseSoon() {
	select {
	case e.eraseKick <- struct{}{}:
	default:
	}
}

// DriveErasures purges erased data, including work left from before startup, until ctx is done.
func (e *Node) DriveErasures(ctx context.Context) {
	e.EraseSoon()
	look := time.NewTicker(eraseLookEvery)
	defer look.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-e.eraseKick:
		case <-look.C:
			e.Uploads.PruneRejects()
			if !e.OwesAnything() {
				continue
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(eraseAfter):
		}
		e.BeforeErasing(ctx)
		e.PayErasures(ctx)
	}
}

// WaitsForOperator reports whether recovery mode suspends automatic writes.
func (e *Node) WaitsForOperator() bool {
	return e.Settings.Reconcile || e.Recovery != nil && !e.Settings.EndRecovery
}

// OwesAnything reports whether the erasure list or a purge is pending.
func (e *Node) OwesAnything() bool {
	for _, g := range e.Shards {
		if OwesErasure(g) {
			return true
		}
	}
	return e.owesMails() || e.logErased.Load() != e.forgottenCount() || !e.Erasures.has(e.Shards, e.allEnded())
}

// PayErasures runs pending purges and schedules retries. It also updates the erasure list, since an
// erasure can commit after its caller has gone.
func (e *Node) PayErasures(ctx context.Context) {
	if err := errors.Join(e.Erasures.CatchUp(e.Shards), e.Erasures.end(e.allEnded())); err != nil && ctx.Err() == nil {
		e.Log.Error("an erased customer or revoked key is not on the erasure list yet", "error", err)
	}
	forgotten, failed := e.forgottenCount(), false
	for _, g := range e.Shards {
		if !OwesErasure(g) {
			continue
		}
		if err := e.EraseTraces(ctx, g); err != nil && ctx.Err() == nil {
			e.Log.Warn("an erased customer's data is not fully purged yet", "shard", g.Index, "error", err)
			e.EraseSoon()
			failed = true
		}
	}
	mailed := e.owesMails()
	if mailed {
		if err := e.eraseMails(ctx); err != nil && ctx.Err() == nil {
			e.Log.Warn("email addresses are not erased yet", "error", err)
			e.EraseSoon()
			failed = true
		}
	}
	// logErased starts at zero, so a restart repeats a possibly interrupted purge.
	if failed || ctx.Err() != nil || !mailed && e.logErased.Load() == forgotten {
		return
	}
	if err := e.eraseLog(ctx); err != nil {
		e.Log.Warn("log files may still contain an erased customer's data", "error", err)
		e.EraseSoon()
		return
	}
	e.logErased.Store(forgotten)
}

// logEraseWait is far longer than rewriting the log takes.
const logEraseWait = 5 * time.Minute

func (e *Node) eraseLog(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, logEraseWait)
	defer cancel()
	return e.Host.EraseLog(ctx)
}

// EraseTraces replaces all of a shard's snapshot files.
func (e *Node) EraseTraces(ctx context.Context, g *core.ShardGroup) error {
	return e.renewSnapshots(ctx, g.Log, uint16(g.Index), func() error {
		c := core.Call{}
		q := shard.Fence{Scope: shard.FenceProject, Ordinal: 1} // no-op
		cmd := shard.AppendFence(e.Command(&c, shard.KindFence, core.FirstSlot(g.Index, len(e.Shards)), core.Identity{}, 0), &q)
		_, err := e.Propose(ctx, g, cmd)
		return err
	})
}

// logFiles is the non-generic part of raftstore.Group needed for purging.
type logFiles interface {
	Status() raftstore.GroupStatus
	Applied() uint64
	Snapshot(ctx context.Context) (raftstore.SnapshotInfo, error)
}

// renewSnapshots overwrites every snapshot file. Before each snapshot, move appends an entry, which
// forces a new snapshot with a later timestamp. Peers and the backup must catch up first, because
// the log is then truncated.
func (e *Node) renewSnapshots(ctx context.Context, log logFiles, index uint16, move func() error) error {
	for range raftstore.SnapshotFiles {
		if err := move(); err != nil {
			return err
		}
		if err := e.awaitOthers(ctx, index, log.Applied()); err != nil {
			return err
		}
		e.awaitBackup(ctx)
		if _, err := log.Snapshot(ctx); err != nil {
			return err
		}
	}
	return nil
}

// othersWait is how long a reachable peer may take to catch up.
const othersWait = 30 * time.Second

// awaitOthers waits until every reachable peer has applied a group's log up to applied. One that
// misses truncated entries needs a snapshot and a restart.
func (e *Node) awaitOthers(ctx context.Context, index uint16, applied uint64) error {
	ctx, cancel := context.WithTimeout(ctx, othersWait)
	defer cancel()
	for _, node := range e.Others() {
		for {
			ask, end := context.WithTimeout(ctx, historyWait)
			b, err := e.Host.Ask(ask, node, core.QuestionApplied, binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint16(nil, index), 0))
			end()
			r := binread.New(b)
			if has := r.U64(); err != nil || has >= applied {
				break // skip unreachable nodes
			}
			select {
			case <-time.After(ReadAgain):
			case <-ctx.Done():
				return fmt.Errorf("node %s has not applied entry %d of shard %d yet: %w", node, applied, index, ctx.Err())
			}
		}
	}
	return nil
}

// awaitBackup waits for the continuous backup to catch up, so that truncation leaves no gap. It
// does not wait for a failing backup.
func (e *Node) awaitBackup(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, othersWait)
	defer cancel()
	for now := wire.Time(e.Clock.UnixMilli()); ; {
		if kept, runs := e.Kept.Look(); !runs || kept.Error != "" || kept.Until >= now {
			return
		}
		select {
		case <-time.After(ReadAgain):
		case <-ctx.Done():
			return
		}
	}
}

// catalogIndex denotes the catalog in place of a shard index. Version 1.1.0 rejects it.
const catalogIndex = 1<<16 - 1

// answerApplied handles the RPC from awaitOthers.
func (e *Node) answerApplied(_ context.Context, _ string, question []byte) ([]byte, error) {
	if len(question) > 2 && binary.LittleEndian.Uint16(question) == catalogIndex {
		return binary.LittleEndian.AppendUint64(nil, e.CatLog.Applied()), nil
	}
	g, _, err := e.readHistoryQuestion(question)
	if err != nil {
		return nil, err
	}
	return binary.LittleEndian.AppendUint64(nil, g.Log.Applied()), nil
}

// mailTraces is how long the catalog's files may retain sent emails.
const mailTraces = 24 * time.Hour

// owesMails reports whether the catalog's files may contain an old email, or one to an erased
// customer.
func (e *Node) owesMails() bool {
	if e.WaitsForOperator() {
		return false
	}
	since := int64(0)
	for _, g := range e.Shards {
		if n := g.State.ForgottenCount(); n > 0 {
			if f, ok := g.State.Forgotten(n - 1); ok {
				since = max(since, f.Stamp)
			}
		}
	}
	if e.SendsMail() {
		since = max(since, e.Clock.UnixMilli()-mailTraces.Milliseconds())
	}
	return since > 0 && reachesBack(e.CatLog.Status(), since)
}

// eraseMails replaces all of the catalog's snapshot files.
func (e *Node) eraseMails(ctx context.Context) error {
	return e.renewSnapshots(ctx, e.CatLog, catalogIndex, func() error {
		nothing := &catalog.FenceDone{Fence: catalog.Fence{Scope: catalog.ProjectFence, Ordinal: 1, Index: 1}}
		_, err := e.Change(ctx, catalog.Header{NotAfter: e.NotAfter()}, nothing)
		return err
	})
}
