package node

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/archive"
)

// The placement moves one segment at a time between this node's disk and other copies:
//
//   - The segment of a lost object is copied first, since its orders are unavailable. That does not wait
//     for the location to take uploads, but adds at most the size of the cache to the local archive.
//   - While the local archive exceeds its size, the oldest local segment is dropped.
//   - Otherwise the newest missing segment is copied. A segment is missing if it is neither local nor in
//     the archive location.
//
// A non-voter with a bounded archive relies on its peers instead: it uploads nothing, and copies nothing.
// Every step leaves a valid directory, so there is no progress to record.

const (
	// placementInterval keeps a bounded archive within a few segments of its size during a sale.
	placementInterval = time.Second
	placementPauseMax = 30 * time.Second
)

func (r *remoteArchive) runPlacement(ctx context.Context) {
	delays := backoff.ExponentialBackOff{InitialInterval: placementInterval, Multiplier: 2, MaxInterval: placementPauseMax}

	for ctx.Err() == nil {
		err := r.node.PlaceArchive(ctx)
		if err == nil {
			delays.Reset()
		}

		var pause time.Duration
		changed := r.changed

		switch {
		case err != nil:
			pause, changed = delays.NextBackOff(), nil
			r.logFailure(ctx, err)
		case r.node.Settings.Archive.limitBytes() > 0:
			pause = placementInterval
		default:
			pause = archivePollInterval
		}

		select {
		case <-ctx.Done():
		case <-changed:
		case <-time.After(pause):
		}
	}
}

func (r *remoteArchive) logFailure(ctx context.Context, err error) {
	if ctx.Err() != nil {
		return
	}

	if _, due := r.node.LogLimiter.Due("archive placement", time.Now()); due {
		r.node.Log.Warn("an archive segment was not moved; retrying", "error", err)
	}
}

// WakePlacement starts a pass in the background, unless the last one failed.
func (n *Node) WakePlacement() { wake(n.remote.changed) }

// PlaceArchive moves segments until none is missing and the local archive fits its size. It stops at the
// first failure, except that a failed repair keeps no segment from being dropped.
func (n *Node) PlaceArchive(ctx context.Context) error {
	r := n.remote

	r.placing.Lock()
	defer r.placing.Unlock()

	// An unreadable object is in the status, but keeps no other segment from moving.
	r.probeUnreadable(ctx)

	var repairErr error

	for {
		if r.hasFailedRead.Swap(false) {
			for _, g := range n.Shards {
				n.WakeReaders(g.Index)
			}
		}

		var moved bool

		err := cmp.Or(ctx.Err(), r.findLostObjects(ctx))
		if repairErr == nil && ctx.Err() == nil {
			moved, repairErr = r.repairNext(ctx)
		}
		if err == nil && !moved {
			moved, err = r.moveNext(ctx, repairErr == nil)
		}

		r.recordPlacement(cmp.Or(repairErr, err))

		if err != nil || !moved {
			return cmp.Or(repairErr, err)
		}
	}
}

// repairNext copies the newest segment whose object is lost.
func (r *remoteArchive) repairNext(ctx context.Context) (moved bool, err error) {
	if r.location == nil || r.reliesOnPeers() || r.repairedBytes >= r.node.Settings.Archive.limitBytes() {
		return false, nil
	}

	for _, g := range r.node.Shards {
		for _, s := range slices.Backward(g.History.Segments()) {
			if !s.Remote || !r.isLost(s.Object) {
				continue
			}

			if err := r.ensureLocal(ctx, g, s.First); err != nil {
				return false, err
			}

			r.repairedBytes += s.Bytes

			return true, nil
		}
	}

	return false, nil
}

