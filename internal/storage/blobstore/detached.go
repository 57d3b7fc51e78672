package blobstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"
)

// A file operation cannot be interrupted, and on a hard mount it blocks until the file server returns.
// So each runs on a goroutine of its own, which the caller abandons at its deadline. An abandoned
// operation uses none of the caller's memory.

const (
	// detachedCallsMax bounds the threads that a hung file system can hold.
	detachedCallsMax = 64
	// fileStallAfter bounds a wait without progress, for callers with a late deadline or none.
	fileStallAfter = time.Minute
)

var errHung = errors.New("the file system does not respond")

// callPool runs a bounded number of calls that may never return.
type callPool struct {
	slots     chan struct{} // semaphore
	abandoned atomic.Int64  // running calls whose context has ended
}

func newCallPool(size int) *callPool { return &callPool{slots: make(chan struct{}, size)} }

// start runs call in the background. It waits for a slot, unless abandoned calls hold all of them.
func (p *callPool) start(ctx context.Context, call func() error) (result <-chan error, err error) {
	if p.abandoned.Load() >= int64(cap(p.slots)) {
		return nil, errHung
	}

	select {
	case p.slots <- struct{}{}:
	case <-ctx.Done():
		return nil, interruption(ctx)
	}

	done := make(chan error, 1)
	stopWatching := context.AfterFunc(ctx, func() { p.abandoned.Add(1) })

	go func() {
		err := call()
		if wasAbandoned := !stopWatching(); wasAbandoned {
			p.abandoned.Add(-1)
		}

		<-p.slots
		done <- err
	}()

	return done, nil
}

// run waits for call until ctx ends. After an error, call may still be running.
func (p *callPool) run(ctx context.Context, call func() error) error {
	result, err := p.start(ctx, call)
	if err != nil {
		return err
	}

	select {
	case err := <-result:
		return err
	case <-ctx.Done():
		return interruption(ctx)
	}
}

// interruption returns the error of a call whose context has ended.
func interruption(ctx context.Context) error {
	cause := context.Cause(ctx)
	if errors.Is(cause, context.DeadlineExceeded) {
		return fmt.Errorf("%w: %w", errHung, cause)
	}

	return cause
}

// detachedVault makes the calls of a Vault on a file system return when their context ends.
type detachedVault struct {
	files      Vault
	stallAfter time.Duration

	reads   *callPool
	uploads *callPool // one at a time, since an abandoned one still owns the writer's temporary file
}

func detach(files Vault) *detachedVault {
	return &detachedVault{files: files, stallAfter: fileStallAfter, reads: newCallPool(detachedCallsMax), uploads: newCallPool(1)}
}

func (v *detachedVault) String() string { return v.files.String() }

// wrapError names the object in an error that does not come from the file system.
func (v *detachedVault) wrapError(operation, name string, err error) error {
	if !errors.Is(err, errHung) {
		return err
	}

	return fmt.Errorf("%s %s in %s: %w", operation, name, v, err)
}

// watch returns a context that ends with errHung when its timer fires. The caller calls end.
func (v *detachedVault) watch(ctx context.Context) (watched context.Context, stall *time.Timer, end func()) {
	watched, cancel := context.WithCancelCause(ctx)
	stall = time.AfterFunc(v.stallAfter, func() { cancel(errHung) })

	return watched, stall, func() {
		stall.Stop()
		cancel(nil)
	}
}

func (v *detachedVault) ReadAt(ctx context.Context, name string, b []byte, at int64) error {
	ctx, _, end := v.watch(ctx)
	defer end()

	var own []byte

	err := v.reads.run(ctx, func() error {
		own = make([]byte, len(b))

		return v.files.ReadAt(ctx, name, own, at)
	})
	if err != nil {
		return v.wrapError("read", name, err)
	}

	copy(b, own)

	return nil
}

func (v *detachedVault) List(ctx context.Context, prefix string) ([]Object, error) {
	ctx, _, end := v.watch(ctx)
	defer end()

	var all []Object

	err := v.reads.run(ctx, func() (err error) {
		all, err = v.files.List(ctx, prefix)

		return err
	})
	if err != nil {
		return nil, v.wrapError("list", prefix, err)
	}

	return all, nil
}

func (v *detachedVault) Create(ctx context.Context, name string, content *io.SectionReader) error {
	ctx, stall, end := v.watch(ctx)
	defer end()

	lent := &lentContent{content: content, onRead: func() { stall.Reset(v.stallAfter) }}
	defer lent.reclaim()

	section := io.NewSectionReader(lent, 0, content.Size())

	return v.wrapError("write", name, v.uploads.run(ctx, func() error { return v.files.Create(ctx, name, section) }))
}

// lentContent lets an upload read the caller's file until the caller stops waiting, and may close it.
type lentContent struct {
	onRead func()

	mu      sync.Mutex
	content io.ReaderAt // nil once reclaimed; guarded by mu
}

func (c *lentContent) ReadAt(b []byte, at int64) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.content == nil {
		return 0, context.Canceled
	}

	c.onRead()

	return c.content.ReadAt(b, at)
}

func (c *lentContent) reclaim() {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.content = nil
}

// Get streams the object through a pipe, from a call that opens, reads and closes its file.
func (v *detachedVault) Get(ctx context.Context, name string) (io.ReadCloser, error) {
	ctx, stall, end := v.watch(ctx)
	defer stall.Stop()

	in, out := io.Pipe()
	opened := make(chan struct{})

	// Closing a pipe always succeeds, and its first error remains.
	context.AfterFunc(ctx, func() { _ = out.CloseWithError(v.wrapError("read", name, interruption(ctx))) })

	result, err := v.reads.start(ctx, func() error {
		file, err := v.files.Get(ctx, name)
		if err != nil {
			return err
		}

		close(opened)
		_, err = io.CopyBuffer(out, struct{ io.Reader }{file}, make([]byte, copyBytes))

		return out.CloseWithError(errors.Join(err, file.Close()))
	})

	if err == nil {
		select {
		case <-opened:
		case err = <-result:
		case <-ctx.Done():
			err = interruption(ctx)
		}
	}

	if err != nil {
		end()

		return nil, v.wrapError("read", name, err)
	}

	return &detachedStream{in: in, stall: stall, stallAfter: v.stallAfter, end: end}, nil
}

// detachedStream counts only the time in Read as a stall, so a slow consumer causes none.
type detachedStream struct {
	in         *io.PipeReader
	stall      *time.Timer
	stallAfter time.Duration
	end        func()
}

func (s *detachedStream) Read(b []byte) (int, error) {
	s.stall.Reset(s.stallAfter)
	defer s.stall.Stop()

	return s.in.Read(b)
}

func (s *detachedStream) Close() error {
	defer s.end()

	return s.in.Close()
}
