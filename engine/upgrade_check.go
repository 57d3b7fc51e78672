package engine

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/raftstore"
)

// UpgradeCheck selects the data for CheckUpgrade.
type UpgradeCheck struct {
	// Backup is examined if its From is set, and otherwise Dir, the directory of a stopped server or node.
	Backup RestoreConfig
	Dir    string

	// TempDir holds a copy of the data during the check. It defaults to the system's.
	TempDir string
	Logger  *slog.Logger
}

// CheckUpgrade returns what would behave differently if this version served the data. It upgrades a
// temporary copy, so the list is the one that the real upgrade writes to the audit log. The copy serves
// nothing and runs no task.
func CheckUpgrade(ctx context.Context, check UpgradeCheck) (changes []UpgradeChange, err error) {
	temp, err := os.MkdirTemp(check.TempDir, "scrip-upgrade-")
	if err != nil {
		return nil, fmt.Errorf("create a temporary directory: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()

	cfg := Config{Dir: filepath.Join(temp, "data"), Logger: check.Logger, AcceptDataLoss: true} // a node opens without its peers
	if err := errors.Join(cfg.withDefaults(), check.copyTo(ctx, cfg.Dir)); err != nil {
		return nil, err
	}

	e := newEngine(cfg)
	defer context.AfterFunc(ctx, e.core.Stop)()
	defer func() { err = errors.Join(err, e.Close()) }()

	return e.base.Upgrade()
}

func (check UpgradeCheck) copyTo(ctx context.Context, dir string) error {
	if backup := check.Backup; backup.From != "" {
		backup.Dir, backup.WithoutErasures = dir, true
		_, err := RestoreTo(ctx, backup)

		return err
	}

	lock, err := raftstore.LockDir(vfs.Default, filepath.Join(check.Dir, node.ReplicaDir))
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s is not a data directory: %w", check.Dir, err)
	}
	if err != nil {
		return err
	}

	// Closing any descriptor of a locked file would release the lock.
	isLock := func(path string) bool { return filepath.Base(path) == "LOCK" }

	_, err = vfs.Clone(vfs.Default, vfs.Default, check.Dir, dir, vfs.CloneSkip(isLock))

	return errors.Join(err, lock.Close())
}
