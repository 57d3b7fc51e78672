package test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// withoutVote is clustered for a node without a vote.
func withoutVote(name, listen string, join ...string) func(*Config) {
	return func(c *Config) {
		clustered(name, listen, join...)(c)
		c.Cluster.NoVote = true
	}
}

// soonForgotten lets a cluster forget such nodes as soon as they are silent.
func soonForgotten(c *Config) { nodeConfig(c).NonVoterTimeout = time.Millisecond }

// Without it: a node that came for a sale gets a vote and takes the majority along when it goes, or somebody has to
// take it out of the list each time.
func TestNonVoterJoinsAndLeavesAutomatically(t *testing.T) {
	at := addresses(t, 3)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	a := newWorldOn(t, vfs.NewMem(), 0, clustered("a", at[0]), func(c *Config) { nodeConfig(c).NonVoterTimeout = time.Hour }) // it has to be told
	a.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	is := func(what, name, state string) {
		t.Helper()
		a.until(ctx, what, func(s *ClusterStatus) bool {
			n := nodeNamed(s, name)
			return n.State == state && (state == "" || n.Reached) && n.Trouble == ""
		})
	}
	disk := vfs.NewMem()
	b := newWorldOn(t, disk, 0, withoutVote("b", at[1], at[0]))
	is("it has its place", "b", NodeNoVote)
	id := b.core.Host.NodeID()
	if _, err := b.shop().Try("one", "MANY", ""); err != nil {
		t.Errorf("it redeems nothing: %v", err)
	}
	if a.node.Nodes.IsMember(id) {
		t.Error("it votes")
	}
	if err := a.node.SafeToStop(ctx, "b"); err != nil {
		t.Errorf("it is needed: %v", err)
	}

	b.ok(b.Close())
	is("it has stopped, and said so", "b", "")
	if !a.node.Nodes.IsGone(id) || slices.ContainsFunc(a.node.Nodes.Listed(), func(o node.MemberRecord) bool { return o.Node == id }) {
		t.Error("something of it is left")
	}
	b = newWorldOn(t, disk, 0, withoutVote("b", at[1], at[0]))
	is("it is back with its data", "b", NodeNoVote)
	if got := b.core.Host.NodeID(); got != id {
		t.Errorf("it is %s, and was %s", got, id)
	}
	if got := b.shop().Voucher("MANY").Redemption.RedeemedQuantity; got != 1 {
		t.Errorf("%d redemptions", got)
	}
}

// Without it: a machine that died stays in the list for ever, keeps the next one of its name out, or a voter is forgotten and
// its vote with it.
func TestOnlyNonVotersAreEvicted(t *testing.T) {
	at := addresses(t, 4)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	a := newWorldOn(t, vfs.NewMem(), 0, clustered("a", at[0]), soonForgotten)
	var voters []*world
	for i, name := range []string{"b", "c"} {
		voters = append(voters, newWorldOn(t, vfs.NewMem(), 0, clustered(name, at[i+1], at[0]), soonForgotten))
	}
	d := newWorldOn(t, vfs.NewMem(), 0, withoutVote("d", at[3], at[0]))
	a.until(ctx, "all have their places", func(s *ClusterStatus) bool {
		return nodeNamed(s, "b").State == NodeMember && nodeNamed(s, "c").State == NodeMember && nodeNamed(s, "d").State == NodeNoVote
	})
	a.ok(a.node.ChangeCluster(ctx, ClusterChange{Do: ClusterTransfer, Node: "a"}))
	voter, former := voters[1].core.Host.NodeID(), d.core.Host.NodeID()
	voters[1].ok(voters[1].Close())
	d.core.Stop() // as a process that is killed: it says nothing
	d.ok(d.base.Close())
	a.until(ctx, "the one without a vote is forgotten", func(s *ClusterStatus) bool { return nodeNamed(s, "d").Name == "" })
	if n := slices.IndexFunc(a.node.Nodes.Listed(), func(o node.MemberRecord) bool { return o.Node == voter && o.State == "" }); n < 0 || a.node.Nodes.IsGone(voter) {
		t.Error("a voter that is away has lost its place")
	}
	again := newWorldOn(t, vfs.NewMem(), 0, withoutVote("d", at[3], at[0]))
	a.until(ctx, "an empty disk has the name", func(s *ClusterStatus) bool { return nodeNamed(s, "d").State == NodeNoVote })
	if again.core.Host.NodeID() == former {
		t.Error("it is the former one")
	}
}

// Without it: a node that was let go by one leader while another one let it in stays in a group for ever, and takes up a
// place there.
func TestUnlistedNodeLeavesAndRejoins(t *testing.T) {
	at := addresses(t, 2)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	a := newWorldOn(t, vfs.NewMem(), 0, clustered("a", at[0]))
	b := newWorldOn(t, vfs.NewMem(), 0, withoutVote("b", at[1], at[0]))
	hasPlace := func(s *ClusterStatus) bool { return nodeNamed(s, "b").State == NodeNoVote && nodeNamed(s, "b").Ready }
	a.until(ctx, "it has its place", hasPlace)
	v := a.core.Catalog.View()
	v.EachDocument(v.Projects()[0].Ordinal, catalog.DocumentNode, func(d *catalog.Document) {
		if strings.Contains(string(d.Body), b.core.Host.NodeID()) {
			a.ok(a.node.Nodes.Change(ctx, &catalog.DeleteDocument{Project: d.Project, Kind: catalog.DocumentNode, Document: d.Ordinal}))
		}
	})
	a.until(ctx, "it has its place again", hasPlace)
}
