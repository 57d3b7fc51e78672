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

// KeptBackup says how far the copy goes that is kept all the time.
type KeptBackup struct {
	To string `json:"to"`
	// Until: everything that was acknowledged before can be restored. 0: nothing can be yet.
	Until wire.Time `json:"until"`
	// From is the first moment from which on there is no gap, after older ones were lost or another server had the place.
	// A day later, when the rest was read and found whole, it is 0 again.
	From wire.Time `json:"from,omitempty"`
	// Gone is up to when the backup went that was in this place before From and is not there any more. It may be whole on
	// a disk that is not mounted, or in a copy. 0: there was none.
	Gone wire.Time `json:"gone,omitempty"`
	// GoneBefore is the same of backups that were lost shortly before that one; nil if none was. A pointer, as Warnings is.
	GoneBefore *[]wire.Time `json:"gone_before,omitempty"`
	// Checked is the newest moment that can be restored by what was read of the backup. 0: nothing was yet.
	Checked wire.Time `json:"checked,omitempty"`
	// Error is why the last attempt failed; empty when it did not.
	Error string `json:"error,omitempty"`
	// Warnings say why the backup may not help when it is needed; nil if nothing does. A pointer, since programs
	// compare values of this type.
	Warnings *[]string `json:"warnings,omitempty"`
}

// Why a backup may not help when it is needed: values of a label.
const (
	warnSameDisk   = "same_disk"
	warnOtherPlace = "other_place"
	warnOther      = "other_server"
	warnLost       = "lost_pieces"
	warnBroken     = "check_failed"
	warnNotKept    = "not_kept"
)

// BackupWarnings are all of them.
var BackupWarnings = [...]string{warnSameDisk, warnOtherPlace, warnOther, warnLost, warnBroken, warnNotKept}

// silenceMax is how long the place may let everybody wait before that is an error.
const silenceMax = 15 * time.Second

// BackupKeeper is what the engine knows of it.
type BackupKeeper struct {
	Store objects.Store // nil: none is kept

	mu       sync.Mutex // guards what follows
	state    KeptBackup
	runs     bool // this node keeps it
	note     keptNote
	sameDisk bool
	changed  bool                  // the note, since the catalog got it
	broken   []backups.BrokenError // what a check has found, for who writes the backup
	again    bool                  // it is checked as soon as everything can be restored again
	sound    bool                  // everything can be, by who writes it
	here     string                // what the place is called; see backups.Found
	anew     bool                  // nothing can be restored from the place before its next snapshots
	parted   bool                  // between what can be restored from it and its next snapshots
	other    otherServer
	missed   *keptNote // the backup that this node should keep, and does not: see MissBackup
}

// Begin takes up what the catalog knows: the place may not answer.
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

// Look returns what an operator sees. runs: this node keeps a backup, or should.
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

// fails reports a backup that this node should keep, and that is not written or cannot be restored.
func (k *BackupKeeper) fails() bool {
	state, runs := k.Look()
	return runs && (state.Error != "" || k.Warnings()[warnBroken] != "")
}

// silent is for how long the place has let everybody wait.
func (k *BackupKeeper) silent() time.Duration {
	if w, ok := k.Store.(*objects.Watched); ok {
		return w.Silent()
	}
	return 0
}

// Behind is how much would be lost now, in ms. While nothing can be restored, it is all since somebody began
// to keep a backup.
func (k *BackupKeeper) Behind(now int64) int64 {
	k.mu.Lock()
	defer k.mu.Unlock()
	if !k.runs {
		return 0
	}
	return max(0, now-int64(max(k.note.Since, k.state.Until)))
}

// tell notes how far the copy goes, and what came of the last attempt. 0: that is not known. It returns the
// error of before.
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

// find notes what a place is.
func (k *BackupKeeper) find(f backups.Found, cluster string, now int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	before, n := k.note, &k.note
	if k.anew = f.Until == 0; k.anew {
		k.loseAllLocked(now)
	} else if f.Other || n.Away {
		n.forgetLost() // that was of another place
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

// whole notes that everything up to now can be restored from the place: what was wrong with it is mended. from is the
// moment of the newest snapshots.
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

// loseAllLocked notes that nothing can be restored any more.
func (k *BackupKeeper) loseAllLocked(now int64) {
	if k.state.Until != 0 {
		k.note.lose(k.state.Until, wire.Time(now))
	}
	k.state.Until = 0
}

// lost notes that pieces are missing. What was checked may be among them. New snapshots follow if err names a piece.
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

// isLeft notes how far the place can be restored after it has lost pieces.
func (k *BackupKeeper) isLeft(until wire.Time) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.state.Until, k.changed = until, true
}

// toNote returns what the catalog should know, when it is time for that.
func (k *BackupKeeper) toNote() (note keptNote, due bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	due = k.changed || k.state.Until-k.note.Until > wire.Time(keptNoteEvery.Milliseconds())
	if due {
		k.note.Until, k.changed = k.state.Until, false
	}
	return k.note, due
}

// noteAgain takes back a note that the catalog did not get.
func (k *BackupKeeper) noteAgain() {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.changed = true
}

// Warnings says why the backup may not help when it is needed, by the reasons of BackupWarnings.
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
