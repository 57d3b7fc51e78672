package node

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
)

// The archiver moves what is old of the journals out of memory. A segment of the history
// is written and synced first, on every node (history.go); then Archive commands let the
// same records go, step by step, so that no other command waits for long. A stop between the
// two is nothing: the next start finds a history that is ahead, and goes on.
const (
	// archiveLookEvery is how often the journals are looked at.
	archiveLookEvery = 10 * time.Second
	// archiveRecordsMin is how many records a segment should have, so that there are few
	// and what each costs for ever, 16 KiB and a page here and there, is
	// below a byte a record.
	archiveRecordsMin = 1 << 16
	// archivePart is the part of the records in memory that must be old besides. A day is
	// in memory unless that is short, so this is how many segments a day usually has at most.
	archivePart = 64
	// archivePressedPart is the same when memory is short: fewer records are enough then,
	// but as many of those in memory that the next segment is hours away.
	archivePressedPart = 8
	// archiveShare of the memory budget is what the journals may take before memory
	// counts as short: one part in 4.
	archiveShare = 4
)

// RunArchiver runs until ctx ends.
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

// ArchiveDue archives where it is worth it. What fails is tried again.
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

// dueToArchive reports that enough records are old enough. Below the disk's watermark
// nothing is written, and what was written is still archived.
func (e *Node) dueToArchive(g *core.ShardGroup) bool {
	archived, _ := g.State.Archived()
	if e.Disk.Low.Load() {
		return g.History.Durable() > archived
	}
	upTo, _ := g.State.Archivable(e.Clock.UnixMilli())
	old, inMemory := upTo-archived, g.State.LastSeq()-archived
	return enoughToArchive(old, inMemory, e.shortOfMemory(g)) || g.History.Durable() > archived
}

// shortOfMemory reports that the journal should be smaller.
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
			return nil // the next look finds that they have
		}
		if err := e.archiveSteps(ctx, g, written); err != nil {
			return err
		}
		e.Counters.archiving.Observe(time.Since(began).Seconds())
		began = time.Now()
	}
}

// errNotYet: the machine's time is behind the clock that found the records old.
var errNotYet = errors.New("the records are not old enough yet")

// archiveSteps lets go what the history has.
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
