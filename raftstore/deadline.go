package raftstore

import (
	"context"
	"fmt"
	"time"
)

// Forwarded batches carry their callers' deadline. The leader rejects a batch that expires before
// it is proposed. Its callers have already received ErrUnknown, which remains correct.

// checkDeadline returns an error if ctx is done or past its deadline. A paused process can resume before its
// timers fire, and must not propose a command that its client abandoned (P5).
func checkDeadline(ctx context.Context) error {
	err := ctx.Err()
	if at, ok := ctx.Deadline(); err == nil && ok && !time.Now().Before(at) {
		err = context.DeadlineExceeded
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrWithdrawn, err)
	}
	return nil
}

// batchDeadline tracks the latest deadline among a batch's callers.
type batchDeadline struct {
	last    time.Time
	endless bool // one caller has no deadline
}

// extend adds a caller's deadline.
func (w *batchDeadline) extend(ctx context.Context) {
	at, ok := ctx.Deadline()
	if w.endless = w.endless || !ok; at.After(w.last) {
		w.last = at
	}
}

// remaining returns the remaining time, or 0 if there is no deadline.
func (w *batchDeadline) remaining(now time.Time) time.Duration {
	if w.endless || w.last.IsZero() {
		return 0
	}
	return max(w.last.Sub(now), time.Millisecond)
}

var errLate = fmt.Errorf("%w: its callers cancelled before the leader could propose it", ErrWithdrawn)

// expireLocked fails a forwarded batch if it has expired, and reports whether it did.
func (f *forwarder[R]) expireLocked(b *batch[R]) bool {
	if b.respond == nil || b.deadline.last.IsZero() || time.Now().Before(b.deadline.last) {
		return false
	}
	f.p.notifiers.run(func() { b.finish(Commit{}, errLate) })
	return true
}
