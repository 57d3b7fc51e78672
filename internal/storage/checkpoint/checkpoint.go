package checkpoint

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Store is an open Pebble store.
type Store struct {
	// Name is that of its directory.
	Name string
	// Write creates a checkpoint in a new directory. It creates nothing if the store does not exist yet.
	Write func(dir string) error
}

// Checkpoint is an immutable copy of stores. It keeps their replaced tables on disk until it is closed.
// It is safe for concurrent reads. The zero value is empty.
type Checkpoint struct {
	// Files are in the order of the stores.
	Files []File

	fs  vfs.FS
	dir string
}

// Take creates a checkpoint in dir, which must not exist. origin distinguishes this node from all others.
func Take(fsys vfs.FS, dir, origin string, stores []Store) (Checkpoint, error) {
	c := Checkpoint{fs: fsys, dir: dir}

	for _, store := range stores {
		if err := c.add(origin, store); err != nil {
			return Checkpoint{}, errors.Join(fmt.Errorf("checkpoint of %s: %w", store.Name, err), c.Close())
		}
	}

	return c, nil
}

func (c *Checkpoint) add(origin string, store Store) error {
	dir := c.fs.PathJoin(c.dir, store.Name)
	if err := store.Write(dir); err != nil {
		return err
	}

	names, err := listIfExists(c.fs, dir)
	if err != nil {
		return err
	}

	for _, name := range names {
		f, err := describe(c.fs, c.fs.PathJoin(dir, name), origin, store.Name)
		if err != nil {
			return err
		}

		c.Files = append(c.Files, f)
	}

	return nil
}

// Open opens one of the Files.
func (c *Checkpoint) Open(f File) (io.ReadCloser, error) { return c.fs.Open(c.path(f)) }

func (c *Checkpoint) path(f File) string { return c.fs.PathJoin(c.dir, f.Store, f.Name) }

// Close deletes the checkpoint.
func (c *Checkpoint) Close() error {
	if c.fs == nil {
		return nil
	}

	return c.fs.RemoveAll(c.dir)
}

// listIfExists returns the sorted names in a directory, which may be missing.
func listIfExists(fsys vfs.FS, dir string) ([]string, error) {
	names, err := fsys.List(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}

	slices.Sort(names)

	return names, err
}
