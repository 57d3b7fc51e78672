package node

import (
	"errors"
	"io/fs"
	"os"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// Top-level files in a data directory or backup must be owner-only, because an operator may have
// made the directory itself world-readable.

// KeepPrivate tightens the permissions of files written by older versions. Failures are only
// logged.
func (n *Node) KeepPrivate() {
	if !durable.OnDisk(n.FS) {
		return
	}
	for _, name := range []string{SecretFile, erasuresFile, recoveryFile, restoredFile} {
		path := n.FS.PathJoin(n.Settings.Dir, name)
		info, err := os.Stat(path)
		if errors.Is(err, fs.ErrNotExist) || err == nil && info.Mode().Perm()&^durable.PrivateMode == 0 {
			continue
		}
		if err == nil {
			err = os.Chmod(path, durable.PrivateMode)
		}
		if err != nil {
			n.Log.Warn("a private file may be readable by other users", "file", path, "error", err)
			continue
		}
		n.Log.Warn("a private file was readable by other users; permissions corrected", "file", path, "mode", info.Mode().String())
	}
}
