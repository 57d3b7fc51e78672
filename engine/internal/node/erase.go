package node

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal"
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
	// erasePollInterval is how often to check for erasures made through other nodes, and for old
	// emails.
	erasePollInterval = 10 * time.Second
)

// NeedsPurge reports whether a snapshot or the log may still contain an erased customer's key. A
// snapshot with the same timestamp as the erasure may predate it.
func NeedsPurge(g *core.ShardGroup) bool {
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

func (e *Node) erasedCount() (n int64) {
	for _, g := range e.Shards {
		n += int64(g.State.ForgottenCount())
	}
	return n
}

func (n *Node) EraseSoon() {
	select {
	case n.eraseKick <- struct{}{}:
	default:
	}
}

// DriveErasures purges erased data, including work left from before startup, until ctx is done.
func (n *Node) DriveErasures(ctx context.Context) {
	n.EraseSoon()
	poll := time.NewTicker(erasePollInterval)
	defer poll.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-n.eraseKick:
			n.ListErasedOrders(ctx)
		case <-poll.C:
			n.ListErasedOrders(ctx)
			n.Uploads.PruneRejects()
			if !n.PurgePending() {
				continue
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(cmp.Or(n.Settings.PurgeDelay, eraseAfter)):
		}
		n.PurgeIfDue(ctx)
	}
}

// PurgeIfDue is PurgeErased, except that it leaves the logs and snapshots alone within PurgeInterval of the
// last purge. A restart forgets that time, so that frequent restarts cannot postpone a purge.
func (n *Node) PurgeIfDue(ctx context.Context) {
	elapsed := n.Clock.UnixMilli() - n.purgedAt.Load()

	if 0 <= elapsed && elapsed < n.Settings.PurgeInterval.Milliseconds() {
		n.updateErasureList(ctx)
		n.purgeDeclines()

		return
	}

	n.PurgeErased(ctx)
}

// WaitsForOperator reports whether recovery mode suspends automatic writes.
func (n *Node) WaitsForOperator() bool {
	return n.Settings.Reconcile || n.Recovery != nil && !n.Settings.EndRecovery
}

// PurgePending reports whether the erasure list or a purge is pending.
func (n *Node) PurgePending() bool {
	for _, g := range n.Shards {
		if NeedsPurge(g) {
			return true
		}
	}
	return n.mailPurgePending() || n.logErased.Load() != n.erasedCount() || !n.Erasures.has(n.Shards, n.allRevocations())
}

// PurgeErased runs pending purges and schedules retries. It also updates the erasure list, since an
// erasure can commit after its caller has gone.
func (n *Node) PurgeErased(ctx context.Context) {
	n.updateErasureList(ctx)
	erased := n.erasedCount()
	failed := !n.purgeDeclines()
	for _, g := range n.Shards {
		if !NeedsPurge(g) {
			continue
		}
		if err := n.EraseTraces(ctx, g); err != nil && ctx.Err() == nil {
			n.Log.Warn("an erased customer's data is not fully purged yet", "shard", g.Index, "error", err)
			n.EraseSoon()
			failed = true
		}
	}
	mailed := n.mailPurgePending()
	if mailed {
		if err := n.eraseMails(ctx); err != nil && ctx.Err() == nil {
			n.Log.Warn("email addresses are not erased yet", "error", err)
			n.EraseSoon()
			failed = true
		}
	}
	// logErased starts at zero, so a restart repeats a possibly interrupted purge.
	if failed || ctx.Err() != nil || !mailed && n.logErased.Load() == erased {
		return
	}
	if err := n.eraseLog(ctx); err != nil {
		n.Log.Warn("log files may still contain an erased customer's data", "error", err)
		n.EraseSoon()
		return
	}
	n.logErased.Store(erased)
	n.purgedAt.Store(n.Clock.UnixMilli())
}

func (n *Node) updateErasureList(ctx context.Context) {
	if err := errors.Join(n.Erasures.CatchUp(n.Shards), n.Erasures.addRevocations(n.allRevocations())); err != nil && ctx.Err() == nil {
		n.Log.Error("an erased customer or revoked key is not on the erasure list yet", "error", err)
	}
}

// purgeDeclines reports whether the decline log is free of erased customers, and otherwise schedules a
// retry.
func (n *Node) purgeDeclines() bool {
	erased := n.erasedCount()
	if n.declinesErased.Load() == erased {
		return true
	}

	if err := n.eraseDeclines(); err != nil {
		n.Log.Warn("an erased customer's declines are not purged yet", "error", err)
		n.EraseSoon()

		return false
	}

	n.declinesErased.Store(erased)

	return true
}

