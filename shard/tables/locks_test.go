package tables

import (
	"io"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/journal"
)

func isReadable(mu *sync.RWMutex) bool {
	if !mu.TryRLock() {
		return false
	}

	mu.RUnlock()

	return true
}

func TestLocksAreHeldUntilCommit(t *testing.T) {
	s := newSet(t)

	s.Journal.Append(1, &journal.Record{Kind: journal.KindHappening})
	s.Journal.Append(1+Stripes, &journal.Record{Kind: journal.KindHappening})
	s.Jobs.Put(Job{ID: 1})
	equal(t, "shared state is readable", isReadable(&s.locks.shared), false)

	// A reader of slot 2 could be waiting for the shared state.
	s.Journal.Append(2, &journal.Record{Kind: journal.KindHappening})
	equal(t, "shared state is readable after another stripe", isReadable(&s.locks.shared), true)
	equal(t, "slot 1 is readable", isReadable(s.locks.stripe(1)), false)
	equal(t, "slot 3 is readable", isReadable(s.locks.stripe(3)), true)
	equal(t, "committed records", s.Journal.Committed(), 0)

	s.Tx.Commit()
	equal(t, "both slots are readable", isReadable(s.locks.stripe(1)) && isReadable(s.locks.stripe(2)), true)
	equal(t, "committed records", s.Journal.Committed(), 3)
}

// Every redemption locks the shared state. A snapshot that did so for immutable rows would stall them.
func TestASnapshotTakesNoLockForWhatNeverChanges(t *testing.T) {
	s := goldenSet(t)

	hooks := WriteHooks{AfterSection: func(name string, _ int64) {
		switch name {
		case "meta":
			s.locks.shared.Lock()
		case "journal":
			s.locks.shared.Unlock()
		}
	}}

	written := make(chan error, 1)
	go func() {
		_, err := WriteWithHooks(s.Snapshot(), io.Discard, hooks)
		written <- err
	}()

	await.Until(t, "the snapshot to be written", func() bool { return len(written) > 0 })
	must(t, <-written)
}
