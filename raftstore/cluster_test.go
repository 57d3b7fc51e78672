package raftstore

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/raftstore/network"
)

// cluster is some nodes of one process over a network in memory, each with its own disk. A
// node that is down is nil.
type cluster struct {
	t     testing.TB
	net   *faultnet.Net
	ids   []string
	disks map[string]*vfs.MemFS
	nodes map[string]*node
	group GroupConfig
	// change may alter a node's configuration before it opens.
	change func(*Config)
}

// shortHeartbeat replaces suite.ElectionTimeout in tests that wait for timeouts. They must tolerate
// an election at any moment.
const shortHeartbeat = 600 * time.Millisecond

func withShortHeartbeat(cfg *Config) { cfg.HeartbeatTimeout = shortHeartbeat }

func newCluster(t testing.TB, rng *rand.Rand) *cluster {
	suite.Parallel(t)
	c := &cluster{
		t: t, net: faultnet.New(rng), disks: map[string]*vfs.MemFS{}, nodes: map[string]*node{},
		group: testGroup, change: func(*Config) {},
	}
	t.Cleanup(func() {
		for _, id := range c.ids {
			c.stop(id)
		}
		c.net.Wait()
	})
	return c
}

// startCluster has n voters, which are up.
func startCluster(t testing.TB, n int, changes ...func(*Config)) *cluster {
	c := newCluster(t, suite.Rand(t))
	c.change = func(cfg *Config) {
		for _, change := range changes {
			change(cfg)
		}
	}

	for i := range n {
		c.ids = append(c.ids, string(rune('a'+i)))
	}
	c.group.Voters = slices.Clone(c.ids)
	for _, id := range c.ids {
		c.disks[id] = vfs.NewCrashableMem()
		c.start(id)
	}
	c.lead(c.ids[0])
	return c
}

// lead elects a node and waits until all others follow it and have applied an entry of its term.
// Nodes campaign as they start, so until then the winner can still be deposed. All running nodes
// must be reachable.
func (c *cluster) lead(id string) *node {
	c.t.Helper()

	leader := c.nodes[id]
	disagrees := func(other string) bool {
		n, term := c.nodes[other], leader.raft.CurrentTerm()
		if n == nil {
			return false
		}

		return n.Leader() != id || n.raft.CurrentTerm() != term || n.prog.term.Load() != term
	}
	isCandidate := func(other string) bool {
		return c.nodes[other] != nil && c.nodes[other].raft.State() == raft.Candidate
	}
	within(c.t, "all nodes follow "+id, func() bool {
		// A node whose log is behind cannot win. Another has to lead until it has caught up.
		if candidate := c.mostCurrent(leader); candidate.raft.State() != raft.Leader {
			c.campaign(candidate)
		}

		if !leader.ready.isOpen() || slices.ContainsFunc(c.ids, disagrees) {
			return false
		}

		// The loser of a forced election remains a candidate until the next term.
		if slices.ContainsFunc(c.ids, isCandidate) {
			c.campaign(leader)
			return false
		}

		return true
	})

	return leader
}

// mostCurrent returns the node with the most up-to-date log. Ties go to preferred.
func (c *cluster) mostCurrent(preferred *node) *node {
	c.t.Helper()

	lastEntry := func(n *node) []uint64 {
		term, err := strconv.ParseUint(n.raft.Stats()["last_log_term"], 10, 64)
		if err != nil {
			c.t.Fatal(err)
		}

		return []uint64{term, n.raft.LastIndex()}
	}

	best := preferred
	for _, id := range c.ids {
		if n := c.nodes[id]; n != nil && slices.Compare(lastEntry(n), lastEntry(best)) > 0 {
			best = n
		}
	}

	return best
}

// elect has a node campaign until it wins. Its log must be as current as those of a majority.
func (c *cluster) elect(id string) *node {
	c.t.Helper()

	n := c.nodes[id]
	within(c.t, id+" leads", func() bool { return c.campaign(n) })

	return n
}

// campaign starts an election, even on a leader, and reports whether the node won it promptly.
func (c *cluster) campaign(n *node) bool {
	c.t.Helper()

	err := errors.Join(abandonElection(n), n.transport.elect())
	if errors.Is(err, errRPCTimeout) {
		return false
	}
	if err != nil {
		c.t.Fatal(err)
	}

	ctx, cancel := context.WithTimeout(context.Background(), shortHeartbeat)
	defer cancel()

	return n.WaitReady(ctx) == nil && n.raft.State() == raft.Leader && n.prog.term.Load() == n.raft.CurrentTerm()
}

// abandonElection turns a candidate into a follower. After a lost vote, a candidate ignores requests
// to campaign until its timeout, which is an hour in some tests. It steps down for a vote request of
// a later term, which it denies because of the empty log.
func abandonElection(n *node) error {
	if n.raft.State() != raft.Candidate {
		return nil
	}

	self := []byte(n.host.NodeID())
	request := &raft.RequestVoteRequest{
		RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: self, Addr: self},
		Term:      n.raft.CurrentTerm() + 1,

		LeadershipTransfer: true, // or a candidate that knows the winner would ignore the request
	}
	_, err := n.transport.toRaft(raft.RPC{Command: request}, time.Now().Add(time.Minute))

	return err
}

func TestLeadResolvesSplitVote(t *testing.T) {
	c := steady(t)
	c.net.Lose(rpcVote, true)
	c.net.Lose(rpcAppend, true)
	c.net.Wait()
	for _, id := range c.ids {
		if c.campaign(c.nodes[id]) {
			t.Fatalf("%s won without votes", id)
		}
	}

	c.net.Lose(rpcVote, false)
	c.net.Lose(rpcAppend, false)
	mustPropose(t, c.lead("b"), 1)
}

