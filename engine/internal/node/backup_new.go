package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/backups"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// A data directory that is empty although there is a backup is hardly ever a new shop: its disk is not mounted, or it is
// lost. A new shop there would take requests, know none of the codes, and sell cards that vanish when the disk is back.

// newSilence is how long the place of a backup may answer nothing when a new directory is made. Then it is made.
const newSilence = 5 * time.Second

// MayBegin returns ErrNotMounted where a start would begin a new shop beside the backup of another one. It creates nothing.
// A node that may find others asks when it has found none: see enter.
func (e *Node) MayBegin(ctx context.Context) error {
	m := &e.Settings.Membership
	if m.Joins != "" || e.Settings.Cluster != nil && len(e.Settings.Cluster.Join) > 0 {
		return nil
	}
	fresh, err := isNew(e.Settings.FS, e.Settings.Dir)
	if err != nil || !fresh {
		return err
	}
	return e.mayBegin(ctx)
}

// isNew reports whether there is nothing in a data directory that a start would go on with.
func isNew(fsys vfs.FS, dir string) (bool, error) {
	for _, name := range []string{recoveryFile, SecretFile} {
		if _, err := fsys.Stat(fsys.PathJoin(dir, name)); !errors.Is(err, fs.ErrNotExist) {
			return false, err
		}
	}
	return raftstore.IsNew(fsys, fsys.PathJoin(dir, ReplicaDir))
}

func (e *Node) mayBegin(ctx context.Context) error {
	if e.Kept.Store == nil {
		return nil
	}
	var spans []backups.Span
	err := whileAnswers(ctx, e.Kept.silent, newSilence, func(ctx context.Context) (err error) {
		spans, err = backups.Spans(ctx, e.Kept.Store)
		return err
	})
	if err != nil {
		e.Log.Warn("the data directory is new, and the backup destination cannot be read to check for an earlier backup", "to", e.Settings.Backup.To, "error", err)
		return ctx.Err()
	}
	var newest backups.Span
	for _, s := range spans {
		if s.Until > newest.Until {
			newest = s
		}
	}
	if newest.Until == 0 {
		return nil
	}
	return fmt.Errorf("%s is empty, but %s has the backup of the cluster %s up to %s: %w Nothing was changed. Mount the disk "+
		"and restart. If it is lost, restore that backup; for a new installation, use a different --backup-to",
		e.Settings.Dir, e.Settings.Backup.To, newest.ClusterID, wire.Time(newest.Until), ErrNotMounted)
}

// ErrNotMounted: a data directory is empty, and the place of its backup is not.
var ErrNotMounted = errors.New("is the data disk mounted?")
