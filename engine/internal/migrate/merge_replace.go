package migrate

import (
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/raftstore"
)

// A data directory is often a mount point, so a merge replaces the folders inside it:
//
//  1. It writes and verifies mergedReplicaDir and mergedHistoryDir.
//  2. It renames the replica to retiredReplicaDir, which commits the merge.
//  3. It installs the merged archive, deletes the views, and installs the merged replica.
//  4. It deletes retiredReplicaDir.
//
// After a crash before step 2 the old data is intact, even for the previous version, and the merge starts
// again. After that, steps 3 and 4 are repeated.
const (
	mergedReplicaDir  = node.ReplicaDir + ".merged"
	mergedHistoryDir  = node.HistoryDir + ".merged"
	retiredReplicaDir = node.ReplicaDir + ".retired"

	// mergeLockFile excludes other processes while the replica, which has the usual lock, is replaced.
	mergeLockFile = "merge.lock"
)

func (d *Directory) hasSeveralLogs() (bool, error) {
	return raftstore.HasGroup(d.FS, d.join(node.ReplicaDir), node.FirstShardGroup+1)
}

func (d *Directory) needsMerge() (bool, error) {
	if hasSeveral, err := d.hasSeveralLogs(); hasSeveral || err != nil {
		return hasSeveral, err
	}

	return d.has(retiredReplicaDir)
}

func (d *Directory) has(name string) (bool, error) {
	_, err := d.FS.Stat(d.join(name))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}

	return err == nil, err
}

func (d *Directory) lockMerge() (io.Closer, error) {
	lock, err := d.FS.Lock(d.join(mergeLockFile))
	if err != nil {
		return nil, fmt.Errorf("lock %s to merge its logs; is another process using it? %w", d.Path, err)
	}

	return lock, nil
}

// discardAttempt removes what a merge has written that was not committed.
func (d *Directory) discardAttempt() error {
	return d.remove(retiredReplicaDir, mergedReplicaDir, mergedHistoryDir)
}

func (d *Directory) retireReplica() error {
	if err := durable.SyncDir(d.FS, d.Path); err != nil {
		return err
	}

	return d.rename(node.ReplicaDir, retiredReplicaDir)
}

// finishReplacement completes a committed merge.
func (d *Directory) finishReplacement() error {
	isPending, err := d.has(mergedReplicaDir)
	if err != nil {
		return err
	}

	if isPending {
		if err := d.installMerged(); err != nil {
			return err
		}
	}

	return d.remove(retiredReplicaDir, mergeLockFile)
}

func (d *Directory) installMerged() error {
	if err := d.install(mergedHistoryDir, node.HistoryDir); err != nil {
		return err
	}

	if err := d.remove(node.ViewsDir); err != nil { // they refer to records by their old sequences
		return err
	}

	return d.install(mergedReplicaDir, node.ReplicaDir)
}

// install replaces a folder with its merged one, unless that has happened.
func (d *Directory) install(merged, name string) error {
	if isPending, err := d.has(merged); !isPending {
		return err
	}

	if err := d.remove(name); err != nil {
		return err
	}

	return d.rename(merged, name)
}

func (d *Directory) rename(from, to string) error {
	if err := d.FS.Rename(d.join(from), d.join(to)); err != nil {
		return err
	}

	return durable.SyncDir(d.FS, d.Path)
}

func (d *Directory) remove(names ...string) error {
	for _, name := range names {
		if err := d.FS.RemoveAll(d.join(name)); err != nil {
			return err
		}
	}

	return durable.SyncDir(d.FS, d.Path)
}
