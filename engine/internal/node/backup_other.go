package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/backups"
	"github.com/scrip-engine/scrip/wire"
)

// A place belongs to one cluster. Who finds the backup of another one there writes nothing. But a server that was
// restored is meant to go on where the lost one ended: it takes the place over once nobody writes there any more.
// An operator who empties a place does so for its owner, who goes on at once. So who was refused there, or has its
// data from the owner, waits as before: a server that lives writes to an empty place within a minute.

const (
	// otherEnds is how long a relative is silent that has ended: a server writes once a minute at least.
	otherEnds = 3 * time.Minute
	// otherLeaves is the same for one that was seen to write: it may be stopped for an upgrade.
	otherLeaves = time.Hour
)

// otherServer is one that has written to the place.
type otherServer struct {
	backups.OtherError
	since  int64 // when its newest piece was seen first, or the place was seen empty, unix ms; 0: there is no other
	writes bool  // it was seen to write, or has nothing to do with this cluster
	guest  bool  // it came to a place of this cluster
}

func (o *otherServer) silence() time.Duration {
	if o.writes && !(o.Emptied && o.guest) {
		return otherLeaves
	}
	return otherEnds
}

// held is who had the place before, for backups.Config; nil where it was this cluster, or nobody.
func (k *BackupKeeper) held(cluster string) *backups.OtherError {
	k.mu.Lock()
	defer k.mu.Unlock()
	n := &k.note
	switch {
	case n.Holder != "":
		return &backups.OtherError{ClusterID: n.Holder, Kin: !n.Stranger}
	case n.Owner != "" && n.Owner != cluster: // the note came with its backup
		return &backups.OtherError{ClusterID: n.Owner, Kin: true}
	}
	return nil
}

// meetOther notes that the place is somebody else's, and what it still has of this cluster: another disk may be mounted.
func (e *Node) meetOther(ctx context.Context, found *backups.OtherError) error {
	left, err := e.untilOf(ctx, e.Kept.mine(e.Host.ClusterID()))
	if err == nil {
		e.Kept.isLeftOf(left, e.Clock.UnixMilli())
	}
	return errors.Join(e.Kept.meet(found, e.Host.ClusterID(), e.Clock.UnixMilli()), err)
}

// mine are the clusters whose backup has what this one wrote, or was restored from.
func (k *BackupKeeper) mine(cluster string) []string {
	k.mu.Lock()
	defer k.mu.Unlock()
	return []string{cluster, k.note.Owner}
}

// isLeftOf notes how far the backup of this cluster goes in a place that somebody else has.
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

// meet notes who has the place, and says what follows.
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

// ended is what backups.Config.Ended has to be.
func (k *BackupKeeper) ended(now int64) string {
	k.mu.Lock()
	defer k.mu.Unlock()
	if o := &k.other; o.since != 0 && now-o.since >= o.silence().Milliseconds() {
		return o.Last
	}
	return ""
}
