package node

import (
	"context"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/wire"
)

// The server verifies its backup daily by reading what a restore of the latest point would: the
// newest snapshots, the log since, and any files not verified within a month.

const (
	backupCheckEvery = 24 * time.Hour
	// backupRecheckInterval is the interval after a failed verification.
	backupRecheckInterval   = time.Hour
	backupCheckPollInterval = 10 * time.Second
	// checkErrorBytesMax limits the stored error text.
	checkErrorBytesMax = 500
)

// CheckBackups periodically verifies the continuous backup until ctx is done.
func (n *Node) CheckBackups(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(backupCheckPollInterval):
		}
		if n.BackupState.CheckDue(n.Clock.UnixMilli()) {
			n.CheckBackup(ctx)
		}
	}
}

func (e *Node) CheckBackup(ctx context.Context) {
	store := e.BackupState.Store
	if w, ok := store.(*blobstore.Watched); ok {
		store = w.Store // long reads must not count as an unresponsive destination
	}
	found, err := e.readBackup(ctx, store)
	if ctx.Err() != nil || !e.BackupState.isHealthy() {
		return // verify again once the destination is back
	}
	until, trouble, gap := wire.Time(0), "", e.BackupState.gap()
	if err == nil {
		until, gap = wire.Time(found.Until()), found.Gap
		if n := len(found.Broken) + found.More; n > 0 {
			err = fmt.Errorf("%d files are missing or damaged, such as %s: %w", n, found.Broken[0].Name, found.Broken[0].Err)
			e.BackupState.queueRepair(found.Broken)
		}
	}
	if err != nil {
		trouble = err.Error()
		trouble = trouble[:min(len(trouble), checkErrorBytesMax)]
		e.Log.Error("backup verification failed; new snapshots will be written if files are damaged", "to", e.Settings.Backup.To, "error", err)
	} else {
		e.Log.Info("backup verified", "to", e.Settings.Backup.To, "everything_until", until, "bytes", found.Bytes)
	}
	e.BackupState.recordCheck(until, trouble, gap, e.Clock.UnixMilli())
}

func (n *Node) readBackup(ctx context.Context, store blobstore.Store) (*backups.Report, error) {
	known, err := backups.ReadKnown(ctx, store, n.Clock.UnixMilli())
	if err != nil {
		return nil, err
	}
	found, err := backups.Verify(ctx, store, backups.Verifying{Newest: true, Gap: n.BackupState.gap(), Known: known, Rest: throttleReads(ctx)})
	if err != nil {
		return nil, err
	}
	return found, known.Write(ctx, store)
}

// throttleReads limits reading to a 25% duty cycle.
func throttleReads(ctx context.Context) func(int) {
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
func (b *BackupTracker) CheckDue(now int64) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	every := backupCheckEvery
	if b.record.Trouble != "" {
		every = backupRecheckInterval
	} else if b.record.Checked == 0 {
		every = 0
	}
	return b.running && b.healthy && (b.recheck || now-int64(b.record.CheckedAt) >= every.Milliseconds())
}

// recordCheck records a verification result. until is 0 if unknown.
func (b *BackupTracker) recordCheck(until wire.Time, trouble, gap string, now int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if until != 0 {
		b.record.Checked = until
	}
	if trouble == "" && now-int64(b.record.From) >= backupCheckEvery.Milliseconds() {
		b.record.clearLosses() // reported for long enough
	}
	b.recheck = trouble != "" && b.record.Trouble == "" // only once; repeated damage may mean a bad disk
	b.record.CheckedAt, b.record.Trouble, b.record.Gap, b.dirty = wire.Time(now), trouble, gap, true
}

func (b *BackupTracker) isHealthy() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.healthy
}

func (b *BackupTracker) gap() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.record.Gap
}

// queueRepair queues broken files for the writer to repair.
func (b *BackupTracker) queueRepair(broken []backups.BrokenError) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.broken, b.healthy = broken, false
}

// takeRepairs returns and clears the queued repairs.
func (b *BackupTracker) takeRepairs() []backups.BrokenError {
	b.mu.Lock()
	defer b.mu.Unlock()
	broken := b.broken
	b.broken = nil
	return broken
}

// requeueRepairs requeues repairs that failed.
func (b *BackupTracker) requeueRepairs(broken []backups.BrokenError) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.broken) == 0 {
		b.broken = broken
	}
}

// needsRepair reports whether repairs are queued, which requires reopening the backup.
func (b *BackupTracker) needsRepair() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.broken) > 0
}
