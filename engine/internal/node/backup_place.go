package node

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/objects"
)

// If a dedicated backup disk is not mounted, writes to its mount point silently go to the system
// disk.

// placeDisk locates the destination's disk. Both fields are false if it is unknown.
type placeDisk struct {
	withData bool // on the data disk
	apart    bool // on neither the data nor the system disk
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

// deviceOf returns the device of path or of its nearest existing ancestor.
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

// expects returns the recorded destination ID and progress. It fails if a formerly separate disk is
// not mounted.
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
