package blobstore

import (
	"context"
	"io"
	"sync"
	"time"
)

// Watched wraps a Store to detect stalls.
type Watched struct {
	Store

	mu           sync.Mutex // guards what follows
	calls        int        // in flight
	lastProgress time.Time
}

// Watch adds stall detection to s.
func Watch(s Store) *Watched { return &Watched{Store: s} }

// StalledFor returns the time since any pending call made progress, or 0 if idle.
func (w *Watched) StalledFor() time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.calls == 0 {
		return 0
	}
	return time.Since(w.lastProgress)
}

func (w *Watched) track(more int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.calls == 0 || more <= 0 {
		w.lastProgress = time.Now()
	}
	w.calls += more
}

// Put implements Store.
func (w *Watched) Put(ctx context.Context, name string, r io.Reader) error {
	w.track(1)
	defer w.track(-1)
	if _, whole := r.(interface{ Len() int }); !whole { // wrapping would hide the length
		r = &watchedReader{r, w}
	}
	return w.Store.Put(ctx, name, r)
}

// Get implements Store.
func (w *Watched) Get(ctx context.Context, name string) (io.ReadCloser, error) {
	w.track(1)
	defer w.track(-1)
	return w.Store.Get(ctx, name)
}

// Stat implements Store.
func (w *Watched) Stat(ctx context.Context, name string) (Object, error) {
	w.track(1)
	defer w.track(-1)
	return w.Store.Stat(ctx, name)
}

// List implements Store.
func (w *Watched) List(ctx context.Context, prefix string) ([]Object, error) {
	w.track(1)
	defer w.track(-1)
	return w.Store.List(ctx, prefix)
}

// Each implements Store.
func (w *Watched) Each(ctx context.Context, prefix string, visit func(Object) error) error {
	w.track(1)
	defer w.track(-1)
	return w.Store.Each(ctx, prefix, func(o Object) error {
		w.track(0)
		return visit(o)
	})
}

// Remove implements Store.
func (w *Watched) Remove(ctx context.Context, names ...string) error {
	w.track(1)
	defer w.track(-1)
	for _, name := range names {
		if err := w.Store.Remove(ctx, name); err != nil {
			return err
		}
		w.track(0)
	}
	return nil
}

type watchedReader struct {
	io.Reader
	w *Watched
}

func (r *watchedReader) Read(b []byte) (int, error) {
	n, err := r.Reader.Read(b)
	r.w.track(0)
	return n, err
}
