package node

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
)

// The archiver moves old journal records out of memory. Every node first syncs a history segment
// (history.go). Archive commands then drop the records in small steps, to avoid delaying other
// commands. After a crash in between, archiving resumes from the history.
const (
	archiveLookEvery = 10 * time.Second
	// archiveRecordsMin keeps a segment's fixed overhead, about 16 KiB, below one byte per record.
	archiveRecordsMin = 1 << 16
	// archivePart is the part of the records in memory that must be old besides. A day is
	// in memory unless that is short, so this is how many segments a day usually has at most.
	archivePart = 64
	// archivePressedPart is the fraction that suffices under memory pressure, without a minimum
	// count. It keeps segments hours apart.
	archivePressedPart = 8
	// archiveShare defines memory pressure: the journal exceeds 1/4 of the budget.
	archiveShare = 4
)

// RunArchiver archives periodically until ctx is done.
func (e *Node) RunArchiver(ctx context.Context) {
	t := time.NewTicker(archiveLookEvery)
	defer t.Stop()
	for {
		kick := e.archiveKick
		var retry <-chan time.Time
		if e.relievePressure(ctx) {
			kick, retry = nil, time.After(pressureRetry)
		}
		select {
		case <-ctx.Done():
			return
		case <-kick:
		case <-retry:
		case <-t.C:
			e.ArchiveDue(ctx)
		}
	}
}

// ArchiveDue archives the shards that are due. Failures are retried by the next call.
func (e *Node) ArchiveDue(ctx context.Context) {
	if e.KeepsJournal(time.Now()) {
		return
	}
	for _, g := range e.Shards {
		if !e.dueToArchive(g) {
			continue
		}
		if err := e.ArchiveOld(ctx, g); err != nil && ctx.Err() == nil {
			e.noteArchiveFailure("the journal was not archived", g, err)
		}
	}
}

func (e *Node) noteArchiveFailure(what string, g *core.ShardGroup, err error) {
	e.Counters.archiveFailures.Inc()
	if _, due := e.Seldom.Due("archive", time.Now()); due {
		e.Log.Warn(what, "shard", g.Index, "error", err)
	}
}

// dueToArchive reports whether enough records are archivable. On a low disk, only records already
// in the history count.
func (e *Node) dueToArchive(g *core.ShardGroup) bool {
	archived, _ := g.State.Archived()
	if e.Disk.Low.Load() {
		return g.History.Durable() > archived
	}
	upTo, _ := g.State.Archivable(e.Clock.UnixMilli())
	old, inMemory := upTo-archived, g.State.LastSeq()-archived
	return enoughToArchive(old, inMemory, e.shortOfMemory(g)) || g.History.Durable() > archived
}

func (e *Node) shortOfMemory(g *core.ShardGroup) bool {
	_, bytes := g.State.Archivable(e.Clock.UnixMilli())
	m := g.State.Memory()
	return bytes > m.Budget/archiveShare || m.Logical > m.Budget-m.Budget/archiveShare
}

// enoughToArchive reports whether the old ones of the records in memory are worth a
// segment.
func enoughToArchive(old, inMemory uint64, pressed bool) bool {
	return old >= max(archiveRecordsMin, inMemory/archivePart) || pressed && old > inMemory/archivePressedPart
}

// ArchiveOld archives everything that is old enough now.
func (e *Node) ArchiveOld(ctx context.Context, g *core.ShardGroup) error {
	began := time.Now()
	upTo, _ := g.State.Archivable(e.Clock.UnixMilli())
	for {
		archived, _ := g.State.Archived()
		if archived >= upTo {
			return nil
		}
		if g.History.Durable() <= archived {
			if e.Disk.Low.Load() {
				return nil // see dueToArchive
			}
			if err := e.WriteHistory(ctx, g, upTo); err != nil {
				return err
			}
		}
		written := e.writtenByAll(ctx, g, min(upTo, g.History.Durable()))
		if written <= archived {
			return nil // wait for the other nodes
		}
		if err := e.archiveSteps(ctx, g, written); err != nil {
			return err
		}
		e.Counters.archiving.Observe(time.Since(began).Seconds())
		began = time.Now()
	}
}

// errNotYet means that replicated time lags the clock that selected the records.
var errNotYet = errors.New("the records are not old enough yet")

// archiveSteps drops records up to upTo, which the history must contain.
func (e *Node) archiveSteps(ctx context.Context, g *core.ShardGroup, upTo uint64) error {
	for {
		archived, _ := g.State.Archived()
		if archived >= upTo {
			return nil
		}
		q := shard.Archive{Seq: g.State.ArchiveStep(upTo)}
		if q.Seq < upTo && !g.State.IsOld(q.Seq, e.Clock.UnixMilli()) {
			q.Witness = upTo
		}
		if err := e.proposeArchive(ctx, g, &q); err != nil {
			return err
		}
	}
}

func (e *Node) proposeArchive(ctx context.Context, g *core.ShardGroup, q *shard.Archive) error {
	cmd := shard.AppendArchive(e.Command(&core.Call{}, shard.KindArchive, core.FirstSlot(g.Index, len(e.Shards)), core.Identity{}, 0), q)
	reply, err := e.Propose(ctx, g, cmd)
	switch {
	case err != nil:
		return err
	case reply.Outcome == coupon.Reevaluate:
		return errNotYet
	case reply.Outcome != coupon.OK:
		return &core.Refusal{Outcome: reply.Outcome}
	}
	return nil
}
