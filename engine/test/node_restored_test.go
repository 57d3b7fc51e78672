package test

import (
	"log/slog"
	"net"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
)

// Without it: a cluster that was restored while nodes of the old one run on takes them for its own, or nobody is told that they
// still call at the address of the one that was lost.
func TestARestoredClusterLeavesTheOldNodesAlone(t *testing.T) {
	at := addresses(t, 2)
	first := make(chan *world)
	go func() { first <- newWorld(t, 1, clustered("a", at[0], at...)) }()
	old := newWorld(t, 1, clustered("b", at[1], at...))
	gone := <-first
	await.Until(t, "both to be members", func() bool {
		return gone.node.Nodes.IsMember(old.core.Host.NodeID()) && gone.node.Nodes.IsMember(gone.core.Host.NodeID()) && len(gone.node.Nodes.Listed()) == 2
	})
	_, err := old.node.Backup(t.Context(), "monday")
	old.ok(err)
	gone.ok(gone.Close())
	_, err = RestoreTo(t.Context(), RestoreConfig{FS: old.fs, From: "monday", Dir: "restored", WithoutErasures: true})
	old.ok(err)

	var log locked
	w := newWorldOn(t, old.fs, 0, clustered("a", at[0]), func(c *Config) { // where the lost one was
		c.Dir, c.EndRecovery, c.Logger = "restored", true, slog.New(slog.NewTextHandler(&log, nil))
	})
	cluster := old.core.Host.ClusterID()
	await.Until(t, "the old node to be refused, and the log to say so", func() bool {
		return strings.Contains(log.String(), "rejected a peer connection") && strings.Contains(log.String(), "belongs to cluster "+cluster)
	})
	await.Until(t, "the list to have the new node alone", func() bool {
		s, err := w.node.ClusterStatus(t.Context())
		return err == nil && len(s.Nodes) == 1 && s.Nodes[0].State == NodeMember
	})
	if all := w.core.CatLog.Members().All; len(all) != 1 || strings.Contains(log.String(), "has not converged yet") {
		t.Errorf("it has the members %+v, and says\n%s", all, log.String())
	}

	// Its next start calls nobody at the address of the old node, where others may be.
	await.Until(t, "the file of nodes to have the old ones as removed", func() bool { return len(*w.node.Nodes.Records.Load()) == 3 })
	w.ok(w.Close())
	old.ok(old.Close())
	exists, err := net.Listen("tcp", at[1])
	w.ok(err)
	defer func() { w.ok(exists.Close()) }()
	w.Engine = open(t, old.fs, clustered("a", at[0]), func(c *Config) { c.Clock, c.Dir = w.clock, "restored" })
	own, err := net.Dial("tcp", at[1])
	w.ok(err)
	defer func() { w.ok(own.Close()) }()
	caller, err := exists.Accept()
	w.ok(err)
	if w.ok(caller.Close()); caller.RemoteAddr().String() != own.LocalAddr().String() {
		t.Error("it called the old node's address")
	}
}
