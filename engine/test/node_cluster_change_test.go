package test

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/wire"
)

// until waits for a state of the cluster, as the node sees it.
func (w *world) until(ctx context.Context, what string, is func(*ClusterStatus) bool) {
	w.t.Helper()
	for {
		s, err := w.node.ClusterStatus(context.WithoutCancel(ctx)) // keeps the last status informative
		w.ok(err)
		if is(&s) {
			return
		}
		select {
		case <-time.After(node.PollInterval):
		case <-ctx.Done():
			w.t.Fatalf("%s: %+v", what, s)
		}
	}
}

func nodeNamed(s *ClusterStatus, name string) ClusterNode {
	for _, n := range s.Nodes {
		if n.Name == name {
			return n
		}
	}
	return ClusterNode{}
}

// Without it: an operator has to find the leader first, a drained node goes on leading, or a
// command leaves too few nodes behind.
func TestAnyNodeChangesTheCluster(t *testing.T) {
	cluster := newCluster(t, 3)
	ctx, a, b := cluster.ctx, cluster.nodes[0], cluster.nodes[1]
	do := func(change, node, by string) error {
		return b.node.ChangeCluster(ctx, ClusterChange{Do: change, Node: node, New: by})
	}
	// A busy machine may keep a node from saying in time how it is.
	done := func(try func() error) {
		t.Helper()
		err := try()
		for ; err != nil && ctx.Err() == nil; err = try() {
			b.wants(err, wire.KeyClusterAtRisk)
		}
		b.ok(err)
	}
	does := func(change, node string) {
		t.Helper()
		done(func() error { return do(change, node, "") })
	}
	b.wants(do(ClusterDrain, "x", ""), wire.KeyNotFound)
	b.wants(do(ClusterReplace, "c", "d"), wire.KeyNotFound)
	b.wants(do("dance", "a", ""), wire.KeyInvalidPayload)
	does(ClusterFinalize, "")

	does(ClusterDrain, "a")
	b.until(ctx, "a is drained", func(s *ClusterStatus) bool { return nodeNamed(s, "a").State == NodeDrained })
	if ready, reason := a.node.Ready(); ready || !strings.Contains(strings.Join(reason, " "), "drained") {
		t.Errorf("a drained node wants requests: %v", reason)
	}
	b.wants(do(ClusterTransfer, "a", ""), wire.KeyClusterAtRisk)
	does(ClusterJoin, "a")
	does(ClusterTransfer, "a")
	b.until(ctx, "a leads", func(s *ClusterStatus) bool {
		return !slices.ContainsFunc(s.Groups, func(g ClusterGroup) bool { return g.Leader != "a" })
	})

	done(func() error { return b.node.SafeToStop(ctx, "c") })
	does(ClusterRemove, "c")
	b.until(ctx, "c is gone", func(s *ClusterStatus) bool { return nodeNamed(s, "c").Name == "" })
	b.wants(b.node.SafeToStop(ctx, "a"), wire.KeyClusterAtRisk)
	b.wants(b.node.SafeToStop(ctx, "c"), wire.KeyNotFound)
}

// Without it: an operator's command ends half-way when another node begins to lead.
func TestMembershipChangeWaitsForLeader(t *testing.T) {
	cluster := newCluster(t, 3, withQuickElections)
	c := cluster.nodes[2]
	cluster.stop(0)
	cluster.stop(1)
	for c.core.CatLog.Leader() != "" {
		<-time.After(node.PollInterval) // the test's time is the bound
	}
	asked := make(chan error, 1)
	go func() { asked <- c.node.ChangeCluster(cluster.ctx, ClusterChange{Do: ClusterJoin, Node: "c"}) }()
	cluster.start(1)
	c.ok(<-asked)
}

// Without it: a node that lost its disk comes back under its old name, has forgotten how it
// voted, and elects a leader that lacks what was acknowledged. Or it could never come back.
func TestEmptyDiskCannotResumeAsOldMember(t *testing.T) {
	at := addresses(t, 3)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	var all []*world
	for i, address := range at {
		all = append(all, newWorldOn(t, vfs.NewMem(), 0, clustered(string('a'+rune(i)), address, at[0])))
	}
	a, c := all[0], all[2]
	members := func(s *ClusterStatus) bool {
		return !slices.ContainsFunc(s.Nodes, func(n ClusterNode) bool { return n.State != NodeMember })
	}
	a.until(ctx, "three members", func(s *ClusterStatus) bool { return len(s.Nodes) == 3 && members(s) })
	lost := c.core.Host.NodeID()
	a.ok(c.Close())
	came := make(chan *world, 1)
	go func() { came <- newWorldOn(t, vfs.NewMem(), 0, clustered("c", at[2], at[0])) }()
	a.until(ctx, "it waits", func(s *ClusterStatus) bool {
		return len(s.Waiting) == 1 && strings.Contains(s.Waiting[0].Why, "scrip cluster replace c c")
	})
	a.ok(a.node.ChangeCluster(ctx, ClusterChange{Do: ClusterReplace, Node: "c", New: "c"}))
	again := <-came
	a.until(ctx, "it has the place", func(s *ClusterStatus) bool { return len(s.Nodes) == 3 && members(s) })
	if id := again.core.Host.NodeID(); id == lost || !a.node.Nodes.IsMember(id) || !a.node.Nodes.IsGone(lost) {
		t.Errorf("the new directory is %s, the lost one was %s", id, lost)
	}
}

// Without it: a cluster that becomes too small has to stop before it can grow.
func TestThreeNodesGrowToFiveWhileTheyServe(t *testing.T) {
	cluster := newCluster(t, 3)
	a := cluster.nodes[0]
	a.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	ctx, stop := context.WithCancel(cluster.ctx)
	defer stop()
	served := make(chan int)
	go func() {
		n := 0
		for ; ctx.Err() == nil; n++ {
			if _, err := a.shop().Try("grow-"+strconv.Itoa(n), "MANY", ""); err != nil {
				t.Errorf("redemption %d: %v", n, err)
				break
			}
		}
		served <- n
	}()
	cluster.add()
	last := cluster.add()
	stop()
	n := <-served
	if got := last.shop().Voucher("MANY").Redemption.RedeemedQuantity; int(got) != n || n == 0 {
		t.Errorf("%d redemptions, and the newest node knows of %d", n, got)
	}
	last.until(cluster.ctx, "five members", func(s *ClusterStatus) bool {
		return len(s.Nodes) == 5 && !slices.ContainsFunc(s.Nodes, func(n ClusterNode) bool { return n.State != NodeMember })
	})
}
