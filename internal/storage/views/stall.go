package views

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cenkalti/backoff/v7"
)

// Bounds of the backoff after a failed read of the journal.
const (
	readBackoffMin = time.Millisecond
	readBackoffMax = 5 * time.Second
)

// errJournalRead reports a fault of the journal. The store is intact, and a rebuild would need the
// same record.
var errJournalRead = errors.New("views: a journal record cannot be read")

// unreadable returns errJournalRead for a record that the projected one depends on.
func unreadable(record string) error { return fmt.Errorf("%w: %s", errJournalRead, record) }

// stall tracks a follower's retries of a record. Other goroutines may read the atomic fields.
type stall struct {
	seq      atomic.Uint64 // the record that cannot be projected, or 0
	failures atomic.Uint64 // since Open

	delays backoff.ExponentialBackOff
	isDue  bool // the backoff has yet to elapse
}

// Stalled reports whether indexing has stopped because a journal record cannot be read. The views
// keep what they have indexed, and resume once a retry succeeds.
func (v *Views) Stalled() bool {
	return slices.ContainsFunc(v.followers, func(f *follower) bool { return f.stall.seq.Load() != 0 })
}

// fail drops the uncommitted records, the last of which may be partial. It reports whether the
// follower can retry; otherwise, it requests a rebuild.
func (f *follower) fail(err error) (retry bool) {
	f.generation = -1

	if !errors.Is(err, errJournalRead) {
		f.v.damaged(f.v.generation, err)
		return false
	}

	seq := f.projectedSeq() + 1
	f.v.log.Error("views: indexing is stalled; will retry", "shard", f.shard, "seq", seq, "error", err)

	f.journal = journalReader{src: f.src} // it may have buffered the faulty bytes

	if hasAdvanced := f.stall.seq.Swap(seq) < seq; hasAdvanced {
		f.stall.delays = backoff.ExponentialBackOff{InitialInterval: readBackoffMin, Multiplier: 2, MaxInterval: readBackoffMax}
	}
	f.stall.failures.Add(1)
	f.stall.isDue = true

	f.serveDuringStall(seq)

	return true
}

// serveDuringStall lets views that are stalled while they catch up serve the records before seq, as they
// would have without the restart. Their readers wait for any later record that they need.
func (f *follower) serveDuringStall(seq uint64) {
	archive, ok := f.src.(remoteSource)
	if !ok {
		return
	}

	f.mu.Lock()
	defer f.mu.Unlock()

	hasAllBefore := f.verified && f.published.seq+1 == seq
	if hasAllBefore && !f.caughtUp && f.published.seq >= archive.Untracked() {
		f.caughtUp = true
		f.announceLocked()
	}
}

// backOff sleeps after a failed read. Unlike pause, it ignores waiting callers, which would make the
// follower spin.
func (f *follower) backOff() {
	if !f.stall.isDue {
		return
	}
	f.stall.isDue = false

	select {
	case <-time.After(f.stall.delays.NextBackOff()):
	case <-f.v.running.Done():
	}
}

// endStall ends a stall once the follower has projected its record, or the journal's last.
func (f *follower) endStall(last uint64) {
	seq := f.stall.seq.Load()
	if seq == 0 || f.projectedSeq() < min(seq, last) {
		return
	}

	f.stall.seq.Store(0)
	f.v.log.Info("views: indexing has resumed", "shard", f.shard)
}
