package test

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// The runbook "The disk is full or slow". Without it: customers notice that one of three disks is full,
// or the nodes write their disks full to the last byte, all of them.
func TestOneFullDiskDoesNotStopCluster(t *testing.T) {
	var disks []*lowDisk
	c := newCluster(t, 3, func(cfg *Config) {
		disk := &lowDisk{FS: vfs.NewMem()}
		disk.free.Store(1 << 30)
		disks, cfg.FS, cfg.DiskLowBytes = append(disks, disk), disk, 1<<20
	})
	a, b := c.lead(0), c.nodes[1]
	a.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	disks[0].free.Store(1 << 10)
	c.until("another node leads", func() bool {
		for _, g := range a.core.Groups() {
			if g.Leader() == "" || g.Leader() == a.core.Host.NodeID() {
				return false
			}
		}
		return true
	})
	for _, w := range c.nodes {
		w.shop().Redeem("MANY", "")
	}

	disks[1].free.Store(1 << 10)
	for _, w := range c.nodes { // also the one that has room: two of three cannot go on much longer
		c.until("changes are refused", func() bool {
			_, err := w.shop().Try("", "MANY", "")
			return bootstraptest.KeyOf(err) == wire.KeyDiskFull
		})
	}
	if b.shop().Voucher("MANY").Redemption.RedeemedQuantity < 3 {
		t.Error("reads are not answered")
	}
	disks[0].free.Store(1 << 30)
	for _, w := range c.nodes {
		c.until("changes go on", func() bool { _, err := w.shop().Try("", "MANY", ""); return err == nil })
	}
}
