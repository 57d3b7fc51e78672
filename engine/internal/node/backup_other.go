package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/backups"
	"github.com/scrip-engine/scrip/wire"
)

// A destination belongs to one cluster, and others do not write to it. A restored cluster takes it
// over once the original has stopped writing. Emptying a destination does not shorten that wait,
// since a live owner resumes within a minute.

const (
	// otherEnds is the idle time after which a related cluster counts as stopped. A live one writes
	// every minute.
	otherEnds = 3 * time.Minute
	// otherLeaves applies to a cluster that was seen writing, which may be down for an upgrade.
	otherLeaves = time.Hour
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
		return otherLeaves
	}
	return otherEnds
}

// held returns backups.Config.Held: the previous owner, or nil if none or this cluster.
func (k *BackupKeeper) held(cluster string) *backups.OtherError {
	k.mu.Lock()
	defer k.mu.Unlock()
	n := &k.note
	switch {
	case n.Holder != "":
		return &backups.OtherError{ClusterID: n.Holder, Kin: !n.Stranger}
	case n.Owner != "" && n.Owner != cluster: // the record was restored from that cluster
		return &backups.OtherError{ClusterID: n.Owner, Kin: true}
	}
	return nil
}

// meetOther records that another cluster owns the destination, and what remains of this one's
// backup. A different disk may be mounted.
func (e *Node) meetOther(ctx context.Context, found *backups.OtherError) error {
	left, err := e.untilOf(ctx, e.Kept.mine(e.Host.ClusterID()))
	if err == nil {
		e.Kept.isLeftOf(left, e.Clock.UnixMilli())
	}
	return errors.Join(e.Kept.meet(found, e.Host.ClusterID(), e.Clock.UnixMilli()), err)
}

// mine returns this cluster's ID and that of the cluster it was restored from.
func (k *BackupKeeper) mine(cluster string) []string {
	k.mu.Lock()
	defer k.mu.Unlock()
	return []string{cluster, k.note.Owner}
}

// isLeftOf records this cluster's latest restorable time in an occupied destination.
func (k *BackupKeeper) isLeftOf(until wire.Time, now int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	before, n := k.note, &k.note
	if until == 0 && k.state.Until != 0 {
		k.loseAllLocked(now)
		n.Away = true
	}
	k.state.Until, k.sound = min(k.state.Until, until), false
	if n.Checked > k.state.Until {
		n.Checked = 0
	}
	k.changed = k.changed || *n != before || n.Until > k.state.Until
}

// meet records the other writer and returns an error with advice.
func (k *BackupKeeper) meet(found *backups.OtherError, cluster string, now int64) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	o, n, before := &k.other, &k.note, k.note
	if o.since == 0 || o.Last != found.Last {
		o.writes = n.Writes || !found.Kin || o.since != 0 && !found.Emptied
		o.OtherError, o.since = *found, now
		o.guest = n.Owner == cluster && found.ClusterID != cluster
	}
	n.Holder, n.Stranger, n.Writes = o.ClusterID, !o.Kin, o.writes
	k.changed = k.changed || *n != before
	if !o.Kin && !o.Emptied {
		return fmt.Errorf("%w: nothing is written there; set --backup-to to a dedicated destination", found)
	}
	return fmt.Errorf("%w: nothing is written there until the other server has been idle for %s (at %s if it has stopped); to run both, or to back up immediately, set --backup-to to a dedicated destination",
		found, o.silence(), wire.Time(o.since+o.silence().Milliseconds()))
}

// ended returns the value for backups.Config.Ended.
func (k *BackupKeeper) ended(now int64) string {
	k.mu.Lock()
	defer k.mu.Unlock()
	if o := &k.other; o.since != 0 && now-o.since >= o.silence().Milliseconds() {
		return o.Last
	}
	return ""
}
