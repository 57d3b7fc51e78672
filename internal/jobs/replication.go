package jobs

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Any node may have to resume a job. Uploads reach a majority before the job is created, and reject
// lists before dependent chunks are proposed (J9). Each run starts from the newest files of a
// majority.

// Copies replicates spool files to other nodes. Its errors are temporary.
type Copies interface {
	// Keep blocks until a majority, including this node, has durably stored the given version.
	Keep(ctx context.Context, name string, to Standing) error
	// Begin fetches the newest copy among a majority and returns a run number above all earlier
	// ones.
	Begin(ctx context.Context, name string) (run uint64, err error)
	// Drop removes a file from reachable nodes. The others remove it in Sweep.
	Drop(name string)
}

// Standing is the version of a spool file. Each run rewrites the reject list and then only appends.
// Uploads are atomic.
type Standing struct {
	Run   uint64
	Bytes int64 // 0 for none
}

// Less reports whether other is newer.
func (s Standing) Less(other Standing) bool {
	return s.Run < other.Run || s.Run == other.Run && s.Bytes < other.Bytes
}

var errNewerRun = errors.New("jobs: another node has taken over the job")

// replicaState is the replication state of one file.
type replicaState struct {
	refs int // holders and waiters of mu; guarded by Runner.copying

	mu       sync.Mutex // held during a transfer
	Standing            // written by this process
	minRun   uint64     // earlier runs are fenced
}

// lockCopy locks a single file, because a large transfer takes minutes.
func (r *Runner) lockCopy(name string) (c *replicaState, unlock func()) {
	r.copying.Lock()
	if c = r.copies[name]; c == nil {
		c = new(replicaState)
		r.copies[name] = c
	}
	c.refs++
	r.copying.Unlock()
	c.mu.Lock()
	return c, func() {
		c.mu.Unlock()
		r.copying.Lock()
		defer r.copying.Unlock()
		// uploads need no in-memory state
		if c.refs--; c.refs == 0 && (isUploadName(name) || c.minRun == 0 && c.Standing == Standing{}) {
			delete(r.copies, name)
		}
	}
}

// Standing returns a file's version. A nonzero run fences writes from earlier runs.
func (r *Runner) Standing(name string, run uint64) (s Standing, err error) {
	c, unlock := r.lockCopy(name)
	defer unlock()
	c.minRun = max(c.minRun, run)
	return r.fileVersion(name)
}

func (r *Runner) fileVersion(name string) (s Standing, err error) {
	if _, isRejects := rejectsOrdinal(name); !isUploadName(name) && !isRejects {
		return s, fmt.Errorf("jobs: invalid spool file name %q", name)
	}
	info, err := r.cfg.FS.Stat(r.path(name))
	if errors.Is(err, os.ErrNotExist) {
		return s, nil
	}
	if s.Bytes = 0; err != nil || isUploadName(name) {
		if err == nil {
			s.Bytes = info.Size()
		}
		return s, err
	}
	var head chunking
	err = r.readRejects(name, func(text []byte) error {
		return errors.Join(json.Unmarshal(text, &head), errStopIteration)
	})
	if !errors.Is(err, errStopIteration) {
		return s, err // no complete header counts as empty
	}
	return Standing{head.Run, info.Size()}, nil
}

// Send writes bytes [from, to) of a file to w. It does not wait for Take, which could deadlock two
// nodes.
func (r *Runner) Send(w io.Writer, name string, from, to int64) (err error) {
	if s, err := r.fileVersion(name); err != nil || s.Bytes < to || from < 0 || from > to {
		return errors.Join(err, fmt.Errorf("jobs: %s has %d bytes, not those from %d to %d", name, s.Bytes, from, to))
	}
	f, err := r.cfg.FS.Open(r.path(name), vfs.SequentialReadsOption)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	_, err = io.CopyBuffer(struct{ io.Writer }{w}, io.NewSectionReader(f, from, to-from), make([]byte, copyBytes))
	return err
}

// Take durably updates a file to a peer's version. fetch supplies the bytes from an offset. Set
// begins when starting a run, to accept files from earlier runs.
func (r *Runner) Take(name string, to Standing, begins bool, fetch func(w io.Writer, from int64) error) error {
	c, unlock := r.lockCopy(name)
	defer unlock()
	has, err := r.fileVersion(name)
	if err != nil {
		return err
	}
	switch {
	case isUploadName(name) && has == to, !isUploadName(name) && c.Run == to.Run && c.Bytes >= to.Bytes:
		return nil
	case !isUploadName(name) && !begins && to.Run < max(c.minRun, has.Run):
		return errNewerRun
	}
	use, err := r.cfg.Disk.Ask(to.Bytes)
	if err != nil {
		return err
	}
	had := c.Standing
	c.Standing = Standing{} // force a full copy after an error
	if had.Run == to.Run && had.Bytes > 0 && !isUploadName(name) {
		err = r.fetchTail(name, had.Bytes, to.Bytes, fetch)
	} else if err = r.fetchWhole(use.FS(r.cfg.FS), name, to.Bytes, fetch); err != nil {
		r.remove(name + copySuffix)
	}
	if err != nil {
		return fmt.Errorf("jobs: copy %s: %w", name, err)
	}
	c.Standing = to
	return nil
}