// moveNext drops a segment, or else copies one.
func (r *remoteArchive) moveNext(ctx context.Context, mayCopy bool) (moved bool, err error) {
	for _, g := range r.node.Shards {
		s, exists := r.oldestSurplus(g)
		if exists && r.node.InRecovery() != "" {
			return false, nil // the backup, which a drop needs, runs only afterwards
		}
		if !exists {
			continue
		}

		if err := r.drop(ctx, g, s.First); err != nil {
			return false, err
		}

		r.repairedBytes = max(0, r.repairedBytes-s.Bytes)

		return true, nil
	}

	r.repairedBytes = 0

	if !mayCopy {
		return false, nil
	}

	if r.reliesOnPeers() {
		return false, r.probePeers()
	}

	for _, g := range r.node.Shards {
		if s, exists := r.newestMissing(g); exists {
			return true, r.ensureLocal(ctx, g, s.First)
		}
	}

	return false, errors.Join(r.otherReads.record(nil), r.forgetOrigin())
}

// reliesOnPeers reports whether this node keeps only a cache. The leader decides promotions by the
// replicated record, and not by this node's flag.
func (r *remoteArchive) reliesOnPeers() bool {
	n := r.node
	if n.Settings.Archive.limitBytes() == 0 || n.IsStandalone() {
		return false
	}

	self := n.Host.NodeID()
	isOwnWithoutVote := func(o MemberRecord) bool { return o.Node == self && o.NoVote }

	return slices.ContainsFunc(n.Nodes.present(), isOwnWithoutVote) && !n.Nodes.votes(self)
}

// probePeers repeats a read after a failure, so that the status recovers without a request.
func (r *remoteArchive) probePeers() error {
	if r.otherReads.err() == nil {
		return nil
	}

	for _, g := range r.node.Shards {
		if s, exists := r.newestMissing(g); exists {
			return r.otherReads.record(r.askPeers(g, s.First-1, 1, func(uint64, []byte) error { return nil }))
		}
	}

	return r.otherReads.record(nil)
}

// oldestSurplus returns the next segment to drop from a shard's archive.
func (r *remoteArchive) oldestSurplus(g *core.ShardGroup) (s archive.Info, exists bool) {
	limit := r.node.Settings.Archive.limitBytes() / int64(len(r.node.Shards))
	hasOtherCopy := r.location != nil && r.node.BackupState.Store != nil || r.reliesOnPeers()
	if !hasOtherCopy || g.History.Stats().Bytes <= limit {
		return s, false
	}

	archived, _ := g.State.Archived()
	all := g.History.Segments()
	i := slices.IndexFunc(all, func(s archive.Info) bool { return !s.Remote })

	// A start reads the newest segment, and recovery may have to discard records that are not archived.
	if i < 0 || i == len(all)-1 || all[i].Last > archived {
		return s, false
	}

	return all[i], true
}

func (r *remoteArchive) newestMissing(g *core.ShardGroup) (s archive.Info, exists bool) {
	if g.History.LastRemote() == 0 {
		return s, false
	}

	for _, s := range slices.Backward(g.History.Segments()) {
		if s.Remote && !r.isInLocation(&s) {
			return s, true
		}
	}

	return s, false
}

// drop makes the local segment with a record remote.
func (r *remoteArchive) drop(ctx context.Context, g *core.ShardGroup, seq uint64) (err error) {
	r.node.archiveHealth.repairing.Lock()
	defer r.node.archiveHealth.repairing.Unlock()

	s, _ := g.History.SegmentWith(seq)

	var object string

	if !r.reliesOnPeers() {
		if r.location == nil || r.node.BackupState.Store == nil {
			return errors.New("this node may vote, and so keeps its segments")
		}

		if object, err = r.upload(ctx, g, &s); err != nil {
			return err
		}
	}

	// Otherwise a start after a crash could need this segment to index recent orders.
	if err := r.node.Views.FlushViews(); err != nil {
		return err
	}

	r.markIntact(object)

	return g.History.Drop(s.Name, object)
}

func (r *remoteArchive) recordPlacement(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()

	r.placingErr = err
}

// expireListing requests a search for lost objects, after a peer has named new ones.
func (r *remoteArchive) expireListing() {
	r.recordListing(time.Time{})
	wake(r.changed)
}

func (r *remoteArchive) recordListing(at time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()

	r.listedAt = at
}

func (r *remoteArchive) lastListing() time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()

	return r.listedAt
}