// eraseDeclines removes erased customers from this node's decline log.
func (n *Node) eraseDeclines() error {
	erased := map[coupon.ID]bool{}
	for _, g := range n.Shards {
		for i := range g.State.ForgottenCount() {
			if f, ok := g.State.Forgotten(i); ok {
				erased[f.ID] = true
			}
		}
	}
	return n.Declines.Erase(func(id coupon.ID) bool { return erased[id] })
}

// logEraseWait is far longer than rewriting the log takes.
const logEraseWait = 5 * time.Minute

func (n *Node) eraseLog(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, logEraseWait)
	defer cancel()
	return n.Host.EraseLog(ctx)
}

// EraseTraces replaces all of a shard's snapshot files.
func (n *Node) EraseTraces(ctx context.Context, g *core.ShardGroup) error {
	return n.renewSnapshots(ctx, g.Log, uint16(g.Index), func() error {
		c := core.Call{}
		q := shard.Fence{Scope: shard.FenceProject, Ordinal: 1} // no-op
		cmd := shard.AppendFence(n.Command(&c, journal.KindFence, core.FirstSlot(g.Index, len(n.Shards)), core.Identity{}, 0), &q)
		_, err := n.Propose(ctx, g, cmd)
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
func (n *Node) renewSnapshots(ctx context.Context, log logFiles, index uint16, move func() error) error {
	for range raftstore.SnapshotFiles {
		if err := move(); err != nil {
			return err
		}
		if err := n.awaitOthers(ctx, index, log.Applied()); err != nil {
			return err
		}
		n.awaitBackup(ctx)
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
func (n *Node) awaitOthers(ctx context.Context, index uint16, applied uint64) error {
	ctx, cancel := context.WithTimeout(ctx, othersWait)
	defer cancel()
	for _, node := range n.Others() {
		for {
			rpcCtx, end := context.WithTimeout(ctx, historyRPCTimeout)
			b, err := n.Host.Ask(rpcCtx, node, core.RPCApplied, binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint16(nil, index), 0))
			end()
			r := binread.New(b)
			if has := r.U64(); err != nil || has >= applied {
				break // skip unreachable nodes
			}
			select {
			case <-time.After(PollInterval):
			case <-ctx.Done():
				return fmt.Errorf("node %s has not applied entry %d of shard %d yet: %w", node, applied, index, ctx.Err())
			}
		}
	}
	return nil
}

// awaitBackup waits for the continuous backup to catch up, so that truncation leaves no gap. It
// does not wait for a failing backup.
func (n *Node) awaitBackup(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, othersWait)
	defer cancel()
	for now := wire.Time(n.Clock.UnixMilli()); ; {
		if backup, runs := n.BackupState.Status(); !runs || backup.Error != "" || backup.Until >= now {
			return
		}
		select {
		case <-time.After(PollInterval):
		case <-ctx.Done():
			return
		}
	}
}

// catalogIndex denotes the catalog in place of a shard index. Version 1.1.0 rejects it.
const catalogIndex = 1<<16 - 1

// handleApplied handles the RPC from awaitOthers.
func (n *Node) handleApplied(_ context.Context, _ string, request []byte) ([]byte, error) {
	if len(request) > 2 && binary.LittleEndian.Uint16(request) == catalogIndex {
		return binary.LittleEndian.AppendUint64(nil, n.CatLog.Applied()), nil
	}
	g, _, err := n.decodeHistoryRequest(request)
	if err != nil {
		return nil, err
	}
	return binary.LittleEndian.AppendUint64(nil, g.Log.Applied()), nil
}

// mailRetention is how long the catalog's files may retain sent emails.
const mailRetention = 24 * time.Hour

// mailPurgePending reports whether the catalog's files may contain an old email, or one to an erased
// customer.
func (n *Node) mailPurgePending() bool {
	if n.WaitsForOperator() {
		return false
	}
	since := int64(0)
	for _, g := range n.Shards {
		if n := g.State.ForgottenCount(); n > 0 {
			if f, ok := g.State.Forgotten(n - 1); ok {
				since = max(since, f.Stamp)
			}
		}
	}
	if n.Mail.SendsMail() {
		since = max(since, n.Clock.UnixMilli()-mailRetention.Milliseconds())
	}
	return since > 0 && reachesBack(n.CatLog.Status(), since)
}

// eraseMails replaces all of the catalog's snapshot files.
func (n *Node) eraseMails(ctx context.Context) error {
	return n.renewSnapshots(ctx, n.CatLog, catalogIndex, func() error {
		nothing := &catalog.FenceDone{Fence: catalog.Fence{Scope: catalog.ProjectFence, Ordinal: 1, Index: 1}}
		_, err := n.Change(ctx, catalog.Header{NotAfter: n.NotAfter()}, nothing)
		return err
	})
}
