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

// Of several nodes that share a catalog one at a time works, and any may have to go on with a job.
// So an upload is on the disks of a majority before there is its job, and a list of failed rows
// before a shard is asked for what rests on it (J9). Who begins with a job looks at a majority
// first, and takes the newest file of each name.

// Copies are the spools of the other nodes. Its errors are temporary.
type Copies interface {
	// Keep returns when a majority of the nodes, this one included, has a file on disk as far as
	// it has come here.
	Keep(ctx context.Context, name string, to Standing) error
	// Begin sees to it that a file is here as new as a majority has it, and returns a number for
	// what is written to it from now on, above all earlier ones.
	Begin(ctx context.Context, name string) (run uint64, err error)
	// Drop removes a file from the nodes that answer; others do it by themselves: see Sweep.
	Drop(name string)
}

// Standing is how new a file of the spool is. A list of failed rows is written anew by each run of
// its job; one run only adds to it. An upload is whole or not there.
type Standing struct {
	Run   uint64
	Bytes int64 // 0 for none
}

// Less reports that other is newer.
func (s Standing) Less(other Standing) bool {
	return s.Run < other.Run || s.Run == other.Run && s.Bytes < other.Bytes
}

// errNewerRun: somebody else goes on with the job.
var errNewerRun = errors.New("jobs: another node has taken over the job")

// copied is what the spool knows of a file that it takes from another node.
type copied struct {
	holders int // who hold mu, or wait for it; guarded by Runner.copying

	mu       sync.Mutex // held while the file comes
	Standing            // that was written since this process started
	least    uint64     // earlier runs are over
}

// lockCopy waits for who takes the same file. Other files come meanwhile: a large one takes minutes.
func (r *Runner) lockCopy(name string) (c *copied, unlock func()) {
	r.copying.Lock()
	if c = r.copies[name]; c == nil {
		c = new(copied)
		r.copies[name] = c
	}
	c.holders++
	r.copying.Unlock()
	c.mu.Lock()
	return c, func() {
		c.mu.Unlock()
		r.copying.Lock()
		defer r.copying.Unlock()
		if c.holders--; c.holders == 0 && (spoolName(name) || c.least == 0 && c.Standing == Standing{}) { // of an upload the disk says all
			delete(r.copies, name)
		}
	}
}

// Standing looks at a file. run is of somebody who is about to begin with the job: nothing of an
// earlier run is taken from then on. It may be 0.
func (r *Runner) Standing(name string, run uint64) (s Standing, err error) {
	c, unlock := r.lockCopy(name)
	defer unlock()
	c.least = max(c.least, run)
	return r.standing(name)
}

func (r *Runner) standing(name string) (s Standing, err error) {
	if _, isRejects := rejectsOrdinal(name); !spoolName(name) && !isRejects {
		return s, fmt.Errorf("jobs: invalid spool file name %q", name)
	}
	info, err := r.cfg.FS.Stat(r.path(name))
	if errors.Is(err, os.ErrNotExist) {
		return s, nil
	}
	if s.Bytes = 0; err != nil || spoolName(name) {
		if err == nil {
			s.Bytes = info.Size()
		}
		return s, err
	}
	var head cut
	err = r.readRejects(name, func(text []byte) error {
		return errors.Join(json.Unmarshal(text, &head), errEnough)
	})
	if !errors.Is(err, errEnough) {
		return s, err // without a whole line it has nothing
	}
	return Standing{head.Run, info.Size()}, nil
}

