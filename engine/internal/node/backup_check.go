package node

import (
	"context"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/backups"
	"github.com/scrip-engine/scrip/internal/objects"
	"github.com/scrip-engine/scrip/wire"
)

// The server verifies its backup daily by reading what a restore of the latest point would: the
// newest snapshots, the log since, and any files not verified within a month.

const (
	backupCheckEvery = 24 * time.Hour
	// backupCheckAgain is the interval after a failed verification.
	backupCheckAgain = time.Hour
	backupCheckLook  = 10 * time.Second
	// troubleBytesMax limits the stored error text.
	troubleBytesMax = 500
)

// CheckBackups periodically verifies the continuous backup until ctx is done.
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
		store = w.Store // long reads must not count as an unresponsive destination
	}
	found, err := e.readBackup(ctx, store)
	if ctx.Err() != nil || !e.Kept.isSound() {
		return // verify again once the destination is back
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

// gently limits reading to a 25% duty cycle.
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

// CheckDue reports whether verification is due. It is false during a repair.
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

// checked records a verification result. until is 0 if unknown.
func (k *BackupKeeper) checked(until wire.Time, trouble, gap string, now int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if until != 0 {
		k.note.Checked = until
	}
	if trouble == "" && now-int64(k.note.From) >= backupCheckEvery.Milliseconds() {
		k.note.forgetLost() // reported for long enough
	}
	k.again = trouble != "" && k.note.Trouble == "" // only once; repeated damage may mean a bad disk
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

// mend queues broken files for the writer to repair.
func (k *BackupKeeper) mend(broken []backups.BrokenError) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.broken, k.sound = broken, false
}

// toMend returns and clears the queued repairs.
func (k *BackupKeeper) toMend() []backups.BrokenError {
	k.mu.Lock()
	defer k.mu.Unlock()
	broken := k.broken
	k.broken = nil
	return broken
}

// owes requeues repairs that failed.
func (k *BackupKeeper) owes(broken []backups.BrokenError) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if len(k.broken) == 0 {
		k.broken = broken
	}
}

// needsMending reports whether repairs are queued, which requires reopening the backup.
func (k *BackupKeeper) needsMending() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return len(k.broken) > 0
}
