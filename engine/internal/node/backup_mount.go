package node

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// If a dedicated backup disk is not mounted, writes to its mount point silently go to the system
// disk.

// destinationDisk locates the destination's disk. Both fields are false if it is unknown.
type destinationDisk struct {
	withData bool // on the data disk
	apart    bool // on neither the data nor the system disk
}

func (n *Node) diskOf(to string) destinationDisk {
	if to == "" || blobstore.IsBucket(to) {
		return destinationDisk{}
	}
	there, err := deviceOf(n.Settings.FS, to)
	unknown := vfs.DeviceID{}
	if err != nil || there == unknown {
		return destinationDisk{}
	}
	data, err := deviceOf(n.Settings.FS, n.Settings.Dir)
	if err != nil {
		return destinationDisk{}
	}
	system, err := deviceOf(n.Settings.FS, "/")
	return destinationDisk{withData: there == data, apart: err == nil && there != data && there != system}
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

// expectedDestination returns the recorded destination ID and progress. It fails if a formerly separate disk is
// not mounted.
func (b *BackupTracker) expectedDestination(on destinationDisk) (place string, until int64, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.sameDisk = on.withData
	if b.record.Apart && !on.apart {
		return "", 0, fmt.Errorf("%s is no longer on a separate disk: mount it, or set --backup-to to another directory", b.state.To)
	}
	b.dirty = b.dirty || b.record.Apart != on.apart
	b.record.Apart = on.apart
	return b.record.Place, int64(b.record.Until), nil
}

func (b *BackupTracker) isOnSameDisk() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.sameDisk
}
