package durable

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// MakeDir durably creates a private directory and any missing parents. If dir exists and its parent
// is unreadable, it is assumed to be durable already.
func MakeDir(fsys vfs.FS, dir string) error {
	if info, err := fsys.Stat(dir); err == nil && info.IsDir() {
		if err := SyncDir(fsys, fsys.PathDir(dir)); !errors.Is(err, fs.ErrPermission) {
			return err
		}
		return nil
	}
	parents := []string{fsys.PathDir(dir)}
	for p := parents[0]; ; p = fsys.PathDir(p) {
		if _, err := fsys.Stat(p); err == nil || p == fsys.PathDir(p) {
			break
		}
		parents = append(parents, fsys.PathDir(p))
	}
	if err := fsys.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("make directory %s: %w", dir, err)
	}
	for _, p := range parents {
		if err := SyncDir(fsys, p); err != nil {
			return err
		}
	}
	return nil
}

// SyncDir persists creations, renames and removals in dir.
func SyncDir(fsys vfs.FS, dir string) error {
	d, err := fsys.OpenDir(dir)
	if err == nil {
		err = errors.Join(d.Sync(), d.Close())
	}
	if err != nil {
		return fmt.Errorf("sync directory %s: %w", dir, err)
	}
	return nil
}

// Remove durably removes a file from dir.
func Remove(fsys vfs.FS, dir, name string) error {
	if err := fsys.Remove(fsys.PathJoin(dir, name)); err != nil {
		return err
	}
	return SyncDir(fsys, dir)
}

// TempSuffix marks an incomplete file. A crash may leave one behind.
const TempSuffix = ".new"

// PrivateMode is the mode of a file that only its owner may read.
const PrivateMode fs.FileMode = 0o600

// WriteFile atomically and durably replaces a file. After an error or crash, path has either the
// old or the new contents.
func WriteFile(fsys vfs.FS, path string, data []byte) error {
	return writeFile(fsys, path, data, create)
}

// WritePrivateFile is WriteFile for a file that only its owner may read.
func WritePrivateFile(fsys vfs.FS, path string, data []byte) error {
	return writeFile(fsys, path, data, createPrivate)
}

// ReplaceFile is like WriteFile, but returns the file open for appending.
func ReplaceFile(fsys vfs.FS, path string, data []byte) (vfs.File, error) {
	f, err := writeTemp(fsys, path, data, create)
	if err != nil {
		return nil, err
	}
	if err := publish(fsys, path); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

type creator func(fsys vfs.FS, path string) (vfs.File, error)

func writeFile(fsys vfs.FS, path string, data []byte, create creator) error {
	f, err := writeTemp(fsys, path, data, create)
	if err != nil {
		return err
	}
	if err := f.Close(); err != nil {
		return err
	}
	return publish(fsys, path)
}

// writeTemp returns the file under its temporary name, written and synced.
func writeTemp(fsys vfs.FS, path string, data []byte, create creator) (vfs.File, error) {
	f, err := create(fsys, path+TempSuffix)
	if err != nil {
		return nil, err
	}
	_, err = f.Write(bytes.Clone(data)) // a vfs.File may modify its argument
	if err == nil {
		err = f.Sync()
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

func publish(fsys vfs.FS, path string) error {
	if err := fsys.Rename(path+TempSuffix, path); err != nil {
		return err
	}
	return SyncDir(fsys, fsys.PathDir(path))
}

func create(fsys vfs.FS, path string) (vfs.File, error) {
	return fsys.Create(path, vfs.WriteCategoryUnspecified)
}

// CreatePrivate makes an empty file that only its owner may read.
func CreatePrivate(fsys vfs.FS, path string) (vfs.File, error) { return createPrivate(fsys, path) }

// createPrivate bypasses vfs.FS, which has no modes. A chmod after Create would let another user
// open the file in between.
func createPrivate(fsys vfs.FS, path string) (vfs.File, error) {
	if !OnDisk(fsys) {
		return create(fsys, path)
	}
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	f, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, PrivateMode)
	if err != nil {
		return nil, err
	}
	if err := f.Close(); err != nil {
		return nil, err
	}
	return fsys.OpenReadWrite(path, vfs.WriteCategoryUnspecified)
}

// OnDisk reports whether fsys is or wraps the operating system's file system.
func OnDisk(fsys vfs.FS) bool { return vfs.Root(fsys) == vfs.Default }

// ReadFile returns a file's contents.
func ReadFile(fsys vfs.FS, path string) ([]byte, error) {
	return ReadFileStart(fsys, path, math.MaxInt64)
}

// ReadFileStart returns up to limit bytes from the start of a file.
func ReadFileStart(fsys vfs.FS, path string, limit int64) ([]byte, error) {
	f, err := fsys.Open(path, vfs.SequentialReadsOption)
	if err != nil {
		return nil, err
	}
	b, err := io.ReadAll(io.LimitReader(f, limit))
	return b, errors.Join(err, f.Close())
}
