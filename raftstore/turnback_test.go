package raftstore

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Times of TestEntriesAfterTurnBack and TestFormerLeaderAdoptsRewoundTime.
const wrongTime, rightTime = 1_000_000, 1000

// Without it: an operator corrects a clock that was years ahead, and what is written in the same moment takes
// all codes to that year again.
func TestEntriesAfterTurnBack(t *testing.T) {
	var clock atomic.Int64
	clock.Store(wrongTime)
	cfg := testConfig(t, vfs.NewMem(), nil)
	cfg.Stamp = func(string, int64) (int64, error) { return clock.Load(), nil }
	n := start(t, cfg)
	mustPropose(t, n, 1)
	clock.Store(rightTime)

	done := make(chan error, 3)
	propose := func(v uint64) {
		_, _, err := n.Propose(context.Background(), id(v))
		done <- err
	}
	state := func() (inFlight entryKind, queued, unapplied int) {
		n.prop.mu.Lock()
		defer n.prop.mu.Unlock()
		if n.prop.inFlight != nil {
			inFlight = n.prop.inFlight.kind
		}
		return inFlight, n.prop.queuedCount, len(n.prop.unapplied)
	}
	within(t, "nothing is left of the first entry", func() bool { inFlight, _, unapplied := state(); return inFlight == 0 && unapplied == 0 })
	n.ledger.mu.Lock() // the next entry is not applied yet
	apply := sync.OnceFunc(n.ledger.mu.Unlock)
	defer apply() // the group could not close
	go propose(2)
	within(t, "the entry is committed", func() bool { inFlight, _, unapplied := state(); return inFlight == 0 && unapplied == 1 })
	go func() { done <- n.TurnBack(context.Background()) }()
	within(t, "time is being turned back", func() bool { inFlight, _, _ := state(); return inFlight == entryTurnBack })
	go propose(3)
	within(t, "another one waits behind that", func() bool { _, queued, _ := state(); return queued == 1 })
	apply()
	for range 3 {
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
	if got := n.LastStamp(); got != rightTime {
		t.Errorf("it is %d, want %d", got, rightTime)
	}
}

// Without it: the node that led while the clocks were wrong takes the cluster to that time again when it next leads.
func TestFormerLeaderAdoptsRewoundTime(t *testing.T) {
	var clock atomic.Int64
	clock.Store(wrongTime)
	c := newCluster(t, suite.Rand(t))
	c.change = func(cfg *Config) {
		cfg.Stamp = func(string, int64) (int64, error) { return clock.Load(), nil }
	}
	c.ids = []string{"a", "b", "c"}
	c.group.Voters = c.ids
	for _, id := range c.ids {
		c.disks[id] = vfs.NewCrashableMem()
		c.start(id)
	}
	c.lead("a")
	c.propose(1)
	clock.Store(rightTime)
	b := c.lead("b")
	if err := b.TurnBack(soon(t)); err != nil {
		t.Fatal(err)
	}
	a := c.lead("a")
	c.propose(2)
	if got := a.LastStamp(); got != rightTime {
		t.Errorf("it is %d, want %d", got, rightTime)
	}
}
