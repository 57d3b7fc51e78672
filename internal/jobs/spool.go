package jobs

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/wire"
)

// Spool files are renamed into place once durable; partSuffix marks incomplete ones.
//
//	upload-<32 hex digits>  job input
//	rejects-<job ordinal>   failed rows
const (
	uploadPrefix = "upload-"
	rejectPrefix = "rejects-"
	partSuffix   = ".part"
)

// Errors returned by Spool. No file is left behind.
var (
	ErrUploadTooLarge = errors.New("jobs: the upload is larger than allowed")
	ErrTooManyUploads = errors.New("jobs: too many uploads at once")
)

const (
	copyBytes = 64 << 10
	// syncBytes bounds unsynced data, so an upload's final fsync does not stall the log.
	syncBytes = 1 << 20
)

// Spool durably stores an upload (J2). The caller must create a job for it or call Discard;
// otherwise the next startup removes it. limit is in bytes, capped at and defaulting to
// coupon.UploadBytesMax. If body has a Size method, free space is checked first. Errors are
// ErrUploadTooLarge, ErrTooManyUploads, ErrClosed, or I/O or context errors.
func (r *Runner) Spool(ctx context.Context, body io.Reader, limit int64) (name string, digest catalog.Digest256, size int64, err error) {
	if err := r.beginUpload(); err != nil {
		return "", digest, 0, err
	}
	defer r.endUpload()
	if limit <= 0 || limit > coupon.UploadBytesMax {
		limit = coupon.UploadBytesMax
	}
	var raw [16]byte
	if _, err := io.ReadFull(r.random, raw[:]); err != nil {
		return "", digest, 0, fmt.Errorf("jobs: name an upload: %w", err)
	}
	name = uploadPrefix + hex.EncodeToString(raw[:])
	part := r.path(name + partSuffix)
	digest, size, err = r.writeUpload(ctx, part, body, limit)
	if err == nil {
		err = r.cfg.FS.Rename(part, r.path(name))
	}
	if err == nil {
		err = r.syncDir()
	}
	if err != nil {
		r.remove(name + partSuffix)
		r.remove(name)
		return "", catalog.Digest256{}, 0, fmt.Errorf("jobs: spool an upload: %w", err)
	}
	return name, digest, size, nil
}

// Discard removes an upload that no job needs.
func (r *Runner) Discard(name string) {
	if !isUploadName(name) {
		return
	}
	r.remove(name)
	if r.cfg.Copies != nil {
		r.cfg.Copies.Drop(name)
	}
}

func (r *Runner) beginUpload() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case r.closed:
		return ErrClosed
	case r.uploads >= UploadsMax:
		return ErrTooManyUploads
	}
	r.uploads++
	return nil
}

func (r *Runner) endUpload() {
	r.mu.Lock()
	r.uploads--
	r.mu.Unlock()
}

func (r *Runner) writeUpload(ctx context.Context, path string, body io.Reader, limit int64) (digest catalog.Digest256, size int64, err error) {
	announced := int64(0)
	if sized, ok := body.(interface{ Size() int64 }); ok {
		announced = max(sized.Size(), 0)
	}
	use, err := r.cfg.Disk.AskForJob(announced)
	if err != nil {
		return digest, 0, err
	}
	plain, err := use.FS(r.cfg.FS).Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return digest, 0, err
	}
	f := vfs.NewSyncingFile(plain, vfs.SyncingFileOptions{BytesPerSync: syncBytes, NoSyncOnClose: true})
	defer func() { err = errors.Join(err, f.Close()) }()
	hash := sha256.New()
	buf := make([]byte, copyBytes)
	for {
		if err := ctx.Err(); err != nil {
			return digest, 0, err
		}
		n, readErr := body.Read(buf)
		if size += int64(n); size > limit {
			return digest, 0, ErrUploadTooLarge
		}
		if n > 0 {
			hash.Write(buf[:n])
			if _, err := f.Write(buf[:n]); err != nil {
				return digest, 0, err
			}
		}
		if errors.Is(readErr, io.EOF) {
			break
		}
		if readErr != nil {
			return digest, 0, readErr
		}
	}
	hash.Sum(digest[:0])
	return digest, size, f.Sync()
}

// openSpool creates the directory and lists existing files.
func openSpool(fs vfs.FS, dir string) ([]string, error) {
	if err := fs.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	if err := durable.SyncDir(fs, fs.PathDir(dir)); err != nil {
		return nil, err
	}
	return fs.List(dir)
}

// removeOrphans removes partial and orphaned files left by an earlier process.
func (r *Runner) removeOrphans() {
	wanted := r.neededUploads()
	for _, name := range r.inherited {
		finalName := strings.TrimSuffix(strings.TrimSuffix(name, partSuffix), copySuffix)
		ordinal, isRejects := rejectsOrdinal(finalName)
		switch {
		case !isUploadName(finalName) && !isRejects:
			r.cfg.Logger.Warn("jobs: unexpected file in the spool directory", "file", name)
		case finalName != name,
			isUploadName(name) && !wanted[name],
			isRejects && r.cfg.Host.Job(ordinal) == nil:
			r.remove(name)
		}
	}
	r.inherited = nil
}

// retainingKinds are the jobs whose file outlasts them: to undo an update, or to list what was deleted.
var retainingKinds = [...]string{wire.AsyncVouchersMatching, wire.AsyncVouchersMatchingDelete}

// neededUploads returns the uploads of active jobs, and the retained ones.
func (r *Runner) neededUploads() map[string]bool {
	names := map[string]bool{}

	needing := r.cfg.Host.ActiveJobs()
	for _, kind := range retainingKinds {
		needing = append(needing, r.cfg.Host.FinishedJobs(kind, UndoableMax)...)
	}

	for _, job := range needing {
		names[job.Spool] = true
	}
	return names
}

// dropUndoable removes files beyond UndoableMax. Several jobs may have finished together.
func (r *Runner) dropUndoable() {
	for _, kind := range retainingKinds {
		all := r.cfg.Host.FinishedJobs(kind, UndoableMax+concurrencyMax)

		for _, job := range all[min(len(all), UndoableMax):] {
			if _, err := r.cfg.FS.Stat(r.path(job.Spool)); err == nil {
				r.Discard(job.Spool)
			}
		}
	}
}

// isUploadName reports whether name is a valid upload name. Jobs open no other input.
func isUploadName(name string) bool {
	digits, ok := strings.CutPrefix(name, uploadPrefix)
	if !ok || len(digits) != 32 {
		return false
	}
	_, err := hex.DecodeString(digits)
	return err == nil
}

// RejectsName returns the file name of a job's reject list.
func RejectsName(ordinal uint32) string {
	return rejectPrefix + strconv.FormatUint(uint64(ordinal), 10)
}

func rejectsOrdinal(name string) (uint32, bool) {
	digits, ok := strings.CutPrefix(name, rejectPrefix)
	if !ok {
		return 0, false
	}
	v, err := strconv.ParseUint(digits, 10, 32)
	return uint32(v), err == nil
}

func (r *Runner) path(name string) string { return r.cfg.FS.PathJoin(r.cfg.Dir, name) }

// remove only logs failures, since startup cleans up again.
func (r *Runner) remove(name string) {
	if err := r.cfg.FS.Remove(r.path(name)); err != nil && !errors.Is(err, os.ErrNotExist) {
		r.cfg.Logger.Warn("jobs: a file could not be removed", "file", name, "error", err)
	}
}

func (r *Runner) syncDir() error { return durable.SyncDir(r.cfg.FS, r.cfg.Dir) }
