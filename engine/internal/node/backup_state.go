package node

import (
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/backups"
	"github.com/scrip-engine/scrip/internal/objects"
	"github.com/scrip-engine/scrip/wire"
)

// KeptBackup reports the progress of the continuous backup.
type KeptBackup struct {
	To string `json:"to"`
	// Until is the latest restorable time, or 0 if there is none yet.
	Until wire.Time `json:"until"`
	// From is the end of the latest gap, caused by lost files or another writer. It resets to 0
	// after a successful verification at least a day later.
	From wire.Time `json:"from,omitempty"`
	// Gone is the end of the vanished backup that preceded From, or 0. That backup may survive on
	// an unmounted disk or in a copy.
	Gone wire.Time `json:"gone,omitempty"`
	// GoneBefore lists the same for earlier losses, or is nil. It is a pointer to keep the struct
	// comparable.
	GoneBefore *[]wire.Time `json:"gone_before,omitempty"`
	// Checked is the latest verified restore point, or 0.
	Checked wire.Time `json:"checked,omitempty"`
	// Error is the last attempt's error, if any.
	Error string `json:"error,omitempty"`
	// Warnings lists risks to the backup, or is nil. It is a pointer to keep the struct comparable.
	Warnings *[]string `json:"warnings,omitempty"`
}

// Backup warning reasons, used as metric labels.
const (
	warnSameDisk   = "same_disk"
	warnOtherPlace = "other_place"
	warnOther      = "other_server"
	warnLost       = "lost_pieces"
	warnBroken     = "check_failed"
	warnNotKept    = "not_kept"
)

// BackupWarnings lists all warning reasons.
var BackupWarnings = [...]string{warnSameDisk, warnOtherPlace, warnOther, warnLost, warnBroken, warnNotKept}

// silenceMax is how long the destination may be unresponsive before that is reported as an error.
const silenceMax = 15 * time.Second

// BackupKeeper tracks the status of the continuous backup.
type BackupKeeper struct {
	Store objects.Store // nil if disabled

	mu       sync.Mutex // guards what follows
	state    KeptBackup
	runs     bool // this node runs the backup
	note     keptNote
	sameDisk bool
	changed  bool                  // the record has unsaved changes
	broken   []backups.BrokenError // found by verification, awaiting repair
	again    bool                  // verify as soon as the backup is healthy
	sound    bool                  // the writer considers everything restorable
	here     string                // see backups.Found
	anew     bool                  // nothing is restorable until the next snapshots
	parted   bool                  // a gap precedes the next snapshots
	other    otherServer
	missed   *keptNote // expected but not configured; see MissBackup
}

// Begin loads the status from the catalog, since the destination may be down.
func (k *BackupKeeper) Begin(noted *keptNote, now int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.runs, k.other, k.missed = true, otherServer{}, nil
	if noted != nil && noted.To == k.state.To {
		k.note, k.state.Until = *noted, max(noted.Until, k.state.Until)
		return
	}
	k.note, k.changed = keptNote{To: k.state.To, Since: wire.Time(now)}, true
}

func (k *BackupKeeper) end() {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.runs = false
}

// Look returns the status, and whether this node runs or should run the backup.
func (k *BackupKeeper) Look() (state KeptBackup, runs bool) {
	silent := k.silent()
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.missed != nil {
		return missedState(k.missed), true
	}
	state = k.state
	state.From, state.Gone, state.GoneBefore, state.Checked = k.note.From, k.note.Gone, k.note.olderGone(), k.note.Checked
	if silent > silenceMax && state.Error == "" {
		state.Error = fmt.Sprintf("the destination has not responded for %.0f s", silent.Seconds())
	}
	return state, k.runs
}

// fails reports whether this node's last backup write or verification failed.
func (k *BackupKeeper) fails() bool {
	state, runs := k.Look()
	return runs && (state.Error != "" || k.Warnings()[warnBroken] != "")
}

// silent returns how long the destination has been unresponsive.
func (k *BackupKeeper) silent() time.Duration {
	if w, ok := k.Store.(*objects.Watched); ok {
		return w.Silent()
	}
	return 0
}

// Behind returns the backup lag in ms. If nothing is restorable, it counts from when backups began.
func (k *BackupKeeper) Behind(now int64) int64 {
	k.mu.Lock()
	defer k.mu.Unlock()
	if !k.runs {
		return 0
	}
	return max(0, now-int64(max(k.note.Since, k.state.Until)))
}

