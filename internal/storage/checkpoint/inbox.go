package checkpoint

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

const (
	// inboxDir holds the received files under their IDs, and the stores that are being assembled.
	inboxDir    = "incoming"
	partialName = "partial"

	copyBytes = 256 << 10
)

// Inbox receives a checkpoint. It is not safe for concurrent use.
type Inbox struct {
	FS vfs.FS
	// Dir is the parent of the stores' directories.
	Dir string
	// Reserve, if set, is called with the bytes that are about to be written. An error ends the transfer.
	Reserve func(bytes int64) error
}

func (in *Inbox) path(names ...string) string {
	return in.FS.PathJoin(append([]string{in.Dir, inboxDir}, names...)...)
}

// Held returns the sorted IDs of the files that earlier attempts have left (C3).
func (in *Inbox) Held() ([]string, error) {
	names, err := listIfExists(in.FS, in.path())

	return slices.DeleteFunc(names, func(name string) bool { return !isID(name) }), err
}

// Discard deletes what earlier attempts have left.
func (in *Inbox) Discard() error { return in.FS.RemoveAll(in.path()) }

// Install creates the stores of a checkpoint in their order, except those that exist. It calls open for
// each file that it does not hold, in order.
func (in *Inbox) Install(files []File, open func(File) (io.ReadCloser, error)) error {
	if len(files) == 0 {
		return in.Discard()
	}

	missing, err := in.prepare(files)
	if err != nil {
		return err
	}

	for _, f := range missing {
		if err := in.add(f, open); err != nil {
			return fmt.Errorf("%s: %w", f, err)
		}
	}

	if err := in.assemble(files); err != nil {
		return err
	}

	return in.Discard()
}

// prepare deletes all that is not among the files, and returns those that are missing.
func (in *Inbox) prepare(files []File) (missing []File, err error) {
	names, err := listIfExists(in.FS, in.path())
	if err != nil {
		return nil, err
	}

	isListed := make(map[string]bool, len(files))

	for _, f := range files {
		if err := f.validate(); err != nil {
			return nil, err
		}

		isListed[f.ID] = true
		if _, isHeld := slices.BinarySearch(names, f.ID); !isHeld {
			missing = append(missing, f)
		}
	}

	for _, name := range names {
		if isListed[name] {
			continue
		}

		if err := in.FS.RemoveAll(in.path(name)); err != nil {
			return nil, err
		}
	}

	if in.Reserve != nil {
		if err := in.Reserve(TotalBytes(missing)); err != nil {
			return nil, err
		}
	}

	return missing, durable.MakeDir(in.FS, in.path())
}

// add stores a file under its ID once it is verified and durable.
func (in *Inbox) add(f File, open func(File) (io.ReadCloser, error)) error {
	content, err := open(f)
	if err != nil {
		return err
	}

	partial := in.path(partialName)
	if err := errors.Join(in.write(partial, content, f.Bytes), content.Close()); err != nil {
		return err
	}

	if f.isTable() {
		if err := verifyTable(in.FS, partial); err != nil {
			return err
		}
	}

	return in.FS.Rename(partial, in.path(f.ID))
}

func (in *Inbox) write(path string, content io.Reader, bytes int64) (err error) {
	file, err := in.FS.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}

	file = durable.WriteBack(file)
	defer func() { err = errors.Join(err, file.Close()) }()

	// The extra byte makes the source reach its end, where it checks its checksum.
	written, err := io.CopyBuffer(struct{ io.Writer }{file}, io.LimitReader(content, bytes+1), make([]byte, min(bytes+1, copyBytes)))
	if err != nil {
		return err
	}

	if written != bytes {
		return fmt.Errorf("%w: it does not have the listed size of %d bytes", ErrDamaged, bytes)
	}

	return file.Sync()
}

// assemble moves the files into their stores, and those into Dir (C2).
func (in *Inbox) assemble(files []File) error {
	var stores []string

	for _, f := range files {
		if !slices.Contains(stores, f.Store) {
			stores = append(stores, f.Store)

			if err := durable.MakeDir(in.FS, in.path(f.Store)); err != nil {
				return err
			}
		}

		if err := in.FS.Rename(in.path(f.ID), in.path(f.Store, f.Name)); err != nil {
			return err
		}
	}

	for _, store := range stores {
		if err := in.publish(store); err != nil {
			return err
		}
	}

	return nil
}

// publish moves an assembled store into Dir, unless that has one of the name.
func (in *Inbox) publish(store string) error {
	target := in.FS.PathJoin(in.Dir, store)
	if _, err := in.FS.Stat(target); !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	if err := durable.SyncDir(in.FS, in.path(store)); err != nil {
		return err
	}

	if err := in.FS.Rename(in.path(store), target); err != nil {
		return err
	}

	return durable.SyncDir(in.FS, in.Dir)
}
