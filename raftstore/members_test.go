package raftstore

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// grown starts a node as it is without a cluster, gives it a past whose beginning is only in
// a snapshot, and starts it again with a network.
func grown(t *testing.T, past uint64) *cluster {
	c := newCluster(t, suite.Rand(t))
	c.ids = []string{"a"}
	c.disks["a"] = vfs.NewCrashableMem()
	cfg := testConfig(t, c.disks["a"], nil)
	cfg.NodeID = "a"
	n := start(t, cfg)
	for v := range past {
		mustPropose(t, n, v)
		if v%5 == 4 {
			mustSnapshot(t, n)
		}
	}
	if first := n.Status().FirstIndex; first == 1 {
		t.Fatal("the log still begins at 1: the test has lost its subject")
	}
	mustClose(t, n)
	c.start("a")
	return c
}

func soon(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	t.Cleanup(cancel)
	return ctx
}

// Without it: whoever began with one node would have to begin again to get three.
func TestOneNodeGrowsToThree(t *testing.T) {
	c := grown(t, 20)
	_, a := c.leader()
	for _, id := range []string{"b", "c"} {
		c.join(id)
		if err := a.AddLearner(soon(t), id, a.Members().Index); err != nil {
			t.Fatal(err)
		}
		if err := a.Promote(soon(t), id, a.Members().Index); err != nil {
			t.Fatal(err)
		}
	}
	c.propose(100)
	c.equal()
	if m := c.nodes["c"].Members(); len(m.voters()) != 3 || c.nodes["c"].ledger.size() != 21 {
		t.Fatalf("members of c: %+v, %d counts", m, c.nodes["c"].ledger.size())
	}
	c.stop("a")
	c.propose(101) // b and c are enough
	c.start("a")
	c.equal()
}

// Without it: a node that was started to join and waits would become a cluster of its own
// at its next start.
func TestJoiningNodeKeepsWaiting(t *testing.T) {
	c := grown(t, 10)
	c.join("b")
	c.stop("b")
	b := c.start("b") // with neither Voters nor Join
	if m := b.Members(); len(m.All) != 0 {
		t.Fatalf("it has members: %+v", m)
	}
	_, a := c.leader()
	if err := a.AddLearner(soon(t), "b", 0); err != nil {
		t.Fatal(err)
	}
	c.equal()
}

// Without it: an operator's step would leave a group without a majority, or two operators
// would undo each other's.
func TestMembershipChangesAreRejectedWithReason(t *testing.T) {
	c := startCluster(t, 3)
	lead, n := c.leader()
	var others []string
	for _, id := range c.ids {
		if id != lead {
			others = append(others, id)
		}
	}
	refused := func(err, want error, text string) {
		t.Helper()
		if !errors.Is(err, want) || !errors.Is(err, ErrNotProposed) || !strings.Contains(err.Error(), text) {
			t.Errorf("got %v, want %q", err, text)
		}
	}
	at := n.Members().Index
	refused(n.Remove(soon(t), lead, at), ErrMembersRefused, "transfer leadership first")
	refused(n.Demote(soon(t), lead, at), ErrMembersRefused, "transfer leadership first")
	refused(n.Remove(soon(t), "nobody", at), ErrMembersRefused, "not a member")
	refused(n.AddLearner(soon(t), others[0], at), ErrMembersRefused, "is a member")
	short, cancel := context.WithTimeout(context.Background(), 50*time.Millisecond)
	defer cancel()
	refused(n.AddLearner(short, "nobody", at), ErrMembersRefused, "is not responding")
	refused(n.Promote(soon(t), others[0], at), ErrMembersRefused, "not a learner")
	refused(n.Remove(soon(t), others[0], at+1), ErrMembersChanged, "made by entry")
	refused(n.Transfer(soon(t), "nobody"), ErrMembersRefused, "not another voter")
	refused(c.nodes[others[0]].Remove(soon(t), others[1], at), ErrNotLeader, "")

	c.stop(others[1])
	refused(n.Remove(soon(t), others[0], at), ErrMembersRefused, "would have 2 voters and lose quorum")
	if err := n.Remove(soon(t), others[1], at); err != nil {
		t.Fatalf("the one that is down can go: %v", err)
	}
	refused(n.Remove(soon(t), others[0], at), ErrMembersChanged, "made by entry")
	c.join("x")
	if err := n.AddLearner(soon(t), "x", 0); err != nil {
		t.Fatal(err)
	}
	c.net.Isolate("x", lead)
	short, cancel = context.WithTimeout(context.Background(), 200*time.Millisecond)
	defer cancel()
	refused(n.Promote(short, "x", 0), ErrMembersRefused, "is not responding")
	c.net.Heal()
	if err := n.Promote(soon(t), "x", 0); err != nil {
		t.Fatal(err)
	}
}

// Without it: a node that is to be stopped could not hand over first.
func TestLeadershipTransferAndDemotion(t *testing.T) {
	c := startCluster(t, 3)
	old, n := c.leader()
	to := c.ids[0]
	if to == old {
		to = c.ids[1]
	}
	c.propose(1)
	if err := c.nodes[to].WaitApplied(soon(t), n.Status().Applied); err != nil { // a majority may do without it
		t.Fatal(err)
	}
	if err := n.Transfer(soon(t), to); err != nil {
		t.Fatal(err)
	}
	within(t, "the chosen node leads", func() bool { return c.nodes[to].Status().Ready })
	within(t, "the new leader sees that both followers have caught up", func() bool {
		s := c.nodes[to].Status()
		return s.SpareVoters() == 1
	})
	if err := c.nodes[to].Demote(soon(t), old, 0); err != nil {
		t.Fatal(err)
	}
	c.propose(2)
	c.equal()
	if o, _ := c.nodes[old].Members().find(old); o.Voter {
		t.Error("it still has a vote")
	}
}