func (c *cluster) config(id string) Config {
	cfg := testConfig(c.t, c.disks[id], nil)
	cfg.NodeID, cfg.Network, cfg.HeartbeatTimeout = id, c.net.Node(), suite.ElectionTimeout
	if os.Getenv("SCRIP_LOG") != "" {
		cfg.Logger = slog.New(slog.NewTextHandler(os.Stderr, nil)).With("node", id)
	}
	c.change(&cfg)
	return cfg
}

func (c *cluster) start(id string) *node {
	c.t.Helper()
	n, err := openNode(c.config(id), c.group)
	if err != nil {
		c.t.Fatalf("start %s: %v", id, err)
	}
	c.nodes[id] = n
	return n
}

// join starts a new node that waits to be added.
func (c *cluster) join(id string) *node {
	c.t.Helper()
	c.ids = append(c.ids, id)
	c.disks[id] = vfs.NewCrashableMem()
	was := c.group
	c.group.Voters, c.group.Join = nil, true
	defer func() { c.group = was }()
	return c.start(id)
}

func (c *cluster) stop(id string) {
	if n := c.nodes[id]; n != nil {
		c.nodes[id] = nil
		if err := n.host.Close(); err != nil && !n.host.Failed() {
			c.t.Errorf("close %s: %v", id, err)
		}
	}
}

// within calls f until it is true.
func within(t testing.TB, what string, f func() bool) {
	t.Helper()
	deadline := time.Now().Add(2 * time.Minute)
	for !f() {
		if time.Now().After(deadline) {
			t.Fatalf("not within two minutes: %s", what)
		}
		time.Sleep(time.Millisecond) // sleep: polls a state; nothing depends on how long
	}
}

// leader waits for a node that leads and may answer, other than those that are named.
func (c *cluster) leader(not ...string) (id string, n *node) {
	c.t.Helper()
	within(c.t, "a leader", func() bool {
		for _, id = range c.ids {
			if n = c.nodes[id]; n != nil && !slices.Contains(not, id) && n.Status().Ready && n.Status().State == "Leader" {
				return true
			}
		}
		return false
	})
	return id, n
}

// propose has the leader of the moment count v, once, however often leadership moves. Where
// the outcome is unknown a later leader tells: what its log does not have will never be in it.
func (c *cluster) propose(v uint64) {
	c.t.Helper()
	unknown := false
	within(c.t, fmt.Sprintf("propose %d", v), func() bool {
		_, n := c.leader()
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second) // n may have been deposed
		defer cancel()
		if unknown {
			if _, err := n.ReadIndex(ctx); err != nil {
				return false
			}
			if n.ledger.count(v) > 0 {
				return true
			}
		}
		_, _, err := n.Propose(ctx, id(v))
		unknown = IsUnknown(err)
		return err == nil
	})
}

// equal waits until all nodes that are up hold the same.
func (c *cluster) equal() {
	c.t.Helper()
	within(c.t, "equal machines", func() bool {
		var first *node
		for _, id := range c.ids {
			n := c.nodes[id]
			if n == nil {
				continue
			}
			if first == nil {
				first = n
			}
			if n.Applied() != first.Applied() || n.ledger.digest() != first.ledger.digest() {
				return false
			}
		}
		return true
	})
}

// Without it: nothing works with several nodes.
func TestThreeNodesConverge(t *testing.T) {
	c := startCluster(t, 3)
	for v := range uint64(20) {
		c.propose(v)
	}
	c.equal()
	lead, _ := c.leader()
	for _, id := range c.ids {
		n := c.nodes[id]
		if _, err := n.ReadIndex(soon(t)); err != nil {
			t.Errorf("read index of %s, leader is %s: %v", id, lead, err)
		}
		if n.ledger.size() != 20 {
			t.Errorf("%s holds %d of 20", id, n.ledger.size())
		}
	}
}

// Without it: what works in memory could fail over real connections, whose frames arrive in
// pieces and end with their process.
func TestThreeNodesOverTCP(t *testing.T) {
	c := newCluster(t, suite.Rand(t))
	c.ids = []string{"a", "b", "c"}
	c.group.Voters = c.ids
	peers := map[string]string{}
	c.change = func(cfg *Config) {
		listen := peers[cfg.NodeID]
		if listen == "" {
			listen = "127.0.0.1:0"
		}
		n, err := network.NewTCP(network.TCPConfig{Listen: listen, Peers: maps.Clone(peers)})
		if err != nil {
			t.Fatal(err)
		}
		peers[cfg.NodeID] = n.Address()
		cfg.Network = n
	}
	for _, id := range c.ids { // the last one calls the others, who learn where it is
		c.disks[id] = vfs.NewCrashableMem()
		c.start(id)
	}
	n := c.lead("a")
	for v := range uint64(20) {
		c.propose(v)
	}
	for v := range uint64(5) {
		mustPropose(t, n, 100+v)
		mustSnapshot(t, n)
	}
	c.join("d") // gets the snapshot by a connection of its own
	if err := n.AddLearner(soon(t), "d", 0); err != nil {
		t.Fatal(err)
	}
	c.equal()
	for _, id := range c.ids {
		if _, err := c.nodes[id].ReadIndex(soon(t)); err != nil {
			t.Errorf("read index of %s: %v", id, err)
		}
	}
}
