package test

import (
	"context"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func TestFinalizeNamesOutdatedNodes(t *testing.T) {
	c := newCluster(t, 2, func(cfg *Config) {
		if nodeConfig(cfg).Membership.Node == "a" {
			nodeConfig(cfg).Supports = catalog.NewestVersion - 1
		}
	})
	w := c.nodes[1]
	w.until(c.ctx, "finalize names the outdated node", func(*ClusterStatus) bool { // a slow node is reported as silent
		err := w.node.ChangeCluster(c.ctx, ClusterChange{Do: ClusterFinalize})
		w.wants(err, wire.KeyClusterAtRisk)
		return err == nil || strings.Contains(err.Error(), "upgrade a,")
	})
}

func TestNonVotersCannotLeadOrReplace(t *testing.T) {
	at := addresses(t, 2)
	a := newWorldOn(t, vfs.NewMem(), 0, clustered("a", at[0]))
	newWorldOn(t, vfs.NewMem(), 0, withoutVote("b", at[1], at[0]))
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	a.until(ctx, "b has joined", func(s *ClusterStatus) bool { return nodeNamed(s, "b").State == NodeNoVote })
	for _, change := range []ClusterChange{{Do: ClusterTransfer, Node: "b"}, {Do: ClusterReplace, Node: "a", New: "b"}} {
		err := a.node.ChangeCluster(ctx, change)
		if !core.IsKey(err, wire.KeyClusterAtRisk) || !strings.Contains(err.Error(), "--no-vote") {
			t.Errorf("%s: %v", change.Do, err)
		}
	}
	b, _ := a.node.Nodes.Named("b")
	if b.Replaces != "" {
		t.Error("the rejected replacement is pending")
	}

	b.Replaces = a.core.Host.NodeID() // v1.2.0 accepted it
	a.ok(a.node.Nodes.Write(ctx, b))
	a.ok(a.node.ChangeCluster(ctx, ClusterChange{Do: ClusterJoin, Node: "a"}))
	if b, _ := a.node.Nodes.Named("b"); b.Replaces != "" {
		t.Error("join did not cancel the replacement")
	}
}
