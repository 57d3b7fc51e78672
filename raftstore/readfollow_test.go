package raftstore

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without it: a leader that was replaced would answer from its old memory, since a node
// without a vote still takes it for the leader (P1). raft's own VerifyLeader says yes here:
// it counts that node, and no timer ends this leader's term.
func TestAReplacedLeaderHasNoReadIndex(t *testing.T) {
	c := newCluster(t, suite.Rand(t))
	c.change = func(cfg *Config) { cfg.HeartbeatTimeout, cfg.rpcTimeout = time.Hour, time.Second }
	c.ids = []string{"a", "b", "c"}
	c.group.Voters = c.ids
	for _, id := range c.ids {
		c.disks[id] = vfs.NewCrashableMem()
		c.start(id)
	}
	a := c.lead("a")
	c.join("learner")
	if err := a.AddLearner(soon(t), "learner", 0); err != nil {
		t.Fatal(err)
	}
	c.propose(1)
	c.equal()
	for _, id := range c.ids {
		if index, err := c.nodes[id].ReadIndex(soon(t)); err != nil || c.nodes[id].ledger.count(1) != 1 {
			t.Fatalf("read index of %s: %d, %v", id, index, err)
		}
	}
	c.net.Isolate("a", "b", "c")
	c.net.Isolate("learner", "b", "c")
	c.elect("b")
	if _, _, err := c.nodes["b"].Propose(soon(t), id(2)); err != nil {
		t.Fatal(err)
	}
	if err := a.raft.VerifyLeader().Error(); err != nil {
		t.Fatalf("VerifyLeader has changed; this test has lost its subject: %v", err)
	}
	none := func(wait time.Duration) {
		t.Helper()
		for _, id := range []string{"a", "learner"} { // the learner asks a
			ctx, cancel := context.WithTimeout(context.Background(), wait)
			if index, err := c.nodes[id].tryReadIndex(ctx); err == nil || !errors.Is(err, ErrNotProposed) {
				t.Errorf("%s may answer as of entry %d, without the newest count: %v", id, index, err)
			}
			cancel()
		}
	}
	none(100 * time.Millisecond) // nobody answers
	// They hear each other again, and raft has not noticed yet.
	c.net.Lose(rpcAppend, true)
	c.net.Heal()
	none(20 * time.Second)
	c.net.Lose(rpcAppend, false)
	if _, err := c.nodes["c"].ReadIndex(soon(t)); err != nil || c.nodes["c"].ledger.count(2) != 1 {
		t.Errorf("c asks b: %v, %d", err, c.nodes["c"].ledger.count(2))
	}
}

// Without it: a node that is behind would deny what another one has just acknowledged (P1, P8).
func TestFollowerReadsAreLinearizable(t *testing.T) {
	c := steady(t)
	b := c.nodes["b"]
	b.ledger.mu.Lock() // it gets entries, and applies none
	mustPropose(t, c.nodes["a"], 7)
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer cancel()
	if index, err := b.ReadIndex(ctx); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("it may answer as of entry %d without what was acknowledged before: %v", index, err)
	}
	b.ledger.mu.Unlock()
	if _, err := b.ReadIndex(soon(t)); err != nil || b.ledger.count(7) != 1 {
		t.Errorf("then: %v, count %d", err, b.ledger.count(7))
	}
}

// Without it: readers of a follower wait for a leader whose machine is gone, long after another one leads.
func TestReadsDoNotWaitForFormerLeader(t *testing.T) {
	c := newCluster(t, suite.Rand(t))
	c.change = func(cfg *Config) { cfg.HeartbeatTimeout = time.Hour } // an answer is waited for twice as long
	c.ids = []string{"a", "b", "c"}
	c.group.Voters = c.ids
	for _, id := range c.ids {
		c.disks[id] = vfs.NewCrashableMem()
		c.start(id)
	}
	c.lead("a")
	c.net.Isolate("a", "b", "c")
	asked := make(chan error, 1)
	go func() {
		_, err := c.nodes["b"].ReadIndex(soon(t))
		asked <- err
	}()
	within(t, "b asks a", func() bool {
		p := c.nodes["b"].host.peers
		p.mu.Lock()
		defer p.mu.Unlock()
		for _, call := range p.calls {
			if call.node == "a" {
				return true
			}
		}
		return false
	})
	c.elect("c")
	if err := <-asked; err != nil {
		t.Error(err)
	}
}
