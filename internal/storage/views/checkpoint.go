package views

import (
	"errors"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// StoreName is the subdirectory of Config.Dir in which Open looks for a store, such as a checkpoint.
const StoreName = mainDir

// Checkpoint creates a copy of the store in a new directory, with hard links if possible. The copy has
// whole batches (V2), and any node with the same journals can continue from it (V1).
func (v *Views) Checkpoint(dir string) error {
	v.mu.RLock()
	defer v.mu.RUnlock()

	switch {
	case v.closed:
		return ErrClosed
	case v.db == nil:
		return ErrNotReady
	}

	// Without a WAL, a checkpoint has only what was flushed.
	if err := v.flushStore(v.db); err != nil {
		return err
	}

	return v.db.Checkpoint(dir)
}

// HasStore reports whether Open would find a store in dir.
func HasStore(files vfs.FS, dir string) (bool, error) {
	for _, name := range []string{mainDir, replacementDir} {
		if _, err := files.Stat(files.PathJoin(dir, name)); !errors.Is(err, fs.ErrNotExist) {
			return err == nil, err
		}
	}

	return false, nil
}
