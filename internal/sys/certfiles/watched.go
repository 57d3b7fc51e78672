package certfiles

import (
	"os"
	"sync"
	"time"
)

// checkInterval rate-limits the file checks triggered by new connections.
const checkInterval = 5 * time.Second

// watched caches a value parsed from files.
type watched[T any] struct {
	names   []string
	parse   func() (T, error)
	changed func(T)        // called after a reload
	onError func(T, error) // called with the retained value
	now     func() time.Time

	mu        sync.Mutex // guards the fields below
	value     T
	files     []os.FileInfo // as they were when they were read last
	checkedAt time.Time
}

// read stats before parsing, so that the next check detects concurrent writes.
func (w *watched[T]) read() error {
	files := make([]os.FileInfo, len(w.names))
	for i, name := range w.names {
		var err error
		if files[i], err = os.Stat(name); err != nil {
			return err
		}
	}
	value, err := w.parse()
	if err != nil {
		return err
	}
	w.value, w.files = value, files
	return nil
}

// Newest returns the latest valid value.
func (w *watched[T]) Newest() T {
	w.mu.Lock()
	defer w.mu.Unlock()
	now := w.now()
	if now.Sub(w.checkedAt) < checkInterval {
		return w.value
	}
	w.checkedAt = now
	differ, err := w.differ()
	if differ && err == nil {
		err = w.read()
	}
	if err != nil {
		w.onError(w.value, err)
	} else if differ {
		w.changed(w.value)
	}
	return w.value
}

func (w *watched[T]) differ() (bool, error) {
	for i, name := range w.names {
		current, err := os.Stat(name)
		if err != nil {
			return false, err
		}
		if previous := w.files[i]; !os.SameFile(previous, current) || previous.Size() != current.Size() || !previous.ModTime().Equal(current.ModTime()) {
			return true, nil
		}
	}
	return false, nil
}

// Renew checks the files immediately.
func (w *watched[T]) Renew() {
	w.mu.Lock()
	w.checkedAt = time.Time{}
	w.mu.Unlock()
	w.Newest()
}
