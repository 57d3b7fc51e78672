package node

import (
	"context"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/backups"
	"github.com/scrip-engine/scrip/internal/objects"
	"github.com/scrip-engine/scrip/wire"
)

// A backup that nobody has read may be none. So the server reads once a day what a restore of the newest moment
// would: the newest snapshots, the log since, and the files that it has not read within a month.

const (
	backupCheckEvery = 24 * time.Hour
	// backupCheckAgain follows a check that has found something, and the new snapshots that mend it.
	backupCheckAgain = time.Hour
	// backupCheckLook is how often it is asked whether a check is due.
	backupCheckLook = 10 * time.Second
	// troubleBytesMax bounds what is kept of an error.
	troubleBytesMax = 500
)

// CheckBackups checks the backup that this node keeps, until ctx ends.
func (e *Node) CheckBackups(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(backupCheckLook):
		}
		if e.Kept.CheckDue(e.Clock.UnixMilli()) {
			e.CheckBackup(ctx)
		}
	}
}

func (e *Node) CheckBackup(ctx context.Context) {
	store := e.Kept.Store
	if w, ok := store.(*objects.Watched); ok {
		store = w.Store // reading takes its time, which is no silence of the place
	}
	found, err := e.readBackup(ctx, store)
	if ctx.Err() != nil || !e.Kept.isSound() {
		return // the place went away meanwhile, and is read when it is back
	}
	until, trouble, gap := wire.Time(0), "", e.Kept.gap()
	if err == nil {
		until, gap = wire.Time(found.Until()), found.Gap
		if n := len(found.Broken) + found.More; n > 0 {
			err = fmt.Errorf("%d files are missing or damaged, such as %s: %w", n, found.Broken[0].Name, found.Broken[0].Err)
			e.Kept.mend(found.Broken)
		}
	}
	if err != nil {
		trouble = err.Error()
		trouble = trouble[:min(len(trouble), troubleBytesMax)]
		e.Log.Error("backup verification failed; new snapshots will be written if files are damaged", "to", e.Settings.Backup.To, "error", err)
	} else {
		e.Log.Info("backup verified", "to", e.Settings.Backup.To, "everything_until", until, "bytes", found.Bytes)
	}
	e.Kept.checked(until, trouble, gap, e.Clock.UnixMilli())
}

func (e *Node) readBackup(ctx context.Context, store objects.Store) (*backups.Report, error) {
	known, err := backups.ReadKnown(ctx, store, e.Clock.UnixMilli())
	if err != nil {
		return nil, err
	}
	found, err := backups.Verify(ctx, store, backups.Verifying{Newest: true, Gap: e.Kept.gap(), Known: known, Rest: gently(ctx)})
	if err != nil {
		return nil, err
	}
	return found, known.Write(ctx, store)
}

// gently leaves three quarters of the time to others.
func gently(ctx context.Context) func(int) {
	began, read := time.Now(), 0
	return func(n int) {
		if read += n; read < 1<<20 {
			return
		}
		select {
		case <-ctx.Done():
		case <-time.After(min(3*time.Since(began), time.Second)):
		}
		began, read = time.Now(), 0
	}
}

// CheckDue reports whether the backup has to be read again. What is being mended is read afterwards.
func (k *BackupKeeper) CheckDue(now int64) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	every := backupCheckEvery
	if k.note.Trouble != "" {
		every = backupCheckAgain
	} else if k.note.Checked == 0 {
		every = 0
	}
	return k.runs && k.sound && (k.again || now-int64(k.note.CheckedAt) >= every.Milliseconds())
}

// checked notes what a check has found; until is 0 where it is not known.
func (k *BackupKeeper) checked(until wire.Time, trouble, gap string, now int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if until != 0 {
		k.note.Checked = until
	}
	if trouble == "" && now-int64(k.note.From) >= backupCheckEvery.Milliseconds() {
		k.note.forgetLost() // it was said for long enough
	}
	k.again = trouble != "" && k.note.Trouble == "" // once: what is broken again may need another disk
	k.note.CheckedAt, k.note.Trouble, k.note.Gap, k.changed = wire.Time(now), trouble, gap, true
}

func (k *BackupKeeper) isSound() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.sound
}

func (k *BackupKeeper) gap() string {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.note.Gap
}

// mend lets the backup be mended by who writes it.
func (k *BackupKeeper) mend(broken []backups.BrokenError) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.broken, k.sound = broken, false
}

// toMend returns what a check has found, once.
func (k *BackupKeeper) toMend() []backups.BrokenError {
	k.mu.Lock()
	defer k.mu.Unlock()
	broken := k.broken
	k.broken = nil
	return broken
}

// owes takes back what could not be mended.
func (k *BackupKeeper) owes(broken []backups.BrokenError) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if len(k.broken) == 0 {
		k.broken = broken
	}
}

// needsMending reports whether a check has found broken pieces. The backup is opened anew then.
func (k *BackupKeeper) needsMending() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return len(k.broken) > 0
}
