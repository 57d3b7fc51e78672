package node

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// A server started without its usual --backup-to would silently stop backing up, so it warns unless
// BackupConfig.Ended is set.

// MissBackup runs on a leader without a backup destination, and warns if the cluster had one.
func (e *Node) MissBackup(ctx context.Context) {
	kept := NotedBackup(e.Catalog.View()).Kept
	if kept == nil {
		return
	}
	if e.Settings.Backup.Ended {
		e.forgetKept(ctx, kept)
		return
	}
	e.Log.Warn("this server has a continuous backup but was started without --backup-to, so it is not being updated. Restart with the previous --backup-to, or disable the backup with --backup-to none",
		"to", kept.To, "everything_until", saidUntil(kept.Until))
	e.Kept.miss(kept)
	<-ctx.Done()
	e.Kept.miss(nil)
}

// forgetKept removes the continuous backup's record from the catalog, leaving its files.
func (e *Node) forgetKept(ctx context.Context, kept *keptNote) {
	for !e.putBackupNote(ctx, kept, func(n *backupNote) { n.Kept = nil }) {
		select {
		case <-ctx.Done():
			return
		case <-time.After(backupEvery):
		}
	}
	e.Log.Info("continuous backup disabled; the existing backup can still be restored", "to", kept.To, "everything_until", saidUntil(kept.Until))
}

// miss records a backup that is no longer being updated. Nil clears it.
func (k *BackupKeeper) miss(kept *keptNote) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if !k.runs {
		k.missed = kept
	}
}

func missedState(n *keptNote) KeptBackup {
	return KeptBackup{To: n.To, Until: n.Until, From: n.From, Gone: n.Gone, GoneBefore: n.olderGone(), Checked: n.Checked}
}

// lose records that a backup reaching until has disappeared. It keeps earlier losses, which may
// have covered more.
func (n *keptNote) lose(until, now wire.Time) {
	if n.Gone != 0 {
		for i, older := range n.GoneBefore {
			if older == 0 {
				n.GoneBefore[i] = n.Gone
				break
			}
		}
	}
	n.From, n.Gone = now, until
}

func (n *keptNote) forgetLost() { n.From, n.Gone, n.GoneBefore = 0, 0, [goneMost]wire.Time{} }

// goneMost is the number of earlier losses recorded. The oldest are retained.
const goneMost = 3

// olderGone returns GoneBefore; nil where there is none.
func (n *keptNote) olderGone() *[]wire.Time {
	var all []wire.Time
	for _, until := range n.GoneBefore {
		if until != 0 {
			all = append(all, until)
		}
	}
	if all == nil {
		return nil
	}
	return &all
}
