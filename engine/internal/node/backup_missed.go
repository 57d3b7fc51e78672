package node

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/wire"
)

// A server started without its usual --backup-to would silently stop backing up, so it warns unless
// BackupConfig.Ended is set.

// WarnMissingBackup runs on a leader without a backup destination, and warns if the cluster had one.
func (n *Node) WarnMissingBackup(ctx context.Context) {
	backup := LoadBackupRecord(n.Catalog.View()).Kept
	if backup == nil {
		return
	}
	if n.Settings.Backup.Ended {
		n.clearBackupRecord(ctx, backup)
		return
	}
	n.Log.Warn("this server has a continuous backup but was started without --backup-to, so it is not being updated. Restart with the previous --backup-to, or disable the backup with --backup-to none",
		"to", backup.To, "everything_until", formatUntil(backup.Until))
	n.BackupState.setMissed(backup)
	<-ctx.Done()
	n.BackupState.setMissed(nil)
}

// clearBackupRecord removes the continuous backup's record from the catalog, leaving its files.
func (n *Node) clearBackupRecord(ctx context.Context, backup *continuousRecord) {
	for !n.putBackupRecord(ctx, backup, func(n *backupRecord) { n.Kept = nil }) {
		select {
		case <-ctx.Done():
			return
		case <-time.After(backupEvery):
		}
	}
	n.Log.Info("continuous backup disabled; the existing backup can still be restored", "to", backup.To, "everything_until", formatUntil(backup.Until))
}

// setMissed records a backup that is no longer being updated. Nil clears it.
func (b *BackupTracker) setMissed(backup *continuousRecord) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.running {
		b.missed = backup
	}
}

func missedState(n *continuousRecord) opsapi.KeptBackup {
	return opsapi.KeptBackup{To: n.To, Until: n.Until, From: n.From, Gone: n.Gone, GoneBefore: n.olderGone(), Checked: n.Checked}
}

// lose records that a backup reaching until has disappeared. It keeps earlier losses, which may
// have covered more.
func (c *continuousRecord) lose(until, now wire.Time) {
	if c.Gone != 0 {
		for i, older := range c.GoneBefore {
			if older == 0 {
				c.GoneBefore[i] = c.Gone
				break
			}
		}
	}
	c.From, c.Gone = now, until
}

func (c *continuousRecord) clearLosses() {
	c.From, c.Gone, c.GoneBefore = 0, 0, [lostBackupsMax]wire.Time{}
}

// lostBackupsMax is the number of earlier losses recorded. The oldest are retained.
const lostBackupsMax = 3

// olderGone returns GoneBefore; nil where there is none.
func (c *continuousRecord) olderGone() *[]wire.Time {
	var all []wire.Time
	for _, until := range c.GoneBefore {
		if until != 0 {
			all = append(all, until)
		}
	}
	if all == nil {
		return nil
	}
	return &all
}
