package node

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// The archiver moves old journal records out of memory. Every node first syncs a history segment
// (history.go). Archive commands then drop the records in small steps, to avoid delaying other
// commands. After a crash in between, archiving resumes from the history.
const (
	archivePollInterval = 10 * time.Second
	// archiveRecordsMin keeps a segment's fixed overhead, about 16 KiB, below one byte per record.
	archiveRecordsMin = 1 << 16
	// archivePart requires 1/64 of the in-memory records to be archivable. Memory holds a day unless it
	// is under pressure, so this usually caps the segments per day.
	archivePart = 64
	// archivePressurePart is the fraction that suffices under memory pressure, without a minimum
	// count. It keeps segments hours apart.
	archivePressurePart = 8
	// archiveShare defines memory pressure: the journal exceeds 1/4 of the budget.
	archiveShare = 4
	// archiveRetiredBytes of retired codes are worth a segment, although they are few records.
	archiveRetiredBytes = 1 << 20
)

// RunArchiver archives periodically until ctx is done.
func (n *Node) RunArchiver(ctx context.Context) {
	t := time.NewTicker(archivePollInterval)
	defer t.Stop()
	for {
		kick := n.archiveKick
		var retry <-chan time.Time
		if n.relievePressure(ctx) {
			kick, retry = nil, time.After(pressureRetry)
		}
		select {
		case <-ctx.Done():
			return
		case <-kick:
		case <-retry:
		case <-t.C:
			n.ArchiveDue(ctx)
		}
	}
}

// ArchiveDue archives the shards that are due. Failures are retried by the next call.
func (n *Node) ArchiveDue(ctx context.Context) {
	if n.Rollbacks.BlocksArchiving(time.Now()) {
		return
	}
	for _, g := range n.Shards {
		if !n.dueToArchive(g) {
			continue
		}
		if err := n.ArchiveOld(ctx, g); err != nil && ctx.Err() == nil {
			n.recordArchiveFailure("the journal was not archived", g, err)
		}
	}
}

func (n *Node) recordArchiveFailure(operation string, g *core.ShardGroup, err error) {
	n.Counters.archiveFailures.Inc()
	if _, due := n.LogLimiter.Due("archive", time.Now()); due {
		n.Log.Warn(operation, "shard", g.Index, "error", err)
	}
}

// dueToArchive reports whether enough records are archivable. On a low disk, only records already
// in the history count.
func (n *Node) dueToArchive(g *core.ShardGroup) bool {
	archived, _ := g.State.Archived()
	if n.Disk.Low.Load() {
		return g.History.Durable() > archived
	}
	upTo, _ := g.State.Archivable(n.Clock.UnixMilli())
	old, inMemory := upTo-archived, g.State.LastSeq()-archived
	hasOldRetired := g.State.RetiredRecordBytes() >= archiveRetiredBytes && upTo >= g.State.LastRetirement()

	return enoughToArchive(old, inMemory, n.shortOfMemory(g)) || hasOldRetired || g.History.Durable() > archived
}

func (n *Node) shortOfMemory(g *core.ShardGroup) bool {
	_, bytes := g.State.Archivable(n.Clock.UnixMilli())
	m := g.State.Memory()
	return bytes > m.Budget/archiveShare || m.Logical > m.Budget-m.Budget/archiveShare
}

// enoughToArchive reports whether the old ones of the records in memory are worth a
// segment.
func enoughToArchive(old, inMemory uint64, pressed bool) bool {
	return old >= max(archiveRecordsMin, inMemory/archivePart) || pressed && old > inMemory/archivePressurePart
}

// ArchiveOld archives everything that is old enough now.
func (n *Node) ArchiveOld(ctx context.Context, g *core.ShardGroup) error {
	began := time.Now()
	upTo, _ := g.State.Archivable(n.Clock.UnixMilli())
	for {
		archived, _ := g.State.Archived()
		if archived >= upTo {
			return nil
		}
		if g.History.Durable() <= archived {
			if n.Disk.Low.Load() {
				return nil // see dueToArchive
			}
			if err := n.WriteHistory(ctx, g, upTo); err != nil {
				return err
			}
		}
		written := n.writtenByAll(ctx, g, min(upTo, g.History.Durable()))
		if written <= archived {
			return nil // wait for the other nodes
		}
		if err := n.archiveSteps(ctx, g, written); err != nil {
			return err
		}
		n.Counters.archiving.Observe(time.Since(began).Seconds())
		began = time.Now()
	}
}

// errNotYet means that replicated time lags the clock that selected the records.
var errNotYet = errors.New("the records are not old enough yet")

// archiveSteps drops records up to upTo, which the history must contain.
func (n *Node) archiveSteps(ctx context.Context, g *core.ShardGroup, upTo uint64) error {
	for pacer := newEvictionPacer(&n.Background, g); ; pacer.RestIfDue() {
		archived, _ := g.State.Archived()
		if archived >= upTo {
			return nil
		}
		q := shard.Archive{Seq: g.State.ArchiveStep(upTo)}
		if q.Seq < upTo && !g.State.IsOld(q.Seq, n.Clock.UnixMilli()) {
			q.Witness = upTo
		}
		if err := n.proposeArchive(ctx, g, &q); err != nil {
			return err
		}
	}
}

func (n *Node) proposeArchive(ctx context.Context, g *core.ShardGroup, q *shard.Archive) error {
	cmd := shard.AppendArchive(n.Command(&core.Call{}, journal.KindArchive, core.FirstSlot(g.Index, len(n.Shards)), core.Identity{}, 0), q)
	reply, err := n.Propose(ctx, g, cmd)
	switch {
	case err != nil:
		return err
	case reply.Outcome == coupon.Reevaluate:
		return errNotYet
	case reply.Outcome != coupon.OK:
		return &core.OutcomeError{Outcome: reply.Outcome}
	}
	return nil
}
