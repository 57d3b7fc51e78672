package raftstore

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/raftstore/network"
)

// asks is a question of a node for a pre-vote, as it comes in now.
func asks(n *node, from string, q *raft.RequestPreVoteRequest) *raft.RequestPreVoteResponse {
	q.RPCHeader = raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(from), Addr: []byte(from)}
	in := inbound{peers: n.host.peers, from: from, frame: network.Frame{Kind: rpcPreVote}, deadline: time.Now().Add(time.Minute)}
	a, err := n.transport.handle(in, q)
	if err != nil {
		return &raft.RequestPreVoteResponse{}
	}
	return a.(*raft.RequestPreVoteResponse)
}

// Without it: who misses a leader first is refused by all who do not know yet that it is gone, and waits for
// a timer before it asks again.
func TestPreVoteGrantedAfterLeaderSilence(t *testing.T) {
	c := startCluster(t, 3)
	n := c.nodes["c"]
	ask := func() bool {
		return asks(n, "b", &raft.RequestPreVoteRequest{Term: n.raft.CurrentTerm() + 1, LastLogIndex: 1 << 40, LastLogTerm: 1 << 40}).Granted
	}
	if ask() {
		t.Error("a node that hears its leader lets another one stand")
	}
	c.net.Isolate("c", "a", "b")
	within(t, "c has not heard of its leader for long", func() bool {
		return time.Since(n.raft.LastContact()) > leaseOf(n.host.cfg.HeartbeatTimeout)
	})
	if !ask() {
		t.Errorf("c does not let b stand: it follows %q, and is a %v", n.Leader(), n.raft.State())
	}
}

// Without it: two that stand at once each vote for themselves, and nobody leads until a timer ends.
func TestSimultaneousCandidatesPickOne(t *testing.T) {
	c := newCluster(t, suite.Rand(t))
	c.change = func(cfg *Config) { cfg.HeartbeatTimeout = time.Hour }
	c.ids = []string{"b"}
	c.group.Voters = []string{"a", "b", "c"}
	c.disks["b"] = vfs.NewCrashableMem()
	b := c.start("b")
	request := func(index uint64) *raft.RequestPreVoteRequest {
		return &raft.RequestPreVoteRequest{Term: b.raft.CurrentTerm() + 1, LastLogIndex: index, LastLogTerm: 1}
	}
	b.backoff.factor.Store(1 << 20) // an election may take longer than this test
	if !b.transport.preVotes.mayCampaign(request(5), b.backoff.electionTime()) {
		t.Fatal("nobody else stands, and b may not")
	}
	for _, x := range []struct {
		from  string
		index uint64
		goes  bool
	}{{"c", 5, false}, {"c", 6, true}, {"a", 5, true}} {
		if got := asks(b, x.from, request(x.index)).Granted; got != x.goes {
			t.Errorf("b stands with a log of 5 entries, and %s with %d: may it go on? %v, want %v", x.from, x.index, got, x.goes)
		}
	}
	if b.transport.preVotes.mayCampaign(request(5), b.backoff.electionTime()) {
		t.Error("b has let another one go on, and stands itself")
	}
}
