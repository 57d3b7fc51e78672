package raftstore

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/raftstore/network"
)

// withoutTimeouts returns a cluster led by "a", in which a replaced leader never steps down by itself.
func withoutTimeouts(t *testing.T, voters ...string) *cluster {
	c := newCluster(t, suite.Rand(t))
	c.change = func(cfg *Config) { cfg.HeartbeatTimeout, cfg.rpcTimeout = time.Hour, time.Second }
	c.ids, c.group.Voters = voters, voters

	for _, id := range voters {
		c.disks[id] = vfs.NewCrashableMem()
		c.start(id)
	}

	c.lead("a")
	c.propose(1)
	c.equal()

	return c
}

// replaceLeader commits a write in a new term that the minority does not learn of.
func replaceLeader(t *testing.T, c *cluster, minority []string, majority ...string) {
	for _, id := range minority {
		c.net.Isolate(id, majority...)
	}

	c.elect(majority[0])

	if _, _, err := c.nodes[majority[0]].Propose(soon(t), id(2)); err != nil {
		t.Fatal(err)
	}
}

// wantNoReadIndex waits for the end of one attempt, which the timeout of an RPC bounds.
func wantNoReadIndex(t *testing.T, c *cluster, node string) {
	t.Helper()

	if index, err := c.nodes[node].tryReadIndex(soon(t)); !errors.Is(err, ErrNotLeader) {
		t.Errorf("read index of %s = %d, %v, want ErrNotLeader", node, index, err)
	}
}

func TestOneOfThreeVotersReadsWithoutAProbe(t *testing.T) {
	t.Parallel()

	c := withoutTimeouts(t, "a", "b", "c")
	c.net.Lose(rpcProbe, true)
	mustPropose(t, c.nodes["a"], 7)

	b := c.nodes["b"]
	if _, err := b.BeginRead().Wait(soon(t)); err != nil || b.ledger.count(7) != 1 {
		t.Errorf("error = %v and count = %d, want the acknowledged write", err, b.ledger.count(7))
	}

	// The follower's term does not confirm the leader's own reads.
	wantNoReadIndex(t, c, "a")
}

func TestOlderFollowerNeedsAProbe(t *testing.T) {
	t.Parallel()

	c := withoutTimeouts(t, "a", "b", "c")
	request := func() error {
		_, err := c.nodes["b"].host.peers.roundTrip(nil, "a", network.Frame{Kind: rpcReadIndex, Group: c.group.ID})
		return err
	}

	within(t, "the leader responds", func() bool { return request() == nil })

	c.net.Lose(rpcProbe, true)

	if request() == nil {
		t.Error("a request without a term got a read index without a probe")
	}
}

func TestVoterDoesNotConfirmItsFormerLeader(t *testing.T) {
	t.Parallel()

	c := withoutTimeouts(t, "a", "b", "c")
	replaceLeader(t, c, []string{"a"}, "b", "c")

	// No append response makes the former leader step down.
	c.net.Lose(rpcAppend, true)
	c.net.Heal()

	voter := c.nodes["c"]
	if index, _, err := voter.host.peers.requestReadIndex(context.Background(), "a", c.group.ID, voter.Term()); err == nil {
		t.Errorf("the former leader returned the read index %d", index)
	}
}

func TestTwoOfFiveVotersHaveNoReadIndex(t *testing.T) {
	t.Parallel()

	c := withoutTimeouts(t, "a", "b", "c", "d", "e")
	if _, err := c.nodes["b"].ReadIndex(soon(t)); err != nil {
		t.Fatal(err)
	}

	replaceLeader(t, c, []string{"a", "b"}, "c", "d", "e")
	wantNoReadIndex(t, c, "b")
}

func TestShortcutEndsWithAMembershipChange(t *testing.T) {
	t.Parallel()

	changes := map[string]func(context.Context, *Group[uint32]) error{
		"grown":   func(ctx context.Context, leader *Group[uint32]) error { return leader.Promote(ctx, "e", 0) },
		"demoted": func(ctx context.Context, leader *Group[uint32]) error { return leader.Demote(ctx, "b", 0) },
	}

	for name, change := range changes {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			c := withoutTimeouts(t, "a", "b", "c")
			leader := c.nodes["a"]
			c.join("d")
			c.join("e")

			err := errors.Join(leader.AddLearner(soon(t), "d", 0), leader.AddLearner(soon(t), "e", 0),
				leader.Promote(soon(t), "d", 0), change(soon(t), leader.Group))
			if err != nil {
				t.Fatal(err)
			}

			c.propose(3)
			c.equal()

			replaceLeader(t, c, []string{"a", "b"}, "c", "d", "e")
			wantNoReadIndex(t, c, "b")
		})
	}
}
