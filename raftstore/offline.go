package raftstore

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// LockDir keeps a Host from opening dir until the result is closed.
func LockDir(fsys vfs.FS, dir string) (io.Closer, error) {
	lock, err := fsys.Lock(fsys.PathJoin(dir, "LOCK"))
	if err != nil {
		return nil, lockError(dir, err)
	}

	return lock, nil
}

// HasGroup reports whether a group was ever opened in dir, or restored into it. It modifies nothing.
func HasGroup(fsys vfs.FS, dir string, group uint32) (bool, error) {
	for _, folder := range []string{marksDir, snapshotsDir} {
		if _, err := fsys.Stat(fsys.PathJoin(dir, folder, fmt.Sprintf("%08x", group))); !errors.Is(err, fs.ErrNotExist) {
			return err == nil, err
		}
	}

	return false, nil
}

// ReadNewestSnapshot passes the state in the newest snapshot of a group that is not open to read. If
// that fails, it tries the older ones. It returns fs.ErrNotExist if dir does not have the group, and
// does nothing if the group has no snapshot.
func ReadNewestSnapshot(fsys vfs.FS, dir string, group uint32, read func(state io.Reader) error) (failures error) {
	dir = fsys.PathJoin(dir, snapshotsDir, fmt.Sprintf("%08x", group))
	names, err := fsys.List(dir)
	if err != nil {
		return err
	}

	slices.Sort(names)
	for _, name := range slices.Backward(names) {
		if !strings.HasSuffix(name, snapshotSuffix) {
			continue
		}

		err := readSnapshotState(fsys, fsys.PathJoin(dir, name), read)
		if err == nil {
			return nil
		}
		failures = errors.Join(failures, fmt.Errorf("snapshot %s: %w", name, err))
	}

	return failures
}

func readSnapshotState(fsys vfs.FS, path string, read func(state io.Reader) error) error {
	f, err := fsys.Open(path)
	if err != nil {
		return err
	}

	state, err := SnapshotState(f)
	if err == nil {
		err = read(state)
	}

	return errors.Join(err, f.Close())
}
