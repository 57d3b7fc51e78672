package blobstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// directory is a Store backed by a file system.
type directory struct {
	fs   vfs.FS
	root string
}

const (
	copyBytes = 64 << 10
	// syncBytes bounds dirty data, so that the final fsync does not stall a log on the same disk.
	syncBytes = 1 << 20
)

func (d *directory) String() string { return d.root }

func (d *directory) path(name string) string {
	return d.fs.PathJoin(append([]string{d.root}, strings.Split(name, "/")...)...)
}

func (d *directory) Put(ctx context.Context, name string, r io.Reader) error {
	if err := validateName(name); err != nil {
		return err
	}
	path := d.path(name)
	if err := durable.MakeDir(d.fs, d.fs.PathDir(path)); err != nil {
		return err
	}
	part := path + durable.TempSuffix
	err := d.write(ctx, part, r)
	if err == nil {
		err = d.fs.Rename(part, path)
	}
	if err != nil {
		if removeErr := d.fs.Remove(part); removeErr != nil && !errors.Is(removeErr, fs.ErrNotExist) {
			err = errors.Join(err, removeErr)
		}
		return fmt.Errorf("write %s: %w", path, err)
	}
	return durable.SyncDir(d.fs, d.fs.PathDir(path))
}

func (d *directory) write(ctx context.Context, path string, r io.Reader) (err error) {
	plain, err := durable.CreatePrivate(d.fs, path)
	if err != nil {
		return err
	}
	f := vfs.NewSyncingFile(plain, vfs.SyncingFileOptions{BytesPerSync: syncBytes, NoSyncOnClose: true})
	defer func() { err = errors.Join(err, f.Close()) }()
	if _, err = io.CopyBuffer(struct{ io.Writer }{f}, reader{ctx, r}, make([]byte, copyBytes)); err != nil {
		return err
	}
	return f.Sync()
}

func (d *directory) Get(_ context.Context, name string) (io.ReadCloser, error) {
	if err := validateName(name); err != nil {
		return nil, err
	}
	return d.fs.Open(d.path(name), vfs.SequentialReadsOption)
}

func (d *directory) Stat(_ context.Context, name string) (Object, error) {
	if err := validateName(name); err != nil {
		return Object{}, err
	}
	info, err := d.fs.Stat(d.path(name))
	if err != nil {
		return Object{}, err
	}
	return Object{Name: name, Bytes: info.Size(), At: info.ModTime()}, nil
}

func (d *directory) List(ctx context.Context, prefix string) ([]Object, error) {
	from := ""
	if i := strings.LastIndexByte(prefix, '/'); i > 0 {
		from = prefix[:i]
	}
	all, err := d.list(ctx, from, prefix, nil)
	return sorted(all), err
}

func (d *directory) list(ctx context.Context, dir, prefix string, all []Object) ([]Object, error) {
	path := d.root
	if dir != "" {
		path = d.path(dir)
	}
	names, err := d.fs.List(path)
	if errors.Is(err, fs.ErrNotExist) {
		return all, nil
	}
	for _, name := range names {
		if err == nil {
			err = ctx.Err()
		}
		if err != nil || strings.HasSuffix(name, durable.TempSuffix) {
			continue
		}
		if dir != "" {
			name = dir + "/" + name
		}
		if n := min(len(name), len(prefix)); name[:n] != prefix[:n] {
			continue
		}
		var info vfs.FileInfo
		if info, err = d.fs.Stat(d.path(name)); errors.Is(err, fs.ErrNotExist) {
			err = nil // removed concurrently
			continue
		}
		if err != nil {
			continue
		}
		if info.IsDir() {
			all, err = d.list(ctx, name, prefix, all)
		} else if strings.HasPrefix(name, prefix) {
			all = append(all, Object{Name: name, Bytes: info.Size(), At: info.ModTime()})
		}
	}
	return all, err
}

// Remove also prunes empty directories, which would slow down listings.
func (d *directory) Remove(_ context.Context, names ...string) error {
	for _, name := range names {
		if err := validateName(name); err != nil {
			return err
		}
		if err := d.fs.Remove(d.path(name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		for dir := d.fs.PathDir(d.path(name)); dir != d.root; dir = d.fs.PathDir(dir) {
			left, err := d.fs.List(dir)
			if len(left) > 0 || err != nil && !errors.Is(err, fs.ErrNotExist) {
				break
			}
			if err := d.fs.Remove(dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	return nil
}

// reader stops when its context is done.
type reader struct {
	ctx context.Context
	io.Reader
}

func (r reader) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	return r.Reader.Read(p)
}
