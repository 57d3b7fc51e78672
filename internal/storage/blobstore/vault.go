package blobstore

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/minio/minio-go/v7"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// A RangeReader reads parts of objects. Every Store that Open returns is one.
type RangeReader interface {
	// ReadAt fills b from an offset of an object, in one attempt. The error is io.ErrUnexpectedEOF only
	// if the object is too short.
	ReadAt(ctx context.Context, name string, b []byte, at int64) error
}

// A Vault stores objects that never change, for several writers. Unlike a Store, it does not create its
// directory, and a missing one is not fs.ErrNotExist: its disk may be unmounted. Every call returns
// when its context ends, even if that disk hangs.
type Vault interface {
	RangeReader

	// Create is like Store.Put, but fails with fs.ErrExist if the object exists. A bucket without
	// conditional writes replaces it instead, so a name must determine its content.
	Create(ctx context.Context, name string, content *io.SectionReader) error
	// Get is Store.Get.
	Get(ctx context.Context, name string) (io.ReadCloser, error)
	// List is Store.List.
	List(ctx context.Context, prefix string) ([]Object, error)
	// String returns the address for display.
	String() string
}

// OpenVault is like Open. writer distinguishes this process's temporary files in a shared directory. It is
// called for each upload.
func OpenVault(fsys vfs.FS, address string, o Options, writer func() string) (Vault, error) {
	if scheme, _, isURL := strings.Cut(address, "://"); isURL && !IsBucket(address) {
		return nil, fmt.Errorf("%q: %s is not supported; use a directory or s3://BUCKET/PREFIX", address, scheme)
	}

	if !IsBucket(address) {
		return detach(&directoryVault{files: directory{fs: fsys, root: address}, writer: writer}), nil
	}

	b, err := openBucket(address, o)
	if err != nil {
		return nil, err
	}

	return b, nil
}

// directoryVault is a Vault on a file system with hard links.
type directoryVault struct {
	files  directory
	writer func() string
}

func (v *directoryVault) String() string { return v.files.root }

func (v *directoryVault) checkRoot() error {
	info, err := v.files.fs.Stat(v.files.root)

	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("the directory %s does not exist: %w", v.files.root, errNoDirectory)
	case err == nil && !info.IsDir():
		return fmt.Errorf("%s is not a directory", v.files.root)
	default:
		return err
	}
}

// explain replaces an error that is caused by a missing root.
func (v *directoryVault) explain(err error) error {
	if !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	if missing := v.checkRoot(); missing != nil {
		return missing
	}

	return err
}

func (v *directoryVault) ReadAt(ctx context.Context, name string, b []byte, at int64) error {
	return v.explain(v.files.ReadAt(ctx, name, b, at))
}

func (v *directoryVault) Get(ctx context.Context, name string) (io.ReadCloser, error) {
	f, err := v.files.Get(ctx, name)

	return f, v.explain(err)
}

func (v *directoryVault) List(ctx context.Context, prefix string) ([]Object, error) {
	all, err := v.files.List(ctx, prefix)

	return all, errors.Join(err, v.checkRoot())
}

// Create links the object's name to a complete file, since a rename would replace another writer's.
func (v *directoryVault) Create(ctx context.Context, name string, content *io.SectionReader) error {
	if err := errors.Join(validateName(name), v.checkRoot()); err != nil {
		return err
	}

	fsys, path := v.files.fs, v.files.path(name)
	dir := fsys.PathDir(path)
	if err := durable.MakeDir(fsys, dir); err != nil {
		return err
	}

	// A crash leaves at most one such file for each writer.
	part := fsys.PathJoin(dir, fmt.Sprintf("%.8x%s", sha256.Sum256([]byte(v.writer())), durable.TempSuffix))

	// The file of a crashed upload may be linked to an object, and so must not be truncated.
	err := removeIfPresent(fsys, part)
	if err == nil {
		err = v.files.write(ctx, part, content)
	}
	if err == nil {
		err = fsys.Link(part, path)
	}

	if err = errors.Join(err, removeIfPresent(fsys, part)); err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}

	return durable.SyncDir(fsys, dir)
}

func removeIfPresent(fsys vfs.FS, path string) error {
	if err := fsys.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	return nil
}

// ReadAt implements RangeReader.
func (d *directory) ReadAt(_ context.Context, name string, b []byte, at int64) error {
	if err := validateName(name); err != nil {
		return err
	}

	f, err := d.fs.Open(d.path(name))
	if err != nil {
		return err
	}

	n, err := f.ReadAt(b, at)
	if n == len(b) {
		err = nil
	} else if err == nil || errors.Is(err, io.EOF) {
		err = fmt.Errorf("read %s: %w", d.path(name), io.ErrUnexpectedEOF)
	}

	return errors.Join(err, f.Close())
}

// ReadAt implements RangeReader.
func (b *bucket) ReadAt(ctx context.Context, name string, into []byte, at int64) error {
	if err := validateName(name); err != nil || len(into) == 0 {
		return err
	}

	return b.wrapError("read", name, b.readRange(ctx, name, into, at))
}

func (b *bucket) readRange(ctx context.Context, name string, into []byte, at int64) (err error) {
	last := at + int64(len(into)) - 1

	var options minio.GetObjectOptions
	if err := options.SetRange(at, last); err != nil {
		return err
	}

	r, err := b.get(ctx, name, options)
	if minio.ToErrorResponse(err).StatusCode == http.StatusRequestedRangeNotSatisfiable {
		return io.ErrUnexpectedEOF
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, r.Close()) }()

	switch {
	case !strings.HasPrefix(r.contentRange, fmt.Sprintf("bytes %d-", at)):
		return errors.New("the store did not send the requested range")
	case !strings.HasPrefix(r.contentRange, fmt.Sprintf("bytes %d-%d/", at, last)):
		return io.ErrUnexpectedEOF
	}

	if _, err := io.ReadFull(r, into); err != nil {
		return fmt.Errorf("the connection broke: %s", err.Error()) // not wrapped (O4)
	}

	return nil
}
