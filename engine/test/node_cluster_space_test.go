package test

import (
	"context"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/wire"
)

// The runbooks "Ask any node first" and "Upgrade". Without it: a node is stopped while the disk of another one is full, which
// ends all sales; and nobody who looks at the cluster then learns that, or where to free space.
func TestClusterReportsNodesWithoutSpace(t *testing.T) {
	at := addresses(t, 3)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	var disks []*lowDisk
	node := func(name, listen string, join ...string) *world {
		disk := &lowDisk{FS: vfs.NewMem()}
		disk.free.Store(1 << 30)
		disks = append(disks, disk)
		return newWorldOn(t, disk, 0, clustered(name, listen, join...), func(c *Config) { c.DiskLowBytes = 1 << 20 })
	}
	a := node("a", at[0])
	b, c := node("b", at[1], at[0]), node("c", at[2], at[0])
	a.until(ctx, "three members", func(s *ClusterStatus) bool {
		return len(s.Nodes) == 3 && nodeNamed(s, "b").State == NodeMember && nodeNamed(s, "c").State == NodeMember
	})
	for _, w := range []*world{a, b, c} {
		w.until(ctx, "all are current", func(*ClusterStatus) bool { return w.node.SafeToStop(ctx, "a") == nil })
	}

	disks[1].free.Store(1 << 10)
	for _, w := range []*world{a, b, c} {
		w.until(ctx, "b has no room", func(s *ClusterStatus) bool {
			return nodeNamed(s, "b").DiskLow && !nodeNamed(s, "a").DiskLow && nodeNamed(s, "a").Refuses == ""
		})
		w.until(ctx, "the full disk is the reason to keep a", func(*ClusterStatus) bool {
			err := w.node.SafeToStop(ctx, "a")
			w.wants(err, wire.KeyClusterAtRisk) // a node that responds late is another reason
			return strings.Contains(err.Error(), "disk_full. Free space on b")
		})
		w.until(ctx, "b can be stopped", func(*ClusterStatus) bool { return w.node.SafeToStop(ctx, "b") == nil })
	}
	a.wants(a.node.ChangeCluster(ctx, ClusterChange{Do: ClusterRemove, Node: "c"}), wire.KeyClusterAtRisk)

	disks[0].free.Store(1 << 10)
	for _, w := range []*world{a, b, c} { // c has room, and can do nothing alone
		w.until(ctx, "changes are refused", func(s *ClusterStatus) bool {
			return strings.HasSuffix(nodeNamed(s, "c").Refuses, "free space on a, b") && strings.HasSuffix(w.Status().Refuses, "free space on a, b")
		})
	}
	for _, w := range []*world{a, b, c} {
		w.until(ctx, "the console shows the full disks and their effect", func(*ClusterStatus) bool {
			nodes, err := w.reports.Nodes(ctx, w.c)
			w.ok(err)

			for _, n := range nodes.Data {
				if n.Reached && n.DiskLow != (n.Name != "c") {
					t.Errorf("node %s: DiskLow = %t with %d bytes free", n.Name, n.DiskLow, n.DiskFreeBytes)
				}
				if !n.Ready || n.Refuses == "" || n.Needed == "" {
					return false // it missed the deadline of a status request
				}
			}

			return true
		})
	}
}
