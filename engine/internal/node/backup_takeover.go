package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/wire"
)

// A destination belongs to one cluster, and others do not write to it. A restored cluster takes it
// over once the original has stopped writing. Emptying a destination does not shorten that wait,
// since a live owner resumes within a minute.

const (
	// takeoverIdle is the idle time after which a related cluster counts as stopped. A live one writes
	// every minute.
	takeoverIdle = 3 * time.Minute
	// takeoverIdleActive applies to a cluster that was seen writing, which may be down for an upgrade.
	takeoverIdleActive = time.Hour
)

// otherServer tracks another writer at the destination.
type otherServer struct {
	backups.OtherError
	since  int64 // when the current state was first seen, Unix ms; 0 if no other writer
	writes bool  // seen writing, or unrelated to this cluster
	guest  bool  // the destination previously belonged to this cluster
}

func (o *otherServer) silence() time.Duration {
	if o.writes && !(o.Emptied && o.guest) {
		return takeoverIdleActive
	}
	return takeoverIdle
}

// previousOwner returns backups.Config.Held: the previous owner, or nil if none or this cluster.
func (b *BackupTracker) previousOwner(cluster string) *backups.OtherError {
	b.mu.Lock()
	defer b.mu.Unlock()
	n := &b.record
	switch {
	case n.Holder != "":
		return &backups.OtherError{ClusterID: n.Holder, Kin: !n.Stranger}
	case n.Owner != "" && n.Owner != cluster: // the record was restored from that cluster
		return &backups.OtherError{ClusterID: n.Owner, Kin: true}
	}
	return nil
}

// handleOtherWriter records that another cluster owns the destination, and what remains of this one's
// backup. A different disk may be mounted.
func (n *Node) handleOtherWriter(ctx context.Context, found *backups.OtherError) error {
	left, err := n.restorableUntil(ctx, n.BackupState.ownClusters(n.Host.ClusterID()))
	if err == nil {
		n.BackupState.recordRemaining(left, n.Clock.UnixMilli())
	}
	return errors.Join(n.BackupState.recordOtherWriter(found, n.Host.ClusterID(), n.Clock.UnixMilli()), err)
}

// ownClusters returns this cluster's ID and that of the cluster it was restored from.
func (b *BackupTracker) ownClusters(cluster string) []string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return []string{cluster, b.record.Owner}
}

// recordRemaining records this cluster's latest restorable time in an occupied destination.
func (b *BackupTracker) recordRemaining(until wire.Time, now int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	before, n := b.record, &b.record
	if until == 0 && b.state.Until != 0 {
		b.loseAllLocked(now)
		n.Away = true
	}
	b.state.Until, b.healthy = min(b.state.Until, until), false
	if n.Checked > b.state.Until {
		n.Checked = 0
	}
	b.dirty = b.dirty || *n != before || n.Until > b.state.Until
}

// recordOtherWriter records the other writer and returns an error with advice.
func (b *BackupTracker) recordOtherWriter(found *backups.OtherError, cluster string, now int64) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	o, n, before := &b.other, &b.record, b.record
	if o.since == 0 || o.Last != found.Last {
		o.writes = n.Writes || !found.Kin || o.since != 0 && !found.Emptied
		o.OtherError, o.since = *found, now
		o.guest = n.Owner == cluster && found.ClusterID != cluster
	}
	n.Holder, n.Stranger, n.Writes = o.ClusterID, !o.Kin, o.writes
	b.dirty = b.dirty || *n != before
	if !o.Kin && !o.Emptied {
		return fmt.Errorf("%w: nothing is written there; set --backup-to to a dedicated destination", found)
	}
	return fmt.Errorf("%w: nothing is written there until the other server has been idle for %s (at %s if it has stopped); to run both, or to back up immediately, set --backup-to to a dedicated destination",
		found, o.silence(), wire.Time(o.since+o.silence().Milliseconds()))
}

// takeoverToken returns the value for backups.Config.Ended.
func (b *BackupTracker) takeoverToken(now int64) string {
	b.mu.Lock()
	defer b.mu.Unlock()
	if o := &b.other; o.since != 0 && now-o.since >= o.silence().Milliseconds() {
		return o.Last
	}
	return ""
}