// copySuffix marks an incomplete copy.
const copySuffix = ".copy"

func (r *Runner) fetchWhole(fs vfs.FS, name string, size int64, fetch func(w io.Writer, from int64) error) error {
	plain, err := fs.Create(r.path(name+copySuffix), vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	f := vfs.NewSyncingFile(plain, vfs.SyncingFileOptions{BytesPerSync: syncBytes, NoSyncOnClose: true})
	n := &countingWriter{w: f}
	if err = fetch(n, 0); err == nil {
		err = n.finish(f, size)
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	if err := r.cfg.FS.Rename(r.path(name+copySuffix), r.path(name)); err != nil {
		return err
	}
	return r.syncDir()
}

func (r *Runner) fetchTail(name string, from, to int64, fetch func(w io.Writer, from int64) error) error {
	f, err := r.cfg.FS.OpenReadWrite(r.path(name), vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	n := &countingWriter{w: io.NewOffsetWriter(f, from)}
	if err = fetch(n, from); err == nil {
		err = n.finish(f, to-from)
	}
	return errors.Join(err, f.Close())
}

// countingWriter clones each buffer, because vfs files may modify it.
type countingWriter struct {
	w io.Writer
	n int64
}

func (c *countingWriter) Write(b []byte) (int, error) {
	n, err := c.w.Write(bytes.Clone(b))
	c.n += int64(n)
	return n, err
}

func (c *countingWriter) finish(f vfs.File, want int64) error {
	if c.n != want {
		return fmt.Errorf("received %d bytes, expected %d", c.n, want)
	}
	return f.Sync()
}

// Forget removes an upload whose job finished on another node.
func (r *Runner) Forget(name string) error {
	if !isUploadName(name) {
		return fmt.Errorf("jobs: invalid upload name %q", name)
	}
	r.remove(name)
	return nil
}

// orphanAge is the grace period between an upload and the creation of its job.
const orphanAge = time.Hour

// Kept lists the uploads and reject lists that are still needed.
func (r *Runner) Kept() ([]string, error) {
	names, err := r.cfg.FS.List(r.cfg.Dir)
	if err != nil {
		return nil, fmt.Errorf("jobs: list the spool: %w", err)
	}
	wanted := r.neededUploads()
	return slices.DeleteFunc(names, func(name string) bool {
		ordinal, isRejects := rejectsOrdinal(name)
		return !wanted[name] && !(isRejects && r.cfg.Host.Job(ordinal) != nil)
	}), nil
}

// Sweep removes orphaned uploads and old reject lists. now is compared with file modification
// times.
func (r *Runner) Sweep(now time.Time) error {
	names, err := r.cfg.FS.List(r.cfg.Dir)
	if err != nil {
		return fmt.Errorf("jobs: list the spool: %w", err)
	}
	wanted := r.neededUploads()
	for _, name := range names {
		finalName := strings.TrimSuffix(strings.TrimSuffix(name, partSuffix), copySuffix)
		if _, isRejects := rejectsOrdinal(finalName); wanted[name] || !isUploadName(finalName) && !(isRejects && name != finalName) {
			continue
		}
		if info, err := r.cfg.FS.Stat(r.path(name)); err == nil && now.Sub(info.ModTime()) > orphanAge {
			r.remove(name)
		}
	}
	r.PruneRejects()
	return nil
}

func (w *jobRun) fetchNewest(ctx context.Context, name string) (run uint64, err error) {
	if w.r.cfg.Copies == nil {
		return 0, nil
	}
	err = w.retry(ctx, "files", func() error {
		run, err = w.r.cfg.Copies.Begin(ctx, name)
		return err
	})
	return run, err
}

func (w *jobRun) replicateRejects(ctx context.Context) error {
	if w.r.cfg.Copies == nil {
		return nil
	}
	w.replicateMu.Lock()
	defer w.replicateMu.Unlock()
	s := w.rejects.version()
	if s == w.replicated {
		return nil
	}
	err := w.retry(ctx, "copies", func() error { return w.r.cfg.Copies.Keep(ctx, RejectsName(w.job.Ordinal), s) })
	if err == nil {
		w.replicated = s
	}
	return err
}