// Send writes the bytes of a file from one place to another. It waits for no Take: two nodes that take from each other would
// wait for ever.
func (r *Runner) Send(w io.Writer, name string, from, to int64) (err error) {
	if s, err := r.standing(name); err != nil || s.Bytes < to || from < 0 || from > to {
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

// Take brings a file to where it stands on another node, from which fetch gets its bytes behind a
// place. It is on disk on return. begins is for who begins with the job, and takes what an
// earlier run has left.
func (r *Runner) Take(name string, to Standing, begins bool, fetch func(w io.Writer, from int64) error) error {
	c, unlock := r.lockCopy(name)
	defer unlock()
	has, err := r.standing(name)
	if err != nil {
		return err
	}
	switch {
	case spoolName(name) && has == to, !spoolName(name) && c.Run == to.Run && c.Bytes >= to.Bytes:
		return nil
	case !spoolName(name) && !begins && to.Run < max(c.least, has.Run):
		return errNewerRun
	}
	use, err := r.cfg.Disk.Ask(to.Bytes)
	if err != nil {
		return err
	}
	had := c.Standing
	c.Standing = Standing{} // after an error the next one is whole
	if had.Run == to.Run && had.Bytes > 0 && !spoolName(name) {
		err = r.addTo(name, had.Bytes, to.Bytes, fetch)
	} else if err = r.takeWhole(use.FS(r.cfg.FS), name, to.Bytes, fetch); err != nil {
		r.remove(name + copySuffix)
	}
	if err != nil {
		return fmt.Errorf("jobs: copy %s: %w", name, err)
	}
	c.Standing = to
	return nil
}

// copySuffix is that of a file that is not here as a whole yet.
const copySuffix = ".copy"

func (r *Runner) takeWhole(fs vfs.FS, name string, size int64, fetch func(w io.Writer, from int64) error) error {
	plain, err := fs.Create(r.path(name+copySuffix), vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	f := vfs.NewSyncingFile(plain, vfs.SyncingFileOptions{BytesPerSync: syncBytes, NoSyncOnClose: true})
	n := &counted{w: f}
	if err = fetch(n, 0); err == nil {
		err = n.ended(f, size)
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	if err := r.cfg.FS.Rename(r.path(name+copySuffix), r.path(name)); err != nil {
		return err
	}
	return r.syncDir()
}

// addTo adds what a file has got since. It is little.
func (r *Runner) addTo(name string, from, to int64, fetch func(w io.Writer, from int64) error) error {
	f, err := r.cfg.FS.OpenReadWrite(r.path(name), vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	n := &counted{w: io.NewOffsetWriter(f, from)}
	if err = fetch(n, from); err == nil {
		err = n.ended(f, to-from)
	}
	return errors.Join(err, f.Close())
}

// counted counts what is written. The file gets bytes of its own: it may scribble on them.
type counted struct {
	w io.Writer
	n int64
}

func (c *counted) Write(b []byte) (int, error) {
	n, err := c.w.Write(bytes.Clone(b))
	c.n += int64(n)
	return n, err
}

// ended syncs the file, if all has come.
func (c *counted) ended(f vfs.File, want int64) error {
	if c.n != want {
		return fmt.Errorf("received %d bytes, expected %d", c.n, want)
	}
	return f.Sync()
}

// Forget removes an upload whose job is over on another node.
func (r *Runner) Forget(name string) error {
	if !spoolName(name) {
		return fmt.Errorf("jobs: invalid upload name %q", name)
	}
	r.remove(name)
	return nil
}

// orphanAge is how long a file may lie in the spool without a job: an upload is there before its
// job is.
const orphanAge = time.Hour

// Kept lists the files that somebody may still ask for: uploads of jobs that are not over, and lists of failed rows.
func (r *Runner) Kept() ([]string, error) {
	names, err := r.cfg.FS.List(r.cfg.Dir)
	if err != nil {
		return nil, fmt.Errorf("jobs: list the spool: %w", err)
	}
	wanted := r.wanted()
	return slices.DeleteFunc(names, func(name string) bool {
		ordinal, isRejects := rejectsOrdinal(name)
		return !wanted[name] && !(isRejects && r.cfg.Host.Job(ordinal) != nil)
	}), nil
}

// Sweep removes what other nodes have left here: uploads whose jobs are over, and the lists of
// old jobs. now is the time of the disk.
func (r *Runner) Sweep(now time.Time) error {
	names, err := r.cfg.FS.List(r.cfg.Dir)
	if err != nil {
		return fmt.Errorf("jobs: list the spool: %w", err)
	}
	wanted := r.wanted()
	for _, name := range names {
		whole := strings.TrimSuffix(strings.TrimSuffix(name, partSuffix), copySuffix)
		if _, isRejects := rejectsOrdinal(whole); wanted[name] || !spoolName(whole) && !(isRejects && name != whole) {
			continue
		}
		if info, err := r.cfg.FS.Stat(r.path(name)); err == nil && now.Sub(info.ModTime()) > orphanAge {
			r.remove(name)
		}
	}
	r.PruneRejects()
	return nil
}

// newest gets the newest file of a name from the other nodes.
func (w *work) newest(ctx context.Context, name string) (run uint64, err error) {
	if w.r.cfg.Copies == nil {
		return 0, nil
	}
	err = w.retry(ctx, "files", func() error {
		run, err = w.r.cfg.Copies.Begin(ctx, name)
		return err
	})
	return run, err
}

// keepList has the other nodes keep the list of failed rows as it is on disk here.
func (w *work) keepList(ctx context.Context) error {
	if w.r.cfg.Copies == nil {
		return nil
	}
	w.keeping.Lock()
	defer w.keeping.Unlock()
	s := w.rejects.standing()
	if s == w.kept {
		return nil
	}
	err := w.retry(ctx, "copies", func() error { return w.r.cfg.Copies.Keep(ctx, RejectsName(w.job.Ordinal), s) })
	if err == nil {
		w.kept = s
	}
	return err
}
