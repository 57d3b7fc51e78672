package raftstore

import (
	"fmt"
	"log/slog"
	"os"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

// ExitFailStop is the exit code used when storage or state cannot be trusted (R6, R14). Restarting
// is the only recovery path.
const ExitFailStop = 70

// StartAgain appears in the exit reason when the data is healthy but the process must restart to
// load it.
const StartAgain = "the process has to start again to go on from it"

// failStop is a host's only abnormal termination path.
//
// If exit returns, as in tests and some embedders, the host still stops acknowledging writes and
// serving reads, and waiters receive ErrUnknown. failed is set before exit is called, and dead is
// closed after it returns.
type failStop struct {
	exit func(code int, reason string)
	log  *slog.Logger

	failed atomic.Bool
	dead   chan struct{}

	mu      sync.Mutex // guards the fields below
	release map[uint32]func()
}

func newFailStop(log *slog.Logger, exit func(int, string)) *failStop {
	if exit == nil {
		exit = func(code int, _ string) { os.Exit(code) }
	}
	return &failStop{exit: exit, log: log, dead: make(chan struct{}), release: make(map[uint32]func())}
}

// fail exits the process. If exit returns, it releases all waiters.
func (f *failStop) fail(format string, args ...any) {
	if !f.failed.CompareAndSwap(false, true) {
		return
	}
	reason := fmt.Sprintf(format, args...)
	f.log.Error("fail-stop: the process is exiting", "reason", reason)
	f.exit(ExitFailStop, reason)
	close(f.dead)
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, f := range f.release {
		f()
	}
}

// halt is fail for a raft goroutine in mid-write. It never returns, because raft must see neither
// success nor an error (R14).
func (f *failStop) halt(format string, args ...any) {
	f.fail(format, args...)
	runtime.Goexit()
}

func (f *failStop) err() error {
	if f.failed.Load() {
		return ErrFailed
	}
	return nil
}

// onFail registers f to run after exit returns. f must not block.
func (l *failStop) onFail(group uint32, f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if f == nil {
		delete(l.release, group)
		return
	}
	l.release[group] = f
}

// stallWatch times one writer's current write for the watchdog. A leader with a hung disk would
// otherwise keep heartbeating forever (raft #503, #614).
type stallWatch struct {
	now   func() time.Time
	epoch time.Time
	since atomic.Int64 // nanoseconds after epoch, 0 when no write is under way
}

func newStallWatch(now func() time.Time) *stallWatch { return &stallWatch{now: now, epoch: now()} }

func (w *stallWatch) begin() { w.since.Store(max(1, int64(w.now().Sub(w.epoch)))) }
func (w *stallWatch) end()   { w.since.Store(0) }

// stalled returns the age of the current write, or 0.
func (w *stallWatch) stalled() time.Duration {
	s := w.since.Load()
	if s == 0 {
		return 0
	}
	return w.now().Sub(w.epoch) - time.Duration(s)
}
