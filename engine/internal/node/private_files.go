package node

import (
	"errors"
	"io/fs"
	"os"

	"github.com/scrip-engine/scrip/internal/durable"
)

// What lies in a data directory or a backup beside the folders, which nobody else may
// enter, is for its owner alone: the directory itself may be one that an operator made,
// and everybody may look into it.

// KeepPrivate takes back what others may do with the files of a directory that an older
// version wrote. A start does not fail for it: the data are as they were.
func (e *Node) KeepPrivate() {
	if !durable.OnDisk(e.FS) {
		return
	}
	for _, name := range []string{SecretFile, erasuresFile, recoveryFile, restoredFile} {
		path := e.FS.PathJoin(e.Settings.Dir, name)
		info, err := os.Stat(path)
		if errors.Is(err, fs.ErrNotExist) || err == nil && info.Mode().Perm()&^durable.PrivateMode == 0 {
			continue
		}
		if err == nil {
			err = os.Chmod(path, durable.PrivateMode)
		}
		if err != nil {
			e.Log.Warn("a private file may be readable by other users", "file", path, "error", err)
			continue
		}
		e.Log.Warn("a private file was readable by other users; permissions corrected", "file", path, "mode", info.Mode().String())
	}
}
