package test

import (
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const (
	readyWatermark = 1 << 20
	ampleDisk      = 1 << 30
)

// newClusterWithSmallDisk returns a cluster with the code MANY, and the disk of its last follower.
func newClusterWithSmallDisk(t *testing.T) (*cluster, *lowDisk) {
	t.Helper()

	disks := map[string]*lowDisk{}
	c := newCluster(t, 3, func(cfg *Config) {
		name := nodeConfig(cfg).Membership.Node
		if disks[name] == nil {
			disks[name] = &lowDisk{FS: vfs.NewMem()}
			disks[name].free.Store(ampleDisk)
		}

		cfg.FS, cfg.DiskLowBytes = disks[name], readyWatermark
	})

	c.lead(0).shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)

	return c, disks[c.nodes[2].core.Host.NodeID()]
}

func (c *cluster) untilUnready(w *world, reason string) {
	c.until("the node is not ready: "+reason, func() bool {
		ready, reasons := w.node.Ready()

		return !ready && strings.Contains(strings.Join(reasons, "\n"), reason)
	})
}

func (c *cluster) untilRedeems(w *world) {
	c.until("the node is ready and redeems", func() bool {
		ready, _ := w.node.Ready()
		_, err := w.shop().Try("", "MANY", "")

		return ready && err == nil
	})
}

func TestNodeWithoutSpaceForTheArchiveIsNotReady(t *testing.T) {
	c, disk := newClusterWithSmallDisk(t)
	follower := c.nodes[2]
	c.untilRedeems(follower)

	disk.free.Store(readyWatermark - 1)
	c.lead(0).shop().ArchiveEarly()
	c.untilUnready(follower, "archive")

	_, err := follower.shop().Try("key", "MANY", "")
	if key := bootstraptest.KeyOf(err); key != wire.KeyUnavailable {
		t.Errorf("redemption = %q, want %q", key, wire.KeyUnavailable)
	}

	disk.free.Store(ampleDisk)
	c.untilRedeems(follower)
}

func TestNodeWithoutSpaceForTheViewsIsNotReady(t *testing.T) {
	c, disk := newClusterWithSmallDisk(t)
	follower := c.nodes[2]
	c.untilRedeems(follower)

	disk.free.Store(readyWatermark/2 - 1)
	c.untilUnready(follower, "orders are not being indexed")

	// Like a joining node, it now starts without views. The low disk keeps them from being built.
	c.stop(2)
	follower.ok(disk.RemoveAll(disk.PathJoin(follower.cfg.Dir, "views")))
	follower = c.start(2)
	c.untilUnready(follower, "earlier orders are being indexed")

	disk.free.Store(ampleDisk)
	c.untilRedeems(follower)
}
