package node

import (
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/wire"
)

// Backup warning reasons, used as metric labels.
const (
	warnSameDisk         = "same_disk"
	warnOtherDestination = "other_place"
	warnOther            = "other_server"
	warnLost             = "lost_pieces"
	warnBroken           = "check_failed"
	warnNotConfigured    = "not_kept"
)

// BackupWarnings lists all warning reasons.
var BackupWarnings = [...]string{warnSameDisk, warnOtherDestination, warnOther, warnLost, warnBroken, warnNotConfigured}

// silenceMax is how long the destination may be unresponsive before that is reported as an error.
const silenceMax = 15 * time.Second

// BackupTracker tracks the status of the continuous backup.
type BackupTracker struct {
	Store blobstore.Store // nil if disabled

	mu            sync.Mutex // guards what follows
	state         opsapi.KeptBackup
	running       bool // this node runs the backup
	record        continuousRecord
	sameDisk      bool
	dirty         bool                  // the record has unsaved changes
	broken        []backups.BrokenError // found by verification, awaiting repair
	recheck       bool                  // verify as soon as the backup is healthy
	healthy       bool                  // the writer considers everything restorable
	destinationID string                // see backups.Found
	empty         bool                  // nothing is restorable until the next snapshots
	hasGap        bool                  // a gap precedes the next snapshots
	other         otherServer
	missed        *continuousRecord // expected but not configured; see WarnMissingBackup
}

// Begin loads the status from the catalog, since the destination may be down.
func (b *BackupTracker) Begin(saved *continuousRecord, now int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.running, b.other, b.missed = true, otherServer{}, nil
	if saved != nil && saved.To == b.state.To {
		b.record, b.state.Until = *saved, max(saved.Until, b.state.Until)
		return
	}
	b.record, b.dirty = continuousRecord{To: b.state.To, Since: wire.Time(now)}, true
}

func (b *BackupTracker) end() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.running = false
}

// Status returns the status, and whether this node runs or should run the backup.
func (b *BackupTracker) Status() (state opsapi.KeptBackup, runs bool) {
	silent := b.silent()
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.missed != nil {
		return missedState(b.missed), true
	}
	state = b.state
	state.From, state.Gone, state.GoneBefore, state.Checked = b.record.From, b.record.Gone, b.record.olderGone(), b.record.Checked
	if silent > silenceMax && state.Error == "" {
		state.Error = fmt.Sprintf("the destination has not responded for %.0f s", silent.Seconds())
	}
	return state, b.running
}

// failing reports whether this node's last backup write or verification failed.
func (b *BackupTracker) failing() bool {
	state, runs := b.Status()
	return runs && (state.Error != "" || b.Warnings()[warnBroken] != "")
}

// silent returns how long the destination has been unresponsive.
func (b *BackupTracker) silent() time.Duration {
	if w, ok := b.Store.(*blobstore.Watched); ok {
		return w.StalledFor()
	}
	return 0
}

// Behind returns the backup lag in ms. If nothing is restorable, it counts from when backups began.
func (b *BackupTracker) Behind(now int64) int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.running {
		return 0
	}
	return max(0, now-int64(max(b.record.Since, b.state.Until)))
}

// recordRound records a round's progress (0 if unknown) and error. It returns the previous error and the
// new status.
func (b *BackupTracker) recordRound(until wire.Time, err error) (previous string, now opsapi.KeptBackup) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if until != 0 {
		b.state.Until = until
	}
	previous = b.state.Error
	if b.state.Error = ""; err != nil {
		b.state.Error = err.Error()
	}
	return previous, b.state
}

