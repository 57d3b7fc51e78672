package node

import (
	"errors"
	"io/fs"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/durable"
)

// lostAndFound exists at the root of a newly formatted disk.
const lostAndFound = "lost+found"

// makeEmpty creates the restore target or accepts an empty one, such as a mount point. undo
// restores its previous state.
func makeEmpty(fsys vfs.FS, dir string) (undo func() error, err error) {
	isOurs := func(name string) bool { return name != lostAndFound }
	names, err := fsys.List(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return func() error { return fsys.RemoveAll(dir) }, durable.MakeDir(fsys, dir)
	case err != nil:
		return nil, errors.Join(errors.New("it already exists"), err)
	case slices.ContainsFunc(names, isOurs):
		return nil, errors.New("it already exists and is not empty")
	}
	return func() error {
		names, err := fsys.List(dir)
		for _, name := range names {
			if isOurs(name) {
				err = errors.Join(err, fsys.RemoveAll(fsys.PathJoin(dir, name)))
			}
		}
		return err
	}, nil
}