// tell records a round's progress (0 if unknown) and error. It returns the previous error and the
// new status.
func (k *BackupKeeper) tell(until wire.Time, err error) (was string, now KeptBackup) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if until != 0 {
		k.state.Until = until
	}
	was = k.state.Error
	if k.state.Error = ""; err != nil {
		k.state.Error = err.Error()
	}
	return was, k.state
}

// find records the state of a newly opened destination.
func (k *BackupKeeper) find(f backups.Found, cluster string, now int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	before, n := k.note, &k.note
	if k.anew = f.Until == 0; k.anew {
		k.loseAllLocked(now)
	} else if f.Other || n.Away {
		n.forgetLost() // those losses concerned another destination
	}
	if k.parted = f.Begins && !k.anew; f.From != 0 {
		n.From = wire.Time(f.From)
	}
	k.state.Until, k.here, k.other, k.sound = wire.Time(f.Until), f.Place, otherServer{}, false
	n.Owner, n.Holder, n.Stranger, n.Writes, n.Away = cluster, "", false, false, false
	k.again = k.again || f.Other || f.Lost || n.Other != 0 || n.Lost != 0
	if n.Other = 0; f.Other {
		n.Other = wire.Time(now)
	}
	if n.Lost = 0; f.Lost {
		n.Lost = wire.Time(now)
	}
	if n.Checked > k.state.Until {
		n.Checked = 0 // it is gone
	}
	k.changed = k.changed || k.note != before
}

// whole marks the backup as fully restorable. from is the time of the newest snapshots.
func (k *BackupKeeper) whole(from wire.Time) {
	k.mu.Lock()
	defer k.mu.Unlock()
	before, n := k.note, &k.note
	if k.parted || k.anew && n.From != 0 {
		n.From = from
	}
	k.anew, k.parted = false, false
	n.Place, n.Other, n.Lost, k.sound = k.here, 0, 0, true
	k.changed = k.changed || k.note != before
}

// loseAllLocked records that nothing is restorable.
func (k *BackupKeeper) loseAllLocked(now int64) {
	if k.state.Until != 0 {
		k.note.lose(k.state.Until, wire.Time(now))
	}
	k.state.Until = 0
}

// lost records missing files, which invalidates the last verification. If err names a file, new
// snapshots follow.
func (k *BackupKeeper) lost(err error, now int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if piece := new(backups.BrokenError); errors.As(err, &piece) {
		k.broken = []backups.BrokenError{*piece}
	}
	k.changed = k.changed || k.note.Checked != 0
	k.note.Checked = 0
	if k.sound = false; k.note.Lost == 0 {
		k.note.Lost, k.changed = wire.Time(now), true
	}
}

// isLeft sets the latest restorable time after files were lost.
func (k *BackupKeeper) isLeft(until wire.Time) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.state.Until, k.changed = until, true
}

// toNote returns the record, and whether it is due to be saved.
func (k *BackupKeeper) toNote() (note keptNote, due bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	due = k.changed || k.state.Until-k.note.Until > wire.Time(keptNoteEvery.Milliseconds())
	if due {
		k.note.Until, k.changed = k.state.Until, false
	}
	return k.note, due
}

// noteAgain marks the record as unsaved after a failed save.
func (k *BackupKeeper) noteAgain() {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.changed = true
}

// Warnings returns the active warnings, keyed by reason.
func (k *BackupKeeper) Warnings() map[string]string {
	k.mu.Lock()
	defer k.mu.Unlock()
	all := map[string]string{}
	if k.missed != nil {
		all[warnNotKept] = "it has not been updated since this server was started without --backup-to"
	}
	if !k.runs {
		return all
	}
	if k.sameDisk {
		all[warnSameDisk] = "it is on the data disk and would be lost with it"
	}
	if at := k.note.Other; at != 0 {
		all[warnOtherPlace] = fmt.Sprintf("on %s the destination was empty or replaced, and nothing new can be restored from it yet: is its disk mounted?", at)
	}
	if k.other.writes {
		all[warnOther] = k.other.Error() + ": use a separate destination for each. First check that this server's data disk is mounted: if it is not, that backup contains your data"
	}
	if at := k.note.Lost; at != 0 {
		all[warnLost] = fmt.Sprintf("files have been missing since %s: check that the disk is mounted and that nothing else deletes from it", at)
	}
	if k.note.Trouble != "" {
		all[warnBroken] = fmt.Sprintf("the check of %s failed: %s", k.note.CheckedAt, k.note.Trouble)
	}
	return all
}
