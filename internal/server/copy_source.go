package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// CheckCopyDir rejects a dir below from, or below a directory that from links to. A copy there would change its
// source, and contain itself.
func CheckCopyDir(from, dir string) error {
	if blobstore.IsBucket(from) {
		return nil
	}

	dir, err := realPath(dir)
	if err != nil {
		return fmt.Errorf("--dir: %w", err)
	}

	if from, err = realPath(from); err != nil {
		return fmt.Errorf("--from: %w", err)
	}

	return filepath.WalkDir(from, func(path string, entry fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) { // a running server has removed it, which CopyData reports
			return nil
		}

		if err != nil || path != from && entry.Type() != fs.ModeSymlink {
			return err
		}

		root, err := realPath(path)
		if err == nil && strings.HasPrefix(dir+separator, root+separator) {
			return fmt.Errorf("the copy cannot be inside %s, which it copies: pass a --dir beside that", root)
		}

		return err
	})
}

const separator = string(filepath.Separator)

func realPath(path string) (string, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}

	return filepath.EvalSymlinks(path)
}

// CopyData creates the directory to from a backup, or from the data directory of a stopped server. It
// changes nothing at from.
func CopyData(ctx context.Context, from, to string, bucket BucketSettings) error {
	if !blobstore.IsBucket(from) {
		if _, err := os.Stat(from); err != nil {
			return err
		}

		// A one-off backup has no lock.
		lock, err := os.Open(filepath.Join(from, "replica", "LOCK"))
		if err == nil {
			return errors.Join(copyStopped(ctx, lock, from, to), lock.Close())
		}

		if !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}

	// No customer or key of the copy can be reached from outside, and it is deleted afterwards.
	_, err := engine.RestoreTo(ctx, engine.RestoreConfig{From: from, Dir: to, Bucket: bucket.Bucket(), WithoutErasures: true})

	return err
}

func copyStopped(ctx context.Context, lock *os.File, from, to string) error {
	if err := lockForReading(lock); err != nil {
		return fmt.Errorf("%s is in use: stop its server, or pass a backup (%w)", from, err)
	}

	return copyTree(ctx, from, to, lock.Name())
}

// copyTree follows symbolic links, which os.CopyFS would keep, so that nothing in the copy leads to the original.
// It skips the file lock: closing that would release it.
func copyTree(ctx context.Context, from, to, lock string) error {
	info, err := os.Stat(from)

	switch {
	case err != nil || ctx.Err() != nil:
		return errors.Join(err, ctx.Err())
	case from == lock:
		return nil
	case !info.IsDir():
		return copyFile(from, to)
	}

	entries, err := os.ReadDir(from)
	if err != nil {
		return err
	}

	if err := os.Mkdir(to, 0o700); err != nil {
		return err
	}

	for _, entry := range entries {
		if err := copyTree(ctx, filepath.Join(from, entry.Name()), filepath.Join(to, entry.Name()), lock); err != nil {
			return err
		}
	}

	return nil
}

func copyFile(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}

	out, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return errors.Join(err, in.Close())
	}

	_, err = io.Copy(out, in)

	return errors.Join(err, out.Close(), in.Close())
}
