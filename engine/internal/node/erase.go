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

// Forgetting a customer destroys the key of the profile in the state. The log, the
// kept snapshots and the file that the next snapshot is written over still hold it: when
// each file has been written anew none does, since the log is truncated to the older
// snapshot, and then its files are cleared of what was removed. The eraser does so, some time
// after the last forgetting, so that many cost what one costs. The catalog's files have the
// addresses of mails, and are written anew likewise.
//
// Nothing is remembered of what is owed: it follows from the newest forgetting and
// the older snapshot, so a start finds what the process before it did not come to.
//
// Every node does this for its own files, and keeps its own list of erasures: what was
// deleted at another one it finds in the journal.

const (
	// eraseAfter is how long erasures are gathered.
	eraseAfter = 10 * time.Second
	// eraseLookEvery is how often a node looks for what was deleted at others, and for old mails.
	eraseLookEvery = 10 * time.Second
)

// OwesErasure reports whether the key of a customer who was forgotten may still be
// in a snapshot or the log. A snapshot whose replicated time is past the forgetting
// was made after it; one of the same instant may not have been.
func OwesErasure(g *core.ShardGroup) bool {
	n := g.State.ForgottenCount()
	if n == 0 {
		return false
	}
	newest, ok := g.State.Forgotten(n - 1)
	return !ok || reachesBack(g.Log.Status(), newest.Stamp)
}

// reachesBack reports whether the log or a snapshot may hold what was so at an instant.
func reachesBack(s raftstore.GroupStatus, stamp int64) bool {
	if len(s.Snapshots) == 0 {
		return true
	}
	oldest := s.Snapshots[len(s.Snapshots)-1]
	return oldest.Stamp <= stamp || s.FirstIndex != 0 && s.FirstIndex <= oldest.Index ||
		s.Spare.Bytes > 0 && s.Spare.Stamp <= stamp
}

// forgottenCount is how many customers were ever forgotten.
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

// DriveErasures makes the snapshots that erasures need, those owed from before the
// start too.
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

// WaitsForOperator reports a restored directory, which changes nothing by itself.
func (e *Node) WaitsForOperator() bool {
	return e.Settings.Reconcile || e.Recovery != nil && !e.Settings.EndRecovery
}

// OwesAnything reports that the list of erasures or the snapshots are behind.
func (e *Node) OwesAnything() bool {
	for _, g := range e.Shards {
		if OwesErasure(g) {
			return true
		}
	}
	return e.owesMails() || e.logErased.Load() != e.forgottenCount() || !e.Erasures.has(e.Shards, e.allEnded())
}

// PayErasures makes what is owed now. What fails is tried again. It sees to the
// list as well: who was forgotten without an answer, since the caller had left,
// was forgotten nevertheless.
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
	// A start finds nobody's written down, and does it again: the process before it may have ended here.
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

// logEraseWait is much longer than it takes to write the log anew.
const logEraseWait = 5 * time.Minute

func (e *Node) eraseLog(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, logEraseWait)
	defer cancel()
	return e.Host.EraseLog(ctx)
}

// EraseTraces makes snapshots until no file is left of those that were there.
func (e *Node) EraseTraces(ctx context.Context, g *core.ShardGroup) error {
	return e.renewSnapshots(ctx, g.Log, uint16(g.Index), func() error {
		c := core.Call{}
		q := shard.Fence{Scope: shard.FenceProject, Ordinal: 1} // raises nothing
		cmd := shard.AppendFence(e.Command(&c, shard.KindFence, core.FirstSlot(g.Index, len(e.Shards)), core.Identity{}, 0), &q)
		_, err := e.Propose(ctx, g, cmd)
		return err
	})
}

// logFiles is a group of the log, whatever it is about.
type logFiles interface {
	Status() raftstore.GroupStatus
	Applied() uint64
	Snapshot(ctx context.Context) (raftstore.SnapshotInfo, error)
}

// renewSnapshots writes as many snapshots as there are files, each after an entry that moves replicated time: a snapshot of
// an unchanged state is the one that is there already, and a snapshot says by its time what is in it. The log is short then,
// so the other nodes and the backup must have it first.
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

// othersWait is how long a node that answers may take to apply what this one has.
const othersWait = 30 * time.Second

// awaitOthers waits until every node that answers has applied the log of a shard, or of the catalog, up to an entry. One
// that has not when the entry is gone needs a snapshot, for which it has to start again.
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
				break // who does not answer is away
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

// awaitBackup waits until the backup that this node keeps has what is in the log now: else it would have to begin anew. One
// that cannot be written keeps nobody waiting.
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

// catalogIndex stands for the catalog where nodes ask for a shard. Version 1.1.0 does not know it, and refuses.
const catalogIndex = 1<<16 - 1

// answerApplied answers awaitOthers.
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

// mailTraces is for how long the files of the catalog go back where mails are sent.
const mailTraces = 24 * time.Hour

// owesMails reports whether the catalog's files hold a mail to somebody who was forgotten since, or one that went long ago.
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

// eraseMails writes the catalog's files anew.
func (e *Node) eraseMails(ctx context.Context) error {
	return e.renewSnapshots(ctx, e.CatLog, catalogIndex, func() error {
		nothing := &catalog.FenceDone{Fence: catalog.Fence{Scope: catalog.ProjectFence, Ordinal: 1, Index: 1}}
		_, err := e.Change(ctx, catalog.Header{NotAfter: e.NotAfter()}, nothing)
		return err
	})
}
