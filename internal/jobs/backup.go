package jobs

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// A backup includes each active job's upload and its reject list as of the snapshot. A longer list
// could name rows from chunks that the backed-up shards have not applied, which would then be both
// created and rejected (J1). By J3 the list covers all applied chunks.

// SpoolFile describes a spool file in a backup.
type SpoolFile struct {
	Name   string            `json:"name"`
	Bytes  int64             `json:"bytes"`
	Digest catalog.Digest256 `json:"sha256"`
}

// Held pins the files of active jobs at their snapshot lengths. They are readable until Close, even
// if removed.
type Held struct {
	files []heldFile
}

type heldFile struct {
	name string
	size int64
	file vfs.File
	path string
	fs   vfs.FS
}

// Hold opens the files of all unfinished jobs, at a few system calls each. No chunk may be in
// flight and no job may finish during the call. The caller must close the result.
func (r *Runner) Hold() (*Held, error) {
	h := &Held{}
	for _, job := range r.cfg.Host.ActiveJobs() {
		if !isUploadName(job.Spool) {
			continue
		}
		for _, name := range []string{job.Spool, RejectsName(job.Ordinal)} {
			if err := h.open(r, name); err != nil {
				return nil, errors.Join(fmt.Errorf("jobs: hold %s: %w", name, err), h.Close())
			}
		}
	}
	return h, nil
}

// open skips missing files: an unstarted job has no reject list, and a job without its upload fails
// either way.
func (h *Held) open(r *Runner, name string) error {
	f, err := r.cfg.FS.Open(r.path(name), vfs.SequentialReadsOption)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	info, err := f.Stat()
	if err != nil {
		return errors.Join(err, f.Close())
	}
	h.files = append(h.files, heldFile{name, info.Size(), f, r.path(name), r.cfg.FS})
	return nil
}

// Each visits the files. open returns the pinned copy of an upload but the current reject list,
// because a list that lags its job would lose rows, while repeats are deduplicated.
func (h *Held) Each(visit func(name string, size int64, open func() (io.ReadCloser, error))) {
	for _, f := range h.files {
		open := func() (io.ReadCloser, error) { return io.NopCloser(io.NewSectionReader(f.file, 0, f.size)), nil }
		if !isUploadName(f.name) {
			open = func() (io.ReadCloser, error) { return f.fs.Open(f.path, vfs.SequentialReadsOption) }
		}
		visit(f.name, f.size, open)
	}
}

// Close releases the files.
func (h *Held) Close() (err error) {
	for _, f := range h.files {
		err = errors.Join(err, f.file.Close())
	}
	h.files = nil
	return err
}

// CopyTo durably copies the files to a new directory, whose parent must exist. It creates nothing
// if there are no files.
func (h *Held) CopyTo(dst vfs.FS, dir string) ([]SpoolFile, error) {
	if len(h.files) == 0 {
		return nil, nil
	}
	if err := dst.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("jobs: copy the spool: %w", err)
	}
	var out []SpoolFile
	for _, f := range h.files {
		digest, n, err := copyFile(dst, dst.PathJoin(dir, f.name), io.LimitReader(f.file, f.size))
		if err == nil && n != f.size {
			err = fmt.Errorf("%d bytes of %d", n, f.size)
		}
		if err != nil {
			return nil, fmt.Errorf("jobs: copy %s: %w", f.name, err)
		}
		out = append(out, SpoolFile{Name: f.name, Bytes: n, Digest: digest})
	}
	return out, errors.Join(durable.SyncDir(dst, dir), durable.SyncDir(dst, dst.PathDir(dir)))
}

// RestoreSpool recreates a spool directory from a backup, verifying file names and digests.
func RestoreSpool(fs vfs.FS, from, dir string, files []SpoolFile) error {
	if len(files) == 0 {
		return nil
	}
	if err := fs.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("jobs: restore the spool: %w", err)
	}
	for _, f := range files {
		if err := restoreFile(fs, from, dir, f); err != nil {
			return fmt.Errorf("jobs: restore %q: %w", f.Name, err)
		}
	}
	return errors.Join(durable.SyncDir(fs, dir), durable.SyncDir(fs, fs.PathDir(dir)))
}

// VerifySpool checks the sizes and digests of a backup's spool files.
func VerifySpool(fs vfs.FS, from string, files []SpoolFile) error {
	for _, f := range files {
		src, err := fs.Open(fs.PathJoin(from, f.Name), vfs.SequentialReadsOption)
		if err != nil {
			return fmt.Errorf("jobs: verify %q: %w", f.Name, err)
		}
		hash := sha256.New()
		n, err := io.CopyBuffer(hash, struct{ io.Reader }{src}, make([]byte, copyBytes))
		if err == nil && (n != f.Bytes || catalog.Digest256(hash.Sum(nil)) != f.Digest) {
			err = errDigestMismatch
		}
		if err = errors.Join(err, src.Close()); err != nil {
			return fmt.Errorf("jobs: verify %q: %w", f.Name, err)
		}
	}
	return nil
}

var errDigestMismatch = errors.New("the file is not the one that was backed up")

func restoreFile(fs vfs.FS, from, dir string, f SpoolFile) (err error) {
	if ordinal, isRejects := rejectsOrdinal(f.Name); !isUploadName(f.Name) && !(isRejects && RejectsName(ordinal) == f.Name) {
		return errors.New("invalid spool file name")
	}
	src, err := fs.Open(fs.PathJoin(from, f.Name), vfs.SequentialReadsOption)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, src.Close()) }()
	digest, n, err := copyFile(fs, fs.PathJoin(dir, f.Name), src)
	if err != nil {
		return err
	}
	if n != f.Bytes || digest != f.Digest {
		return errDigestMismatch
	}
	return nil
}

// copyFile writes and syncs a file.
func copyFile(dst vfs.FS, path string, src io.Reader) (digest catalog.Digest256, n int64, err error) {
	plain, err := dst.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return digest, 0, err
	}
	f := vfs.NewSyncingFile(plain, vfs.SyncingFileOptions{BytesPerSync: syncBytes, NoSyncOnClose: true})
	defer func() { err = errors.Join(err, f.Close()) }()
	hash := sha256.New()
	if n, err = io.CopyBuffer(io.MultiWriter(hash, f), src, make([]byte, copyBytes)); err != nil {
		return digest, n, err
	}
	hash.Sum(digest[:0])
	return digest, n, f.Sync()
}