// Without it: clients would wait for one to two seconds whenever a leader's process ends.
// No timer can help here: they are far too long.
func TestLeaderExitIsDetected(t *testing.T) {
	c := newCluster(t, suite.Rand(t))
	c.change = func(cfg *Config) { cfg.HeartbeatTimeout = time.Hour }
	c.ids = []string{"a", "b", "c"}
	c.group.Voters = c.ids
	for _, id := range c.ids {
		c.disks[id] = vfs.NewCrashableMem()
	}
	v := uint64(0)
	within(t, "another node leads", func() bool {
		for _, id := range c.ids {
			c.stop(id)
		}
		for _, id := range c.ids {
			c.start(id)
		}
		c.lead("a")
		v++
		c.propose(v)
		c.stop("a")
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second) // both may have stood at once, where neither had a processor
		defer cancel()
		_, err := c.nodes["b"].ReadIndex(ctx)
		return err == nil
	})
	c.propose(v + 1)
}

// Without it: everybody waits for a timer after one has stood for election that cannot win.
func TestNodeWithLongerLogCampaigns(t *testing.T) {
	c := newCluster(t, suite.Rand(t))
	c.change = func(cfg *Config) { cfg.HeartbeatTimeout = time.Hour }
	c.ids = []string{"a", "b", "c"}
	c.group.Voters = c.ids
	for _, id := range c.ids {
		c.disks[id] = vfs.NewCrashableMem()
		c.start(id)
	}
	c.lead("a")
	c.propose(1)
	c.net.Isolate("a", "b")
	c.propose(2)
	c.net.Isolate("a", "c")
	if err := c.nodes["b"].transport.elect(); err != nil {
		t.Fatal(err)
	}
	within(t, "c leads", func() bool { return c.nodes["c"].Status().Ready })
	// Node a still considers itself the leader, because its requests never time out.
	mustPropose(t, c.nodes["c"], 3)
}

// Without it: a new version's first entry would stop the nodes that do not know it.
func TestAVersionIsRaisedWhenEveryMemberSupportsIt(t *testing.T) {
	c := newCluster(t, suite.Rand(t))
	newer := map[string]bool{"a": true, "b": true}
	c.change = func(cfg *Config) {
		if newer[cfg.NodeID] {
			cfg.SupportedVersion = 2
		}
	}
	c.ids = []string{"a", "b", "c"}
	c.group.Voters = c.ids
	for _, id := range c.ids {
		c.disks[id] = vfs.NewCrashableMem()
	}
	newer["a"], newer["b"] = false, false // the first term sets the version
	for _, id := range c.ids {
		c.start(id)
	}
	c.lead("a")
	c.propose(1)
	c.equal()
	newer["a"], newer["b"] = true, true
	for _, id := range []string{"a", "b"} {
		c.stop(id)
		c.start(id)
	}
	raise := func() error {
		lead, n := c.leader()
		if !newer[lead] {
			if err := n.Transfer(soon(t), "a"); err != nil {
				return err
			}
			_, n = c.leader("c")
		}
		return n.RaiseVersion(soon(t), 2)
	}
	within(t, "an answer about c", func() bool {
		err := raise()
		if err == nil {
			t.Fatal("c does not support version 2")
		}
		return errors.Is(err, ErrVersionNotSupported) && strings.Contains(err.Error(), "node c supports 1")
	})
	newer["c"] = true
	c.stop("c")
	c.start("c")
	within(t, "version 2", func() bool { return raise() == nil })
	within(t, "version 2 at c", func() bool { return c.nodes["c"].Status().ActiveVersion == 2 })
}

// A node that was scaled down while the cluster was stopped would otherwise block its upgrade.
func TestStoppedLearnerDoesNotBlockAVersion(t *testing.T) {
	c := grown(t, 20)
	_, a := c.leader()

	c.join("b")
	within(t, "the learner", func() bool { return a.AddLearner(soon(t), "b", 0) == nil })
	c.stop("b")

	c.change = func(cfg *Config) { cfg.SupportedVersion = 2 }
	c.stop("a")
	a = c.start("a")

	within(t, "version 2", func() bool { return a.RaiseVersion(t.Context(), 2) == nil })
}

// Without it: a node that comes for a sale loads an old snapshot, and applies the whole log since then, which takes ten
// times as long.
func TestJoiningNodeReplaysLittleLog(t *testing.T) {
	c := grown(t, 20)
	_, a := c.leader()
	old := a.Status().Snapshots[0]
	for v := uint64(100); a.Status().LogBytes <= old.Bytes/joinLogPart; v++ {
		c.propose(v)
	}
	c.join("b")
	if err := a.AddLearner(soon(t), "b", 0); err != nil {
		t.Fatal(err)
	}
	c.equal()
	s := a.Status()
	if s.Snapshots[0].Index == old.Index || s.LogBytes > s.Snapshots[0].Bytes/joinLogPart {
		t.Errorf("the newest snapshot is at entry %d, and was at %d; %d bytes of log follow", s.Snapshots[0].Index, old.Index, s.LogBytes)
	}
	c.join("d")
	if err := a.AddLearner(soon(t), "d", 0); err != nil {
		t.Fatal(err)
	}
	if again := a.Status().Snapshots[0]; again.Index != s.Snapshots[0].Index {
		t.Errorf("another snapshot at entry %d, though hardly anything follows the one at %d", again.Index, s.Snapshots[0].Index)
	}
}
