package node

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/scrip-engine/scrip/internal/storage/archive"
)

// A failed repair is retried with backoff, since each attempt can transfer a whole segment.
const (
	repairPauseMin = time.Second
	repairPauseMax = 5 * time.Minute
)

// runArchiveRepairs verifies segments that failed a read, and retries failed repairs.
func (n *Node) runArchiveRepairs(ctx context.Context) {
	var retry <-chan time.Time
	delays := backoff.ExponentialBackOff{InitialInterval: repairPauseMin, Multiplier: 2, MaxInterval: repairPauseMax}

	for {
		var due []archiveSegment
		select {
		case <-ctx.Done():
			return
		case <-n.archiveHealth.changed:
			due = n.archiveHealth.takeSuspects()
		case <-retry:
			due = n.archiveHealth.damagedSegments()
			retry = nil
		}

		for _, s := range due {
			if err := n.ensureReadable(ctx, s); err != nil && ctx.Err() == nil {
				n.Log.Error("an archive segment is not repaired yet; retrying", "shard", s.shard.Index, "segment", s.name, "error", err)
			}
		}

		if len(n.archiveHealth.damagedSegments()) == 0 {
			retry = nil
			delays.Reset()
		} else if retry == nil {
			retry = time.After(delays.NextBackOff())
		}
	}
}

// ensureReadable is ensureIntact, but also verifies the object of a remote segment. A scan leaves that
// out, since storage services charge for every byte that is read.
func (n *Node) ensureReadable(ctx context.Context, s archiveSegment) error {
	if err := n.ensureIntact(ctx, s, unthrottled); err != nil {
		return err
	}

	info := s.info()

	switch {
	case !info.Remote:
		return nil
	case n.remote.isInLocation(&info):
		return n.remote.verifyObject(ctx, s.shard, &info)
	case n.remote.reliesOnPeers():
		return fmt.Errorf("%w: this node keeps only a cache, so back up a voter", archive.ErrUnavailable)
	default:
		return fmt.Errorf("%w: this node has no copy of segment %s", archive.ErrUnavailable, s.name)
	}
}

// ensureIntact verifies a segment and, if it is damaged, makes one attempt to repair it.
func (n *Node) ensureIntact(ctx context.Context, s archiveSegment, timePerByte time.Duration) error {
	if n.archiveHealth.damageOf(s) == nil && n.verifySegment(ctx, s, timePerByte) == nil {
		return nil
	}

	n.archiveHealth.repairing.Lock()
	defer n.archiveHealth.repairing.Unlock()

	if n.archiveHealth.damageOf(s) == nil {
		damage := n.verifySegment(ctx, s, unthrottled) // it may have been repaired meanwhile
		if damage == nil || ctx.Err() != nil {
			return ctx.Err()
		}

		n.Log.Error("an archive segment is damaged or missing", "shard", s.shard.Index, "segment", s.name, "error", damage)
		n.archiveHealth.markDamaged(s, damage)
	}

	return n.repairSegment(ctx, s)
}

func (n *Node) repairSegment(ctx context.Context, s archiveSegment) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(n.Running, cancel)()

	if err := n.replaceSegment(ctx, s); err != nil {
		return n.withArchiveRemedy(err)
	}

	n.reportRepair(s)
	n.archiveHealth.markRepaired(s)
	n.WakeReaders(s.shard.Index)

	return nil
}

// replaceSegment makes a remote segment local, which replaces its index.
func (n *Node) replaceSegment(ctx context.Context, s archiveSegment) error {
	info := s.info()
	if info.Remote {
		return n.remote.fill(ctx, s.shard, &info)
	}

	// Peers may still have the records only in memory. They write them in time for a retry.
	n.writtenByAll(ctx, s.shard, info.Last)

	return n.peerRepairer(ctx, s.shard).RepairSegment(s.shard.History, s.name)
}

func (n *Node) reportRepair(s archiveSegment) {
	n.Counters.archiveRepairs.Inc()
	n.Log.Warn("repaired an archive segment; a damaged file is kept as *.damaged. Check the disk", "shard", s.shard.Index, "segment", s.name)
}

// openForBackup opens a segment once it is known to be intact. Every round of a backup asks again,
// so known damage is left to runArchiveRepairs.
func (n *Node) openForBackup(s archiveSegment) (io.ReadCloser, error) {
	if damage := n.archiveHealth.damageOf(s); damage != nil {
		return nil, n.withArchiveRemedy(damage)
	}

	// The last round runs during shutdown, which cancels a repair but not the verification.
	if err := n.ensureReadable(context.Background(), s); err != nil {
		return nil, err
	}

	return s.shard.History.OpenSegment(s.name)
}

// ArchiveDamage describes unrepaired damage and its remedy, or returns "".
func (n *Node) ArchiveDamage() string {
	count := len(n.archiveHealth.damagedSegments())
	if count == 0 {
		return ""
	}

	return fmt.Sprintf("damaged or missing segments: %d. %s", count, n.archiveRemedy())
}
