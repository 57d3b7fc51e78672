package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// An empty data directory with an existing backup usually means an unmounted or lost disk.
// Initializing it would decline all existing codes and sell cards that vanish when the disk
// returns.

// initProbeTimeout is how long an unresponsive backup destination can delay initialization.
const initProbeTimeout = 5 * time.Second

// MayBegin returns ErrNotMounted if the data directory is new but a backup exists, and
// ErrUnfinishedRestore for an unfinished restore. It creates nothing. A joining node checks for a backup
// only if it finds no cluster; see Nodes.joinOrBootstrap.
func (n *Node) MayBegin(ctx context.Context) error {
	if err := n.rejectUnfinishedRestore(); err != nil {
		return err
	}

	m := &n.Settings.Membership
	if m.Joins != "" || n.Settings.Cluster != nil && len(n.Settings.Cluster.Join) > 0 {
		return nil
	}
	fresh, err := isNew(n.Settings.FS, n.Settings.Dir)
	if err != nil || !fresh {
		return err
	}
	return n.checkCanBootstrap(ctx)
}

// isNew reports whether a data directory is uninitialized.
func isNew(fsys vfs.FS, dir string) (bool, error) {
	for _, name := range []string{recoveryFile, SecretFile} {
		if _, err := fsys.Stat(fsys.PathJoin(dir, name)); !errors.Is(err, fs.ErrNotExist) {
			return false, err
		}
	}
	return raftstore.IsNew(fsys, fsys.PathJoin(dir, ReplicaDir))
}

func (n *Node) checkCanBootstrap(ctx context.Context) error {
	if n.BackupState.Store == nil {
		return nil
	}
	var spans []backups.Span
	err := runWhileResponsive(ctx, n.BackupState.silent, initProbeTimeout, func(ctx context.Context) (err error) {
		spans, err = backups.Spans(ctx, n.BackupState.Store)
		return err
	})
	if err != nil {
		n.Log.Warn("the data directory is new, and the backup destination cannot be read to check for an earlier backup", "to", n.Settings.Backup.To, "error", err)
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
		n.Settings.Dir, n.Settings.Backup.To, newest.ClusterID, wire.Time(newest.Until), ErrNotMounted)
}

// ErrNotMounted means that the data directory is empty but its backup destination is not.
var ErrNotMounted = errors.New("is the data disk mounted?")
