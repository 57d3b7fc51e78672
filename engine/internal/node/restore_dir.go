package node

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// A restore writes its marker before any other file, and removes it after its last step. A directory
// with the marker never opens, and the next restore replaces its contents. The restore holds a lock on
// the directory throughout, so a marker without that lock is from a restore that has died.

const (
	// unfinishedFile is the marker.
	unfinishedFile = "RESTORE-UNFINISHED"
	// replicaUnfinishedFile is the marker of v1.7.0 and earlier, in ReplicaDir.
	replicaUnfinishedFile = "RESTORING"

	// lostAndFound exists at the root of a newly formatted disk.
	lostAndFound = "lost+found"
)

var (
	// ErrUnfinishedRestore means that a restore into the directory is running or was interrupted.
	ErrUnfinishedRestore = errors.New("a restore into it has not finished")

	errRestoreRunning = errors.New("another restore is writing to it")
	errNotEmpty       = errors.New("it already exists and is not empty")
)

// isUnfinishedRestore reports whether dir has the marker.
func isUnfinishedRestore(fsys vfs.FS, dir string) (bool, error) {
	for _, marker := range []string{fsys.PathJoin(dir, unfinishedFile), fsys.PathJoin(dir, ReplicaDir, replicaUnfinishedFile)} {
		if _, err := fsys.Stat(marker); !errors.Is(err, fs.ErrNotExist) {
			return err == nil, err
		}
	}

	return false, nil
}

// checkRestoreFinished returns ErrUnfinishedRestore if dir has the marker.
func checkRestoreFinished(fsys vfs.FS, dir string) error {
	isUnfinished, err := isUnfinishedRestore(fsys, dir)
	if !isUnfinished {
		return err
	}

	return fmt.Errorf("%s: %w: wait for it, or run the same scrip restore command again", dir, ErrUnfinishedRestore)
}

// rejectUnfinishedRestore is checkRestoreFinished, unless the restore itself is opening the node.
func (n *Node) rejectUnfinishedRestore() error {
	if n.Settings.Restoring {
		return nil
	}

	return checkRestoreFinished(n.Settings.FS, n.Settings.Dir)
}

// restoreDir is the locked directory that a restore writes.
type restoreDir struct {
	fs    vfs.FS
	path  string
	lock  vfs.File
	isNew bool // the restore has created it
}

// intoDir runs write while cfg.Dir is marked, and empty at first. After a failure it leaves no files.
func (cfg *RestoreConfig) intoDir(write func(*restoreDir) error) (err error) {
	dir, err := openRestoreDir(cfg.FS, cfg.Dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, dir.lock.Close()) }()

	if err := dir.acquire(slices.Concat([]string{cfg.From}, cfg.Erasures, cfg.Inputs)); err != nil {
		return err
	}

	if err := dir.mark(); err != nil {
		return err
	}

	if err := dir.clear(); err != nil {
		return err
	}

	if err := write(dir); err != nil {
		return errors.Join(err, dir.discard())
	}

	return dir.unmark()
}

func openRestoreDir(fsys vfs.FS, path string) (*restoreDir, error) {
	info, err := fsys.Stat(path)
	if err == nil && !info.IsDir() {
		return nil, errors.New("it already exists and is not a directory")
	}

	dir := &restoreDir{fs: fsys, path: path, isNew: errors.Is(err, fs.ErrNotExist)}
	if err := durable.MakeDir(fsys, path); err != nil {
		return nil, err
	}

	dir.lock, err = fsys.OpenDir(path)

	return dir, err
}

// acquire locks the directory, and verifies that its contents may be deleted. inputs are the paths that
// the restore reads.
func (d *restoreDir) acquire(inputs []string) error {
	lockErr := lockDirectory(d.lock)
	if errors.Is(lockErr, errRestoreRunning) {
		return lockErr
	}

	names, err := d.contents()
	if err != nil || len(names) == 0 {
		return err
	}

	isUnfinished, err := isUnfinishedRestore(d.fs, d.path)

	switch {
	case err != nil:
		return errors.Join(errNotEmpty, err)
	case !isUnfinished:
		return errNotEmpty
	case lockErr != nil:
		return fmt.Errorf("%w, and it cannot be locked (%w): empty it once no restore is running", ErrUnfinishedRestore, lockErr)
	}

	if i := slices.IndexFunc(inputs, d.contains); i >= 0 {
		return fmt.Errorf("repeating the unfinished restore would delete %s: move that out of the directory", inputs[i])
	}

	return nil
}

// contains reports whether path is the directory or below it.
func (d *restoreDir) contains(path string) bool {
	relative, err := filepath.Rel(canonicalPath(d.path), canonicalPath(path))

	return err == nil && filepath.IsLocal(relative)
}

// canonicalPath makes a path absolute and follows its links, as far as that is possible.
func canonicalPath(path string) string {
	if absolute, err := filepath.Abs(path); err == nil {
		path = absolute
	}

	if resolved, err := filepath.EvalSymlinks(path); err == nil {
		return resolved
	}

	return path
}

func (d *restoreDir) contents() ([]string, error) {
	names, err := d.fs.List(d.path)

	return slices.DeleteFunc(names, func(name string) bool { return name == lostAndFound }), err
}

// mark creates the marker in place, since a temporary file would make the directory neither empty nor marked.
func (d *restoreDir) mark() error {
	// Create would first remove the marker of an earlier attempt.
	marker, err := d.fs.OpenReadWrite(d.fs.PathJoin(d.path, unfinishedFile), vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}

	return errors.Join(marker.Sync(), marker.Close(), durable.SyncDir(d.fs, d.path))
}

// clear durably removes everything but the marker.
func (d *restoreDir) clear() error {
	names, err := d.contents()
	if err != nil {
		return err
	}

	for _, name := range names {
		if name == unfinishedFile {
			continue
		}

		if err := d.fs.RemoveAll(d.fs.PathJoin(d.path, name)); err != nil {
			return err
		}
	}

	return durable.SyncDir(d.fs, d.path)
}

// unmark removes the marker, after all other changes to the directory are durable.
func (d *restoreDir) unmark() error {
	if err := durable.SyncDir(d.fs, d.path); err != nil {
		return err
	}

	return durable.Remove(d.fs, d.path, unfinishedFile)
}

// discard removes what a failed restore has written. The marker stays if anything else does.
func (d *restoreDir) discard() error {
	if err := d.clear(); err != nil {
		return err
	}

	if err := d.unmark(); err != nil || !d.isNew {
		return err
	}

	return d.fs.Remove(d.path)
}
