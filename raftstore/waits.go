package raftstore

import (
	"context"
	"fmt"
	"time"
)

// The deadlines of callers travel along with the batches that are handed to the leader. One whose
// callers are all gone before the leader can propose it is not proposed: who sent it is told so, and
// nothing happened. Callers have been told "unknown" by then, which is right too.

// over returns why nobody waits for a command any more, if so. It goes by the deadline, and not by whether
// somebody was told of it: a process that stood still runs on before its timers do, and would propose what
// its client gave up long ago (P5).
func over(ctx context.Context) error {
	err := ctx.Err()
	if at, ok := ctx.Deadline(); err == nil && ok && !time.Now().Before(at) {
		err = context.DeadlineExceeded
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrWithdrawn, err)
	}
	return nil
}

// waits is how long somebody waits for the answers of a batch.
type waits struct {
	last    time.Time // when the last caller is gone; zero: see endless
	endless bool      // one caller has no deadline
}

// until notes one more caller.
func (w *waits) until(ctx context.Context) {
	at, ok := ctx.Deadline()
	if w.endless = w.endless || !ok; at.After(w.last) {
		w.last = at
	}
}

// left is how long it still is, and 0 for ever.
func (w *waits) left(now time.Time) time.Duration {
	if w.endless || w.last.IsZero() {
		return 0
	}
	return max(w.last.Sub(now), time.Millisecond)
}

var errLate = fmt.Errorf("%w: its callers cancelled before the leader could propose it", ErrWithdrawn)

// lateLocked ends a batch of another node for which nobody waits any more, and reports whether it did.
func (f *forwarder[R]) lateLocked(b *batch[R]) bool {
	if b.tell == nil || b.waits.last.IsZero() || time.Now().Before(b.waits.last) {
		return false
	}
	f.p.notifiers.run(func() { b.finish(Commit{}, errLate) })
	return true
}
