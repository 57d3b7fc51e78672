package node

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Under memory pressure the leader archives records of any age (docs/adr/0033).
const (
	// One in tailShare records stays in memory, for commands in flight and readers of the journal.
	tailShare = 8
	// pressureRetry is the pause before another attempt while pressure persists.
	pressureRetry = 100 * time.Millisecond
	// announceWait bounds the delay that an unreachable node adds to a segment.
	announceWait = 100 * time.Millisecond
	// refundGrace is how much longer early archiving ignores a failing refund than regular archiving
	// does. Recovery reads a day of early-archived records.
	refundGrace = 12 * time.Hour
)

// WatchPressure runs after every entry of a shard, on the goroutine of Apply.
func (n *Node) WatchPressure(g *core.ShardGroup) {
	p := g.State.Pressure()
	if n.UnderPressure(p) {
		wake(n.archiveKick)
	}
	if early, _ := g.State.EarlyArchive(); early <= g.History.Durable() {
		return
	}
	wake(n.historyKick)
	// A slow follower, or a restore that replays a whole sale, must pause to bound its memory.
	if holdsTooMuch(p) {
		if err := g.CompleteHistory(); err != nil && n.Running.Err() == nil {
			n.recordArchiveFailure("the history was not written", g, err)
		}
	}
}

func wake(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// holdsTooMuch reports whether archived records that cannot be freed yet have reached their limit.
func holdsTooMuch(p tables.Pressure) bool { return p.Unfreed > p.Budget/2 }

// relievePressure archives where memory is short, and reports whether pressure persists.
func (n *Node) relievePressure(ctx context.Context) (persists bool) {
	for _, g := range n.Shards {
		if n.UnderPressure(g.State.Pressure()) {
			n.ArchiveDue(ctx) // old records may suffice
		}
		if n.relieveEarly(ctx, g) {
			persists = true
		}
	}
	return persists
}

// RunEarlyArchiver archives only under memory pressure, so that a sale of any size can be reconciled.
// Regular archiving would hide unfinished refunds, which wait for the end of recovery.
func (n *Node) RunEarlyArchiver(ctx context.Context) {
	poll := time.NewTicker(pressureRetry)
	defer poll.Stop()

	for {
		select {
		case <-ctx.Done():
			return
		case <-poll.C:
		}

		for _, g := range n.Shards {
			n.relieveEarly(ctx, g)
		}
	}
}

// relieveEarly archives a shard early if it is under pressure, and reports whether it still is.
func (n *Node) relieveEarly(ctx context.Context, g *core.ShardGroup) (persists bool) {
	if !n.UnderPressure(g.State.Pressure()) {
		return false
	}

	err := n.relieve(ctx, g)
	if err != nil && ctx.Err() == nil {
		n.recordArchiveFailure("the journal was not archived", g, err)
	}

	return n.UnderPressure(g.State.Pressure())
}

func (n *Node) mayArchiveEarly() bool {
	return !n.Disk.Low.Load() && n.InRecovery() == "" && !n.Rollbacks.BlocksArchiving(time.Now().Add(-refundGrace))
}

func (n *Node) relieve(ctx context.Context, g *core.ShardGroup) error {
	if !n.mayArchiveEarly() {
		return nil
	}
	archived, _ := g.State.Archived()
	if holdsTooMuch(g.State.Pressure()) {
		// Evicting more would admit records without freeing any. Memory is freed only when an entry
		// is applied, and all writers may be waiting, so propose one that has no effect.
		return n.proposeArchive(ctx, g, &shard.Archive{Seq: archived})
	}
	last := g.State.LastSeq()
	return n.ArchiveEarly(ctx, g, last-(last-archived)/tailShare)
}

// ArchiveEarly archives the records up to a sequence regardless of their age.
func (n *Node) ArchiveEarly(ctx context.Context, g *core.ShardGroup, upTo uint64) error {
	began := time.Now()
	announce, cancel := context.WithTimeout(ctx, announceWait)
	n.writtenByAll(announce, g, upTo) // followers write the segment in parallel, and are not awaited
	cancel()
	pacer := newEvictionPacer(&n.Background, g)
	for archived, _ := g.State.Archived(); archived < upTo; archived, _ = g.State.Archived() {
		if g.History.Durable() <= archived {
			if err := n.WriteHistory(ctx, g, upTo); err != nil {
				return err
			}
		}
		step := g.State.ArchiveStep(min(upTo, g.History.Durable()))
		if err := n.proposeArchive(ctx, g, &shard.Archive{Seq: step, Early: true}); err != nil {
			return err
		}
		if holdsTooMuch(g.State.Pressure()) {
			break
		}
		pacer.RestIfDue()
	}
	n.Counters.archiving.Observe(time.Since(began).Seconds())
	return nil
}