// recordOpen records the state of a newly opened destination.
func (b *BackupTracker) recordOpen(f backups.Found, cluster string, now int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	before, n := b.record, &b.record
	if b.empty = f.Until == 0; b.empty {
		b.loseAllLocked(now)
	} else if f.Other || n.Away {
		n.clearLosses() // those losses concerned another destination
	}
	if b.hasGap = f.Begins && !b.empty; f.From != 0 {
		n.From = wire.Time(f.From)
	}
	b.state.Until, b.destinationID, b.other, b.healthy = wire.Time(f.Until), f.Place, otherServer{}, false
	n.Owner, n.Holder, n.Stranger, n.Writes, n.Away = cluster, "", false, false, false
	b.recheck = b.recheck || f.Other || f.Lost || n.Other != 0 || n.Lost != 0
	if n.Other = 0; f.Other {
		n.Other = wire.Time(now)
	}
	if n.Lost = 0; f.Lost {
		n.Lost = wire.Time(now)
	}
	if n.Checked > b.state.Until {
		n.Checked = 0 // it is gone
	}
	b.dirty = b.dirty || b.record != before
}

// markHealthy marks the backup as fully restorable. from is the time of the newest snapshots.
func (b *BackupTracker) markHealthy(from wire.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	before, n := b.record, &b.record
	if b.hasGap || b.empty && n.From != 0 {
		n.From = from
	}
	b.empty, b.hasGap = false, false
	n.Place, n.Other, n.Lost, b.healthy = b.destinationID, 0, 0, true
	b.dirty = b.dirty || b.record != before
}

// loseAllLocked records that nothing is restorable.
func (b *BackupTracker) loseAllLocked(now int64) {
	if b.state.Until != 0 {
		b.record.lose(b.state.Until, wire.Time(now))
	}
	b.state.Until = 0
}

// recordLoss records missing files, which invalidates the last verification. If err names a file, new
// snapshots follow.
func (b *BackupTracker) recordLoss(err error, now int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if file := new(backups.BrokenError); errors.As(err, &file) {
		b.broken = []backups.BrokenError{*file}
	}
	b.dirty = b.dirty || b.record.Checked != 0
	b.record.Checked = 0
	if b.healthy = false; b.record.Lost == 0 {
		b.record.Lost, b.dirty = wire.Time(now), true
	}
}

// setRestorable sets the latest restorable time after files were lost.
func (b *BackupTracker) setRestorable(until wire.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.state.Until, b.dirty = until, true
}

// pendingRecord returns the record, and whether it is due to be saved.
func (b *BackupTracker) pendingRecord() (record continuousRecord, due bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	due = b.dirty || b.state.Until-b.record.Until > wire.Time(backupRecordInterval.Milliseconds())
	if due {
		b.record.Until, b.dirty = b.state.Until, false
	}
	return b.record, due
}

// markDirty marks the record as unsaved after a failed save.
func (b *BackupTracker) markDirty() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.dirty = true
}

// Warnings returns the active warnings, keyed by reason.
func (b *BackupTracker) Warnings() map[string]string {
	b.mu.Lock()
	defer b.mu.Unlock()
	all := map[string]string{}
	if b.missed != nil {
		all[warnNotConfigured] = "it has not been updated since this server was started without --backup-to"
	}
	if !b.running {
		return all
	}
	if b.sameDisk {
		all[warnSameDisk] = "it is on the data disk and would be lost with it"
	}
	if at := b.record.Other; at != 0 {
		all[warnOtherDestination] = fmt.Sprintf("on %s the destination was empty or replaced, and nothing new can be restored from it yet: is its disk mounted?", at)
	}
	if b.other.writes {
		all[warnOther] = b.other.Error() + ": use a separate destination for each. First check that this server's data disk is mounted: if it is not, that backup contains your data"
	}
	if at := b.record.Lost; at != 0 {
		all[warnLost] = fmt.Sprintf("files have been missing since %s: check that the disk is mounted and that nothing else deletes from it", at)
	}
	if b.record.Trouble != "" {
		all[warnBroken] = fmt.Sprintf("the check of %s failed: %s", b.record.CheckedAt, b.record.Trouble)
	}
	return all
}
