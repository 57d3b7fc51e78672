package node

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/objects"
)

// A directory for backups is often a disk of its own. If that is not mounted, the directory is still there:
// what is written to it fills the disk of the system, and is lost with it.

// placeDisk says on which disk a place is. Both are false where that is not known.
type placeDisk struct {
	withData bool // that of the data
	apart    bool // neither that nor the system's
}

func (e *Node) placeOf(to string) placeDisk {
	if to == "" || objects.IsBucket(to) {
		return placeDisk{}
	}
	there, err := deviceOf(e.Settings.FS, to)
	unknown := vfs.DeviceID{}
	if err != nil || there == unknown {
		return placeDisk{}
	}
	data, err := deviceOf(e.Settings.FS, e.Settings.Dir)
	if err != nil {
		return placeDisk{}
	}
	system, err := deviceOf(e.Settings.FS, "/")
	return placeDisk{withData: there == data, apart: err == nil && there != data && there != system}
}

// deviceOf is the disk of a path, or of the folder that it would be made in.
func deviceOf(fsys vfs.FS, path string) (vfs.DeviceID, error) {
	for {
		info, err := fsys.Stat(path)
		if err == nil {
			return info.DeviceID(), nil
		}
		above := fsys.PathDir(path)
		if !errors.Is(err, fs.ErrNotExist) || above == path {
			return vfs.DeviceID{}, err
		}
		path = above
	}
}

// expects returns what is known of the place. An error: it was on a disk of its own, which is not there.
func (k *BackupKeeper) expects(on placeDisk) (place string, until int64, err error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.sameDisk = on.withData
	if k.note.Apart && !on.apart {
		return "", 0, fmt.Errorf("%s is no longer on a separate disk: mount it, or set --backup-to to another directory", k.state.To)
	}
	k.changed = k.changed || k.note.Apart != on.apart
	k.note.Apart = on.apart
	return k.note.Place, int64(k.note.Until), nil
}

func (k *BackupKeeper) isOnSameDisk() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.sameDisk
}
